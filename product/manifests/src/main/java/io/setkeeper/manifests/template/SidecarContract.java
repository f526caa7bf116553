package io.setkeeper.manifests.template;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names and numbers on which manifests and the sidecar agree. */
public final class SidecarContract {
  /** The default port of the sidecar's HTTP endpoints. */
  public static final int HTTP_PORT = 8427;

  /** The variables that select the set's pods: cvallance's and morphy2k's. */
  public static final List<String> POD_LABELS =
      List.of("MONGO_SIDECAR_POD_LABELS", "KUBERNETES_POD_LABELS");

  /** The variables with the name of the governing Service: cvallance's and morphy2k's. */
  public static final List<String> SERVICE =
      List.of("KUBERNETES_MONGO_SERVICE_NAME", "KUBERNETES_SERVICE_NAME");

  /** The variable by which the container that makes backups is known: what it backs up. */
  public static final String BACKUP_OF = "SETKEEPER_BACKUP_OF";

  /** The variable by which the container that seeds a member is known: its pod's UID. */
  public static final String SEED_UID = "SETKEEPER_SEED_UID";

  /** The variables with the sidecar's credentials. */
  public static final List<String> CREDENTIALS =
      List.of(
          "MONGODB_USERNAME",
          "MONGO_USERNAME",
          "MONGODB_PASSWORD",
          "MONGO_PASSWORD",
          "MONGODB_DATABASE",
          "MONGO_AUTH_SOURCE",
          "MONGO_AUTH_MECHANISM");

  /** The variable with the path of the members' key file. */
  public static final String KEY_FILE = "SETKEEPER_KEY_FILE";

  /** The variables that enable TLS. */
  public static final List<String> TLS_ENABLED = List.of("MONGO_SSL_ENABLED", "MONGO_TLS");

  /** The variables with the files for TLS. The sidecar refuses them unless TLS is enabled. */
  public static final List<String> TLS_FILES =
      List.of("MONGO_TLS_CA", "MONGO_TLS_CERT", "MONGO_TLS_KEY", "MONGO_TLS_PASS", "MONGO_TLS_CRL");

  /** The variables for authentication and TLS, of the sidecar and of the backup process. */
  public static final List<String> ACCESS =
      Stream.of(
              CREDENTIALS,
              List.of(KEY_FILE),
              TLS_ENABLED,
              TLS_FILES,
              List.of(
                  "MONGO_TLS_IDENTITY_CHECK",
                  "MONGO_SSL_ALLOW_INVALID_HOSTNAMES",
                  "MONGO_SSL_ALLOW_INVALID_CERTIFICATES"))
          .flatMap(List::stream)
          .toList();

  /** All variables that the sidecar reads. */
  public static final List<String> VARIABLES =
      Stream.of(
              POD_LABELS,
              SERVICE,
              ACCESS,
              List.of(
                  "KUBE_NAMESPACE",
                  "KUBERNETES_NAMESPACE",
                  "KUBERNETES_CLUSTER_DOMAIN",
                  "MONGO_PORT",
                  "MONGO_SIDECAR_SLEEP_SECONDS",
                  "SIDECAR_SLEEP_SECONDS",
                  "MONGO_SIDECAR_UNHEALTHY_SECONDS",
                  "SIDECAR_UNHEALTHY_SECONDS",
                  "CONFIG_SVR",
                  "MONGO_CONFIG_SVR",
                  "SETKEEPER_HTTP_PORT",
                  "SETKEEPER_HTTP_HOST",
                  "SETKEEPER_STUCK_SECONDS",
                  "SETKEEPER_LOG_FORMAT",
                  "SETKEEPER_LOG_LEVEL",
                  "SETKEEPER_MONGOD_HOST",
                  "SETKEEPER_SERVICE_ACCOUNT_DIR",
                  RestartProbe.DIRECTORY_VARIABLE,
                  "HOSTNAME",
                  "KUBERNETES_SERVICE_HOST",
                  "KUBERNETES_SERVICE_PORT"))
          .flatMap(List::stream)
          .toList();

  private SidecarContract() {}

  /** The port of a sidecar's HTTP endpoints; 0 if it does not listen. */
  public static int httpPort(Optional<Container> sidecar) {
    return sidecar
        .flatMap(it -> it.variable("SETKEEPER_HTTP_PORT"))
        .filter(port -> port.matches("\\d{1,5}"))
        .map(Integer::valueOf)
        .orElse(HTTP_PORT);
  }

  /** Labels as the sidecar's variable has them. */
  public static String text(Map<String, String> labels) {
    return labels.entrySet().stream()
        .map(label -> label.getKey() + "=" + label.getValue())
        .collect(Collectors.joining(","));
  }

  /** Whether the labels in the sidecar's variable select pods that have certain labels. */
  public static boolean selects(String variable, Map<String, String> labels) {
    return Stream.of(variable.split(",", 0))
        .map(String::strip)
        .filter(pair -> !pair.isEmpty())
        .map(pair -> pair.split("\\s*=\\s*", 2))
        .allMatch(pair -> pair.length == 2 && pair[1].equals(labels.get(pair[0])));
  }
}

package io.setkeeper.keeper.settings;

import static io.setkeeper.mongodb.settings.Variable.variable;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.template.RestartProbe;
import io.setkeeper.mongodb.settings.AccessVariables;
import io.setkeeper.mongodb.settings.Values;
import io.setkeeper.mongodb.settings.Variable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The table of all settings. It has the settings of the sidecar that Setkeeper replaces
 * (cvallance/mongo-k8s-sidecar), the names that its fork uses for them
 * (morphy2k/k8s-mongo-sidecar), and Setkeeper's own.
 */
final class Variables {
  private Variables() {}

  static final Variable<Map<String, String>> POD_LABELS =
      variable(
              Values.LABELS,
              "the labels that every pod of the set has",
              "MONGO_SIDECAR_POD_LABELS",
              "KUBERNETES_POD_LABELS")
          .required();

  static final Variable<String> SERVICE =
      variable(
              Values.TEXT,
              "the governing Service, which gives the members their DNS names",
              "KUBERNETES_MONGO_SERVICE_NAME",
              "KUBERNETES_SERVICE_NAME")
          .orFound("the StatefulSet's serviceName");

  static final Variable<String> NAMESPACE =
      variable(
              Values.TEXT,
              "the set's namespace: the pod's own",
              "KUBE_NAMESPACE",
              "KUBERNETES_NAMESPACE")
          .orFound("the pod's own");

  static final Variable<String> DOMAIN =
      variable(
              Values.TEXT,
              "the cluster's domain, in the members' names",
              "KUBERNETES_CLUSTER_DOMAIN")
          .or("cluster.local", "cluster.local");

  static final Variable<Integer> MONGO_PORT =
      variable(
              Values.PORT,
              "the port of every mongod; the variable that Kubernetes sets for a Service named mongo is"
                  + " ignored",
              "MONGO_PORT")
          .or(HostPort.DEFAULT_PORT, "27017");

  static final Variable<Duration> LONGEST_WAIT =
      variable(
              Values.seconds(1, 3600),
              "the longest time between two passes of the control loop, in seconds; an event starts one at once",
              "MONGO_SIDECAR_SLEEP_SECONDS",
              "SIDECAR_SLEEP_SECONDS")
          .or(Duration.ofSeconds(5), "5");

  static final Variable<Integer> UNHEALTHY =
      variable(
          Values.number(0, Integer.MAX_VALUE),
          "has no effect: an unhealthy member stays a member",
          "MONGO_SIDECAR_UNHEALTHY_SECONDS",
          "SIDECAR_UNHEALTHY_SECONDS");

  static final Variable<Boolean> CONFIG_SERVER =
      variable(
              Values.YES_OR_NO,
              "whether the set is initiated as a set of config servers (`configsvr: true`)",
              "CONFIG_SVR",
              "MONGO_CONFIG_SVR")
          .or(false, "false");

  static final Variable<Integer> HTTP_PORT =
      variable(
              Values.number(0, 65_535),
              "the port of `/healthz`, `/readyz`, `/metrics` and mongod's preStop hook; 0 turns it off",
              "SETKEEPER_HTTP_PORT")
          .or(SidecarSettings.DEFAULT_HTTP_PORT, "8427");

  static final Variable<String> HTTP_HOST =
      variable(Values.TEXT, "the address that the sidecar listens on", "SETKEEPER_HTTP_HOST")
          .orFound("SETKEEPER_MONGOD_HOST if it is set, else all (0.0.0.0)");

  static final Variable<Duration> STUCK =
      variable(
              Values.seconds(30, 3600),
              "seconds without a pass after which `/healthz` reports that the sidecar is stuck",
              "SETKEEPER_STUCK_SECONDS")
          .or(Duration.ofMinutes(2), "120");

  static final Variable<String> LOG_FORMAT =
      variable(
              Values.oneOf(List.of("text", "json")),
              "the format of a log line: text or a JSON object",
              "SETKEEPER_LOG_FORMAT")
          .or("text", "text");

  static final Variable<String> LOG_LEVEL =
      variable(
              Values.oneOf(List.of("error", "warn", "info", "debug")),
              "the lowest level that is logged",
              "SETKEEPER_LOG_LEVEL")
          .or("info", "info");

  static final Variable<String> MONGOD_HOST =
      variable(Values.TEXT, "the address of this pod's mongod", "SETKEEPER_MONGOD_HOST")
          .or("127.0.0.1", "127.0.0.1");

  static final Variable<Path> SERVICE_ACCOUNT =
      variable(
              Values.DIRECTORY,
              "the directory with the service account's token, ca.crt and namespace",
              "SETKEEPER_SERVICE_ACCOUNT_DIR")
          .or(
              Path.of("/var/run/secrets/kubernetes.io/serviceaccount"),
              "/var/run/secrets/kubernetes.io/serviceaccount");

  static final Variable<Path> RESTART_DIRECTORY =
      variable(
              Values.DIRECTORY,
              "the volume in which the sidecar creates the restart probe's pipe",
              RestartProbe.DIRECTORY_VARIABLE)
          .or(Path.of(RestartProbe.DIRECTORY), RestartProbe.DIRECTORY);

  static final Variable<String> POD =
      variable(Values.TEXT, "the pod's name; Kubernetes sets it", "HOSTNAME").required();

  static final Variable<String> API_HOST =
      variable(
              Values.TEXT,
              "the API server; Kubernetes sets it in every container",
              "KUBERNETES_SERVICE_HOST")
          .required();

  static final Variable<Integer> API_PORT =
      variable(Values.PORT, "the API server's port; Kubernetes sets it", "KUBERNETES_SERVICE_PORT")
          .or(443, "443");

  /** All variables, in the order of the table. */
  static final List<Variable<?>> ALL =
      Stream.<List<Variable<?>>>of(
              List.of(
                  POD_LABELS,
                  SERVICE,
                  NAMESPACE,
                  DOMAIN,
                  MONGO_PORT,
                  LONGEST_WAIT,
                  UNHEALTHY,
                  CONFIG_SERVER),
              AccessVariables.ALL,
              List.of(
                  HTTP_PORT,
                  HTTP_HOST,
                  STUCK,
                  LOG_FORMAT,
                  LOG_LEVEL,
                  MONGOD_HOST,
                  SERVICE_ACCOUNT,
                  RESTART_DIRECTORY,
                  POD,
                  API_HOST,
                  API_PORT))
          .flatMap(List::stream)
          .toList();
}

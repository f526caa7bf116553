package io.setkeeper.manifests.pod;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Authentication in a pod: the server's options, the key file, and the credentials of the sidecar
 * and the backup process. Names and order are the chart's; otherwise the next {@code helm upgrade}
 * would restart the pods.
 *
 * @param secret the Secret with the entries {@code username}, {@code password} and {@code key}
 */
public record PodAuthentication(String secret, KeyDelivery delivery) {
  public static final String USERNAME = "username";
  public static final String PASSWORD = "password";

  /** The Secret's entry, the server's volume, and the init container that fills that volume. */
  public static final String KEY = "key";

  static final String CLIENT_KEY = "keeper-key";
  public static final Set<String> VOLUMES = Set.of(KEY, CLIENT_KEY);

  private static final String SERVER_DIRECTORY = "/etc/mongod/key";
  private static final String CLIENT_DIRECTORY = "/etc/setkeeper/key";
  private static final String SECRET_DIRECTORY = "/etc/secret";
  private static final String SERVER_FILE = SERVER_DIRECTORY + "/" + KEY;
  private static final String KEY_FILE = "--keyFile";
  private static final String TRANSITION = "--transitionToAuth";

  /** They contradict the transition, or each other. A key file implies {@code --auth}. */
  private static final Set<String> SWITCHES = Set.of(TRANSITION, "--auth", "--noauth");

  private static final Set<String> MEMBER_OPTIONS = Set.of(KEY_FILE, "--clusterAuthMode");
  private static final Set<String> PRECEDING_OPTIONS =
      Set.of("--bind_ip", "--bind_ip_all", "--setParameter");

  /** The variables for authentication, and then those for TLS, follow the last of these. */
  static final Set<String> PRECEDING_VARIABLES =
      Set.of(
          "MONGO_SIDECAR_POD_LABELS",
          "KUBERNETES_MONGO_SERVICE_NAME",
          "KUBERNETES_CLUSTER_DOMAIN",
          SidecarContract.BACKUP_OF,
          "SETKEEPER_BACKUP_EVERY",
          "MONGODB_USERNAME",
          "MONGODB_PASSWORD",
          SidecarContract.KEY_FILE);

  /** The mode of a template, or of a pod. */
  public static AuthMode modeOf(PodTemplate pod) {
    return pod.server().map(MongodSpec::authMode).orElse(AuthMode.OFF);
  }

  /** The Secret entry with its key file; empty if it has none, or has it from elsewhere. */
  public static Optional<SecretEntry> keyOf(PodTemplate pod) {
    return pod.serverFile(KEY_FILE);
  }

  /** The names that authentication needs, and that a pod without it already uses. */
  public static List<String> takenNames(PodTemplate pod) {
    return Stream.concat(
            pod.volumes().stream().map(it -> Json.text(it, "name")).filter(VOLUMES::contains),
            pod.allContainers().stream().map(Container::name).filter(KEY::equals))
        .distinct()
        .toList();
  }

  /** Whether the server's options for a mode can be written in the StatefulSet. */
  public static boolean canEdit(PodTemplate pod, AuthMode mode) {
    return setOptions(PodEditor.ofCopy(pod), mode);
  }

  /** The patch that gives a template a mode, if {@link #canEdit}. */
  public ObjectNode patch(PodTemplate pod, AuthMode mode) {
    PodEditor editor = PodEditor.ofCopy(pod);
    applyTo(editor, mode);
    return editor.patchOfWholeLists();
  }

  /** Gives a pod a mode, if {@link #canEdit}. An existing key file stays. */
  public void applyTo(PodEditor editor, AuthMode mode) {
    AuthMode before = modeOf(editor.pod());
    if (!setOptions(editor, mode)) {
      throw new IllegalArgumentException("the server's options can't be edited");
    }
    JsonNode server = editor.pod().server().orElseThrow().container().tree();
    if (mode == AuthMode.OFF) {
      remove(editor, server);
    } else if (before == AuthMode.OFF) {
      add(editor, server);
    }
  }

  private static boolean setOptions(PodEditor editor, AuthMode mode) {
    MongodSpec server = editor.pod().server().orElseThrow();
    Predicate<String> removed =
        flag -> SWITCHES.contains(flag) || (mode == AuthMode.OFF && MEMBER_OPTIONS.contains(flag));
    List<List<String>> added = new ArrayList<>();
    if (mode != AuthMode.OFF && server.authMode() == AuthMode.OFF) {
      added.add(List.of(KEY_FILE, SERVER_FILE));
    }
    if (mode == AuthMode.TRANSITION) {
      added.add(List.of(TRANSITION));
    }
    return server.showsAllOptions()
        && server.options().stream()
            .noneMatch(it -> it.isFromConfigFile() && removed.test(it.flag()))
        && editor.replaceOptions(
            removed, added, server.has(KEY_FILE) ? Set.of(KEY_FILE) : PRECEDING_OPTIONS);
  }

  private void add(PodEditor editor, JsonNode server) {
    Predicate<String> later = Set.of(PodTls.VOLUME, BackupContainer.PROGRAM)::contains;
    PodEditor.mounts(server).addBefore(later, PodEditor.readOnlyMount(KEY, SERVER_DIRECTORY));
    for (Container client : editor.pod().clients()) {
      PodEditor.mounts(client.tree())
          .addBefore(later, PodEditor.readOnlyMount(CLIENT_KEY, CLIENT_DIRECTORY));
      PodEditor.NamedList env = withoutVariables(client);
      env.addAfter(PRECEDING_VARIABLES, credentials(secret));
      env.addAfter(PRECEDING_VARIABLES, List.of(keyVariable(CLIENT_DIRECTORY)));
    }
    ObjectNode volume = PodEditor.secretVolume(KEY, secret, Optional.of(0400), KEY);
    if (delivery != KeyDelivery.MOUNT) {
      volume = PodEditor.named(KEY).set("emptyDir", Json.object().put("medium", "Memory"));
      ObjectNode init =
          server
              .deepCopy()
              .asObject()
              .retain("image", "imagePullPolicy", "resources", "securityContext")
              .put("name", KEY);
      List<String> sidecar =
          editor.pod().sidecars().stream().limit(1).map(Container::name).toList();
      editor
          .initContainers()
          .addBefore(
              name ->
                  name.equals(BackupContainer.PROGRAM)
                      || name.equals(SeedReport.CONTAINER)
                      || sidecar.contains(name),
              delivery.copier(
                  init,
                  PodEditor.readOnlyMount(CLIENT_KEY, SECRET_DIRECTORY),
                  PodEditor.mount(KEY, SERVER_DIRECTORY)));
    }
    editor.volumes().addBefore(later, volume);
    editor
        .volumes()
        .addBefore(later, PodEditor.secretVolume(CLIENT_KEY, secret, Optional.of(0444), KEY));
  }

  /** A volume that another container mounts stays. */
  private static void remove(PodEditor editor, JsonNode server) {
    Predicate<JsonNode> isOurs =
        it -> Set.of(SERVER_DIRECTORY, CLIENT_DIRECTORY).contains(Json.text(it, "mountPath"));
    PodEditor.mounts(server).removeIf(isOurs).omitIfEmpty();
    for (Container client : editor.pod().clients()) {
      PodEditor.mounts(client.tree()).removeIf(isOurs).omitIfEmpty();
      withoutVariables(client).omitIfEmpty();
    }
    editor
        .initContainers()
        .removeIf(it ->
            Json.text(it, "name").equals(KEY) && Fields.texts(it, "command").contains(SERVER_FILE));
    editor.removeUnmountedVolumes(VOLUMES::contains);
  }

  private static PodEditor.NamedList withoutVariables(Container client) {
    return PodEditor.env(client.tree())
        .remove(SidecarContract.CREDENTIALS::contains)
        .remove(SidecarContract.KEY_FILE::equals);
  }

  /** The variables that give a client the credentials in a Secret. */
  public static List<ObjectNode> credentials(String secret) {
    return List.of(
        PodEditor.secretVariable("MONGODB_USERNAME", secret, USERNAME),
        PodEditor.secretVariable("MONGODB_PASSWORD", secret, PASSWORD));
  }

  /** The variable that gives a client the key file in a directory. */
  public static ObjectNode keyVariable(String directory) {
    return PodEditor.variable(SidecarContract.KEY_FILE, directory + "/" + KEY);
  }

  /** A Secret with a key file and the sidecar's credentials. */
  public static ObjectNode newSecret(
      String namespace, String name, String user, String password, String key) {
    return Meta.create("v1", "Secret", namespace, name)
        .set("stringData", Json.object().put(USERNAME, user).put(PASSWORD, password).put(KEY, key));
  }
}

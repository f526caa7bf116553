package io.setkeeper.manifests.template;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The mode and the owner of a key file that the kubelet writes, and whether mongod accepts them.
 *
 * @param pod the pod's spec
 */
public record KeyFileAccess(JsonNode pod, MongodSpec mongod) {
  private static final int DEFAULT_MODE = 0644;
  private static final int GROUP_READS = 0040;
  private static final int NOT_THE_OWNER = 0077;

  /** What the kubelet adds to the mode of a read-only file in a pod with an fsGroup. */
  public static final int BY_FS_GROUP = 0440;

  private static final String COPY =
      "Let an init container copy the key to an emptyDir, for mongod's user and with the mode 0400,"
          + " and point --keyFile at the copy. The Helm chart does that (docs/security/authentication.md#enable-authentication-manually)";

  /** Empty if mongod accepts its key file, has none, or gets it in a way that does not show it. */
  public Optional<Diagnostic> fault() {
    return mongod
        .option("--keyFile")
        .filter(MongodOption::known)
        .map(MongodOption::value)
        .flatMap(path -> mongod.mount(pod, path).flatMap(mount -> ofFile(mount, path)));
  }

  private static Optional<Diagnostic> fault(String problem, String remedy) {
    return Optional.of(CheckCode.KEY_FILE.error(problem, remedy));
  }

  private Optional<Diagnostic> ofFile(MongodSpec.Mount mount, String path) {
    Optional<JsonNode> source =
        Stream.of("secret", "configMap", "projected")
            .map(mount.volume()::path)
            .filter(JsonNode::isObject)
            .findFirst();
    if (source.isEmpty()) {
      return Optional.empty();
    }
    JsonNode item = item(source.get(), mount.inVolume(path));
    int written =
        Fields.number(item, Fields.number(source.get(), DEFAULT_MODE, "defaultMode"), "mode");
    boolean grouped = Json.has(pod, "securityContext", "fsGroup");
    int mode = grouped ? written | BY_FS_GROUP : written;
    boolean relaxed = mayRelax();
    Optional<String> user = otherUser();
    if ((mode & NOT_THE_OWNER & ~(relaxed ? GROUP_READS : 0)) != 0) {
      return fault(
          "the key file %s has the mode %04o%s, and mongod refuses one that others can use"
              .formatted(path, mode, mode == written ? "" : " because of the pod's fsGroup"),
          !relaxed && (grouped || user.isPresent())
              ? COPY
              : "Write defaultMode: %s into volume %s, and no other mode for the key"
                  .formatted(relaxed ? "0440" : "0400", Json.text(mount.volume(), "name")));
    }
    boolean owned = Json.has(source.get(), "defaultUser") || Json.has(item, "user");
    return user.filter(_ -> !relaxed && !owned)
        .flatMap(
            who -> fault("only root can read the key file %s, and %s".formatted(path, who), COPY));
  }

  /** Percona's mongod has an option that lets the group read a key file of root. */
  public boolean mayRelax() {
    return mongod.has("--relaxPermChecks")
        || (ImageName.lastPart(mongod.container().image()).startsWith("percona-")
            && (mongod.has("--config") || !mongod.gaps().isEmpty()));
  }

  /** The entry for a file in the {@code items} of a volume; an empty one if there is none. */
  private static JsonNode item(JsonNode source, String file) {
    return source.findValues("items").stream()
        .flatMap(items -> Fields.objects(items).stream())
        .filter(item -> Json.text(item, "path").equals(file))
        .findFirst()
        .orElseGet(Json::object);
  }

  /** Why mongod does not run as root, if the manifests show that. */
  private Optional<String> otherUser() {
    Container container = mongod.container();
    int user = user();
    if (user > 0) {
      return Optional.of("mongod runs as user " + user);
    }
    if (user < 0 && ImageUser.of(container.image()).isFromTheStart()) {
      return Optional.of("the image starts mongod as another user");
    }
    return dropsRoot()
        ? Optional.of("the image's entry point starts mongod as user 999")
        : Optional.empty();
  }

  /** The user that a security context names; -1 if none does. */
  private int user() {
    int ofPod = Fields.number(pod, -1, "securityContext", "runAsUser");
    return Fields.number(mongod.container().tree(), ofPod, "securityContext", "runAsUser");
  }

  /** Whether the container starts as root, and its entry point starts mongod as another user. */
  public boolean dropsRoot() {
    return user() <= 0 && mongod.usesEntryPoint() && changesUser(mongod.container());
  }

  /** The entry point of the official image leaves any other program, such as a shell, to root. */
  private static boolean changesUser(Container mongod) {
    return KnownImages.isOfficial(mongod.image())
        && Stream.concat(
                Fields.texts(mongod.tree(), "command").stream().skip(1),
                Fields.texts(mongod.tree(), "args").stream())
            .limit(1)
            .allMatch(first -> first.startsWith("mongo") || first.startsWith("-"));
  }
}

package io.setkeeper.status.backup;

import io.setkeeper.backup.agent.Settings;
import io.setkeeper.kubernetes.OwnPod;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.BackupSupport;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.ImageName;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.remote.Refusal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The container that makes backups, in the pod template of a StatefulSet.
 *
 * <p>It has the image and the volumes of the mongod container, and can only read them. It logs in
 * as the sidecar does.
 */
public final class BackupContainer {
  static final String NAME = "backup";
  private static final String IMAGE = "setkeeper/backup";

  private BackupContainer() {}

  /** Whether an image has the program of the backup process. */
  public static boolean isImage(String image) {
    return ("/" + ImageName.repository(image)).endsWith("/" + IMAGE);
  }

  /** Whether a StatefulSet's pods have a container that makes backups. */
  public static boolean isIn(JsonNode statefulSet) {
    return find(statefulSet).isPresent();
  }

  private static Optional<ObjectNode> find(JsonNode statefulSet) {
    return Fields.objects(statefulSet, "spec", "template", "spec", "containers").stream()
        .filter(BackupContainer::makesBackups)
        .findFirst();
  }

  /** Whether a container makes backups, or restores one. */
  public static boolean makesBackups(JsonNode container) {
    return new Container("containers", 0, container).isBackup();
  }

  /**
   * Adds the container to a StatefulSet whose pods form a replica set. Any other stays as it is.
   *
   * @param every the time between two copies
   * @return whether it was added
   * @throws Refusal if there can be no backups of the replica set
   */
  public static boolean add(
      ObjectNode statefulSet,
      String namespace,
      ConfigMaps configMaps,
      BackupFolder folder,
      Duration every) {
    PodTemplate template =
        new PodTemplate(Json.at(statefulSet, "spec", "template", "spec"), configMaps);
    Optional<Mongod> member = template.member().filter(Mongod::mayBeMember);
    if (member.isEmpty()) {
      return false;
    }
    check(statefulSet, member.get());
    Map<String, String> variables = new LinkedHashMap<>(folder.variables());
    variables.put(Settings.OF, namespace + "/" + Json.name(statefulSet));
    variables.put(Settings.PORT, Integer.toString(member.get().port()));
    variables.put(Settings.DATA, member.get().dataFolder());
    variables.put(Settings.EVERY, every.toString());
    ObjectNode container = container(NAME, member.get(), variables);
    template.sidecars().stream().findFirst().ifPresent(it -> addAccess(container, it.tree()));
    Fields.objects(container, "volumeMounts").forEach(mount -> mount.put("readOnly", true));
    Json.list(Json.with(statefulSet, "spec", "template", "spec"), "containers").add(container);
    return true;
  }

  /** Adds what the sidecar has to log in and to use TLS. */
  private static void addAccess(ObjectNode container, JsonNode sidecar) {
    Fields.objects(sidecar, "env").stream()
        .filter(variable -> SidecarContract.ACCESS.contains(Json.text(variable, "name")))
        .forEach(variable -> Json.list(container, "env").add(variable.deepCopy()));
    List<String> taken =
        Fields.objects(container, "volumeMounts").stream()
            .map(mount -> Json.text(mount, "mountPath"))
            .toList();
    Fields.objects(sidecar, "volumeMounts").stream()
        .filter(mount -> !taken.contains(Json.text(mount, "mountPath")))
        .forEach(mount -> Json.list(container, "volumeMounts").add(mount.deepCopy()));
  }

  private static void check(ObjectNode statefulSet, Mongod member) {
    JsonNode pod = Json.at(statefulSet, "spec", "template", "spec");
    Optional<String> fault =
        isIn(statefulSet)
            ? Optional.of("its pods have a container that makes backups already")
            : BackupSupport.obstacle(pod, member);
    if (fault.isPresent()) {
      throw new Refusal(
          "--backup can't back up statefulset/%s: %s"
              .formatted(Json.name(statefulSet), fault.get()),
          "Omit --backup");
    }
  }

  /** A container with the image and the volumes of a mongod, which runs the backup process. */
  private static ObjectNode container(String name, Mongod member, Map<String, String> variables) {
    ObjectNode container = Json.object().put("name", name).put("image", member.container().image());
    container.putArray("env");
    set(container, variables);
    JsonNode mounts = member.container().tree().path("volumeMounts");
    container.set("volumeMounts", mounts.isArray() ? mounts.deepCopy() : Json.array());
    return container;
  }

  /**
   * A copy of a StatefulSet's container that can write to the member's volumes.
   *
   * @param member the mongod, which mounts them
   * @param variables replace those of the same names
   */
  public static ObjectNode restoring(
      String name, JsonNode statefulSet, Mongod member, Map<String, String> variables) {
    ObjectNode container = find(statefulSet).orElseThrow().deepCopy().put("name", name);
    set(container, variables);
    Map<String, ObjectNode> writable = new HashMap<>();
    Fields.objects(member.container().tree(), "volumeMounts")
        .forEach(mount -> writable.put(Json.text(mount, "mountPath"), mount.deepCopy()));
    List<ObjectNode> mounts = Fields.objects(container, "volumeMounts");
    ArrayNode all = container.putArray("volumeMounts");
    mounts.forEach(mount -> all.add(writable.getOrDefault(Json.text(mount, "mountPath"), mount)));
    return container;
  }

  private static void set(ObjectNode container, Map<String, String> variables) {
    ArrayNode env = Json.list(container, "env");
    env.removeIf(variable -> variables.containsKey(Json.text(variable, "name")));
    variables.forEach((key, value) -> env.addObject().put("name", key).put("value", value));
  }

  /** The variables that the container in a StatefulSet has by itself; empty if there is none. */
  public static Optional<Map<String, String>> variables(JsonNode statefulSet) {
    return find(statefulSet)
        .map(
            container -> {
              Map<String, String> variables = new LinkedHashMap<>();
              Fields.objects(container, "env").stream()
                  .filter(variable -> !variable.has("valueFrom"))
                  .forEach(e -> variables.put(Json.text(e, "name"), Json.text(e, "value")));
              return variables;
            });
  }

  /**
   * The folder with the backups of a sandbox's StatefulSet; empty if it has none. On a cluster, the
   * same variable can name a bucket, or a folder in the container. There the container has a
   * command, because mongod's image does not have the program.
   */
  public static Optional<BackupFolder> folder(JsonNode statefulSet) {
    return find(statefulSet)
        .filter(container -> container.path("command").isEmpty())
        .flatMap(_ -> variables(statefulSet))
        .flatMap(
            variables ->
                Optional.ofNullable(variables.get("RESTIC_REPOSITORY"))
                    .map(path -> new BackupFolder(Path.of(path)))
                    .filter(it -> variables.entrySet().containsAll(it.variables().entrySet())));
  }

  /** The state of the backups, which the sidecar beside their process has written on its pod. */
  public static BackupReport report(Stream<? extends JsonNode> pods) {
    return BackupReport.newest(
        pods.map(pod -> Json.text(pod, "metadata", "annotations", OwnPod.BACKUP)));
  }

  /** The time between two copies of a StatefulSet's data; empty if there are none. */
  public static Optional<Duration> every(JsonNode statefulSet) {
    return variables(statefulSet)
        .flatMap(variables -> Optional.ofNullable(variables.get(Settings.EVERY)))
        .map(Settings::period);
  }
}

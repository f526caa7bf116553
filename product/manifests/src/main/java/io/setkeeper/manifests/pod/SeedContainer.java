package io.setkeeper.manifests.pod;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The init container that seeds an empty member: a copy of the backup container that can write to
 * the member's volumes. Pure. The chart has the same rules.
 *
 * <p>mongod waits for it, so it needs no Secret or ConfigMap that mongod can start without. It ends
 * before the backup container starts, and has its resources or {@link BackupMemory mongod's
 * memory}, so the pod reserves no more.
 *
 * <p>The program recognizes it by {@link SidecarContract#SEED_UID}.
 */
public final class SeedContainer {
  private static final String SECURITY = "securityContext";

  private SeedContainer() {}

  /** Adds the container to a StatefulSet with backups, or derives it again. */
  public static void addTo(ObjectNode statefulSet) {
    addTo(PodEditor.of(statefulSet), new StatefulSetObject(statefulSet));
  }

  /** The same in an editor. A new one follows all init containers but a native sidecar of ours. */
  public static void addTo(PodEditor editor, StatefulSetObject set) {
    PodTemplate pod = editor.pod();
    if (set.service().isEmpty()
        || pod.member().isEmpty()
        || pod.backup().filter(SeedContainer::runsOnlyTheProgram).isEmpty()
        || pod.allContainers().stream()
            .anyMatch(it -> it.isSeed() != it.name().equals(SeedReport.CONTAINER))) {
      return;
    }
    ObjectNode seed = derive(pod, set);
    if (pod.seed().isPresent()) {
      ObjectNode present = pod.seed().get().tree().asObject();
      // The program ignores arguments, but their removal would restart the pods.
      present.optional("args").ifPresent(it -> seed.set("args", it));
      present.removeAll().setAll(seed);
      return;
    }
    List<String> earlier =
        pod.initContainers().stream().filter(it -> !it.isSidecar()).map(Container::name).toList();
    editor.initContainers().addAfter(earlier, List.of(seed));
  }

  /**
   * A user's script around the program might keep mongod from starting. In a sandbox, there is no
   * command.
   */
  private static boolean runsOnlyTheProgram(Container backup) {
    return backup.tree().path("args").isEmpty()
        && (!backup.hasCommand()
            || Fields.texts(backup.tree(), "command").getLast().equals(BackupContainer.ARGUMENTS));
  }

  private static ObjectNode derive(PodTemplate pod, StatefulSetObject set) {
    ObjectNode backup = pod.backup().orElseThrow().tree().deepCopy().asObject();
    backup
        .remove(AuxiliaryPod.OF_A_SERVER)
        .remove(List.of("name", "args", "resizePolicy", "restartPolicy"));
    ObjectNode seed = PodEditor.named(SeedReport.CONTAINER);
    seed.setAll(backup.deepCopy().retain("image", "imagePullPolicy", "command"));
    seed.setAll(backup);
    // They come first, so authentication and TLS add theirs as in the backup container.
    PodEditor.env(seed).addAfter(List.of(), variables(pod, set));
    makeOptional(seed.path("envFrom"));
    PodEditor.env(seed).items().stream()
        .filter(it -> pod.volumes().stream().noneMatch(volume -> isFrom(it, volume)))
        .forEach(SeedContainer::makeOptional);
    Container mongod = pod.member().orElseThrow().container();
    List<JsonNode> writable =
        mongod.mounts().stream()
            .filter(it -> !Fields.flag(it, "readOnly"))
            .map(it -> it.path("name"))
            .toList();
    PodEditor.mounts(seed).items().stream()
        .filter(it -> writable.contains(it.path("name")))
        .forEach(it -> it.remove("readOnly"));
    runAsMongod(seed, pod.spec(), mongod);
    BackupMemory.raiseSeed(seed, mongod);
    return seed;
  }

  /**
   * Gives the user of mongod to a container that writes its files. If that is root, the program
   * changes their owner for an entry point that drops root.
   */
  static void runAsMongod(ObjectNode writer, JsonNode pod, Container mongod) {
    int user = user(mongod.tree(), user(pod, -1));
    if (user > 0 && user(writer, user(pod, -1)) != user) {
      Json.with(writer, SECURITY).put("runAsUser", user);
    } else if (user < 0 && user(writer, -1) == 0) {
      Json.with(writer, SECURITY).remove("runAsUser");
    }
  }

  private static int user(JsonNode owner, int otherwise) {
    return Fields.number(owner, otherwise, SECURITY, "runAsUser");
  }

  /** No container starts without the Secret of a volume, such as that with the key file. */
  private static boolean isFrom(JsonNode variable, JsonNode volume) {
    return volume.has("secret")
        && variable.at("/valueFrom/secretKeyRef/name").equals(volume.at("/secret/secretName"));
  }

  /** Makes the references to Secrets and ConfigMaps in a part of the container optional. */
  static void makeOptional(JsonNode part) {
    Stream.of("secretRef", "configMapRef", "secretKeyRef", "configMapKeyRef")
        .flatMap(field -> part.findValues(field).stream())
        .filter(JsonNode::isObject)
        .forEach(it -> it.asObject().put("optional", true));
  }

  private static List<ObjectNode> variables(PodTemplate pod, StatefulSetObject set) {
    ObjectNode uid = PodEditor.named(SidecarContract.SEED_UID);
    Json.with(uid, "valueFrom", "fieldRef").put("fieldPath", "metadata.uid");
    ObjectNode state = PodEditor.named("SETKEEPER_SEED_RECORD");
    Json.with(state, "valueFrom", "configMapKeyRef")
        .put("name", DeclaredSet.recordName(set.name()))
        .put("key", "state");
    String domain = "KUBERNETES_CLUSTER_DOMAIN";
    return Stream.concat(
            Stream.of(uid, state, PodEditor.variable("SETKEEPER_SEED_SERVICE", set.service())),
            pod.sidecars().stream()
                .limit(1)
                .flatMap(it -> it.env().stream())
                .filter(it ->
                    Json.text(it, "name").equals(domain)
                        && !pod.backup().orElseThrow().hasVariable(domain))
                .map(ObjectNode::deepCopy))
        .toList();
  }
}

package io.setkeeper.restore.common;

import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.kubernetes.AnnotationReader;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredFileOptions;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.restic.Repository;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The init container that restores a member: the container for backups, with other variables and
 * the right to write the data.
 *
 * @param namespace that of the restored set
 */
public record RestoringContainer(Original from, RestoreRequest request, String namespace) {
  /** The name of the container. */
  public static final String NAME = "restore";

  public ObjectNode of(RestorePoint point, ZoneId zone) {
    String id = UUID.randomUUID().toString();
    ObjectNode restore =
        BackupContainer.restoring(
            NAME,
            from.statefulSet(),
            from.template().member().orElseThrow(),
            Map.of(
                // The user reads the times that it prints, and may type one of them.
                "TZ",
                zone.getId(),
                BackupSettings.OF,
                from.of(),
                RestoreProtocol.ID,
                id,
                hasCutoff() ? BackupSettings.RESTORE_RECEIVED_TO : point.variable(),
                point.value(),
                RestoreProtocol.LATEST,
                Boolean.toString(point.orLater()),
                BackupSettings.READ_ONLY,
                Boolean.toString(request.readOnly()),
                BackupSettings.RESTORE_AS,
                host(0),
                RestoreProtocol.MEMBERS,
                furtherMembers()));
    PodEditor.env(restore).put(PodEditor.variable(RestoreProtocol.HOSTS, dataBearingHosts()));
    FileOptions options =
        DeclaredFileOptions.of(from.statefulSet(), from.template().member().orElseThrow());
    PodEditor.env(restore).put(PodEditor.variable(RestoreProtocol.FILE_OPTIONS, options.text()));
    restore.putArray("args").add(NAME);
    restore.put("terminationMessagePolicy", "FallbackToLogsOnError");
    keepOwnFiles(restore);
    useSidecarCredentials(restore);
    // The container that it names is not in the restored pods.
    restore.findValues("resourceFieldRef").forEach(it -> ((ObjectNode) it).remove("containerName"));
    // The sidecars write their record as soon as there is a set. From then on, a new volume must
    // not get the old data again.
    addState(restore, BackupSettings.RECORDED, DeclaredSet.recordName(from.set().name()));
    // With the id in its name, that of an earlier restore into the namespace does not count.
    addState(restore, BackupSettings.COMPLETE, from.set().name() + "-restored-" + id);
    if (request.anyway()) {
      PodEditor.env(restore).put(PodEditor.variable(BackupSettings.ANYWAY, "true"));
    }
    return restore;
  }

  private boolean hasCutoff() {
    return from.template().backup().orElseThrow().hasVariable(Repository.RECEIVED_BEFORE);
  }

  private static void addState(ObjectNode restore, String variable, String configMap) {
    ObjectNode source = PodEditor.named(configMap).put("key", "state").put("optional", true);
    ObjectNode from = Json.object().set("configMapKeyRef", source);
    PodEditor.env(restore).add(PodEditor.named(variable).set("valueFrom", from));
  }

  /** The address of a restored member. */
  public String host(int index) {
    MongoSet set = from.set();
    int ordinal = new StatefulSetObject(from.statefulSet()).firstOrdinal() + index;
    return "%s-%d.%s.%s.svc.%s:%d"
        .formatted(set.name(), ordinal, set.service(), namespace, set.domain(), set.port());
  }

  private String dataBearingHosts() {
    AnnotationSpec annotations =
        AnnotationReader.read(Fields.strings(from.statefulSet(), "metadata", "annotations"));
    int first = new StatefulSetObject(from.statefulSet()).firstOrdinal();
    return IntStream.range(0, request.members(from.statefulSet()))
        .filter(index -> index == 0 || !annotations.member(first + index).arbiter())
        .mapToObj(this::host)
        .collect(Collectors.joining(","));
  }

  /** The members that the config must list from the start. */
  private String furtherMembers() {
    return IntStream.range(1, from.sidecarsAddMembers() ? 1 : request.members(from.statefulSet()))
        .mapToObj(this::host)
        .collect(Collectors.joining(","));
  }

  /** mongod may have other files where the container for backups has its own, such as a CA. */
  private void keepOwnFiles(ObjectNode restore) {
    List<ObjectNode> own = from.template().backup().orElseThrow().mounts();
    for (ObjectNode mount : Container.of(restore).mounts()) {
      own.stream()
          .filter(it -> it.path("mountPath").equals(mount.path("mountPath")))
          .filter(it -> !it.path("name").equals(mount.path("name")))
          .forEach(it -> mount.removeAll().setAll(it));
    }
  }

  /** The restore makes these credentials valid. The backups may have a user of their own. */
  private void useSidecarCredentials(ObjectNode restore) {
    List<ObjectNode> credentials =
        from.template().sidecars().stream()
            .limit(1)
            .flatMap(sidecar -> sidecar.env().stream())
            .filter(RestoringContainer::isCredential)
            .map(ObjectNode::deepCopy)
            .toList();
    if (credentials.stream().anyMatch(it -> Json.text(it, "name").endsWith("_USERNAME"))) {
      credentials.forEach(PodEditor.env(restore).removeIf(RestoringContainer::isCredential)::add);
    }
  }

  private static boolean isCredential(JsonNode variable) {
    return SidecarContract.CREDENTIALS.contains(Json.text(variable, "name"));
  }
}

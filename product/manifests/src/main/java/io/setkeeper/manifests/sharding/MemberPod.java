package io.setkeeper.manifests.sharding;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.SeedContainer;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The changes that turn a copy of the model's pod into a config server or a shard's member.
 *
 * <p>The new set must start empty: with a copy of another shard's files, it would take that shard's
 * place in the cluster. So whatever fills a volume is left out.
 */
record MemberPod(ClusterParts parts, ClusterRole role) {
  private static final Set<String> IDENTITY =
      Set.of("--replSet", "--configsvr", "--shardsvr", "--port", "--dbpath");
  private static final Set<String> SIZES = Set.of("--wiredTigerCacheSizeGB", "--oplogSize");
  private static final List<String> CONFIG_SERVER = List.of("CONFIG_SVR", "MONGO_CONFIG_SVR");
  private static final String FIRST_START = "MONGO_INITDB_";

  ObjectNode fill(ObjectNode part) {
    return fill(part, Json.name(part));
  }

  ObjectNode fill(ObjectNode part, String setName) {
    ObjectNode pod = (ObjectNode) part.at(PodPaths.POD);
    MongodSpec mongod = parts.mongodIn(pod);
    requireOwnVolume(pod, mongod);
    // The model's config file stays in use, and sizes in it need the model's resources.
    boolean isSmall =
        role == ClusterRole.CONFIG
            && mongod.options().stream()
                .noneMatch(it -> it.isFromConfigFile() && SIZES.contains(it.flag()));
    PodEditor editor = PodEditor.of(new PodTemplate(pod, parts.configMaps()));
    ObjectNode container = mongod.container().tree().asObject();
    setOptions(editor, mongod, setName, isSmall);
    dropInitialData(editor, container);
    List<ObjectNode> pvcs =
        new StatefulSetObject(parts.model())
            .claimTemplates().stream().map(MemberPod::emptyPvc).toList();
    pvcs.forEach(pvc -> Json.list(Json.with(part, "spec"), "volumeClaimTemplates").add(pvc));
    if (isSmall) {
      SmallParts.capResources(container);
      pvcs.forEach(SmallParts::capStorage);
    }
    Fields.optional(parts.model(), "spec", "podManagementPolicy")
        .ifPresent(policy -> Json.with(part, "spec").put("podManagementPolicy", policy));
    parts.copyAnnotations(
        part,
        Annotations.STORAGE_CLASS,
        Annotations.SANDBOX_BACKUPS,
        Annotations.RESTORE_TEST_VOLUME,
        Annotations.ELECTION_TIMEOUT,
        Annotations.OPLOG_RETENTION,
        MaintenanceAnnotations.SCHEDULE,
        MaintenanceAnnotations.MAX_STORAGE,
        MaintenanceAnnotations.EXPANSION_INTERVAL,
        MaintenanceAnnotations.REBUILD,
        MaintenanceAnnotations.SPREAD,
        MaintenanceAnnotations.CERTIFICATE_LIFETIME);
    if (role == ClusterRole.SHARD) {
      parts.copyAnnotations(part, Annotations.OPLOG_SIZE);
    }
    setVariables(new StatefulSetObject(part));
    if (PodTemplate.of(parts.model()).seed().isPresent()) {
      PodTemplate.of(part).seed().ifPresent(it -> it.tree().asObject().remove("args"));
      SeedContainer.addTo(part);
    }
    return part;
  }

  private void requireOwnVolume(JsonNode pod, MongodSpec mongod) {
    if (mongod
        .mount(pod, mongod.dataDirectory())
        .map(MongodSpec.Mount::volume)
        .filter(it -> !it.isMissingNode() && !it.has("emptyDir") && !it.has("ephemeral"))
        .isPresent()) {
      throw parts.unusable(
          "the new pods would share the volume with its data",
          "Keep the data in a volume from volumeClaimTemplates");
    }
  }

  /**
   * Port and directory are pinned, because a role changes their defaults. These options win over a
   * config file.
   */
  private void setOptions(PodEditor editor, MongodSpec mongod, String name, boolean isSmall) {
    if (mongod.options().stream()
        .anyMatch(it -> !it.known() && List.of("--port", "--dbpath").contains(it.flag()))) {
      throw parts.hiddenOptions("mongod's port or data directory is known only at run time");
    }
    List<List<String>> options =
        List.of(
            List.of("--replSet", name),
            List.of(role == ClusterRole.CONFIG ? "--configsvr" : "--shardsvr"),
            List.of("--port", Integer.toString(mongod.port())),
            List.of("--dbpath", mongod.dataDirectory()));
    if (!editor.replaceOptions(
        flag -> IDENTITY.contains(flag) || (isSmall && SIZES.contains(flag)), options, Set.of())) {
      throw parts.hiddenOptions("a script that can't be edited safely starts mongod");
    }
  }

  /**
   * Drops a restore, and what the image's entry point does at the first start. The sidecar creates
   * its user itself.
   */
  private static void dropInitialData(PodEditor editor, ObjectNode mongod) {
    editor.initContainers().removeIf(BackupContainer::makesBackups);
    PodEditor.mounts(mongod)
        .removeIf(it -> Json.text(it, "mountPath").startsWith("/docker-entrypoint-initdb.d"));
    PodEditor.env(mongod).remove(name -> name.startsWith(FIRST_START));
    Stream.of("startupProbe", "readinessProbe", "livenessProbe")
        .filter(probe -> mongod.path(probe).toString().contains(FIRST_START))
        .forEach(mongod::remove);
  }

  private static ObjectNode emptyPvc(ObjectNode model) {
    ObjectNode pvc = model.deepCopy().retain("metadata", "spec");
    Json.with(pvc, "metadata").retain("name", "annotations");
    Json.with(pvc, "spec").remove(List.of("dataSource", "dataSourceRef", "volumeName"));
    return pvc;
  }

  private void setVariables(StatefulSetObject part) {
    PodTemplate template = part.template(parts.configMaps());
    Container sidecar =
        template.sidecars().stream()
            .findFirst()
            .orElseThrow(
                () -> parts.unusable("its pods have no sidecar", "Add it: setkeeper modernize"));
    set(sidecar, SidecarContract.POD_LABELS, SidecarContract.text(part.selector()));
    set(sidecar, SidecarContract.SERVICE, part.service());
    if (role == ClusterRole.CONFIG) {
      set(sidecar, CONFIG_SERVER, "true");
    } else {
      PodEditor.env(sidecar.tree()).remove(CONFIG_SERVER::contains);
    }
    for (Container backup : template.containers().stream().filter(Container::isBackup).toList()) {
      String namespace =
          backup.hasVariable("SETKEEPER_NAMESPACE") ? "$(SETKEEPER_NAMESPACE)" : parts.namespace();
      set(backup, List.of(SidecarContract.BACKUP_OF), namespace + "/" + part.name());
    }
  }

  /** Sets a variable under each of its names that the container has, or else under the first. */
  private static void set(Container container, List<String> names, String value) {

    if (names.stream().noneMatch(container::hasVariable)) {
      PodEditor.env(container.tree()).add(PodEditor.named(names.getFirst()));
    }
    container.env().stream()
        .filter(it -> names.contains(Json.text(it, "name")))
        .forEach(it -> it.put("value", value).remove("valueFrom"));
  }
}

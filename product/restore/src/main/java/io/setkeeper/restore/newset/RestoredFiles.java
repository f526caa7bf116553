package io.setkeeper.restore.newset;

import io.setkeeper.authoring.create.SetFiles;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.drift.ServerDefaults;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.SeedContainer;
import io.setkeeper.manifests.users.UserObjects;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.LiveSource;
import io.setkeeper.restore.common.Original;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** The manifests of a restored set, in the files that {@code create} writes. */
public final class RestoredFiles {
  private RestoredFiles() {}

  /** Reads the objects. The pod template lacks the restoring container. */
  public static SetFiles of(Kube kube, List<MongoSet> statefulSets) {
    Set<Ref> seen = new HashSet<>();
    Map<String, List<ObjectNode>> parts = new LinkedHashMap<>();
    for (MongoSet set : statefulSets) {
      Original live =
          new LiveSource(kube, set, new Environment(Map.of()), _ -> {}).readAsDeclared();
      parts.put(
          set.name(),
          RestoreManifests.declaring(live).stream()
              .filter(it -> seen.add(it.ref()))
              .map(RestoredFiles::declared)
              .toList());
    }
    return SetFiles.ofObjects(parts);
  }

  private static ObjectNode declared(Manifest manifest) {
    ObjectNode object = manifest.object();
    if (Json.text(object, "type").equals(UserObjects.CONNECTION_TYPE)) {
      object.remove("data");
    }
    if (manifest.ref().type() == Kind.STATEFUL_SET) {
      ObjectNode annotations =
          Json.with(object, "metadata", "annotations").put(Annotations.SANDBOX_BACKUPS, "false");
      if (Json.with(object, "metadata", "labels").without(RestoreManifests.LABEL).isEmpty()) {
        Json.with(object, "metadata").remove("labels");
      }
      annotations.remove(Annotations.APPLIED_VALUES);
      for (ObjectNode pvc : new StatefulSetObject(object).claimTemplates()) {
        pvc.retain("metadata", "spec");
        PvcStorageClasses.of(pvc).ifPresent(it -> annotations.put(Annotations.STORAGE_CLASS, it));
      }
      object
          .findParents("creationTimestamp")
          .forEach(it -> it.asObject().remove("creationTimestamp"));
      if (BackupContainer.in(object).isEmpty()) {
        BackupContainer.removeFrom(object);
      }
      SeedContainer.addTo(object);
      ObjectNode pod = PodEditor.of(object).spec();
      pod.setAll(ServerDefaults.without(pod));
    }
    return object;
  }
}

package io.setkeeper.sandbox;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.ObjectStore;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The default StorageClass, {@code standard}, for claims that name no class. Most clusters have
 * one.
 */
final class DefaultClass {
  private static final String NAME = "standard";
  private static final String PROVISIONER = "setkeeper.io/folder";
  private static final String GROWTH = "allowVolumeExpansion";

  private DefaultClass() {}

  static void create(ObjectStore store) {
    Optional<ObjectNode> present = store.find(Kinds.STORAGE_CLASS, "", NAME);
    if (present.isPresent()) {
      letGrow(store, present.get());
      return;
    }
    ObjectNode standard = Meta.create("storage.k8s.io/v1", "StorageClass", "", NAME);
    Json.with(standard, "metadata", "annotations")
        .put("storageclass.kubernetes.io/is-default-class", "true");
    standard.put("provisioner", PROVISIONER);
    standard.put("reclaimPolicy", "Delete").put("volumeBindingMode", "Immediate");
    standard.put(GROWTH, true);
    store.create(Kinds.STORAGE_CLASS, standard);
  }

  /** An older sandbox made the class without this field. A value that a person has set stays. */
  private static void letGrow(ObjectStore store, ObjectNode present) {
    if (Json.text(present, "provisioner").equals(PROVISIONER) && !present.has(GROWTH)) {
      store.update(Kinds.STORAGE_CLASS, present.put(GROWTH, true));
    }
  }
}

package io.setkeeper.sandbox;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.kinds.ClusterAdmission;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.Mode;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.Part;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The changes of a PVC's size that the API server takes. */
class PvcSizesTest {
  private static ObjectNode pvc(ObjectStore store, boolean mayGrow) {
    store.create(Kinds.NAMESPACE, Yaml.parse("metadata: {name: shop}"));
    store.create(
        Kinds.STORAGE_CLASS,
        Yaml.parse(
            "{metadata: {name: disks}, provisioner: p, allowVolumeExpansion: %s}"
                .formatted(mayGrow)));
    return store.create(
        Kinds.PERSISTENT_VOLUME_CLAIM,
        Yaml.parse(
            """
            metadata: {name: data, namespace: shop}
            spec:
              storageClassName: disks
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: 1Gi}}
            """));
  }

  private static void resize(ObjectStore store, ObjectNode pvc, String size) {
    ObjectNode changed = pvc.deepCopy();
    Json.with(changed, "spec", "resources", "requests").put("storage", size);
    store.replace(Kinds.PERSISTENT_VOLUME_CLAIM, changed, Part.MAIN, Mode.DRY_RUN);
  }

  private static ObjectStore open(Path directory) {
    return ObjectStore.open(
        directory, Kinds.all(), new ClusterAdmission("127.3.4"), Clock.systemUTC());
  }

  @Test
  void aPvcGrowsIfItsClassAllowsThatAndNeverShrinks(@TempDir Path directory) {
    try (ObjectStore store = open(directory)) {
      ObjectNode pvc = pvc(store, true);
      assertThatCode(() -> resize(store, pvc, "2Gi")).doesNotThrowAnyException();
      assertThatThrownBy(() -> resize(store, pvc, "900Mi"))
          .hasMessageContaining("can not be less than previous value");
    }
  }

  @Test
  void otherwiseItKeepsItsSize(@TempDir Path directory) {
    try (ObjectStore store = open(directory)) {
      ObjectNode pvc = pvc(store, false);
      assertThatThrownBy(() -> resize(store, pvc, "2Gi"))
          .hasMessageContaining("must support resize");
    }
  }
}

package io.setkeeper.manifests.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class PvcsTest {
  @ParameterizedTest
  @CsvSource({
    "volume.kubernetes.io/storage-provisioner, true",
    "volume.beta.kubernetes.io/storage-provisioner, true",
    "volume.kubernetes.io/selected-node, true",
    "pv.kubernetes.io/bind-completed, false"
  })
  void aProvisionerOrASelectedNodeShowsThatTheVolumeIsProvisioned(
      String annotation, boolean expected) {
    ObjectNode pvc = Json.object();
    Json.with(pvc, "metadata", "annotations").put(annotation, "x");

    assertThat(Pvcs.isProvisioned(pvc)).isEqualTo(expected);
  }
}

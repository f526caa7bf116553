package io.setkeeper.glusterfs.provisioner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DurabilityTest {
  @Test
  void eachVolumeTypeReachesTheServiceInHeketisForm() throws VolumeFailure {
    assertThat(Durability.parse("replicate:2").json())
        .isEqualTo(Map.of("type", "replicate", "replicate", Map.of("replica", 2)));
    assertThat(Durability.parse("disperse:4:2").json())
        .isEqualTo(Map.of("type", "disperse", "disperse", Map.of("data", 4, "redundancy", 2)));
    assertThat(Durability.parse("none").json()).isEqualTo(Map.of("type", "none"));
  }
}

package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test of scaling from three to five and seven members and back, while a client writes. */
class ScalingIT {
  @Test
  void noAcknowledgedWriteIsLostAndRemainingMembersKeepTheirIds(@TempDir Path folder)
      throws Exception {
    try (MongoSet set = Recipe.applied("scaling", folder)) {
      set.awaitWhole(3, 3);
      Map<String, Integer> ids = set.ids();
      Story.underAWriter(
          set,
          "three to seven and back",
          () -> {
            scale(set, 5);
            scale(set, 7);
            scale(set, 3);
          });
      assertThat(set.ids()).isEqualTo(ids);
      MongoSet.patiently("three pods").until(() -> set.pods().size() == 3);
    }
  }

  private static void scale(MongoSet set, int replicas) {
    set.scale(replicas);
    set.awaitWhole(replicas, replicas);
  }
}

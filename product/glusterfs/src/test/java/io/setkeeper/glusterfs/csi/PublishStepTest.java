package io.setkeeper.glusterfs.csi;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.glusterfs.csi.NodeService.PublishStep;
import java.util.List;
import org.junit.jupiter.api.Test;

class PublishStepTest {
  private static final PublishRequest WANTED =
      new PublishRequest("data", List.of("10.0.0.1"), "/mnt", false, List.of());

  @Test
  void aVolumeIsMountedOnce() {
    assertThat(PublishStep.of(WANTED, new TargetState.Unmounted()))
        .isEqualTo(new PublishStep.Mount());
    assertThat(PublishStep.of(WANTED, new TargetState.Serving("data", false)))
        .isEqualTo(new PublishStep.Keep());
  }

  @Test
  void aVolumeWhoseClientHasDiedIsReplaced() {
    assertThat(PublishStep.of(WANTED, new TargetState.Dead("data")))
        .isEqualTo(new PublishStep.Replace());
  }

  @Test
  void aRepairThatWasInterruptedIsCompleted() {
    assertThat(PublishStep.of(WANTED, new TargetState.Covered()))
        .isEqualTo(new PublishStep.Mount());
  }

  @Test
  void aVolumeWhoseServersAreUnavailableIsKept() {
    assertThat(PublishStep.of(WANTED, new TargetState.Silent("data")))
        .isEqualTo(new PublishStep.Keep());
  }

  @Test
  void anythingElseAtTheTargetIsRefused() {
    for (TargetState other :
        List.of(
            new TargetState.Serving("other", false),
            new TargetState.Serving("data", true),
            new TargetState.Silent("other"),
            new TargetState.Foreign("ext4"))) {
      assertThat(PublishStep.of(WANTED, other))
          .isInstanceOfSatisfying(
              PublishStep.Refuse.class, refused -> assertThat(refused.reason()).contains("/mnt"));
    }
  }
}

package io.setkeeper.backup.seed;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PrimaryCheckTest {
  private boolean hasPrimary;
  private Instant now = Instant.EPOCH;
  private final PrimaryCheck check =
      new PrimaryCheck(
          () -> hasPrimary ? Optional.empty() : Optional.of("the set has no primary"), () -> now);

  @Test
  void seedingOutlastsElectionsButNotAMinuteWithoutAPrimary() {
    pass(45, false);
    pass(15, true);
    pass(60, false);

    assertThatThrownBy(check::run).hasMessage("the set has no primary");
  }

  private void pass(int seconds, boolean withPrimary) {
    hasPrimary = withPrimary;
    for (int i = 0; i < seconds; i++) {
      check.run();
      now = now.plusSeconds(1);
    }
  }
}

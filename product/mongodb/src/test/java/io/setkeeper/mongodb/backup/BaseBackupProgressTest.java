package io.setkeeper.mongodb.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BaseBackupProgressTest {
  @Test
  void theReportHasTheSumOfABackupsPauses() {
    BaseBackupProgress twice =
        BaseBackupProgress.NONE.plusPause(Duration.ofMillis(900)).plusPause(Duration.ofMillis(200));

    assertThat(BaseBackupProgress.read(twice.document()).pause()).contains(Duration.ofMillis(1100));
  }
}

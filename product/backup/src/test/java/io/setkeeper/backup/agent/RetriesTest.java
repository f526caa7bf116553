package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetriesTest {
  private final Path file;
  private final Retries retries;

  RetriesTest(@TempDir Path directory) {
    file = directory.resolve("failures");
    retries = new Retries(Duration.ofDays(1), file);
  }

  private Duration afterALock() {
    retries.locks();
    return retries.afterFailure();
  }

  @Test
  void aCopyThatAlwaysFailsLocksTheMemberOnceAnHour() {
    assertThat(afterALock()).hasMinutes(10);
    assertThat(afterALock()).hasHours(1);
    assertThat(afterALock()).hasHours(1);

    retries.succeeded();
    assertThat(afterALock()).hasMinutes(10);
  }

  @Test
  void anAttemptWithASnapshotAndThenWithFilesCountsOnce() {
    retries.locks();

    assertThat(afterALock()).hasMinutes(10);
  }

  @Test
  void aCopyThatARolloutInterruptsIsRepeatedSoonButNotForEver() {
    for (int pod = 0; pod < 4; pod++) {
      assertThat(afterAnInterruption()).hasSeconds(30);
    }
    assertThat(afterAnInterruption()).hasMinutes(10);

    retries.succeeded();
    assertThat(afterAnInterruption()).hasSeconds(30);
  }

  @Test
  void anInterruptionDoesNotForgetAnEarlierFailure() {
    var _ = afterALock();
    var _ = afterAnInterruption();

    assertThat(retries.isUnfinished()).isTrue();
    assertThat(afterALock()).hasHours(1);
  }

  private Duration afterAnInterruption() {
    retries.locks();
    retries.interrupted();
    return retries.afterFailure();
  }

  @Test
  void withoutALockItIsTriedAgainSoon() {
    assertThat(retries.afterFailure()).hasSeconds(30);
  }

  @Test
  void theNextProcessKnowsOfACopyThatKilledThisOne() {
    var _ = afterALock();
    retries.locks();

    Retries next = new Retries(Duration.ofDays(1), file);

    assertThat(next.isUnfinished()).isTrue();
    assertThat(next.pause()).hasHours(1);
  }
}

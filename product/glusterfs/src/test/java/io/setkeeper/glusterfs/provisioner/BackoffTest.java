package io.setkeeper.glusterfs.provisioner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private static final Instant NOON = Instant.parse("2026-11-25T12:00:00Z");
  private static final Task TASK = refuse("one reason");

  private final Backoff backoff = new Backoff();

  @Test
  void aRunningTaskIsNotStartedAgain() {
    backoff.started(TASK);
    assertThat(backoff.due(List.of(TASK), NOON)).isEmpty();
  }

  @Test
  void aTaskThatSucceededIsNotRepeatedBeforeItsResultShows() {
    backoff.started(TASK);
    backoff.succeeded(TASK, NOON);
    assertThat(backoff.due(List.of(TASK), NOON)).isEmpty();
    assertThat(backoff.due(List.of(TASK), NOON.plusSeconds(5))).containsExactly(TASK);
  }

  @Test
  void aFailedTaskWaitsLongerEachTime() {
    fail(TASK, NOON);
    assertThat(backoff.next()).contains(NOON.plusSeconds(5));
    assertThat(backoff.due(List.of(TASK), NOON.plusSeconds(4))).isEmpty();
    assertThat(backoff.due(List.of(TASK), NOON.plusSeconds(5))).containsExactly(TASK);
    fail(TASK, NOON.plusSeconds(5));
    assertThat(backoff.next()).contains(NOON.plusSeconds(15));
  }

  @Test
  void aTaskThatHasChangedIsTriedAtOnce() {
    fail(TASK, NOON);
    assertThat(backoff.due(List.of(refuse("another reason")), NOON)).hasSize(1);
  }

  @Test
  void whatIsNotToBeDoneAnyMoreIsForgotten() {
    fail(TASK, NOON);
    assertThat(backoff.due(List.of(), NOON)).isEmpty();
    assertThat(backoff.next()).isEmpty();
  }

  @Test
  void theDelayHasALimit() {
    assertThat(Backoff.delay(1000)).isEqualTo(Duration.ofMinutes(5));
  }

  private void fail(Task task, Instant now) {
    backoff.started(task);
    backoff.failed(task, now);
  }

  private static Task refuse(String reason) {
    return new Task.Refuse(new PvcId("default", "data", "1"), reason);
  }
}

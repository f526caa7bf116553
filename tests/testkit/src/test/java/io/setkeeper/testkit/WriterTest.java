package io.setkeeper.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The writer, with a shell script in the place of its client. */
class WriterTest {
  private static final String FIVE_WRITES = "for n in 0 1 2 3 4; do echo ok $n ${n}0; done; ";

  private static ProcessBuilder script(String text) {
    return new ProcessBuilder("sh", "-c", text);
  }

  @Test
  void theResultHasTheLostAndTheFailedWritesAndTheLongestStall() {
    String end = "cat; echo failed 5 no primary; echo ok 6 900; echo missing 3; echo done";
    try (Writer writer = Writer.start(script(FIVE_WRITES + end))) {
      assertThat(writer.finish())
          .isEqualTo(new Writer.Result(6, List.of(3L), List.of("failed 5 no primary"), 860));
    }
  }

  @Test
  void anIncompleteLineIsNoAcknowledgement() {
    String lines = "printf 'ok 0 0\\nok 1 0\\nok 2 0\\nok 3 0\\nok 4 0\\nok 5'; cat";
    try (Writer writer = Writer.start(script(lines))) {
      assertThat(writer.acknowledged()).containsExactly(0L, 1L, 2L, 3L, 4L);
    }
  }

  @Test
  void aClientThatDoesNotReadBackHasNoResult() {
    try (Writer writer = Writer.start(script(FIVE_WRITES + "cat"))) {
      assertThatThrownBy(writer::finish).hasMessageContaining("did not read back");
    }
  }

  @Test
  void aClientThatExitsFailsTheWaitAndIsCleanedUp() {
    AtomicBoolean cleanedUp = new AtomicBoolean();

    assertThatThrownBy(() ->
            Writer.start(
                script("echo no login >&2"), Duration.ofMinutes(2), () -> cleanedUp.set(true)))
        .hasMessageContainingAll("has exited", "no login");
    assertThat(cleanedUp).isTrue();
  }
}

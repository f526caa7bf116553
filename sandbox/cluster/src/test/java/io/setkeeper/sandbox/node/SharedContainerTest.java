package io.setkeeper.sandbox.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.sandbox.image.SharedProgram;
import io.setkeeper.system.Signals;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SharedContainerTest {
  @TempDir private Path directory = Path.of("");
  private final CompletableFuture<Integer> exit = new CompletableFuture<>();
  private Runnable whilePaused = () -> {};

  @AfterEach
  void end() {
    exit.complete(0);
  }

  @Test
  void aProgramThatEndsLeavesItsLogAndItsExitCodeAndNoProcess() throws Exception {
    SharedContainer container = start(() -> {});

    exit.complete(2);

    assertThat(container.waitFor()).isEqualTo(2);
    assertThat(directory.resolve("log")).hasContent("I am mongo-0");
    await().until(() -> ProcessHandle.of(container.pid()).isEmpty());
  }

  @Test
  void sigtermGivesTheProgramItsGracefulEnd() throws Exception {
    SharedContainer container = start(() -> exit.complete(0));

    Signals.send("TERM", container.pid());

    assertThat(container.waitFor()).isZero();
  }

  @Test
  void sigkillKillsTheProgram() throws Exception {
    SharedContainer container = start(() -> exit.complete(0));

    Signals.send("KILL", container.pid());

    assertThat(container.waitFor()).isEqualTo(137);
  }

  @Test
  void aProgramThatOutlivesItsGracePeriodIsKilled() throws Exception {
    SharedContainer container = start(() -> {});

    container.end(Duration.ofMillis(50));

    assertThat(container.waitFor()).isEqualTo(137);
  }

  @Test
  void sigstopPausesTheProgramUntilSigcont() throws Exception {
    SharedContainer container = start(() -> {});

    Signals.send("STOP", container.pid());
    Thread work = Thread.ofVirtual().start(whilePaused);
    await().during(Duration.ofMillis(300)).until(work::isAlive);
    Signals.send("CONT", container.pid());

    await().until(() -> !work.isAlive());
  }

  private SharedContainer start(Runnable terminate) throws IOException {
    SharedProgram program =
        (environment, lines, pause) -> {
          whilePaused = pause;
          lines.accept("I am " + environment.get("POD"));
          return new SharedProgram.Run(terminate, () -> exit.complete(137), exit);
        };
    try (LogFile log = new LogFile(directory, 1_000)) {
      return SharedContainer.start(program, Map.of("POD", "mongo-0"), directory, log);
    }
  }
}

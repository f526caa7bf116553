package io.setkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubprocessTest {
  @TempDir private Path directory = Path.of("");

  private Subprocess shell(String script) {
    return new Subprocess(List.of("/bin/sh", "-c", script)).in(directory);
  }

  @Test
  void theOutputHasBothStreamsAndTheInputIsEmpty() throws Exception {
    assertThat(shell("cat; echo a; echo b >&2; exit 3").run())
        .isEqualTo(new Subprocess.Result(3, "a\nb\n", ""));
  }

  @Test
  void separateStreamsMayBothBeLargerThanAPipe() throws Exception {
    Subprocess.Result result =
        shell("head -c 300000 /dev/zero >&2; head -c 200000 /dev/zero").separateErrors().run();

    assertThat(List.of(result.output().length(), result.errors().length()))
        .containsExactly(200_000, 300_000);
  }

  @Test
  void aGivenEnvironmentReplacesThatOfThisProcess() throws Exception {
    assertThat(new Subprocess(List.of("/usr/bin/env")).environment(Map.of("A", "b")).run().output())
        .isEqualTo("A=b\n");
  }

  @Test
  void aFailedStartRevealsNeitherArgumentsNorEnvironment() {
    String missing = directory.resolve("missing").toString();
    Subprocess run =
        new Subprocess(List.of(missing, "--key=hunter2")).environment(Map.of("KEY", "hunter2"));

    assertThatThrownBy(run::run)
        .isInstanceOf(IOException.class)
        .hasMessageContaining(missing)
        .satisfies(e -> {
          for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            assertThat(cause).hasMessageNotContaining("hunter2");
          }
        });
  }

  @Test
  void aProgramThatTakesTooLongIsKilledWithItsChildren() throws IOException {
    Subprocess run = shell("sleep 300 & echo $! >pid; wait").timeout(Duration.ofSeconds(3));

    assertThatThrownBy(run::run)
        .isInstanceOf(Subprocess.TimedOut.class)
        .hasMessage("/bin/sh did not finish within 3 s");
    long child = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
    // A zombie has no command.
    await().until(() -> ProcessHandle.of(child).flatMap(it -> it.info().command()).isEmpty());
  }

  @Test
  void aDaemonThatKeepsThePipeOpenIsNotAwaited() throws Exception {
    String pid = shell("sleep 300 & echo $!; sleep 0.2").mayLeaveDaemon().run().output().strip();

    assertThat(ProcessHandle.of(Long.parseLong(pid)).map(ProcessHandle::destroyForcibly))
        .contains(true);
  }

  @Test
  void anInterruptedProgramIsKilled() throws IOException {
    Subprocess run = shell("echo $$ > pid; touch ready; exec sleep 300");
    FutureTask<Subprocess.Result> task = new FutureTask<>(run::run);
    Thread thread = Thread.ofPlatform().start(task);
    await().until(() -> Files.exists(directory.resolve("ready")));

    thread.interrupt();

    assertThatThrownBy(task::get).hasCauseInstanceOf(InterruptedException.class);
    long pid = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
    await().until(() -> ProcessHandle.of(pid).isEmpty());
  }
}

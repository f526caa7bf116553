package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.setkeeper.repository.BackupFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The limits of a run, with a script in the place of restic. */
@Timeout(60)
class ResticRunTest {
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final Duration NEVER = Duration.ofHours(1);
  private final List<String> progress = new CopyOnWriteArrayList<>();
  private final List<String> delays = new CopyOnWriteArrayList<>();
  @TempDir private Path directory = Path.of("");

  private String run(ResticTimeouts patience, String script) throws InterruptedException {
    return restic(patience, script).run(directory, List.of("backup"));
  }

  private Restic restic(ResticTimeouts patience, String script) {
    return new Restic(
        List.of("/bin/sh", "-c", script),
        Map.of("PATH", System.getenv("PATH")),
        false,
        new Listener(progress::add, delays::add),
        _ -> patience,
        false);
  }

  @Test
  void aRunOfWhichOnlyTheClockAdvancesIsEnded() throws Exception {
    String script =
        """
        echo $$ > pid
        while sleep 0.05; do
          i=$((i + 1))
          echo '{"message_type":"status","seconds_elapsed":'$i',"bytes_done":5}'
        done
        """;

    assertThatThrownBy(() -> run(new ResticTimeouts(Duration.ofSeconds(1), NEVER, NEVER), script))
        .isInstanceOf(BackupFailure.class)
        .hasMessageContaining("restic backup made no progress");
    long pid = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
    await().until(() -> ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty());
  }

  @Test
  void aRunThatAdvancesOutlastsTheLimitAndSaysHowFarItIs() throws Exception {
    String script =
        """
        for i in $(seq 30); do
          echo '{"message_type":"status","total_bytes":'$((30 << 20))',"bytes_done":'$((i << 20))'}'
          sleep 0.1
        done
        echo saved
        """;

    assertThat(run(new ResticTimeouts(Duration.ofSeconds(2), NEVER, Duration.ofSeconds(1)), script))
        .isEqualTo("saved\n");
    assertThat(progress).anyMatch(line -> line.matches("Saving to the repository: \\d+ of 30 MB"));
  }

  @Test
  void aRequestThatFailsAgainAndAgainIsToldOnceAndEndsTheRun() {
    String script =
        "while sleep 0.05; do echo 'List(key) returned error, retrying after 1.2s: 503' >&2; done";

    assertThatThrownBy(() -> run(new ResticTimeouts(NEVER, SHORT, NEVER), script))
        .hasMessageContaining("made no progress")
        .hasMessageEndingWith(": 503");
    assertThat(delays).containsExactly("503");
  }

  @Test
  void aMissingBucketEndsTheRunAtItsFirstRetry() {
    String script =
        """
        echo 'Stat(<config/>) returned error, retrying after 1s: The specified bucket does not exist' >&2
        exec sleep 60
        """;

    assertThatThrownBy(() -> run(new ResticTimeouts(NEVER, NEVER, NEVER), script))
        .hasMessageContaining("bucket does not exist");
    assertThat(delays).isEmpty();
  }

  /** Lists with a restic whose first request fails, and whose second one succeeds later. */
  private String listAfter(String failure, boolean hasFallback) throws InterruptedException {
    String script =
        """
        echo 'Stat(<config/>) returned error, retrying after 1s: %s' >&2
        sleep 3 && echo listed "$@"
        """
            .formatted(failure);
    Map<String, String> environment =
        Map.of("PATH", System.getenv("PATH"), RepositoryVariables.HAS_FALLBACK, "" + hasFallback);
    return new Restic(List.of("/bin/sh", "-c", script), environment, false)
        .read(directory, List.of("snapshots"));
  }

  @Test
  void aCallerWithAFallbackDoesNotWaitForAConnection() throws Exception {
    String failure = "dial tcp: lookup minio.storage.svc: no such host";

    assertThatThrownBy(() -> listAfter(failure, true)).hasMessageEndingWith(failure);
    assertThat(listAfter(failure, false)).isEqualTo("listed\n");
  }

  @Test
  void aCallerWithAFallbackWaitsForASlowStorage() throws Exception {
    assertThat(listAfter("503 Slow Down", true)).isEqualTo("listed --option=s3.retries=2\n");
  }

  @Test
  void aRepositoryThatAnotherShardIsCreatingIsNoFailure() throws Exception {
    String script =
        """
        if [ "$0" = cat ]; then
          echo 'Stat(<config/>) returned error, retrying after 1s: The specified key does not exist.' >&2
          [ -e created ] && exit || exit 10
        fi
        [ -e created ] && echo 'config file already exists' >&2 || echo 'repository already contains keys' >&2
        touch created
        exit 1
        """;
    Restic restic = restic(new ResticTimeouts(NEVER, NEVER, NEVER), script);

    assertThat(restic.createIfMissing(directory)).as("during its creation").isTrue();
    assertThat(restic.createIfMissing(directory)).as("after it").isTrue();
    assertThat(delays).isEmpty();
  }

  /** restic 0.14 repeats even a request that was denied, for longer than a question may take. */
  @Test
  void aReadWhoseLockIsDeniedAgainAndAgainIsRepeatedWithoutOne() throws Exception {
    String script =
        """
        [ "$1" != --no-lock ] || { echo listed; exit; }
        while sleep 0.05; do
          echo 'Save(<lock/5f1c>) returned error, retrying after 1.2s: Access Denied.' >&2
        done
        """;

    assertThat(
            restic(new ResticTimeouts(NEVER, SHORT, NEVER), script)
                .read(directory, List.of("snapshots")))
        .isEqualTo("listed\n");
  }
}

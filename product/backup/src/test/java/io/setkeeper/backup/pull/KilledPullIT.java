package io.setkeeper.backup.pull;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.backup.Main;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.restic.PullRecords;
import io.setkeeper.system.FileTree;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pulls that are killed with SIGKILL, together with their restic. */
@Tag("long")
@Needs(Need.RESTIC)
class KilledPullIT {
  /** After the pause, restic has its lock, and has written a part or all of its files. */
  private static final String KILLER =
      """
      #!/bin/sh
      echo >>"$CALLS"
      [ "$(wc -l <"$CALLS")" = "$KILL_AT" ] || exec "$REAL" "$@"
      "$REAL" "$@" &
      sleep "$PAUSE"
      kill -9 $PPID $!
      """;

  @TempDir private Path directory = Path.of("");

  /** The killed pull copies, checks the integrity, deletes, prunes, and saves its state. */
  @Test
  void theNextPullCompletesOneThatWasKilledDuringAnyRunOfRestic() throws Exception {
    Path live = directory.resolve("live");
    PullFixture set = new PullFixture(live);
    set.now = Instant.now().minus(Duration.ofDays(5));
    for (int day = 0; day < 4; day++) {
      var _ = set.runForADay();
      assertThat(set.pull()).as("%s", set.errors).isZero();
    }
    var _ = set.runForADay();
    List<Window> before = set.isolated().list().windows();
    copy(live, directory.resolve("before"));
    Instant end = set.now;
    set.now = Instant.now();
    assertThat(set.pull()).isZero();
    List<Window> expected = set.isolated().list().windows();
    assertThat(expected.getFirst().from()).isGreaterThan(before.getFirst().from());
    assertThat(expected.getFirst().to()).isEqualTo(end.getEpochSecond() - 1);

    int kills = 0;
    for (int call = 1; ; call++) {
      copy(directory.resolve("before"), live);
      if (pullKilledAt(call, List.of("0.12", "0.27").get(call % 2), set) != 137) {
        break;
      }
      kills++;
      set.now = Instant.now();
      assertThat(set.pull()).as("after a kill in call %d: %s", call, set.errors).isZero();
      assertThat(set.isolated().list().windows())
          .as("after a kill in call %d", call)
          .isEqualTo(expected);
      assertThat(set.received().unstamped()).isEmpty();
      assertThat(set.isolated().integrity().run(Integrity.NONE, set.now).damage()).isEmpty();
    }
    assertThat(kills).isGreaterThan(15);
  }

  private int pullKilledAt(int call, String pause, PullFixture set) throws IOException {
    Path killer = Files.createDirectories(directory.resolve("bin")).resolve("restic");
    Files.setPosixFilePermissions(
        Files.writeString(killer, KILLER), PosixFilePermissions.fromString("rwx------"));
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            "pull");
    builder.environment().putAll(set.environment);
    builder
        .environment()
        .putAll(
            Map.of(
                "PATH", killer.getParent() + ":" + System.getenv("PATH"),
                "REAL", Need.RESTIC.program().toString(),
                "CALLS", Files.writeString(directory.resolve("calls"), "").toString(),
                "KILL_AT", Integer.toString(call),
                "PAUSE", pause));
    return Run.of(builder).exitCode();
  }

  private static void copy(Path from, Path to) throws IOException {
    FileTree.delete(to);
    Run.ok(List.of("cp", "-a", from.toString(), to.toString()));
  }

  /** A pod's successor has another host name, so restic itself would wait for 30 minutes. */
  @Test
  void onlyTheLockOfAHostThatHasStoppedIsRemoved() throws Exception {
    PullFixture set = new PullFixture(directory);
    ProcessBuilder builder =
        new ProcessBuilder(
            "restic",
            "--no-cache",
            "-r",
            directory.resolve("isolated").toString(),
            "backup",
            "--stdin");
    builder.environment().put("RESTIC_PASSWORD", "two");
    Path locks = directory.resolve("isolated/locks");
    try (Background restic = Background.start(builder)) {
      Awaitility.await()
          .until(() -> locks.toFile().list((_, name) -> name.length() == 64).length == 1);
      Background.kill(restic.process());
    }
    PullRecords records = new PullRecords(set.isolated());

    records.unlock(List.of("another-host"));
    assertThat(locks).isNotEmptyDirectory();
    records.unlock(List.of("another-host", Run.ok(List.of("uname", "-n")).strip()));
    assertThat(locks).isEmptyDirectory();
  }
}

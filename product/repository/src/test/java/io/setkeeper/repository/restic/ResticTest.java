package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The locks of a repository, with a script in the place of restic. */
class ResticTest {
  @TempDir private Path directory = Path.of("");

  /** The repository is locked until {@code unlock}, or until somebody has asked for the locks. */
  private Restic restic(Duration age) throws IOException {
    Path script = directory.resolve("restic");
    Files.writeString(
        script,
        """
        [ "$*" != 'restore whole --no-lock' ] || { echo restored; exit; }
        case $1 in
        list) echo one ;;
        cat) echo '{"time": "%s", "hostname": "mongo-2", "pid": 7}'; touch released ;;
        unlock) touch unlocked released ;;
        *) [ -e released ] || { echo 'repository is already locked by PID 7' >&2; exit 1; } ;;
        esac
        """
            .formatted(Instant.now().minus(age)));
    return new Restic(
        List.of("/bin/sh", script.toString()), Map.of("PATH", System.getenv("PATH")), false);
  }

  @Test
  void theLockOfAnotherPodIsLeftAlone() throws Exception {
    var _ = restic(Duration.ofMinutes(4)).run(directory, List.of("snapshots"));

    assertThat(directory.resolve("unlocked")).doesNotExist();
  }

  @Test
  void aRestoreDoesNotWaitForTheLockOfAPrune() throws Exception {
    assertThat(restic(Duration.ofMinutes(4)).read(directory, List.of("restore", "whole")))
        .contains("restored");

    assertThat(directory.resolve("released")).doesNotExist();
  }

  @Test
  void aRestoreThatFailsDuringAPruneIsRepeatedAfterIt() throws Exception {
    var _ = restic(Duration.ofMinutes(4)).read(directory, List.of("restore", "repacked"));

    assertThat(directory.resolve("released")).exists();
  }

  @Test
  void aCommandWaitsForALockAsLongAsItsCallerSays() throws Exception {
    Restic restic = restic(Duration.ofMinutes(4));

    assertThatThrownBy(() -> restic.run(directory, List.of("backup"), Duration.ZERO))
        .hasMessageContaining("locked");
    assertThat(restic.run(directory, List.of("backup"), Duration.ofHours(1))).isBlank();
  }

  @Test
  void aLockThatNobodyRenewsIsRemoved() throws Exception {
    var _ = restic(Duration.ofMinutes(31)).run(directory, List.of("snapshots"));

    assertThat(directory.resolve("unlocked")).exists();
  }
}

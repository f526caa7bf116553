package io.setkeeper.keeper;

import static io.setkeeper.core.state.MemberState.DOWN;
import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.Mongod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupLockReleaseTest {
  /** For each attempt, whether a lock may end while the backup still runs. */
  private final List<Boolean> attempts = new ArrayList<>();

  private boolean hasBackup = true;

  private final BackupLockRelease release =
      new BackupLockRelease(
          () -> hasBackup,
          inUse -> {
            attempts.add(inUse);
            return false;
          });

  private void pass(Mongod own) {
    release.taken(Sets.rests(Sets.snapshot(Sets.pods(), own)), Instant.EPOCH);
  }

  @Test
  void aBackupMayGoOnWhileTheSetHasAPrimary() {
    pass(Sets.inSet(0, SECONDARY, PRIMARY, SECONDARY));
    assertThat(attempts).containsExactly(false);
  }

  @Test
  void withoutAPrimaryTheMembersVoteIsNeeded() {
    pass(Sets.inSet(0, SECONDARY, DOWN, SECONDARY));
    assertThat(attempts).containsExactly(true);
  }

  @Test
  void withoutABackupProcessNothingIsAskedOfTheMongod() {
    hasBackup = false;
    pass(Sets.inSet(0, SECONDARY, DOWN, SECONDARY));
    assertThat(attempts).isEmpty();
  }

  @Test
  void aPrimaryIsNeverLocked() {
    pass(Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY));
    assertThat(attempts).isEmpty();
  }
}

package io.setkeeper.keeper;

import static io.setkeeper.core.state.MemberState.DOWN;
import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
  void aBackupMayContinueWhileTheSetHasAPrimary() {
    pass(Sets.inSet(0, SECONDARY, PRIMARY, SECONDARY));
    assertThat(attempts).containsExactly(false);
  }

  @Test
  void withoutAPrimaryTheMembersVoteIsNeeded() {
    pass(Sets.inSet(0, SECONDARY, DOWN, SECONDARY));
    assertThat(attempts).containsExactly(true);
  }

  @Test
  void theMembersVoteIsNeededAgainstAStalledPrimaryButNotAgainstALockedOne() {
    for (MemberCondition.Kind kind :
        List.of(MemberCondition.Kind.DISK_STALLED, MemberCondition.Kind.LOCKED)) {
      Optional<MemberCondition> condition = Optional.of(new MemberCondition(kind, Instant.EPOCH));
      List<Pod> pods = List.of(Sets.pod(0), Sets.pod(1).withCondition(condition), Sets.pod(2));
      release.taken(
          Sets.rests(Sets.snapshot(pods, Sets.inSet(0, SECONDARY, PRIMARY, SECONDARY))),
          Instant.EPOCH);
    }

    assertThat(attempts).containsExactly(true, false);
  }

  @Test
  void withoutABackupProcessNothingIsAskedOfTheMongod() {
    hasBackup = false;
    pass(Sets.inSet(0, SECONDARY, DOWN, SECONDARY));
    assertThat(attempts).isEmpty();
  }

  @Test
  void aPrimaryIsUnlockedOnlyIfItsBackupIsGone() {
    pass(Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY));
    assertThat(attempts).containsExactly(false);
  }
}

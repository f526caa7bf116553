package io.setkeeper.core.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.users.SidecarUserMemory.Repair;
import io.setkeeper.core.users.SidecarUserMemory.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SidecarUserMemoryTest {
  private static final Instant NOW = Instant.parse("2026-12-17T14:03:07Z");
  private static final Instant ROTATED = NOW.minus(Duration.ofDays(30));
  private static final Stored INTACT = new Stored("a", ROTATED, true, true, true);
  private static final SidecarUserMemory SEEN =
      SidecarUserMemory.UNSEEN.after(Optional.of(INTACT), NOW);

  private static Stored withOtherPassword(String id, Instant rotated) {
    return new Stored(id, rotated, false, true, true);
  }

  private static Optional<Repair> repair(SidecarUserMemory memory, Stored read) {
    return memory.after(Optional.of(read), NOW).repair(Optional.of(read));
  }

  @Test
  void aMissingUserIsCreatedAlsoAfterARestart() {
    assertThat(SEEN.repair(Optional.empty())).contains(Repair.CREATE);
    assertThat(SidecarUserMemory.UNSEEN.repair(Optional.empty())).contains(Repair.CREATE);
  }

  @Test
  void theUserOfADumpGetsThePassword() {
    assertThat(repair(SEEN, withOtherPassword("b", Instant.EPOCH))).contains(Repair.SET_PASSWORD);
    assertThat(repair(SEEN, withOtherPassword("b", ROTATED.plusSeconds(1))))
        .contains(Repair.SET_PASSWORD);
    assertThat(repair(SEEN, withOtherPassword("a", Instant.EPOCH))).contains(Repair.SET_PASSWORD);
  }

  @Test
  void aRotationIsNotUndone() {
    assertThat(repair(SEEN, withOtherPassword("a", ROTATED))).isEmpty();
    assertThat(repair(SEEN, withOtherPassword("a", NOW))).isEmpty();
    assertThat(repair(SEEN, withOtherPassword("b", NOW))).isEmpty();
  }

  @Test
  void aPasswordThatNeverWorkedIsNotSet() {
    assertThat(repair(SidecarUserMemory.UNSEEN, withOtherPassword("a", Instant.EPOCH))).isEmpty();
  }

  @Test
  void aFormerPasswordDoesNotComeBackWithTheUser() {
    SidecarUserMemory outdated = SEEN.after(Optional.of(withOtherPassword("a", NOW)), NOW);

    assertThat(outdated.after(Optional.empty(), NOW).repair(Optional.empty())).isEmpty();
    assertThat(repair(outdated, withOtherPassword("b", Instant.EPOCH))).isEmpty();
  }

  @Test
  void aLostRoleIsGrantedAndALimitedUserStaysLimited() {
    Stored limited = new Stored("a", ROTATED, true, false, true);

    assertThat(repair(SEEN, INTACT)).isEmpty();
    assertThat(repair(SEEN, limited)).contains(Repair.GRANT_ROOT);
    assertThat(repair(SidecarUserMemory.UNSEEN, limited)).isEmpty();
    assertThat(repair(SidecarUserMemory.UNSEEN, new Stored("a", ROTATED, true, false, false)))
        .contains(Repair.GRANT_ROOT);
  }
}

package io.setkeeper.keeper;

import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UserCreationTest {
  private int created;
  private Outcome outcome = new Outcome.Done();
  private final List<String> events = new ArrayList<>();
  private boolean lacksUser = true;
  private final UserCreation creation =
      new UserCreation(
          () -> lacksUser,
          () -> {
            created++;
            return outcome;
          },
          _ -> Optional.empty(),
          events::add);

  private void pass(StatefulSetView set, Mongod own) {
    creation.taken(Sets.rests(Sets.snapshot(Sets.pods(), own).withStatefulSet(set)), Instant.EPOCH);
  }

  /**
   * The state that Mongods.ask returns for a member of a set without users: its config can't be
   * read.
   */
  private static Mongod locked() {
    return new Mongod.Unknown("the set has no user yet, so its config can't be read", false);
  }

  @Test
  void aSetWithoutUserGetsOneThoughItsConfigCantBeRead() {
    pass(Sets.statefulSet(), locked());
    assertThat(created).isOne();
  }

  @Test
  void aPrimaryThatIsReadWithTheKeyFileGetsItsUser() {
    pass(Sets.statefulSet(), Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY));
    assertThat(created).isOne();
  }

  @Test
  void onlyAPrimaryGetsAUser() {
    pass(Sets.statefulSet(), Sets.inSet(0, SECONDARY, PRIMARY, SECONDARY));
    pass(Sets.statefulSet(), new Mongod.Uninitiated(true, Optional.empty()));
    assertThat(created).isZero();
  }

  @Test
  void aSetWithUsersGetsNoUser() {
    lacksUser = false;
    pass(Sets.statefulSet(), Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY));
    pass(Sets.statefulSet(), locked());
    assertThat(created).isZero();
  }

  @Test
  void aPausedSetGetsNoUser() {
    AnnotationSpec paused = AnnotationSpec.NONE.withPaused(true);
    pass(new StatefulSetView.Known("default", "mongo", 3, 0, false, false, paused), locked());
    pass(new StatefulSetView.Unknown("the API server is away"), locked());
    assertThat(created).isZero();
  }

  @Test
  void aRejectedPasswordIsOneEventAlthoughTheKeyFileWorks() {
    pass(Sets.statefulSet(), locked());
    assertThat(events).isEmpty();

    outcome =
        new Outcome.Refused(
            "the set has users, so the key file is used instead",
            Outcome.Refused.Subject.CREDENTIALS);
    pass(Sets.statefulSet(), locked());
    pass(Sets.statefulSet(), locked());

    assertThat(events).singleElement().asString().contains("rejects the sidecar's password");
  }
}

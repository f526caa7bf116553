package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.ClusterAccess;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests of a pass: when it reads everything again, and what it remembers. */
class LookTest {
  private final CalmWorld calm = CalmWorld.having(voters(3), 0);
  private final List<ClusterAccess.Freshness> looks = new ArrayList<>();
  private final List<Action> done = new ArrayList<>();

  /**
   * The calm cluster, which records its snapshots and actions. While the API server is down,
   * nothing can be read fresh.
   */
  private ClusterAccess noting(boolean apiServerUnavailable) {
    return new ClusterAccess() {
      @Override
      public Snapshot snapshot(Freshness freshness) {
        looks.add(freshness);
        return calm.snapshot(apiServerUnavailable ? Freshness.CACHED : freshness);
      }

      @Override
      public Outcome perform(Action action) {
        done.add(action);
        return calm.perform(action);
      }
    };
  }

  private static List<Member> voters(int size) {
    return IntStream.range(0, size).mapToObj(i -> Member.voter(i, CalmWorld.host(i))).toList();
  }

  private static Reconciliation step(ClusterAccess world) {
    return Reconciliation.run(
        world, Policy.of("rs0"), InstantSource.fixed(CalmWorld.NOW), SidecarMemory.NONE);
  }

  private void recorded() {
    calm.scale(3, 3);
    Steps.untilNothingIsDone(calm);
  }

  @Test
  void aQuietSetIsLookedAtOnce() {
    recorded();
    step(noting(false));
    assertThat(looks).containsExactly(ClusterAccess.Freshness.CACHED);
  }

  @Test
  void beforeARemovalEverythingIsReadAgain() {
    recorded();
    calm.scale(2, 3);
    step(noting(false));
    assertThat(looks)
        .containsExactly(ClusterAccess.Freshness.CACHED, ClusterAccess.Freshness.FRESH);
  }

  @Test
  void whereNothingFreshCanBeReadNothingIsDone() {
    recorded();
    calm.scale(2, 3);
    step(noting(true));
    assertThat(done).isEmpty();
  }

  @Test
  void itSaysThenThatItWantsToLookAgain() {
    recorded();
    calm.scale(2, 3);
    assertThat(step(noting(true)).decision()).isInstanceOf(Decision.ReadAgain.class);
  }

  @Test
  void thePrimaryThatWasSeenIsRemembered() {
    recorded();
    assertThat(step(noting(false)).memory().lastPrimary())
        .contains(new SidecarMemory.SeenPrimary(0, 1));
  }
}

package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.List;

/** Assertions on the decision for a scene. */
final class Expect {
  private Expect() {}

  static <A extends Action> A action(Scene scene, Class<A> kind) {
    Decision decision = scene.decision();
    assertThat(decision).as("%s", decision.reason()).isInstanceOf(Decision.Act.class);
    Action action = ((Decision.Act) decision).action();
    assertThat(action).isInstanceOf(kind);
    return kind.cast(action);
  }

  /**
   * The new config of a reconfig. If it needs new {@code _id}s, they are reserved in the state
   * ConfigMap first.
   */
  static ReplicaSetConfig reconfig(Scene scene) {
    if (scene.decision() instanceof Decision.Act(Action.WriteRecord(var from, var to), var reason)
        && to instanceof PersistedState.Initiated record
        && record.reserved().isPresent()) {
      scene.record(record);
    }
    return action(scene, Action.Reconfig.class).to();
  }

  static void rests(Scene scene) {
    Decision decision = scene.decision();
    assertThat(decision).as("%s", decision.reason()).isInstanceOf(Decision.Converged.class);
  }

  static void looksAgain(Scene scene) {
    assertThat(scene.decision()).isInstanceOf(Decision.ReadAgain.class);
  }

  static void waits(Scene scene, String forWhat) {
    Decision decision = scene.decision();
    assertThat(decision).isInstanceOf(Decision.Wait.class);
    assertThat(decision.reason().toString()).contains(forWhat);
  }

  static void refuses(Scene scene, String because) {
    Decision decision = scene.decision();
    assertThat(decision).isInstanceOf(Decision.Refuse.class);
    assertThat(decision.reason().toString()).contains(because);
  }

  static List<Integer> voterIds(ReplicaSetConfig config) {
    return config.voters().stream().map(Member::id).toList();
  }
}

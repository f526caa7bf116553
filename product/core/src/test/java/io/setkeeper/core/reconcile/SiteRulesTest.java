package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.PersistedState;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SiteRulesTest {
  private final PersistedState.Initiated record =
      new PersistedState.Initiated("1", Scene.SET_ID, 2);

  private static Join migration(Join.Phase phase) {
    return new Join(phase, List.of(), List.of(), Set.of());
  }

  private Scene annotatedAsStandby(Join.Phase phase) {
    return Scene.wholeSetOf(3)
        .annotations(AnnotationSpec.NONE.withJoin(Join.Request.NONE.withStandby(true)))
        .record(record.with(migration(phase)));
  }

  @Test
  void theAnnotationTurnsAMigrationThatOnlyFollowsIntoAStandby() {
    var write = Expect.action(annotatedAsStandby(Join.Phase.FOLLOW), Action.WriteRecord.class);

    assertThat(write.to()).isEqualTo(record.with(migration(Join.Phase.FOLLOW).withStandby(true)));
  }

  @Test
  void theAnnotationDoesNotChangeAMigrationThatTakesOver() {
    Decision decision = annotatedAsStandby(Join.Phase.TAKE_OVER).decision();

    assertThat(decision.reason().rule()).isNotEqualTo(SiteRules.RULE);
  }
}

package io.setkeeper.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Member;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import org.junit.jupiter.api.Test;

/** The scenarios of a set that is a shard of a cluster. */
class ShardScenariosTest {
  @Test
  void anArbiterJoinsAShardOnceTheClusterHasADefaultWriteConcern() {
    AnnotationSpec arbiter = StatefulSetEdits.arbiter(2).apply(AnnotationSpec.NONE);
    Scenario scenario = new Scenario(SimulationSettings.calm().annotated(arbiter));
    scenario.cluster().mongods().joinShardedCluster();

    scenario.until(
        "the arbiter is refused", () -> scenario.outcomes().stream().anyMatch(this::isAsked));
    scenario.until("the others vote", () -> scenario.config().voters().size() == 2);
    scenario.cluster().mongods().setDefaultWriteConcern();
    scenario.untilWhole();

    assertThat(scenario.config().members())
        .extracting(Member::arbiterOnly)
        .containsExactly(false, false, true);
  }

  private boolean isAsked(Outcome outcome) {
    return outcome instanceof Outcome.Refused(String why, _) && why.contains("setDefaultRWConcern");
  }
}

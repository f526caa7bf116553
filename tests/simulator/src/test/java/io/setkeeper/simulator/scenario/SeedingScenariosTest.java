package io.setkeeper.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.cluster.SimulatedSeeding;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.keeper.SeedFlaw;
import io.setkeeper.simulator.mark.SeedingMarks;
import io.setkeeper.simulator.mongod.Backup;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SeedingScenariosTest {
  private static final long HOUR = 3_600_000;

  @Test
  void aSetChangesAndFailsOverWhileAMemberIsSeededForAnHour() {
    Scenario set = Scenario.ofAWholeSet(SimulationSettings.calm().replicas(5).inParallel());
    SimulatedCluster cluster = set.cluster();
    Optional<Backup> backup = cluster.primary().orElseThrow().volume().backUp();
    new SimulatedSeeding(cluster, new SeededRandom(1), SeedFlaw.NONE, () -> backup, () -> HOUR);

    cluster.wipe(set.pod(1));
    set.until("its vote is taken", () -> set.config().voters().size() == 4);
    cluster.nodes().delete(cluster.primary().orElseThrow().place());
    set.pass(120_000);
    set.scaleTo(3);
    set.pass(120_000);
    assertThat(set.config().members()).hasSize(3);
    assertThat(set.pod(1).mongod()).isEmpty();

    set.pass(HOUR - 240_000);
    set.untilWhole();
    assertThat(cluster.marks().counts())
        .containsKeys(SeedingMarks.FORMER_VOTER, SeedingMarks.FAILOVER);
  }
}

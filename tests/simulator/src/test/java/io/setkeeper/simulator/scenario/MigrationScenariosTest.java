package io.setkeeper.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Join.Phase;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.cluster.SourceSet;
import io.setkeeper.simulator.kubernetes.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MigrationScenariosTest {
  @ParameterizedTest
  @CsvSource({"1, false", "3, false", "2, true", "7, false"})
  void eachTransferTakesOneElection(int dataMembers, boolean arbiter) {
    Scenario scenario = joining(dataMembers, arbiter);
    scenario.untilWhole();
    long term = scenario.config().version().term();

    for (Phase phase : List.of(Phase.TAKE_OVER, Phase.FOLLOW, Phase.FINISH)) {
      request(scenario, phase);
      scenario.untilWhole();
      term++;

      assertThat(scenario.config().version().term()).as("the term after %s", phase).isEqualTo(term);
    }
    assertThat(scenario.hosts()).containsExactly(Names.host(0), Names.host(1), Names.host(2));
  }

  @Test
  void aSourceThatWasUninstalledAfterTheTakeOverIsRemoved() {
    Scenario scenario = joining(2, true);
    request(scenario, Phase.TAKE_OVER);
    scenario.untilWhole();
    scenario.cluster().source().uninstall();
    scenario.pass(30_000);

    request(scenario, Phase.FINISH);
    scenario.untilWhole();

    assertThat(scenario.hosts()).containsExactly(Names.host(0), Names.host(1), Names.host(2));
  }

  @Test
  void aPodIsNotReadyDuringItsInitialSync() {
    Scenario scenario = joining(3, false);
    scenario.until(
        "it syncs",
        () ->
            scenario
                .cluster()
                .mongods()
                .at(Names.pod(0))
                .filter(it -> it.state() == MemberState.STARTUP2)
                .isPresent());
    scenario.cluster().source().places().forEach(place -> scenario.cut(place, Names.pod(0)));

    scenario.pass(30_000);

    assertThat(scenario.pod(0).ready()).isFalse();
  }

  @Test
  void podsThatAreRemovedBeforeTheNextPassAreAddedOnlyThreeTimes() {
    Scenario scenario = joining(1, false);
    for (int i = 0; i < 3; i++) {
      while (scenario.hosts().size() == 1) {
        assertThat(scenario.cluster().timeline().now()).isLessThan(120_000);
        scenario.pass(1);
      }
      scenario
          .cluster()
          .primary()
          .orElseThrow()
          .reconfig(scenario.config(), scenario.config().without(Member::hidden), _ -> {});
    }

    scenario.pass(30_000);

    assertThat(scenario.hosts()).containsExactly(SourceSet.host(0));
    assertThat(scenario.reason(Names.pod(0))).contains(Annotations.JOIN_RETRY);
  }

  /** Three pods that start to join a source whose first member is primary, with priority 5. */
  private static Scenario joining(int dataMembers, boolean arbiter) {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < dataMembers; i++) {
      members.add(Member.voter(i, SourceSet.host(i)).with(1, i == 0 ? 5 : 1));
    }
    if (arbiter) {
      members.add(Member.arbiter(dataMembers, SourceSet.host(dataMembers)));
    }
    Scenario scenario = new Scenario(SimulationSettings.calm().replicas(0));
    scenario.cluster().source().install(members);
    scenario.cluster().mongods().setDefaultWriteConcern();
    scenario.pass(40_000);
    request(scenario, Phase.FOLLOW);
    scenario.scaleTo(3);
    return scenario;
  }

  private static void request(Scenario scenario, Phase phase) {
    Join.Request request =
        new Join.Request(
            List.of(SourceSet.host(0)), Optional.empty(), Optional.of(phase), OptionalInt.empty());
    scenario.cluster().annotate(phase.text(), it -> it.withJoin(request));
  }
}

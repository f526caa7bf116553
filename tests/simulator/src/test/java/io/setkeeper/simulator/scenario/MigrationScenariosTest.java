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
    Story story = joining(dataMembers, arbiter);
    story.untilWhole();
    long term = story.config().version().term();

    for (Phase phase : List.of(Phase.TAKE_OVER, Phase.FOLLOW, Phase.FINISH)) {
      request(story, phase);
      story.untilWhole();
      term++;

      assertThat(story.config().version().term()).as("the term after %s", phase).isEqualTo(term);
    }
    assertThat(story.hosts()).containsExactly(Names.host(0), Names.host(1), Names.host(2));
  }

  @Test
  void aSourceThatWasUninstalledAfterTheTakeOverIsRemoved() {
    Story story = joining(2, true);
    request(story, Phase.TAKE_OVER);
    story.untilWhole();
    story.cluster().source().uninstall();
    story.pass(30_000);

    request(story, Phase.FINISH);
    story.untilWhole();

    assertThat(story.hosts()).containsExactly(Names.host(0), Names.host(1), Names.host(2));
  }

  @Test
  void aPodIsNotReadyDuringItsInitialSync() {
    Story story = joining(3, false);
    story.until(
        "it syncs",
        () ->
            story
                .cluster()
                .mongods()
                .at(Names.pod(0))
                .filter(it -> it.state() == MemberState.STARTUP2)
                .isPresent());
    story.cluster().source().places().forEach(place -> story.cut(place, Names.pod(0)));

    story.pass(30_000);

    assertThat(story.pod(0).ready()).isFalse();
  }

  @Test
  void podsThatAreRemovedBeforeTheNextPassAreAddedOnlyThreeTimes() {
    Story story = joining(1, false);
    for (int i = 0; i < 3; i++) {
      while (story.hosts().size() == 1) {
        assertThat(story.cluster().timeline().now()).isLessThan(120_000);
        story.pass(1);
      }
      story
          .cluster()
          .primary()
          .orElseThrow()
          .reconfig(story.config(), story.config().without(Member::hidden), _ -> {});
    }

    story.pass(30_000);

    assertThat(story.hosts()).containsExactly(SourceSet.host(0));
    assertThat(story.reason(Names.pod(0))).contains(Annotations.JOIN_RETRY);
  }

  /** Three pods that start to join a source whose first member is primary, with priority 5. */
  private static Story joining(int dataMembers, boolean arbiter) {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < dataMembers; i++) {
      members.add(Member.voter(i, SourceSet.host(i)).with(1, i == 0 ? 5 : 1));
    }
    if (arbiter) {
      members.add(Member.arbiter(dataMembers, SourceSet.host(dataMembers)));
    }
    Story story = new Story(SimulationSettings.calm().replicas(0));
    story.cluster().source().install(members);
    story.cluster().mongods().setDefaultWriteConcern();
    story.pass(40_000);
    request(story, Phase.FOLLOW);
    story.scaleTo(3);
    return story;
  }

  private static void request(Story story, Phase phase) {
    Join.Request request =
        new Join.Request(
            List.of(SourceSet.host(0)), Optional.empty(), Optional.of(phase), OptionalInt.empty());
    story.cluster().annotate(phase.text(), it -> it.withJoin(request));
  }
}

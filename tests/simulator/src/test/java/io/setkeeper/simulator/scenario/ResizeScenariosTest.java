package io.setkeeper.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.storage.Resize;
import io.setkeeper.core.plan.storage.ResizeStep;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.Entry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * The scenarios of members that move onto new volumes, while a client writes. A lost write violates
 * an invariant.
 */
class ResizeScenariosTest {
  private final Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());
  private final Set<Integer> renewed = new HashSet<>();
  private final Set<Integer> held = new HashSet<>();

  /** What a person has written for single members. */
  private final Map<Integer, MemberSpec> wishes = new HashMap<>();

  private static MemberSpec settings(
      OptionalInt votes, OptionalDouble priority, Optional<Boolean> hidden) {
    return new MemberSpec(votes, priority, hidden, OptionalLong.empty(), false, Map.of());
  }

  private MemberSpec wish(int ordinal) {
    return wishes.getOrDefault(ordinal, MemberSpec.NONE);
  }

  private void wish(int ordinal, MemberSpec settings) {
    wishes.put(ordinal, settings);
    annotate(ordinal, settings);
  }

  private List<ResizeStep> left() {
    return Resize.renewing(
        true, scenario.cluster().nodes().pods().stream().map(this::volume).toList());
  }

  private Resize.Volume volume(PodRun pod) {
    int ordinal = pod.ordinal();
    return new Resize.Volume(
        ordinal,
        renewed.contains(ordinal),
        scenario.config().member(Names.host(ordinal)).filter(Member::voting).isPresent(),
        held.contains(ordinal),
        scenario.mongod(ordinal).writable());
  }

  private void annotate(int ordinal, MemberSpec settings) {
    scenario
        .cluster()
        .api()
        .order(
            "settings of member " + ordinal,
            StatefulSetEdits.annotate(StatefulSetEdits.member(ordinal, settings)));
  }

  /** Makes the steps while they are of the wanted kind, each one on a whole set. */
  private void makeWhile(Predicate<ResizeStep> wanted) {
    scenario.until(
        "the steps are made",
        () -> {
          if (scenario.cluster().lacks().isPresent() || !areReady() || !areAsWished()) {
            return false;
          }
          List<ResizeStep> left = left();
          if (left.isEmpty() || !wanted.test(left.getFirst())) {
            return true;
          }
          make(left.getFirst());
          return false;
        });
  }

  /** A pod is ready when its member has data. The primary may not know yet that it has none. */
  private boolean areReady() {
    return scenario.cluster().nodes().pods().stream()
        .allMatch(pod -> pod.mongod().isPresent() && pod.volume().oplog() != Entry.NONE);
  }

  /**
   * The command waits for the sidecars' next step, such as the return of a hidden member's vote.
   */
  private boolean areAsWished() {
    return wishes.keySet().stream()
        .filter(ordinal -> !held.contains(ordinal))
        .allMatch(ordinal -> {
          Member member = scenario.config().member(Names.host(ordinal)).orElseThrow();
          MemberSpec wish = wish(ordinal);
          return member.votes() == wish.votes().orElse(1)
              && member.priority() == wish.priority().orElse(1)
              && member.hidden() == wish.hidden().orElse(false);
        });
  }

  private void make(ResizeStep step) {
    switch (step) {
      case ResizeStep.TakeVote(int ordinal) -> {
        held.add(ordinal);
        annotate(
            ordinal, settings(OptionalInt.of(0), OptionalDouble.of(0), wish(ordinal).hidden()));
      }
      case ResizeStep.RenewVolume(int ordinal) -> {
        assertThat(scenario.config().voters()).hasSizeGreaterThanOrEqualTo(2);
        renewed.add(ordinal);
        scenario.cluster().wipe(scenario.pod(ordinal));
      }
      case ResizeStep.ReturnVote(int ordinal) -> {
        held.remove(ordinal);
        annotate(ordinal, wish(ordinal));
      }
      case ResizeStep.GrowVolume _, ResizeStep.ReplaceStatefulSet _ ->
          throw new AssertionError("not planned here: " + step);
    }
  }

  @Test
  void theSidecarsFollowEachStepAndEveryMemberVotesInTheEnd() {
    makeWhile(_ -> true);

    assertThat(renewed).containsExactlyInAnyOrder(0, 1, 2);
    assertThat(scenario.config().voters()).hasSize(3);
  }

  @Test
  void eachMemberComesBackWithTheSettingsOfItsAnnotation() {
    scenario.scaleTo(4);
    scenario.untilWhole();
    wish(1, settings(OptionalInt.empty(), OptionalDouble.of(0), Optional.of(true)));
    wish(2, settings(OptionalInt.empty(), OptionalDouble.of(5), Optional.empty()));
    wish(3, settings(OptionalInt.of(0), OptionalDouble.of(0), Optional.empty()));

    makeWhile(_ -> true);

    assertThat(renewed).containsExactlyInAnyOrder(0, 1, 2, 3);
    assertThat(areAsWished()).isTrue();
    assertThat(scenario.config().voters()).hasSize(3);
  }

  /** The members that are left have every acknowledged write, so the set waits for one of them. */
  @Test
  void aPrimaryThatDiesWhileAnotherMemberHasNoDataTakesNoWriteWithIt() {
    makeWhile(step -> !(step instanceof ResizeStep.RenewVolume));
    PodRun primary =
        scenario.cluster().nodes().pods().stream()
            .filter(pod -> scenario.mongod(pod.ordinal()).writable())
            .findFirst()
            .orElseThrow();

    make(left().getFirst());
    scenario.cluster().nodes().powerOff(primary);
    scenario.pass(30_000);
    assertThat(scenario.cluster().primary()).isEmpty();

    scenario.cluster().nodes().powerOn(primary);
    scenario.untilWhole();
  }
}

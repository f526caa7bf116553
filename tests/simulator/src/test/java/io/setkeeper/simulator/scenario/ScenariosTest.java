package io.setkeeper.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mark.LegacyFailure;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.Network;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The scenarios for the failures of the old sidecar that a decision can cause. */
class ScenariosTest {
  @Test
  void everyFailureOfADecisionHasItsScenario() {
    List<String> tests =
        Arrays.stream(getClass().getDeclaredMethods()).map(m -> m.getName()).toList();

    assertThat(LegacyFailure.ofDecisions()).extracting(LegacyFailure::scenario).isSubsetOf(tests);
  }

  @Test
  void aMinorityNeverForcesAConfig() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());
    String lonely = scenario.cluster().primary().orElseThrow().place();
    int configs = scenario.written().size();

    others(scenario, lonely).forEach(other -> scenario.cut(lonely, other));
    scenario.pass(60_000);

    assertThat(scenario.reason(lonely)).contains("Waiting for a majority");
    assertThat(scenario.forced()).isZero();
    assertThat(scenario.written().subList(configs, scenario.written().size()))
        .allSatisfy(config -> assertThat(config.members()).hasSize(3));
    scenario.cluster().network().healAll();
    scenario.untilWhole();
  }

  @Test
  void aSecondSetIsNeverInitiated() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());
    for (String other : List.of("mongo-1", "mongo-2")) {
      scenario.cut("mongo-0", other);
      scenario.cut(other, Network.API);
    }
    scenario.cluster().api().deleteRecord();

    scenario.cluster().wipe(scenario.pod(0));
    scenario.pass(60_000);

    assertThat(scenario.reason("mongo-0")).contains("does not answer yet");
    assertThat(scenario.initiations()).isEqualTo(1);
    scenario.cluster().network().healAll();
    scenario.untilWhole();
    assertThat(scenario.initiations()).isEqualTo(1);
  }

  @Test
  void anInterruptedInitiationIsFinishedUnderFinalNames() {
    Scenario scenario = new Scenario(SimulationSettings.calm());
    scenario.until("the mongod is initiated", () -> scenario.initiations() > 0);
    assertThat(scenario.cluster().api().state().record())
        .isInstanceOf(PersistedState.Initiating.class);
    scenario.cluster().nodes().crashSidecar(scenario.pod(0));

    scenario.untilWhole();

    assertThat(scenario.initiations()).isEqualTo(1);
    assertThat(scenario.written())
        .allSatisfy(config ->
            assertThat(config.members())
                .extracting(Member::host)
                .isSubsetOf(Names.host(0), Names.host(1), Names.host(2)));
  }

  @Test
  void aLateRecordOfALostSetStopsTheInitiationThatWasJustDecided() {
    Scenario scenario = new Scenario(SimulationSettings.calm());
    scenario
        .cluster()
        .observe(
            new SidecarObserver() {
              @Override
              public void acts(Snapshot snapshot, Action action, long readStart) {
                if (action instanceof Action.Initiate) {
                  scenario
                      .cluster()
                      .api()
                      .write(snapshot.record(), new PersistedState.Initiated("", "lost", 2));
                }
              }
            });

    scenario.until("mongo-0 refuses", () -> scenario.refuses("mongo-0"));

    assertThat(scenario.initiations()).isZero();
    assertThat(scenario.reason("mongo-0")).contains("set lost was initiated here");
  }

  @Test
  void aPlanOnAnOldConfigChangesNothing() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm().replicas(1));
    List<ConfigVersion> plannedOn = new ArrayList<>();
    scenario
        .cluster()
        .observe(
            new SidecarObserver() {
              @Override
              public void acts(Snapshot snapshot, Action action, long readStart) {
                if (plannedOn.isEmpty() && action instanceof Action.Reconfig(var from, var to)) {
                  plannedOn.add(from.version());
                  // Another client is faster.
                  scenario.mongod(0).reconfig(from, withTag(from), outcome -> {});
                }
              }
            });

    scenario.scaleTo(2);
    scenario.until(
        "a plan is refused",
        () -> scenario.outcomes().stream().anyMatch(Outcome.Stale.class::isInstance));
    scenario.untilWhole();

    assertThat(scenario.hosts()).containsExactly(Names.host(0), Names.host(1));
    assertThat(scenario.config().member(0).orElseThrow().tags()).containsKey("by");
  }

  private static ReplicaSetConfig withTag(ReplicaSetConfig config) {
    return config.change(
        0,
        m ->
            new Member(
                m.id(),
                m.host(),
                m.votes(),
                m.priority(),
                m.hidden(),
                m.delaySecs(),
                m.arbiterOnly(),
                m.newlyAdded(),
                Map.of("by", "hand")));
  }

  @Test
  void aPrimaryThatIsToBeDelayedLosesItsVoteAndAFourthMemberGetsOne() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());
    int delayed =
        IntStream.range(0, 3).filter(it -> scenario.mongod(it).writable()).findAny().orElseThrow();
    MemberSpec none = MemberSpec.NONE;
    MemberSpec delay =
        new MemberSpec(
            none.votes(), none.priority(), none.hidden(), OptionalLong.of(60), false, none.tags());

    scenario
        .cluster()
        .api()
        .order("delayed", StatefulSetEdits.annotate(StatefulSetEdits.member(delayed, delay)));
    scenario.untilWhole();
    assertThat(scenario.config().voters()).hasSize(2);

    scenario.scaleTo(4);
    scenario.untilWhole();
    assertThat(scenario.config().voters()).hasSize(3).allMatch(it -> it.delaySecs() == 0);
    assertThat(scenario.config().member(Names.host(delayed)).orElseThrow().delaySecs())
        .isEqualTo(60);
  }

  @Test
  void aDeadNodeStaysAMemberAndTheConfigIsQuiet() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());
    PodRun dead = scenario.pod(follower(scenario));
    ConfigVersion before = scenario.config().version();

    scenario.cluster().nodes().powerOff(dead);
    scenario.pass(120_000);

    assertThat(scenario.config().version()).isEqualTo(before);
    assertThat(scenario.config().members()).hasSize(3);
  }

  @Test
  void aLongRestartEvictsNobody() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());
    PodRun unavailable = scenario.pod(follower(scenario));
    ConfigVersion before = scenario.config().version();

    scenario.cluster().nodes().powerOff(unavailable);
    scenario.pass(58_000);
    scenario.cluster().nodes().powerOn(unavailable);
    scenario.untilWhole();

    assertThat(scenario.config().version()).isEqualTo(before);
  }

  @Test
  void scalingDownKeepsAMajorityAllTheWay() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm().replicas(5));

    scenario.scaleTo(1);
    scenario.until(
        "one member is left",
        () -> {
          assertThat(livingVoters(scenario)).isTrue();
          return scenario.cluster().api().state().pods().size() == 1;
        });
    scenario.untilWhole();

    assertThat(scenario.hosts()).containsExactly(Names.host(0));
  }

  /** Returns whether a majority of the voters in the primary's config runs. */
  private static boolean livingVoters(Scenario scenario) {
    Optional<ReplicaSetConfig> config =
        scenario.cluster().primary().flatMap(SimulatedMongod::config);
    if (config.isEmpty()) {
      return true; // between two primaries
    }
    List<Member> voters = config.get().voters();
    long living =
        voters.stream()
            .filter(v ->
                IntStream.range(0, 5)
                    .filter(i -> Names.host(i).equals(v.host()))
                    .mapToObj(i -> scenario.cluster().nodes().pod(i).flatMap(PodRun::mongod))
                    .anyMatch(Optional::isPresent))
            .count();
    return living > voters.size() / 2;
  }

  @Test
  void manyNewcomersGetTheirVotesOneByOne() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm().inParallel().replicas(1));

    scenario.scaleTo(7);
    scenario.untilWhole();

    assertThat(scenario.config().voters()).hasSize(7);
    for (int i = 1; i < scenario.written().size(); i++) {
      int more =
          scenario.written().get(i).voters().size() - scenario.written().get(i - 1).voters().size();
      assertThat(more).isBetween(0, 1);
    }
  }

  @Test
  void theEighthMemberHasNoVote() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm().inParallel().replicas(9));

    assertThat(scenario.config().members()).hasSize(9);
    assertThat(scenario.config().voters()).hasSize(7);
    assertThat(scenario.config().members())
        .filteredOn(m -> !m.voting())
        .allSatisfy(m -> assertThat(m.priority()).isZero());
  }

  @Test
  void allAddressesNewAtOnceIsRefusedExplainedAndFixedByAnOrder() {
    Scenario scenario = ofASetNamedByAddresses();

    List.copyOf(scenario.cluster().nodes().pods())
        .forEach(pod -> scenario.cluster().nodes().delete(pod.name()));
    scenario.until(
        "it is refused, and an order is named",
        () -> scenario.refuses("mongo-0") && order(scenario, "mongo-0").isPresent());
    scenario.pass(30_000);
    assertThat(scenario.cluster().primary()).isEmpty();
    assertThat(scenario.forced()).isZero();

    RecoveryRequest order = order(scenario, "mongo-0").orElseThrow();
    scenario
        .cluster()
        .api()
        .order(
            "order", StatefulSetEdits.annotate(StatefulSetEdits.recoverFrom(Optional.of(order))));
    scenario.untilWhole();

    assertThat(scenario.forced()).isEqualTo(1);
    assertThat(scenario.hosts())
        .containsExactlyInAnyOrder(Names.host(0), Names.host(1), Names.host(2));
  }

  /**
   * Creates a set as the old sidecar leaves it if no service is named: every member is under its
   * pod's IP.
   */
  private static Scenario ofASetNamedByAddresses() {
    Scenario scenario =
        new Scenario(
            SimulationSettings.calm()
                .inParallel()
                .annotated(StatefulSetEdits.paused(true).apply(AnnotationSpec.NONE)));
    scenario.pass(15_000);
    List<Member> members =
        scenario.cluster().api().state().pods().stream()
            .map(pod -> Member.voter(pod.ordinal(), Names.at(pod.address().orElseThrow())))
            .toList();
    scenario.mongod(0).initiate(ReplicaSetConfig.initial(Names.SET, members), outcome -> {});
    scenario.until("a primary", () -> scenario.cluster().primary().isPresent());
    scenario
        .cluster()
        .api()
        .order("unpaused", StatefulSetEdits.annotate(StatefulSetEdits.paused(false)));
    return scenario;
  }

  private static Optional<RecoveryRequest> order(Scenario scenario, String pod) {
    Matcher matcher = Pattern.compile("recover-from='([^']+)'").matcher(scenario.reason(pod));
    return matcher.find() ? Optional.of(RecoveryRequest.parse(matcher.group(1))) : Optional.empty();
  }

  @Test
  void anIdIsNeverUsedTwice() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());
    for (int replicas : List.of(5, 3, 5)) {
      scenario.scaleTo(replicas);
      scenario.until(
          "scaled",
          () ->
              scenario.cluster().lacks().isEmpty()
                  && scenario.cluster().api().state().pods().size() == replicas);
    }

    assertThat(scenario.config().members()).extracting(Member::id).containsExactly(0, 1, 2, 5, 6);
  }

  private static int follower(Scenario scenario) {
    return Names.ordinal(
        others(scenario, scenario.cluster().primary().orElseThrow().place()).getFirst());
  }

  private static List<String> others(Scenario scenario, String pod) {
    return scenario.cluster().nodes().pods().stream()
        .map(PodRun::name)
        .filter(name -> !name.equals(pod))
        .toList();
  }
}

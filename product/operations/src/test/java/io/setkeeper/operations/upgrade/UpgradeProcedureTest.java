package io.setkeeper.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.UpgradePlanReason;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.SiteReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.version.VersionTable;
import io.setkeeper.status.SetStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An upgrade of a set whose Kubernetes does at once what it is asked for. */
class UpgradeProcedureTest {
  private static final String MONGO = "registry:5000/mongo:";
  private static final MongoVersion V5 = new MongoVersion(5, 0);
  private static final MongoVersion V6 = new MongoVersion(6, 0);
  private static final MongoVersion V7 = new MongoVersion(7, 0);

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final UpgradingSet mongods = new UpgradingSet(fixture);
  private final FakeSet set = mongods.set;
  private Supplier<ObservedSet> reader = set::read;
  private Map<MongoVersion, String> via = Map.of();
  private List<String> outdated = List.of("far");

  private UpgradeProcedure procedure(String to, boolean finish) {
    Optional<TargetVersion> target =
        MongoVersion.parse(to).map(it -> new TargetVersion(it, to, Optional.empty(), via));
    return new UpgradeProcedure(
        mongods.client(reader),
        new UpgradeRequest(target, finish, (_, _) -> {}),
        (_, _) -> Optional.of(outdated));
  }

  private List<StepResult> upgrade(String to, boolean finish) {
    return ProcedureFixture.results(procedure(to, finish));
  }

  private static StepResult refused(StepReason why) {
    return StepResult.Blocked.refused(why);
  }

  private String state(String to) {
    return procedure(to, false).plan(set.read()).state().toString();
  }

  /** The set gets a delayed member, which reports these versions. */
  private void delayMember(Supplier<Optional<Compatibility>> versions) {
    set.members =
        List.of(set.members.getFirst(), Member.newcomer(1, FakeSet.host(1)).withDelaySecs(3600));
    reader =
        () -> {
          Snapshot seen = set.read().snapshot();
          Mongod delayed =
              FakeSet.mongod(1, MemberState.SECONDARY, set.members, List.of())
                  .withCompatibility(versions.get());
          return set.read(seen.withMongods(Map.of("db-0", seen.ownMongod(), "db-1", delayed)));
        };
  }

  @Test
  void theNextReleaseWaitsUntilADelayedMemberHasTheFeatures() {
    StepReason wait = UpgradePlanReason.DELAYED_FEATURES.with("db-1", Duration.ofHours(1), V7);
    delayMember(() -> Optional.of(new Compatibility(set.versions.release(), V5, false)));
    assertThat(procedure("7.0", false).plan(reader.get()).steps())
        .map(it -> it.notes().stream().anyMatch(note -> note.equals(wait)))
        .containsExactly(false, false, true);

    assertThat(upgrade("7.0", false)).endsWith(new StepResult.Waiting(wait));
    delayMember(Optional::empty);
    assertThat(upgrade("7.0", false)).endsWith(new StepResult.Waiting(wait));
    assertThat(mongods.history).containsExactly(MONGO + "6.0", "features 6.0");

    delayMember(() -> Optional.of(set.versions));
    assertThat(upgrade("7.0", false).getLast()).isInstanceOf(StepResult.Done.class);
  }

  @Test
  void theWayBackWaitsForADelayedMemberThatStillHasTheNewFeatures() {
    mongods.running(MONGO + "6.0", V6);
    set.versions = new Compatibility(V6, V5, false);
    delayMember(() -> Optional.of(new Compatibility(V6, V6, false)));

    assertThat(
            ProcedureFixture.results(
                new RollbackProcedure(mongods.client(reader), Optional.of(MONGO + "5.0"))))
        .endsWith(
            new StepResult.Waiting(
                UpgradePlanReason.DELAYED_FEATURES.with("db-1", Duration.ofHours(1), V5)));
  }

  @Test
  void anUpgradeNamesTheSideEffectsOfItsRestartsBeforeTheFirst() {
    set.annotations().put(Annotations.OPLOG_RETENTION, "72h");

    assertThat(upgrade("6.0", false).getFirst()).asString().contains("RETENTION_FORGOTTEN");
  }

  @Test
  void thePlanWarnsOfAnUnsafeTargetUnlessItIsAcknowledged() {
    mongods.today = Optional.of(VersionTable.BUILT_IN.date());
    assertThat(state("8.0.16")).contains("MongoDB 8.0.16 is vulnerable", "CVE-2025-14847");
    assertThat(state(VersionTable.BUILT_IN.defaultVersion().toString())).doesNotContain("UNSAFE");
    assertThat(state("6.0")).contains("MongoDB 6.0 is unsupported");

    set.annotations().put(Annotations.ACKNOWLEDGED, "end-of-support-6.0");
    assertThat(state("6.0")).doesNotContain("UNSAFE");
  }

  @Test
  void theWayBackWarnsOfAnUnsafeVersionToo() {
    mongods.today = Optional.of(VersionTable.BUILT_IN.date());
    RollbackProcedure back =
        new RollbackProcedure(mongods.client(reader), Optional.of(MONGO + "5.0.3"));

    assertThat(back.plan(set.read()).state().toString()).contains("5.0.3", "CVE-2025-14847");
  }

  @Test
  void eachMajorReleaseIsRunAndItsFeaturesAreSetBeforeTheNextOne() {
    assertThat(upgrade("7.0", false))
        .containsExactly(
            new StepResult.Begun(List.of()),
            new StepResult.Applied(UpgradeReason.REPLACING_PODS.with(MONGO + "6.0")),
            new StepResult.Applied(UpgradeReason.RAISING_FEATURES.with(V6)),
            new StepResult.Applied(UpgradeReason.REPLACING_PODS.with(MONGO + "7.0")),
            new StepResult.Done(List.of(UpgradeReason.UNFINISHED.with(V7))));
    assertThat(mongods.history).containsExactly(MONGO + "6.0", "features 6.0", MONGO + "7.0");
  }

  @Test
  void aSetOnAMinorReleaseRunsTheLastOneBeforeTheNextMajorReleaseWithItsSuffix() {
    String server = "mongodb/mongodb-community-server:";
    mongods.running(server + "8.2.6-ubi9", new MongoVersion(8, 2));

    upgrade("9.0", false);

    assertThat(mongods.history)
        .containsExactly(server + "8.3-ubi9", "features 8.3", server + "9.0-ubi9");
  }

  @Test
  void aReleaseOnTheWayGetsTheImageThatTheUserNamesAndThePlanSaysSo() {
    via = Map.of(V6, "ours/db:6.0.9-fips");

    List<Plan.Step> planned = procedure("7.0", false).plan(set.read()).steps();
    upgrade("7.0", false);

    assertThat(mongods.history)
        .containsExactly("ours/db:6.0.9-fips", "features 6.0", "ours/db:7.0-fips");
    assertThat(planned.getFirst().what().facts()).containsEntry("image", "ours/db:6.0.9-fips");
    assertThat(planned.getLast().what().facts()).containsEntry("image", "ours/db:7.0-fips");
    assertThat(upgrade("7.0", true).getLast()).isInstanceOf(StepResult.Done.class);
  }

  @Test
  void anImageForAReleaseThatIsNotOnTheWayIsRefused() {
    MongoVersion minor = new MongoVersion(6, 2);
    via = Map.of(minor, MONGO + minor);

    assertThat(upgrade("7.0", false))
        .containsExactly(
            refused(UpgradeReason.NOT_ON_THE_WAY.with(minor, V5, List.of("6.0", "7.0"))));
  }

  @Test
  void thePlanWarnsIfTheRepositoryHasTagsOfItsOwn() {
    mongods.running("ours/db:1.3", V5);

    assertThat(procedure("6.0", false).plan(set.read()).steps().getFirst().notes())
        .containsExactly(UpgradeReason.GUESSED_IMAGE.with("ours/db:6.0", "ours/db:1.3", V5));
  }

  @ParameterizedTest
  @CsvSource({
    "mongo, mongo:8.2",
    "mongo:8, mongo:8.2",
    "mongodb/mongodb-community-server:latest, mongodb/mongodb-community-server:8.2-ubi9",
    "ours/db:8.2.6-fips, ours/db:8.2.6-fips",
    "ours/db:1.3, ours/db:1.3"
  })
  void theWayBackLeadsToThePresentImageUnlessItsNameFloats(String present, String noted) {
    mongods.running(present, new MongoVersion(8, 2));

    assertThat(UpgradeAnnotations.of(set.read()).values())
        .containsEntry(Annotations.FORMER_IMAGE, Optional.of(noted));
  }

  @Test
  void thePlanHasEachStepWithItsObstaclesAndChangesNothing() {
    set.mongod().withArray("command").add("--journal");

    Plan plan = procedure("7.0", false).plan(set.read());

    assertThat(plan.state()).containsExactly(UpgradeReason.PRESENT_RELEASE.with(V5, V5));
    assertThat(plan.steps())
        .extracting(step -> step.what().code().name() + " " + step.obstacles().size())
        .containsExactly("WILL_REPLACE_PODS 0", "WILL_RAISE_FEATURES 0", "WILL_REPLACE_PODS 1");
    assertThat(fixture.api().requests()).noneMatch(request -> request.startsWith("PATCH"));
  }

  @Test
  void theLastFeaturesAreSetOnlyToFinishTheUpgrade() {
    upgrade("6.0", false);
    assertThat(mongods.history).containsExactly(MONGO + "6.0");

    assertThat(upgrade("", true).getLast())
        .isInstanceOfSatisfying(
            StepResult.Done.class,
            done -> assertThat(done.summary()).startsWith(UpgradeReason.FINISHED.with(V6)));
    assertThat(mongods.history).containsExactly(MONGO + "6.0", "features 6.0");
  }

  @Test
  void aFormerReleaseIsNoTarget() {
    assertThat(upgrade("4.4", true))
        .containsExactly(
            refused(UpgradePlanReason.NEWER_THAN_TARGET.with(V5, new MongoVersion(4, 4))));
  }

  @Test
  void anUpgradeThatWouldSetTheFeaturesOfAShardIsRefusedBeforeItsFirstStep() {
    mongods.asShard();
    StepResult refusal =
        refused(UpgradePlanReason.SHARDED.with(UpgradePlanReason.ONE_RELEASE_AT_A_TIME.with()));

    assertThat(upgrade("7.0", false)).containsExactly(refusal);
    assertThat(upgrade("6.0", true)).containsExactly(refusal);
    assertThat(fixture.api().requests()).noneMatch(request -> request.startsWith("PATCH"));
  }

  @Test
  void aShardGetsTheNextReleaseAndIsFinishedThroughMongos() {
    mongods.asShard();

    StepResult last = upgrade("6.0", false).getLast();

    String how = set.read().versions().orElseThrow().raiseThroughMongos();
    assertThat(last)
        .isInstanceOfSatisfying(
            StepResult.Done.class,
            done ->
                assertThat(done.summary())
                    .startsWith(UpgradeReason.UNFINISHED_SHARD.with(V6, how)));
    assertThat(upgrade("6.0", true))
        .containsExactly(
            refused(
                UpgradePlanReason.SHARDED.with(UpgradePlanReason.RAISE_THROUGH_MONGOS.with(how))));
    assertThat(mongods.history).containsExactly(MONGO + "6.0");
  }

  @Test
  void aVersionOfTheSameSeriesTakesOneStep() {
    upgrade("5.0.31", false);

    assertThat(mongods.history).containsExactly(MONGO + "5.0.31");
  }

  @Test
  void everyChangeNamesTheStateThatItWasBasedOn() {
    upgrade("6.0", false);

    assertThat(fixture.api().requests())
        .filteredOn(request -> request.startsWith("PATCH"))
        .singleElement()
        .asString()
        .contains("\"resourceVersion\":\"1\"", "former-image\":\"registry:5000/mongo:5.0-focal");
  }

  @Test
  void anOptionThatTheNextReleaseRefusesStopsTheUpgradeBeforeIt() {
    set.mongod().withArray("command").add("--journal");

    StepResult.Blocked blocked = (StepResult.Blocked) upgrade("7.0", false).getLast();

    assertThat(blocked.why().code()).isEqualTo(UpgradeReason.CANT_REPLACE);
    assertThat(blocked.why().facts().get("obstacle"))
        .asString()
        .contains("REFUSED_OPTION", "option=--journal,", "release=7.0");
    assertThat(blocked.advice()).containsExactly(OperationReason.SET_STAYS.with());
    assertThat(mongods.history).containsExactly(MONGO + "6.0", "features 6.0");
  }

  /** The pods are being replaced, from revision a to c. No node takes a pod of this revision. */
  private void stopsAtAPodOf(String revision, boolean forGood) {
    set.fail(revision, "the pod can't be scheduled", forGood);
    for (String cache : List.of("1", "2")) {
      set.command("mongod --replSet rs0 --wiredTigerCacheSizeGB " + cache);
      fixture.controller().settle();
    }
  }

  private boolean isDeleted() {
    return !fixture.requests("DELETE " + ProcedureFixture.PODS).isEmpty();
  }

  @Test
  void anUpgradeThatWaitsKnowsWhyThePodDoesNotStart() {
    stopsAtAPodOf("c", false);
    UpgradeProcedure procedure = procedure("6.0", false);

    try (Operation operation = new Operation(() -> procedure)) {
      operation.step();

      assertThat(operation.step())
          .isEqualTo(new StepResult.Waiting(RollOutReason.PODS_REPLACED.with(1, 1)));
      assertThat(operation.problems())
          .extracting(Diagnostic::cause)
          .containsExactly("the pod can't be scheduled");
      assertThat(operation.advice()).containsExactly(OperationReason.RUN_AGAIN.with());
    }
    assertThat(isDeleted()).isFalse();
  }

  @Test
  void aFailingPodOfTheFormerReleaseKeepsThatRelease() {
    stopsAtAPodOf("a", true);

    assertThat(upgrade("6.0", false).getLast())
        .isEqualTo(
            new StepResult.Blocked(
                RollOutReason.POD_FAILS.with("pod/db-0: the pod can't be scheduled"),
                true,
                List.of(OperationReason.RUN_AGAIN.with())));
    assertThat(isDeleted()).isFalse();
  }

  @Test
  void afterTheStatefulSetWasFixedThePodThatDidNotStartIsReplaced() {
    stopsAtAPodOf("b", false);

    assertThat(upgrade("6.0", false))
        .contains(new StepResult.Applied(OperationReason.POD_DELETED.with("db-0")))
        .last()
        .isInstanceOf(StepResult.Done.class);
    assertThat(isDeleted()).isTrue();
  }

  @Test
  void anImageWithAnotherReleaseThanItsTagSaysIsNamed() {
    mongods.hasWrongImages = true;

    assertThat(upgrade("6.0", false))
        .endsWith(refused(UpgradeReason.WRONG_IMAGE.with(MONGO + "6.0", V5, V6)));
  }

  @Test
  void anUpgradeStopsWhenSomebodyElseGoesBack() {
    String former = set.read().image();
    reader =
        () -> {
          ObservedSet seen = set.read();
          if (!mongods.history.isEmpty()) {
            seen.statefulSet()
                .withObject("/metadata/annotations")
                .put(Annotations.FORMER_IMAGE, former);
            seen.statefulSet().withObject("/spec/template/spec/containers/0").put("image", former);
          }
          return seen;
        };

    assertThat(upgrade("6.0", true))
        .endsWith(new StepResult.Blocked(OperationReason.TAKEN_BACK.with(), true, List.of()));
    assertThat(mongods.history).containsExactly(MONGO + "6.0");
  }

  @Test
  void aSetWithoutAPrimaryIsRefusedUnlessThePlanHasSeenOne() {
    ObservedSet seen = set.read();
    ObservedSet electing =
        new ObservedSet(
            seen.statefulSet(),
            seen.container(),
            FakeSet.NO_MEMBERS,
            SetStatus.unknown("rs0"),
            List.of());
    UpgradeProcedure procedure = procedure("6.0", false);

    assertThatThrownBy(() -> procedure.begin(electing)).isInstanceOf(BlockedException.class);
    procedure.plan(seen);
    assertThat(procedure.begin(electing)).isEmpty();
  }

  @Test
  void aStandbyIsUpgradedAndRolledBackWithoutAPrimaryOfItsOwn() {
    set.asStandby();
    set.annotations().put(Annotations.COMPATIBILITY, "5.0");
    assertThat(upgrade("6.0", false))
        .endsWith(new StepResult.Done(List.of(SiteReason.STANDBY_UPGRADED.with(V6))));
    assertThat(set.annotations().has(Annotations.COMPATIBILITY)).isFalse();
    ProcedureFixture.results(new RollbackProcedure(mongods.client(reader), Optional.empty()));
    assertThat(mongods.history).containsExactly(MONGO + "6.0", MONGO + "5.0-focal");
  }

  @Test
  void aStandbyRefusesAnUpgradeThatRaisesTheFeaturesBeforeItsFirstChange() {
    set.asStandby();
    assertThat(upgrade("7.0", false)).containsExactly(refused(SiteReason.RAISE_ON_ACTIVE.with(V6)));
  }

  @Test
  void theActiveSiteNeedsItsStandbyOnlyToFinish() {
    set.site = Optional.of(SiteRole.ACTIVE);
    assertThat(upgrade("6.0", true))
        .containsExactly(refused(SiteReason.STANDBY_NOT_UPGRADED.with(outdated, V6)));
    assertThat(upgrade("6.0", false).getLast()).isInstanceOf(StepResult.Done.class);
    outdated = List.of();
    upgrade("6.0", true);
    assertThat(mongods.history).containsExactly(MONGO + "6.0", "features 6.0");
  }
}

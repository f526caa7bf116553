package io.setkeeper.operations.standby.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.reconcile.SiteRules;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.ExportedEntry;
import io.setkeeper.mongodb.vitals.SyncProgress;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.rescue.RolledBackPod;
import io.setkeeper.remote.cluster.MongoSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** A fenced site of three, of which db-1 has the last writes. */
class RejoinProcedureTest {
  private static final String PVCS = "/api/v1/namespaces/shop/persistentvolumeclaims/";
  private static final String VOLUMES = "/api/v1/persistentvolumes";
  private static final List<Member> ACTIVE =
      List.of(
          StandbyPromotion.withPromotedAt(
              SiteRole.ACTIVE.assign(Member.voter(7, new HostPort("dr-0", 27017))), at(100)));
  private static final Mongod.InSet REJOINED =
      FakeSet.mongod(8, MemberState.SECONDARY, ACTIVE, List.of());
  private static final Mongod DOWN = new Mongod.Unknown("connection refused", true);

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeSet set = new FakeSet(fixture, "db", 3).withPvcs("10Gi");
  private final List<Mongod> before =
      new ArrayList<>(List.of(fenced(101), fenced(103), fenced(99)));
  private final List<ExportedEntry> oplog =
      new ArrayList<>(
          List.of(
              entry(99, "shop.a"),
              entry(100, "shop.a"),
              entry(101, "shop.a"),
              entry(102),
              entry(103, "shop.a", "shop.b")));
  private Mongod after = REJOINED;
  private Set<Integer> added = Set.of();
  private Predicate<StepReason> answer = _ -> true;
  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void createVolumes() {
    decide(SiteRules.FENCED);
    for (int i = 0; i < 3; i++) {
      bind(i);
    }
  }

  private void bind(int i) {
    Json.with(fixture.objects().get(PVCS + "data-db-" + i), "spec").put("volumeName", "pv-" + i);
    fixture.create(Kind.PERSISTENT_VOLUME, "", "pv-" + i, "{}");
  }

  private void addScaledDownPvc() {
    fixture.create(Kind.PERSISTENT_VOLUME_CLAIM, "shop", "data-db-3", "{}");
    bind(3);
  }

  @Test
  void theLossOfADelayedMembersDataAndOfTheOplogsIsNamedBeforeAnythingIsDeleted() {
    set.annotations().put(Annotations.MEMBER + 2, "{\"delay\": 3600}");
    OperationTarget target =
        fixture.target(FakeSet.described("db", "rs0", 3, "data"), InstantSource.system());

    assertThat(
            new Operation(() ->
                new RejoinProcedure(
                    target, new Members(), RescueOptions.savingTo(directory, false), answer))
                .step())
        .asString()
        .contains("PAST_DATA_LOST{delay=PT1H, pod=db-2}", "STREAMS_ON_MEMBER");
  }

  @Test
  void aScaledDownVolumeIsRetainedBecauseItMayHaveTheLastWrites() {
    addScaledDownPvc();

    assertThat(run()).contains("[data-db-3] may have later writes", "is the standby now");
    assertThat(retained()).containsExactly("pv-1", "pv-3");
    assertThat(oldVolumes()).isEmpty();
  }

  @Test
  void theVolumeOfAMemberThatRefusesToReadItsOplogIsRetained() {
    before.set(2, new Mongod.Removed(Optional.of(REJOINED.config()), OpTime.NONE));

    assertThat(run()).contains("[data-db-2] may have later writes", "is the standby now");
    assertThat(retained()).containsExactly("pv-1", "pv-2");
  }

  @Test
  void aMemberThatDoesNotFindItselfInTheOldConfigPreventsTheRejoin() {
    before.set(
        2,
        new Mongod.Removed(Optional.of(REJOINED.config().withMembers(FakeSet.voters(3))), at(104)));

    assertRefused("db-2 has not learned");
  }

  @Test
  void anInterruptedDeletionWaitsWhileTheActiveSiteIsLost() {
    set.annotations()
        .put(Annotations.REJOIN, "gone," + Json.uid(fixture.objects().get(PVCS + "data-db-2")));
    decide(StandbyPromotion.AWAITED);

    assertRefused("writable primary");
  }

  @Test
  void theLastWritesAreSavedAndAllVolumesReplaced() throws IOException {
    assertThat(run())
        .containsSubsequence("shop.a: 2 writes", "shop.b: 1 write", "is the standby now")
        .doesNotContain("Warning");

    Path file = directory.resolve("setkeeper-saved/db-1-writes-103-1.jsonl");
    assertThat(file).hasContent("101\n103\n");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(oldVolumes()).isEmpty();
    assertThat(retained()).containsExactly("pv-1");
    assertThat(set.annotations()).isEmpty();
  }

  @Test
  void withoutConfirmationOnlyTheFileIsWritten() {
    answer = _ -> false;

    assertRefused("--yes");
    assertThat(directory).isNotEmptyDirectory();
  }

  @Test
  void nothingIsDeletedIfTheActiveSiteIsLostDuringTheQuestion() {
    answer =
        _ -> {
          decide("join-source");
          return true;
        };

    assertRefused("writable primary");
  }

  @Test
  void nothingIsDeletedIfLaterWritesAppearDuringTheQuestion() {
    before.set(2, DOWN);
    answer =
        _ -> {
          before.set(2, fenced(104));
          return true;
        };

    assertRefused("have changed");
  }

  @Test
  void aStandbyThatReplicatesIsRefused() {
    before.replaceAll(_ -> REJOINED);

    assertRefused("no running member that a promotion has fenced");
  }

  @Test
  void aMemberWithTheOldConfigPreventsTheRejoin() {
    before.set(2, FakeSet.mongod(2, MemberState.SECONDARY, FakeSet.voters(3), List.of()));

    assertRefused("db-2 has not learned");
  }

  @Test
  void aRunningMemberThatDoesNotAnswerPreventsIt() {
    before.set(2, new Mongod.Unknown("timeout", false));

    assertRefused("db-2 runs");
  }

  @Test
  void rollbackFilesThatCantBeSavedPreventIt() {
    RolledBackPod.report(set.pod(2), directory);

    assertRefused("--discard-unsaved");
  }

  @Test
  void anUnusableDirectoryPreventsIt() throws IOException {
    directory = Files.createFile(directory.resolve("file"));

    assertRefused("--save-to");
  }

  @Test
  void volumesThatHaveRejoinedStayEvenIfTheirPodIsDown() {
    addScaledDownPvc();
    before.set(0, REJOINED);
    before.set(2, DOWN);
    added = Set.of(0, 2);

    assertThat(run()).contains("is the standby now");
    assertThat(oldVolumes()).containsExactly(0, 2, 3);
  }

  @Test
  void aPodOnADeadNodeIsForcedOutAndItsVolumeRetained() {
    before.set(2, DOWN);
    ObjectNode dead = set.pod(2);
    fixture
        .controller()
        .holding(it ->
            it.equals("db-2") && fixture.objects().list(ProcedureFixture.PODS).contains(dead));

    assertThat(run()).contains("[data-db-2] may have later writes", "Force-deleting the pod db-2");
    assertThat(retained()).containsExactly("pv-1", "pv-2");
    assertThat(oldVolumes()).isEmpty();
  }

  @Test
  void aCompleteFileMakesUpForTheMissingPermissionToRetain() {
    fixture.api().forbidding("patch persistentvolumes");

    assertThat(run()).contains("no volume will be retained", "is the standby now");
  }

  @Test
  void aTruncatedOplogRequiresThatPermission() {
    fixture.api().forbidding("patch persistentvolumes");
    oplog.subList(0, 3).clear();

    assertRefused("does not reach back");
  }

  @Test
  void anInterruptedDeletionResumesWithoutAQuestionAndShowsTheSync() {
    addScaledDownPvc();
    set.annotations()
        .put(Annotations.REJOIN, "gone," + Json.uid(fixture.objects().get(PVCS + "data-db-2")));
    before.set(0, REJOINED);
    before.set(1, REJOINED);
    answer = _ -> false;
    after = REJOINED.withState(MemberState.STARTUP2);

    assertThat(run()).contains("Initial sync of db-2: 25%");
    after = REJOINED;
    assertThat(run()).contains("is the standby now").doesNotContain("Deleting");
    assertThat(oldVolumes()).containsExactly(0, 1, 3);
  }

  @Test
  void theAnnotationOfAnEarlierRejoinConfirmsNothing() {
    set.annotations().put(Annotations.REJOIN, "gone");
    answer = _ -> false;

    assertRefused("--yes");
  }

  private void assertRefused(String message) {
    assertThat(run()).contains(message);
    assertThat(fixture.requests("DELETE")).isEmpty();
    assertThat(retained()).isEmpty();
  }

  private String run() {
    MongoSet described = FakeSet.described("db", "rs0", 3, "data");
    Wording words = new Wording(fixture.runtime(), described);
    OperationTarget target = fixture.target(described, InstantSource.fixed(Instant.EPOCH));
    return ProcedureFixture.results(
            new Operation(() ->
                new RejoinProcedure(
                    target, new Members(), RescueOptions.savingTo(directory, false), answer)))
        .stream()
        .flatMap(result ->
            switch (result) {
              case StepResult.Begun it -> it.notes().stream().map(words::of);
              case StepResult.Running it -> it.log().stream().map(words::of);
              case StepResult.Done it -> it.summary().stream().map(words::of);
              case StepResult.Applied it -> Stream.of(words.of(it.what()));
              case StepResult.Waiting it -> Stream.of(words.of(it.what()));
              case StepResult.Blocked it ->
                  Stream.of(words.of(it.why()), words.refusal(it).remedy());
            })
        .collect(Collectors.joining("\n"));
  }

  private void decide(String rule) {
    Json.with(set.pod(0), "metadata", "annotations")
        .put(Annotations.DECISION_KIND, "refuse")
        .put(Annotations.RULE, rule)
        .put(Annotations.DECISION, "Not adding db-0")
        .put(Annotations.REASON, "test");
  }

  private List<Integer> oldVolumes() {
    return Stream.of(0, 1, 2, 3)
        .filter(i ->
            fixture
                .objects()
                .find(PVCS + "data-db-" + i)
                .filter(it -> Json.has(it, "spec", "volumeName"))
                .isPresent())
        .toList();
  }

  private Stream<String> retained() {
    return fixture.objects().list(VOLUMES).stream()
        .filter(it -> it.toString().contains("Retain"))
        .map(Json::name);
  }

  private static OpTime at(long second) {
    return new OpTime(1, second, 1);
  }

  private static Mongod fenced(long second) {
    return new Mongod.Removed(Optional.of(REJOINED.config()), at(second));
  }

  private static ExportedEntry entry(long second, String... namespaces) {
    return new ExportedEntry(at(second), Long.toString(second), List.of(namespaces));
  }

  private final class Members implements RejoinProcedure.Client {
    @Override
    public ObservedSet read() {
      fixture.controller().settle();
      Map<String, Mongod> mongods = new HashMap<>();
      List<Pod> pods = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        Mongod mongod = oldVolumes().contains(i) ? before.get(i) : after;
        mongods.put("db-" + i, mongod);
        pods.add(FakeSet.pod(i, "uid", FakeSet.host(i)).withRunning(!mongod.equals(DOWN)));
      }
      Join join = new Join(Join.Phase.FOLLOW, List.of(), List.of(), added).withStandby(true);
      return set.read(
          FakeSet.NO_MEMBERS
              .withPods(pods)
              .withMongods(mongods)
              .withRecord(new PersistedState.Initiated("1", "65aa", 7).with(join)));
    }

    @Override
    public Optional<List<ExportedEntry>> entriesFrom(Pod pod, OpTime first) {
      return Optional.of(
              oplog.stream().filter(it -> it.at().compareTo(first) >= 0).limit(2).toList())
          .filter(_ -> pod.ordinal() == 1);
    }

    @Override
    public Optional<SyncProgress> initialSync(Pod pod) {
      return Optional.of(new SyncProgress(1L << 30, 4L << 30));
    }
  }
}

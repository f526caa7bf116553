package io.setkeeper.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.rehearsal.RehearsalState.Flag;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.state.Invocation;
import io.setkeeper.status.backup.LastRehearsal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** The stored state of a rehearsal, and what {@code --abort} deletes. */
class RehearsalAbortTest {
  private static final CopyPlace PLACE = new CopyPlace("staging", "shop", "statefulset/shop");
  private static final Invocation FIRST =
      new Invocation(List.of("rehearse", "--into", "staging"), "one/1");
  private static final Invocation SECOND = new Invocation(FIRST.command(), "two/2");

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final RehearsalState state = RehearsalState.read(fixture.kube(), PLACE);

  @BeforeEach
  void aCopyRunsBesideOtherObjects() {
    has(Kind.NAMESPACE, "staging", false);
    state.restart(FIRST.command()).takeOver(FIRST);
    state.beginRestore(List.of("shop"), Instant.EPOCH);
    has(Kind.STATEFUL_SET, "shop", true);
    has(Kind.PERSISTENT_VOLUME_CLAIM, "data-shop-0", true);
    has(Kind.SECRET, "shop-auth", true);
    has(Kind.CONFIG_MAP, "shop-setkeeper", false);
    has(Kind.SECRET, "registry", false);
    has(Kind.PERSISTENT_VOLUME_CLAIM, "uploads", false);
    ObjectNode keys = object(Kind.SECRET, "shop-restore-repository");
    Json.with(keys, "data").put("RESTIC_PASSWORD", "eA==");
    fixture.api().has(PLACE.ref(Kind.SECRET, Json.name(keys)).path(), PLACE.mark(keys).toString());
  }

  private static ObjectNode object(Kind kind, String name) {
    return Meta.create(kind.apiVersion(), kind.kind(), PLACE.ref(kind, name).namespace(), name);
  }

  private void has(Kind kind, String name, boolean isOfCopy) {
    ObjectNode object = object(kind, name);
    fixture
        .api()
        .has(PLACE.ref(kind, name).path(), (isOfCopy ? PLACE.mark(object) : object).toString());
  }

  private List<String> abort(boolean isConfirmed) throws InterruptedException {
    KubeSession at = new KubeSession(fixture.kube(), fixture.runtime(), "shop");
    return new RehearsalAbort(
            at, Optional.of("staging"), Optional.empty(), Optional.empty(), isConfirmed, false)
        .run(SECOND, Duration.ofMinutes(1));
  }

  private List<String> left() {
    return fixture.api().stored().stream().map(it -> it.replaceFirst(".*/", "")).toList();
  }

  @Test
  void onlyWhatTheRehearsalHasCreatedIsDeleted() throws InterruptedException {
    var _ = abort(false);

    assertThat(left()).containsExactlyInAnyOrder("staging", "registry", "uploads");
  }

  @Test
  void anOpenCopyIsDeletedOnlyWithYes() throws InterruptedException {
    state.set(Flag.OPENED, true).set(Flag.FINISHED, true).save();

    assertThatThrownBy(() -> abort(false))
        .hasMessageContaining("--abort --into staging")
        .hasMessageContaining("--yes");
    assertThat(left()).contains("data-shop-0");
    var _ = abort(true);
    assertThat(left()).containsExactlyInAnyOrder("staging", "registry", "uploads");
  }

  @Test
  void anAbortedRefreshKeepsTheApplicationsSecretsButNotTheRepositorysKeys()
      throws InterruptedException {
    state.set(Flag.OPENED, true).save();

    var _ = abort(false);

    assertThat(left())
        .containsExactlyInAnyOrder("staging", "registry", "uploads", "shop-auth", "shop-rehearsal");
    assertThat(RehearsalState.read(fixture.kube(), PLACE).isUnfinished()).isFalse();
  }

  @Test
  void aSetThatHasReplacedTheCopyKeepsItsVolumesEvenWithYes() throws InterruptedException {
    has(Kind.STATEFUL_SET, "shop", false);

    assertThatThrownBy(() -> abort(false)).hasMessageContaining("is not a copy");
    var _ = abort(true);

    assertThat(left())
        .contains("shop", "data-shop-0", "shop-setkeeper", "shop-auth")
        .doesNotContain("shop-rehearsal", "shop-restore-repository");
  }

  @Test
  void aCommandStopsWhenAnotherHasTakenOver() {
    RehearsalState.read(fixture.kube(), PLACE).takeOver(SECOND);

    assertThatThrownBy(() -> state.add(StepReport.passed("")))
        .hasMessageContaining("Another command has resumed");
  }

  @Test
  void theCopyOfASetOfTheSameNameInAnotherNamespaceIsNotTaken() {
    CopyPlace other = new CopyPlace("staging", "elsewhere", "statefulset/shop");

    assertThatThrownBy(() -> RehearsalState.read(fixture.kube(), other))
        .hasMessageContaining("is not that of a rehearsal of");
  }

  @Test
  void aStateAndAResultOfFormat1AreRead() {
    ObjectNode map = object(Kind.CONFIG_MAP, "shop-rehearsal");
    Json.with(map, "metadata", "labels").put("rehearsal.setkeeper.io/state", "1");
    Json.with(map, "data")
        .put(
            "rehearsal.json",
            """
            {"namespace": "staging", "sourceNamespace": "shop", "source": "statefulset/shop", "command": ["rehearse"],
             "flags": {"KEPT": true, "SCRUBBED": true, "FINISHED": false}, "process": "one/1", "statefulSets": ["shop"],
             "restoredTo": "2027-01-05T12:41:22Z", "steps": [{"step": "restore", "result": "passed", "seconds": 44}]}\
            """);
    fixture.api().has(PLACE.stateRef().path(), map.toString());
    ObjectNode lease = object(Kind.LEASE, "shop-rehearsal");
    Json.with(lease, "metadata", "annotations")
        .put(
            "rehearsal.setkeeper.io/result",
            """
            {"finished": "2027-01-05T12:00:00Z", "failed": [], "notPossible": ["crash"], "upgradedTo": "8.0", "format": 1}\
            """);

    RehearsalState read = RehearsalState.read(fixture.kube(), PLACE);

    assertThat(read.isUnfinished() && read.is(Flag.SCRUBBED)).isTrue();
    assertThat(read.report(RehearsalStep.RESTORE).map(StepReport::time))
        .contains(Duration.ofSeconds(44));
    assertThat(LastRehearsal.in(lease).map(it -> it.text(Instant.parse("2027-01-15T12:00:00Z"))))
        .contains("passed 10d ago, with an upgrade to 8.0 (not possible: crash)");
  }

  @ParameterizedTest
  @CsvSource({"01, 01, true", "09, 01, true", "01, 09, true", "09, 09, false"})
  void aResultOutlastsAResizeAndARestoreButNotItsSet(
      String statefulSet, String map, boolean counts) {
    createdOn(Kind.STATEFUL_SET, "db", statefulSet);
    createdOn(Kind.CONFIG_MAP, "db-setkeeper", map);
    MongoDeployment set =
        new MongoDeployment.ReplicaSet(
            fixture.kube(), fixture.runtime(), FakeSet.described("db", "rs0", 3));
    new LastRehearsal(Instant.parse("2027-01-05T12:00:00Z"), List.of(), List.of(), Optional.empty())
        .write(set);

    assertThat(LastRehearsal.read(set).isPresent()).isEqualTo(counts);
  }

  private void createdOn(Kind kind, String name, String day) {
    ObjectNode object = Meta.create(kind.apiVersion(), kind.kind(), "shop", name);
    Json.with(object, "metadata").put("creationTimestamp", "2027-01-%sT00:00:00Z".formatted(day));
    fixture.api().with("GET " + Ref.to(kind, "shop", name).path(), object.toString());
  }
}

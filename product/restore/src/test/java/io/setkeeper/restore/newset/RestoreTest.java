package io.setkeeper.restore.newset;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.SideEffectReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceReason;
import io.setkeeper.kubernetes.AnnotationReader;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.LiveSource;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.ReferencedObjects;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.repository.RebuiltSet;
import io.setkeeper.restore.repository.RepositorySource;
import io.setkeeper.restore.state.Invocation;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.restore.state.ResumeReason;
import io.setkeeper.testkit.FakeApi;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** A restore from its start to its end, with a fake API server. */
public class RestoreTest {
  private static final Instant NOW = Instant.parse("2026-12-17T14:04:00Z");
  private static final Instant SECOND = Instant.parse("2026-12-17T14:03:07Z");
  private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);
  private static final RestoreRequest REQUEST =
      Requests.of(SECOND, false, Optional.empty()).withBackups(RestoreRequest.BackupMode.OFF);
  private static final String COPY = "mongo-20261217-140307";
  private static final String NAMESPACE = "/api/v1/namespaces/" + COPY;
  public static final String SET =
      """
      {"metadata": {"name": "mongo", "namespace": "shop"},
       "spec": {"serviceName": "mongo", "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
         "template": {"spec": {"containers": [
           {"name": "mongo", "image": "mongo", "command": ["mongod", "--replSet", "rs0"],
            "volumeMounts": [{"name": "data", "mountPath": "/data/db"}]},
           {"name": "backup", "image": "mongo", "command": ["java"],
            "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/mongo"}]}]}}}}\
      """;

  private static final StepResult WAITING =
      new StepResult.Running(List.of(), RestoreProcedure.POLL_INTERVAL);

  private static final Ref POD = Ref.to(Kind.POD, COPY, "mongo-0");
  private static final String RUNNING = "'state': {'running': {}}";
  private static final String DONE = "'state': {'terminated': {'exitCode': 0}}";

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeApi api = fixture.api();
  private final Kube kube = fixture.kube();
  private final MongoSet set = MongoSet.of(Json.parse(SET)).orElseThrow();
  private final Operation restore = new Operation(() -> restore(kube, set, REQUEST));

  RestoreTest() {
    api.with("GET /apis/apps/v1/namespaces/shop/statefulsets/mongo", SET)
        .with(
            "GET /api/v1/namespaces/shop/services",
            "{\"items\": [{\"metadata\": {\"name\": \"mongo\"}}]}");
  }

  static RestoreProcedure restore(Kube kube, MongoSet set, RestoreRequest request) {
    return new RestoreProcedure(
        Optional.of(kube),
        new LiveSource(kube, set, new Environment(Map.of()), _ -> {}),
        request,
        CLOCK);
  }

  private static String namespace(String uid, String more) {
    return "{\"metadata\": {\"name\": \"%s\", \"uid\": \"%s\"%s}}".formatted(COPY, uid, more);
  }

  @Test
  void whatTheRestoredSetLacksIsNamedInThePlanAndBeforeItsNamespaceIsCreated() {
    List<StepReason> notes =
        List.of(
            SideEffectReason.BACKUPS_NOT_RESTORED.with(),
            SideEffectReason.STREAMS_NOT_RESTORED.with());

    assertThat(restore.plan().notes()).containsAll(notes);
    assertThat(List.of(restore.step(), restore.step()).getLast())
        .isEqualTo(
            new StepResult.Running(
                notes.stream().map(RestoreReason.NOTE::with).toList(), Duration.ZERO));
    assertThat(api.requests()).allMatch(request -> request.startsWith("GET"));
  }

  @Test
  void itCreatesTheCopyAndIsDoneWhenTheFirstPodHasTheData() throws Exception {
    assertThat(restore.step()).isInstanceOf(StepResult.Begun.class);
    assertThat(restore.step()).isInstanceOf(StepResult.Running.class);
    assertThat(restore.step())
        .isEqualTo(new StepResult.Applied(RestoreReason.NAMESPACE_CREATED.with(COPY)));
    assertThat(restore.step())
        .isEqualTo(
            new StepResult.Applied(
                RestoreReason.OBJECTS_CREATED.with(
                    "service/mongo created\nservice/mongo-primary created\npoddisruptionbudget.policy/mongo created\nstatefulset.apps/mongo created"),
                List.of(ToleranceReason.RESTORED.with(ToleranceReason.ONE_VOTER.with()))));
    assertThat(restore.step()).isEqualTo(WAITING);

    var _ = api.with("GET " + NAMESPACE + "/pods/mongo-0/log", "Fetching\nRestored\n");
    hasPod(DONE);

    assertThat(List.of(restore.step(), restore.step(), restore.step()))
        .containsExactly(
            logged(RestoreReason.LOG.with("Fetching")),
            logged(RestoreReason.LOG.with("Restored")),
            new StepResult.Done(List.of()));
    assertThat(started().sets()).map(MongoSet::namespace).containsExactly(COPY);
  }

  @Test
  void itWaitsForANamespaceThatEndsAndLeavesAnyOtherAlone() throws Exception {
    var _ = restore.step();
    var _ = restore.step();
    var _ =
        api.with(
            "GET " + NAMESPACE,
            namespace("theirs", ", \"deletionTimestamp\": \"%s\"".formatted(NOW)));
    assertThat(restore.step()).isEqualTo(logged(RestoreReason.NAMESPACE_ENDING.with(COPY)));
    assertThat(restore.step()).isEqualTo(WAITING);

    var _ = api.with("GET " + NAMESPACE, namespace("theirs", ""));
    assertThat(restore.step())
        .isEqualTo(StepResult.Blocked.refused(RestoreReason.ALREADY_RESTORED.with(COPY)));
    assertThat(restore.abort()).isTrue();

    assertThat(api.requests()).allMatch(request -> request.startsWith("GET"));
  }

  private StartedRestore started() {
    return new StartedRestore(kube, new RestoreStore(kube).in("shop").getFirst());
  }

  /** Creates or replaces the first pod. */
  private void hasPod(String status) {
    kube.find(POD).ifPresent(it -> kube.delete(POD, it));
    ObjectNode pod = Meta.create("v1", "Pod", COPY, POD.name());
    Json.list(pod.putObject("status"), "initContainerStatuses")
        .add(Json.parse(("{'name': 'restore', " + status + "}").replace('\'', '"')));
    kube.create(POD, pod);
  }

  private Operation resumed() {
    Operation again =
        new Operation(() -> RestoreProcedure.resume(started(), REQUEST, Invocation.NONE, CLOCK));
    assertThat(again.step()).isInstanceOf(StepResult.Begun.class);
    assertThat(again.step()).isEqualTo(logged(ResumeReason.RESUMING.with(COPY, SECOND)));
    return again;
  }

  @Test
  void theSidecarsAcceptTheAnnotationsOfARestoredStatefulSet() throws Exception {
    createTheCopy(restore);
    ObjectNode created = kube.find(Ref.to(Kind.STATEFUL_SET, COPY, "mongo")).orElseThrow();

    assertThat(AnnotationReader.read(Fields.strings(created, "metadata", "annotations")).faults())
        .isEmpty();
  }

  @Test
  void anotherNamespaceOfTheSameNameIsNotDeleted() throws Exception {
    createTheCopy(restore);
    var _ = api.with("GET " + NAMESPACE, namespace("theirs", ""));

    assertThat(restore.abort()).isTrue();

    assertThat(api.stored()).containsExactly(NAMESPACE);
  }

  @Test
  void itContinuesAfterAFailedPullAnUnreadableLogAndAnEviction() throws Exception {
    createTheCopy(restore);
    String log = "GET " + POD.path() + "/log";

    hasPod("'state': {'waiting': {'reason': 'ErrImagePull', 'message': 'throttled'}}");
    assertReports(ResumeReason.PULL_FAILS.with("restore", "throttled"));
    hasPod(RUNNING);
    var _ = api.forbidding(log, "no");
    assertReports(ResumeReason.NO_LOG.with("mongo-0", "no"));
    var _ = api.with(log, "Fetching\n");
    assertReports(RestoreReason.LOG.with("Fetching"));
    kube.patch(
        POD,
        Json.parse(
            """
            {"status": {"phase": "Failed", "reason": "Evicted",
              "initContainerStatuses": [{"name": "restore", "state": {"terminated": {"exitCode": 143}}}]}}\
            """));
    assertReports(ResumeReason.EVICTED.with("mongo-0"));
    hasPod(RUNNING);
    assertReports(RestoreReason.LOG.with("Fetching"));
  }

  private void assertReports(StepReason line) {
    assertThat(List.of(restore.step(), restore.step(), restore.step()))
        .containsExactly(logged(line), WAITING, WAITING);
  }

  @Test
  void aResumedRestoreIgnoresAnAttemptThatFailedMeanwhile() throws Exception {
    createTheCopy(restore);
    hasPod(RUNNING + ", 'lastState': {'terminated': {'exitCode': 1, 'message': 'timeout'}}");

    assertThat(resumed().step()).isEqualTo(WAITING);
  }

  @Test
  void ctrlCKeepsAResumedSetThatHasItsDataAndSaysSo() throws Exception {
    createTheCopy(restore);
    hasPod(DONE);
    Operation again = resumed();

    assertThat(again.abort()).isTrue();

    assertThat(again.leftovers()).map(StepReason::code).containsExactly(ResumeReason.KEPT);
    assertThat(api.requests()).noneMatch(it -> it.startsWith("DELETE"));
  }

  @Test
  void ctrlCKeepsASetThatHasItsDataInANamespaceThatTheUserNamed() throws Exception {
    RestoreRequest request = Requests.into(SECOND, COPY);
    Operation into = new Operation(() -> restore(kube, set, request));
    createTheCopy(into);
    hasPod(DONE);

    assertThat(into.abort()).isTrue();

    assertThat(into.leftovers()).map(StepReason::code).containsExactly(ResumeReason.KEPT);
    assertThat(api.requests()).noneMatch(it -> it.startsWith("DELETE"));
  }

  @Test
  void aCompleteSetCanBeEvictedButNoLongerAborted() throws Exception {
    createTheCopy(restore);
    hasPod(DONE);
    assertThat(restore.step()).isInstanceOf(StepResult.Done.class);
    assertThat(kube.find(POD).orElseThrow().toString()).contains("do-not-disrupt", "safe-to-evict");

    assertThat(started().complete()).isTrue();
    assertThat(restore.abort()).isTrue();

    assertThat(kube.find(POD).orElseThrow().at("/metadata/annotations").size()).isZero();
    assertThat(api.stored())
        .anyMatch(it -> it.contains("mongo-restored-"))
        .noneMatch(it -> it.contains("setkeeper-restore-"));
  }

  private void createTheCopy(Operation run) throws InterruptedException {
    var _ = run.step();
    var _ = run.step();
    var _ = run.step();
    var _ = run.step();
  }

  private void assertEndsWithOtherDataAndDeletesNothing(String pod) throws InterruptedException {
    assertThat(restore.step())
        .isEqualTo(StepResult.Blocked.refused(RestoreReason.OTHER_DATA.with("mongo", COPY, pod)));
    assertThat(restore.abort()).isTrue();
    assertThat(api.requests()).noneMatch(request -> request.startsWith("DELETE"));
  }

  @Test
  void oldDataOnAnyVolumeEndsTheRestoreAndItsPvcStays() throws Exception {
    createTheCopy(restore);
    var _ =
        api.with(
            "GET " + NAMESPACE + "/pods",
            """
            {"items": [{"metadata": {"name": "mongo-1"}, "status": {"initContainerStatuses": [
              {"name": "restore", "lastState": {"terminated": {"exitCode": 1, "message": "%s"}}}]}}]}\
            """
                .formatted(
                    "Failure code: OTHER_DATA\\n"
                        + RestoreProtocol.OTHER_DATA
                        + ". If the data is that of the restored set"));

    assertEndsWithOtherDataAndDeletesNothing("mongo-1");
  }

  @Test
  void theUsersCredentialsAreDeletedOrReportedAsLeft() throws Exception {
    RestoreSource source = stored(NOW);
    RestoreProcedure from = new RestoreProcedure(Optional.of(kube), source, REQUEST, CLOCK);
    createTheCopy(new Operation(() -> from));
    var _ =
        new RestoreStore(kube)
            .create(
                started().state(),
                Ref.to(Kind.SECRET, COPY, "keys"),
                Meta.create("v1", "Secret", COPY, "keys"));
    String deletion = "DELETE " + NAMESPACE + "/secrets/keys";

    var _ = api.forbidding(deletion, "no");
    assertThat(started().deleteCredentials()).hasSize(1);
    var _ = api.with(deletion, "{}");
    assertThat(started().deleteCredentials()).isEmpty();
  }

  @Test
  void pvcsThatHaveGrownGiveTheirSizeIfTheUserMayListThem() {
    String pvcs = "GET /api/v1/namespaces/shop/persistentvolumeclaims";
    String pvc =
        """
        {"metadata": {"name": "%s"}, "spec": {"resources": {"requests": {"storage": "%s"}}}}\
        """;
    var _ =
        api.with(
            pvcs,
            "{\"items\": [%s, %s, %s]}"
                .formatted(
                    pvc.formatted("data-mongo-0", "1Ti"),
                    pvc.formatted("data-mongo-1", "200Gi"),
                    pvc.formatted("data-mongo-other-0", "2Ti")));
    List<String> notes = new ArrayList<>();
    LiveSource source = new LiveSource(kube, set, new Environment(Map.of()), notes::add);

    assertThat(source.read().statefulSet().findValuesAsString("storage")).containsExactly("1Ti");
    var _ = api.forbidding(pvcs, "no");
    assertThat(source.read().statefulSet().findValuesAsString("storage")).isEmpty();
    assertThat(notes)
        .singleElement()
        .asString()
        .contains("lack permission to list persistentvolumeclaims");
  }

  @Test
  void aNetworkPolicyForOtherPodsIsNotCopied() {
    var _ =
        api.with(
            "GET /apis/networking.k8s.io/v1/namespaces/shop/networkpolicies",
            """
            {"items": [{"metadata": {"name": "all"}, "spec": {"podSelector": {}}},
              {"metadata": {"name": "web"},
               "spec": {"podSelector": {"matchExpressions": [{"key": "web", "operator": "Exists"}]}}}]}\
            """);

    assertThat(new ReferencedObjects(kube, "shop").of(Json.parse(SET)))
        .map(it -> it.ref().name())
        .containsExactly("mongo", "all");
  }

  @Test
  void aPlanListsEveryStepAndChangesNothing() {
    assertThat(restore.plan().steps())
        .map(it -> it.what().code())
        .containsExactly(
            RestoreReason.CREATE_NAMESPACE,
            RestoreReason.CREATE_OBJECTS,
            RestoreReason.RESTORE_DATA,
            RestoreReason.AWAIT_HEALTH);
    assertThat(api.requests()).allMatch(request -> request.startsWith("GET"));
  }

  @Test
  void aPlanNeedsNeitherARunningSandboxNorTheLastMinuteOfTheOplog() {
    Plan plan =
        new Operation(() ->
            new RestoreProcedure(Optional.empty(), stored(SECOND.minusSeconds(9)), REQUEST, CLOCK))
            .plan();

    assertThat(plan.steps())
        .map(it -> it.what().code())
        .startsWith(
            RestoreReason.START_SANDBOX,
            RestoreReason.AWAIT_ARCHIVE,
            RestoreReason.CREATE_NAMESPACE)
        .endsWith(RestoreReason.DELETE_CREDENTIALS);
  }

  @Test
  void nothingIsCreatedAfterAnAbort() {
    var _ = restore.step();

    assertThat(restore.abort()).isTrue();
    assertThat(restore.step()).isEqualTo(StepResult.Blocked.refused(RestoreReason.STOPPED.with()));
    assertThat(api.requests()).allMatch(request -> request.startsWith("GET"));
  }

  @Test
  void itStopsWaitingIfNoPodAppearsForAQuarterOfAnHour() throws Exception {
    AtomicReference<Instant> now = new AtomicReference<>(NOW);
    InstantSource clock = now::get;
    Operation slow =
        new Operation(() ->
            new RestoreProcedure(
                Optional.of(kube), stored(NOW), REQUEST, clock.withZone(ZoneOffset.UTC)));
    createTheCopy(slow);
    assertThat(slow.step()).isEqualTo(WAITING);

    now.set(NOW.plus(Duration.ofMinutes(16)));

    assertThat(slow.step())
        .isEqualTo(
            new StepResult.Blocked(
                ResumeReason.STALLED.with(Duration.ofMinutes(15), RestoreReason.NO_POD.with()),
                true,
                List.of()));
  }

  private RestoreSource stored(Instant archived) {
    Original live = new LiveSource(kube, set, new Environment(Map.of()), _ -> {}).read();
    return new RepositorySource(
        new RestoreSource.Archive(
            List.of(new Window(0, archived.getEpochSecond())), true, true, Optional.empty()),
        List.of(
            new RebuiltSet(
                new Original(set, live.statefulSet(), live.around(), Optional.of("keys")),
                new RebuiltSet.Notes(
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    false,
                    List.of(),
                    Optional.empty()),
                Map.of(),
                Map.of())),
        List.of());
  }

  private static StepResult logged(StepReason line) {
    return new StepResult.Running(List.of(line), Duration.ZERO);
  }
}

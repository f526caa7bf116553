package io.setkeeper.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.RestoreFailure;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.restore.collection.CollectionRequest;
import io.setkeeper.restore.collection.CollectionRestoreProcedure;
import io.setkeeper.restore.collection.LiveCollections;
import io.setkeeper.restore.common.LiveSource;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.inplace.InPlaceProcedure;
import io.setkeeper.restore.inplace.InPlaceRequest;
import io.setkeeper.restore.newset.RestoreProcedure;
import io.setkeeper.restore.newset.StartedRestore;
import io.setkeeper.restore.repository.Overrides;
import io.setkeeper.restore.repository.RepositorySecret;
import io.setkeeper.restore.repository.RunningSource;
import io.setkeeper.restore.repository.StoredChoice;
import io.setkeeper.restore.state.Invocation;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreState.Mode;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.kubernetes.ApiResponse;
import io.setkeeper.testkit.kubernetes.FakeObjects;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What every mode of restore does while its pod restores the data. The test plays the kubelet.
 * {@code VolumeSwitchTest} covers the switch that follows in place.
 */
@ParameterizedClass
@CsvSource({
  "NEW_SET,false",
  "AT,false",
  "COLLECTIONS,false",
  "IN_PLACE,false",
  "COLLECTIONS,true",
  "IN_PLACE,true"
})
class RestoreContractTest {
  private static final String SET =
      """
      {'spec': {'replicas': 1, 'serviceName': 'db', 'selector': {'matchLabels': {'app': 'db'}},
        'volumeClaimTemplates': [{'metadata': {'name': 'data'}, 'spec': {}}],
        'template': {'metadata': {'labels': {'app': 'db'}}, 'spec': {'containers': [
          {'name': 'mongo', 'image': 'mongo', 'command': ['mongod', '--replSet', 'rs0'],
           'volumeMounts': [{'name': 'data', 'mountPath': '/data/db'}]},
          {'name': 'backup', 'image': 'mongo', 'command': ['java'],
           'envFrom': [{'secretRef': {'name': 'leaked'}}],
         'env': [{'name': 'SETKEEPER_BACKUP_OF', 'value': 'shop/db'}]}]}}}}\
      """;
  private static final String RUNNING = "'state': {'running': {}}";
  private static final String RESTARTED =
      RUNNING + ", 'restartCount': 3, 'lastState': {'terminated': {'exitCode': 137}}";
  private static final Instant TIME = Instant.ofEpochSecond(1500);
  private static final Clock CLOCK = Clock.fixed(TIME.plusSeconds(3600), ZoneOffset.UTC);

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeApi api = fixture.api();
  private final Kube kube = fixture.kube();
  private final Mode mode;
  private final MongoDeployment deployment;
  private final boolean isIsolated;
  private final RestoreSource live;
  private RestoreSource source;
  private final RestoreRequest request;
  private final List<String> before;
  private final List<StepReason> output = new ArrayList<>();
  @AutoClose private Operation command = new Operation(this::procedure);

  private record NoCollections() implements LiveCollections {
    @Override
    public Optional<List<String>> names(String database) {
      return Optional.of(List.of());
    }

    @Override
    public boolean drop(CollectionName name) {
      return true;
    }
  }

  RestoreContractTest(Mode mode, boolean isIsolated) {
    this.isIsolated = isIsolated;
    this.mode = mode;
    fixture.create(Kind.STATEFUL_SET, "shop", "db", SET);
    fixture.create(Kind.SERVICE, "shop", "db", "{}");
    api.with(
        "POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
        "{\"status\": {\"allowed\": true}}");
    deployment =
        new MongoDeployment.ReplicaSet(
            kube, fixture.runtime(), MongoSet.in(kube, "shop").getFirst());
    live = LiveSource.of(deployment, new Environment(Map.of()), CLOCK, _ -> {});
    source = isIsolated ? isolated(live, "--from isolated") : live;
    request = Requests.of(TIME, mode == Mode.AT, Optional.empty());
    before = api.stored();
  }

  @Test
  void aCommandThatIsKilledAfterAnyWriteIsResumedAndAnAbortLeavesNothing() {
    int writes = 0;
    boolean wasKilled;
    do {
      wasKilled = killAfter(++writes, this::run);
      assertContinues();
      assertThat(restores()).hasSize(1);
      assertThat(kube.list(Kind.STATEFUL_SET, "")).hasSize(2);
      abort();
      assertThat(api.stored()).as("after %d writes", writes).isEqualTo(before);
      newCommand();
    } while (wasKilled);
    assertThat(writes).isGreaterThan(2);
  }

  @Test
  void anAbortThatIsKilledAfterAnyWriteIsFinishedByTheNextOne() {
    boolean wasKilled = true;
    for (int writes = 1; wasKilled; writes++) {
      assertContinues();
      wasKilled = killAfter(writes, this::abort);
      restores().forEach(this::remove);
      collectGarbage();
      assertThat(api.stored()).as("after %d writes", writes).isEqualTo(before);
    }
  }

  @Test
  void aResumedRestoreKeepsItsObjectsAndIgnoresAttemptsThatFailedMeanwhile() {
    assertContinues();
    pod(RESTARTED, "Again\n");
    List<JsonNode> statefulSets = kube.list(Kind.STATEFUL_SET, "");
    newCommand();

    assertContinues();

    assertThat(kube.list(Kind.STATEFUL_SET, "")).isEqualTo(statefulSets);
    assertThat(printed()).containsOnlyOnce("Again");
    assertFinishes();
  }

  @Test
  void aContainerThatKeepsFailingAfterAResumptionFailsTheRestore() {
    assertContinues();
    newCommand();
    assertContinues();
    pod(
        "'state': {'waiting': {'reason': 'CrashLoopBackOff'}}, 'lastState': {'terminated': {'exitCode': 1, 'message': 'no space'}}",
        "");

    assertThat(run()).contains(StepResult.Blocked.refused(RestoreReason.FAILED.with("no space")));
  }

  @Test
  void aLaterFailureCountsAlthoughTheContainerRunsAgainAndOnlyTheWorkerGetsOneRetry() {
    assertContinues();
    ObjectNode container = pod(RESTARTED, "").findParent("restartCount").asObject();
    newCommand();
    assertContinues();
    int tolerated = mode == Mode.COLLECTIONS ? 4 : 3;
    container.put("restartCount", tolerated);
    assertContinues();

    container.put("restartCount", tolerated + 1);

    assertThat(run()).containsInstanceOf(StepResult.Blocked.class);
  }

  @Test
  void aNewPodDoesNotInheritTheForgivenFailures() {
    assertContinues();
    pod(RESTARTED, "");
    newCommand();
    assertContinues();

    pod(RESTARTED, "");

    assertThat(run()).containsInstanceOf(StepResult.Blocked.class);
  }

  @Test
  void anUnreadableLogIsReportedOnceAndNoLineIsLostOrRepeated() {
    assertContinues();
    pod(RUNNING, "Fetching\nRepl");
    assertContinues();
    api.with(logRequest(), ApiResponse.failure(500, "InternalError", "no route to the kubelet"));
    assertContinues();
    api.with(logRequest(), "Fetching\nReplaying\n");
    assertContinues();

    assertThat(printed())
        .containsOnlyOnce("Fetching")
        .containsOnlyOnce("no route to the kubelet")
        .containsOnlyOnce("Replaying");
    assertFinishes();
  }

  @Test
  void anEvictedPodIsAwaited() {
    assertContinues();
    pod("'state': {'terminated': {'exitCode': 137}}", "")
        .put("phase", "Failed")
        .put("reason", "Evicted");
    assertContinues();
    fixture.objects().remove(podRef().path());
    assertContinues();

    assertThat(printed()).contains("was evicted");
    assertFinishes();
  }

  @Test
  void transientKubeletErrorsAreAwaited() {
    assertContinues();
    Map.of(
            "CreateContainerConfigError",
            "failed to sync secret cache",
            "CreateContainerError",
            "context deadline exceeded",
            "ErrImagePull",
            "too many requests")
        .forEach((reason, message) -> {
          pod(
              "'state': {'waiting': {'reason': '%s', 'message': '%s'}}".formatted(reason, message),
              "");
          assertContinues();
          assertThat(printed()).contains(message);
          pod(RUNNING, "");
          assertContinues();
        });
    assertFinishes();
  }

  @Test
  void aFailureIsRecognizedByItsCodeAndFollowsTheLog() {
    assertContinues();
    BackupFailure cause = RestoreFailure.Code.UNSAFE_TIME.failure("in other words", "resharding");
    String log = "Fetching\n" + RestoreFailure.report(new BackupFailure("in other words", cause));
    pod(
        "'state': {'terminated': %s}"
            .formatted(Json.object().put("exitCode", 1).put("message", log)),
        log);

    assertThat(run())
        .contains(StepResult.Blocked.refused(RestoreReason.UNSAFE_SECOND.with("resharding")));
    assertThat(printed()).contains("Fetching", "in other words").doesNotContain("UNSAFE_TIME");
  }

  @Test
  void onlyAPodForAnIsolatedRepositoryGetsACutoffAndASecretUntilItIsDone() {
    assertContinues();
    Container restore =
        PodTemplate.of(statefulSet()).allContainers().stream()
            .filter(Container::isBackup)
            .findFirst()
            .orElseThrow();

    assertThat(restore.variable(Repository.RECEIVED_BEFORE))
        .isEqualTo(Optional.of("1701").filter(_ -> isIsolated));
    assertThat(restore.tree().path("envFrom")).hasSize(isIsolated ? 0 : 1);
    assertThat(kube.list(Kind.SECRET, "")).hasSize(isIsolated ? 1 : 0);
    assertFinishes();
    assertThat(kube.list(Kind.SECRET, "")).isEmpty();
  }

  @Test
  void aRestoreIntoTheRunningSetIsNotResumedFromAnotherRepository() {
    assertContinues();
    source = isolated(live, "--from isolated --received-before @1800");
    newCommand();

    assertThat(run().filter(StepResult.Blocked.class::isInstance).isPresent())
        .isEqualTo(mode == Mode.COLLECTIONS || mode == Mode.IN_PLACE);
  }

  @Test
  void anInPlaceRestoreThatIsResumedWithoutItsRepositoryNeverReadsTheSetsOwn() {
    assertThat(killAfter(1, this::run)).isTrue();
    source = live;
    newCommand();

    assertThat(run().filter(StepResult.Blocked.class::isInstance).isPresent())
        .isEqualTo(isIsolated && mode == Mode.IN_PLACE);
  }

  private static RestoreSource isolated(RestoreSource live, String origin) {
    Backups backups =
        new Backups(
            List.of(new BaseBackup("copy", "rs", new OpTime(1, 1000, 1))),
            List.of(
                new OplogSegment("oplog", "rs", new OpTime(1, 900, 1), new OpTime(1, 1600, 1))));
    Optional<Long> cutoff = Optional.of(1701L);
    return new RunningSource(
        live,
        new StoredChoice(
            List.of(new StoredSet("shop/db", backups, List.of())), Optional.empty(), 1500, cutoff),
        new RepositorySecret(Map.of("RESTIC_PASSWORD", "sesame"), Map.of(), cutoff),
        Overrides.NONE,
        origin,
        Optional.empty());
  }

  /** What the CLI runs: it resumes the restore that it finds. */
  private Procedure<?> procedure() {
    return switch (mode) {
      case NEW_SET, AT -> newSet();
      case IN_PLACE -> inPlace(new InPlaceRequest.Forward(Optional.of(request), false));
      case COLLECTIONS ->
          new CollectionRestoreProcedure(
              deployment,
              source,
              new NoCollections(),
              new CollectionRequest(
                  CollectionRequest.parse("shop.orders", Optional.empty(), false, List.of()),
                  request,
                  Optional.empty(),
                  List.of("restore")),
              CLOCK);
    };
  }

  private Procedure<?> newSet() {
    for (RestoreState state : restores()) {
      StartedRestore started = new StartedRestore(kube, state);
      if (started.isCreated()) {
        return RestoreProcedure.resume(started, request, Invocation.NONE, CLOCK);
      }
      remove(state);
    }
    return new RestoreProcedure(
        Optional.of(kube), source, request, CLOCK, Invocation.NONE, _ -> List.of());
  }

  private Procedure<?> inPlace(InPlaceRequest what) {
    return new InPlaceProcedure(deployment, source, _ -> MongodAccess.OPEN, what, false, CLOCK);
  }

  /** What {@code --abort} does. */
  private void remove(RestoreState state) {
    Procedure<?> removal =
        RestoreRemoval.of(
                new KubeSession(kube, fixture.runtime(), "shop"),
                state,
                false,
                _ -> new NoCollections(),
                CLOCK)
            .procedure();
    assertThat(ProcedureFixture.results(new Operation(() -> removal)))
        .last()
        .isInstanceOf(StepResult.Done.class);
  }

  /** What Ctrl-C does. */
  private void abort() {
    assertThat(IntStream.range(0, 10).anyMatch(_ -> command.abort())).isTrue();
  }

  private void newCommand() {
    command.close();
    command = new Operation(this::procedure);
  }

  /** Rejects all requests after some writes, and returns whether that has stopped the work. */
  private boolean killAfter(int writes, Runnable work) {
    AtomicInteger left = new AtomicInteger(writes);
    api.reacting((line, _) -> {
      if (left.get() == 0) {
        api.failNext(401);
      } else if (!line.matches("GET.*|.*(dryRun|accessreviews).*")) {
        left.decrementAndGet();
      }
    });
    try {
      work.run();
    } catch (ApiException e) {
      assertThat(e.code()).isEqualTo(401);
    }
    api.reacting((_, _) -> {});
    newCommand();
    return left.get() == 0;
  }

  /** Runs the command until it ends; empty if it only waits. */
  private Optional<StepResult> run() {
    Set<StepResult> seen = new HashSet<>();
    for (StepResult result = command.step(); seen.add(result); result = command.step()) {
      switch (result) {
        case StepResult.Running it -> output.addAll(it.log());
        case StepResult.Waiting it -> output.add(it.what());
        case StepResult.Applied _, StepResult.Begun _ -> collectGarbage();
        case StepResult.Done _, StepResult.Blocked _ -> {
          return Optional.of(result);
        }
      }
    }
    return Optional.empty();
  }

  private void assertContinues() {
    assertThat(run()).isEmpty();
  }

  private void assertFinishes() {
    pod(
        mode == Mode.COLLECTIONS ? RUNNING : "'state': {'terminated': {'exitCode': 0}}",
        "Finished: all\n");
    Ref pvc = Ref.to(Kind.PERSISTENT_VOLUME_CLAIM, podRef().namespace(), "data-" + podRef().name());
    fixture.create(
        pvc.type(),
        pvc.namespace(),
        pvc.name(),
        "{'metadata': {'labels': %s}, 'spec': {'volumeName': 'pv'}}"
            .formatted(statefulSet().at("/spec/selector/matchLabels")));
    fixture.create(
        Kind.PERSISTENT_VOLUME,
        "",
        "pv",
        "{'spec': {'claimRef': {'uid': '%s'}}}"
            .formatted(Json.uid(fixture.objects().get(pvc.path()))));
    assertThat(run()).containsInstanceOf(StepResult.Done.class);
  }

  /** Deletes the objects whose owner is gone. */
  private void collectGarbage() {
    FakeObjects objects = fixture.objects();
    List<String> uids = api.stored().stream().map(objects::get).map(Json::uid).toList();
    api.stored().stream()
        .filter(it ->
            !uids.containsAll(
                objects.get(it).at("/metadata/ownerReferences").findValuesAsString("uid")))
        .forEach(objects::remove);
  }

  /** Creates the restoring pod again, and returns its status. */
  private ObjectNode pod(String container, String log) {
    Ref ref = podRef();
    String list = mode == Mode.COLLECTIONS ? "containerStatuses" : "initContainerStatuses";
    fixture.create(
        Kind.POD,
        ref.namespace(),
        ref.name(),
        "{'status': {'%s': [{'name': 'restore', %s}]}}".formatted(list, container));
    ObjectNode pod = fixture.objects().get(ref.path());
    pod.set("spec", PodTemplate.of(statefulSet()).spec());
    api.with(logRequest(), log);
    return Json.with(pod, "status");
  }

  private JsonNode statefulSet() {
    Ref pod = podRef();
    return kube.find(Ref.to(Kind.STATEFUL_SET, pod.namespace(), pod.name().replaceFirst("-0$", "")))
        .orElseThrow();
  }

  private Ref podRef() {
    RestoreState state =
        api.stored().stream()
            .flatMap(it -> RestoreState.of(fixture.objects().get(it)).stream())
            .findFirst()
            .orElseThrow();
    return Ref.to(Kind.POD, state.namespace(), state.names(RestoreState.PODS).getFirst());
  }

  private String logRequest() {
    return "GET " + podRef().path() + "/log";
  }

  private List<RestoreState> restores() {
    return new RestoreStore(kube).everywhere();
  }

  private String printed() {
    return output.stream()
        .map(new Wording(fixture.runtime(), source.set())::of)
        .collect(Collectors.joining("\n"));
  }
}

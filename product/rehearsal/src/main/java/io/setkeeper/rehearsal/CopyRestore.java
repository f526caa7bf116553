package io.setkeeper.rehearsal;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.newset.RestoreProcedure;
import io.setkeeper.restore.newset.RestoredDeployment;
import io.setkeeper.restore.newset.StartedRestore;
import io.setkeeper.restore.repository.StorageKeyRenewal;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.status.problem.ProblemReader;
import io.setkeeper.status.problem.SetObjects;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.view.StatusWatch;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The restore of a copy, until it is healthy. It ends early if a pod can't start. */
final class CopyRestore {
  /** A registry, a quota or a kubelet's cache can be wrong for a moment. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);

  /** The time for the other members, as for {@code restore}. */
  private static final Duration MEMBERS_TIMEOUT = Duration.ofHours(1);

  private final KubeSession at;
  private final CopySource source;
  private final RehearsalRequest request;
  private final PrintWriter progress;
  private final Map<String, Instant> problemsSince = new HashMap<>();
  private Instant nextCheck = Instant.MIN;

  CopyRestore(KubeSession at, CopySource source, RehearsalRequest request, PrintWriter progress) {
    this.at = at;
    this.source = source;
    this.request = request;
    this.progress = progress;
  }

  /** The restores that rehearsals have left unfinished in a copy's namespace. */
  static List<RestoreState> unfinished(Kube kube, CopyPlace place) {
    return new RestoreStore(kube)
        .in(place.namespace()).stream()
            .filter(it ->
                new CopyPlace(it.namespace(), it.sourceNamespace(), it.source()).equals(place))
            .filter(RestoreState::belongsToRehearsal)
            .toList();
  }

  /** The one that can be resumed. */
  Optional<StartedRestore> started() {
    return unfinished(at.kube(), source.place()).stream()
        .map(it -> new StartedRestore(at.kube(), it))
        .filter(StartedRestore::isCreated)
        .findFirst();
  }

  /**
   * Makes the checks of a new restore, and changes nothing.
   *
   * @throws CommandException if one fails
   */
  void check() {
    check(Optional.of(at.kube()));
  }

  /** Makes those that don't depend on the namespace, which still has the previous copy. */
  void checkSource() {
    check(Optional.empty());
  }

  private void check(Optional<Kube> destination) {
    try (Operation operation = new Operation(() -> newRestore(destination))) {
      Optional<StepResult.Blocked> blocked = operation.plan().blocked();
      if (blocked.isPresent()) {
        throw wording().refusal(blocked.get());
      }
    }
  }

  private RestoreProcedure newRestore(Optional<Kube> destination) {
    return new RestoreProcedure(
        destination,
        source,
        source.stored().request(),
        Clock.system(ZoneId.systemDefault()),
        request.invocation(),
        _ -> List.of());
  }

  private Wording wording() {
    return new Wording(at.runtime(), source.set());
  }

  /** Restores the copy, or resumes its restore, and then deletes the repository's credentials. */
  void run(OperationDriver driver) throws InterruptedException {
    // The keys of an earlier command may have expired. These have just opened the repository.
    new StorageKeyRenewal(at.kube(), source.access(), () -> true)
        .onResume(source.place().namespace())
        .forEach(it -> progress.println(wording().of(it)));
    RestoreProcedure restore =
        started()
            .map(it ->
                RestoreProcedure.resume(
                    it,
                    source.stored().request(),
                    request.invocation(),
                    Clock.system(ZoneId.systemDefault())))
            .orElseGet(() -> newRestore(Optional.of(at.kube())));
    try (Operation operation = new Operation(() -> new Watched<>(restore, this::checkPods))) {
      driver.run(operation, wording(), RestoreProcedure.POLL_INTERVAL);
    }
    RunningCopy copy = RunningCopy.open(at, source.place(), request.timeout(), progress);
    RestoredDeployment restored = restore.result(at.runtime(), copy.access());
    BooleanSupplier isBusy =
        () -> {
          checkPods();
          return restored.followMembers(progress::println).stream()
              .anyMatch(StepResult.Waiting::isUnbounded);
        };
    StatusWatch.untilHealthy(
        copy.deployment(),
        copy.access(),
        Collections.max(List.of(MEMBERS_TIMEOUT, request.timeout())),
        isBusy,
        progress);
    restored.complete().forEach(progress::println);
    // The restore's last ConfigMap loses its owner when resize replaces the StatefulSet.
    CopyPlace place = source.place();
    at.kube().list(Kind.CONFIG_MAP, place.namespace()).stream()
        .filter(restored.state()::owns)
        .forEach(it ->
            at.kube().patch(place.ref(Kind.CONFIG_MAP, Json.name(it)), place.mark(Json.object())));
  }

  /** A restore waits for somebody to fix such a problem. Nobody watches a rehearsal. */
  private void checkPods() {
    Instant now = Instant.now();
    if (now.isBefore(nextCheck)) {
      return;
    }
    nextCheck = now.plus(CHECK_INTERVAL);
    String namespace = source.place().namespace();
    ProblemReader reader = new ProblemReader(at.kube(), at.runtime(), namespace);
    List<Diagnostic> problems =
        source.parts().stream()
            .flatMap(it -> SetObjects.read(at.kube(), namespace, it.set().name()).stream())
            .flatMap(it -> reader.of(it, now).stream())
            .toList();
    problemsSince.keySet().retainAll(problems.stream().map(CopyRestore::key).toList());
    for (Diagnostic problem : problems) {
      Instant since = problemsSince.computeIfAbsent(key(problem), _ -> now);
      if (patienceFor(problem).filter(it -> now.isAfter(since.plus(it))).isPresent()) {
        throw new StepReport.Reached(new StepFailures(source.place()).of(problem));
      }
    }
  }

  private static String key(Diagnostic problem) {
    return problem.code().label() + " " + problem.object();
  }

  /** An autoscaler may add a node, and a cloud takes its time for a volume. */
  private Optional<Duration> patienceFor(Diagnostic problem) {
    if (problem.is(StatusCode.POD_UNSCHEDULABLE, StatusCode.PVC_UNBOUND)) {
      return Optional.of(request.timeout());
    }
    return Optional.of(PATIENCE)
        .filter(_ ->
            problem.is(
                StatusCode.POD_NOT_CREATED,
                StatusCode.IMAGE_PULL_FAILED,
                StatusCode.CONTAINER_CANNOT_RUN));
  }

  /** A procedure with a check before each step. */
  private record Watched<S>(Procedure<S> procedure, Runnable check) implements Procedure<S> {
    @Override
    public S read() {
      return procedure.read();
    }

    @Override
    public Plan plan(S state) {
      return procedure.plan(state);
    }

    @Override
    public List<StepReason> begin(S state) {
      return procedure.begin(state);
    }

    @Override
    public StepResult step(S state) {
      check.run();
      StepResult result = procedure.step(state);
      // These notes are about a restored set that replaces its original.
      return result instanceof StepResult.Running(var log, var requeueAfter)
          ? new StepResult.Running(
              log.stream().filter(it -> it.code() != RestoreReason.NOTE).toList(), requeueAfter)
          : result;
    }
  }
}

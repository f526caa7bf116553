package io.setkeeper.restore.newset;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.common.TargetTime;
import io.setkeeper.restore.repository.StorageKeyRenewal;
import io.setkeeper.restore.state.Invocation;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.restore.state.ResumeReason;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The restore of a replica set, or of a sharded cluster, into a new one. The original stays as it
 * is. It is done when the first member of each set has the data; {@link RestoredDeployment} takes
 * over from there.
 *
 * <p>It observes no mongod, so it works when none answers. Once the objects exist, the pods need no
 * command, and another one can {@link #resume} from the {@link RestoreState}.
 */
public final class RestoreProcedure implements Procedure<RestoreProcedure.Phase> {
  public static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** A new node or a large image takes minutes. The restore itself may take any time. */
  public static final Duration TIMEOUT = Duration.ofMinutes(15);

  /** The waits that are reported. The others are the usual stages of a pod. */
  private static final Set<StepReason.Code> REPORTED =
      Set.of(
          RestoreReason.NAMESPACE_ENDING,
          RestoreReason.UNSCHEDULED,
          ResumeReason.START_FAILS,
          ResumeReason.PULL_FAILS,
          ResumeReason.EVICTED);

  /** How the restoring container reports storage keys that may have expired. */
  private static final Pattern EXPIRED =
      Pattern.compile("AWS_SESSION_TOKEN|GOOGLE_ACCESS_TOKEN|AZURE_ACCOUNT_SAS");

  private static final String HINTS = "hints";

  /** What the restore has to do next. */
  public enum Phase {
    CHOOSE_TIME,
    OPEN_NAMESPACE,
    CREATE_OBJECTS,
    AWAIT_DATA
  }

  private final Destination destination;
  private final InstantSource clock;
  private final Invocation invocation;

  /** Empty if the restore is resumed. */
  private final Optional<Start> start;

  /** Results that are due before the next change, so that a pod's log precedes its failure. */
  private final Queue<StepResult> results = new ArrayDeque<>();

  private List<RestoredPart> parts = List.of();
  private Optional<RestoreState> planned = Optional.empty();
  private volatile Optional<RestoreWatch> watch = Optional.empty();
  private volatile Optional<AbortProcedure> removal = Optional.empty();
  private volatile List<StepReason> leftovers = List.of();
  private Optional<StepReason> lastWait = Optional.empty();
  private Optional<StorageKeyRenewal> keys = Optional.empty();
  private Instant waitingSince;

  private record Start(RestorePlanner planner, Function<MongoSet, List<String>> hints) {}

  /** A restore that no command can resume. */
  RestoreProcedure(Optional<Kube> kube, RestoreSource source, RestoreRequest request, Clock clock) {
    this(kube, source, request, clock, Invocation.NONE, _ -> List.of());
  }

  /**
   * Reads the original's objects.
   *
   * @param kube the Kubernetes cluster that gets the restored set; empty to plan for a sandbox that
   *     does not run yet
   * @param clock has the user's time zone, for the name of the namespace and for the times in the
   *     log
   * @param hints what the user needs to know in order to use a restored set
   */
  public RestoreProcedure(
      Optional<Kube> kube,
      RestoreSource source,
      RestoreRequest request,
      Clock clock,
      Invocation invocation,
      Function<MongoSet, List<String>> hints) {
    this.clock = clock;
    this.invocation = invocation;
    this.waitingSince = clock.instant();
    this.destination = new Destination(kube, request);
    this.start =
        Optional.of(
            new Start(
                new RestorePlanner(
                    destination,
                    source,
                    source.read(),
                    request,
                    new TargetTime(source, request, clock)),
                hints));
  }

  private RestoreProcedure(
      StartedRestore restore, RestoreRequest request, Invocation invocation, Clock clock) {
    this.clock = clock;
    this.invocation = invocation;
    this.waitingSince = clock.instant();
    this.destination = new Destination(Optional.of(restore.kube()), request);
    this.start = Optional.empty();
    this.watch = Optional.of(new RestoreWatch(restore, true));
    destination.reopen(restore.state());
  }

  /** Continues a restore that {@link StartedRestore#isCreated}. */
  public static RestoreProcedure resume(
      StartedRestore restore, RestoreRequest request, Invocation invocation, Clock clock) {
    return new RestoreProcedure(restore, request, invocation, clock);
  }

  /** Lets a restore with {@code --from} try the command's storage keys after a failure. */
  public void retryWith(StorageKeyRenewal renewal) {
    keys = Optional.of(renewal);
  }

  @Override
  public Phase read() {
    if (destination.restore().isEmpty()) {
      return planned.isEmpty() ? Phase.CHOOSE_TIME : Phase.OPEN_NAMESPACE;
    }
    return watch.isPresent() ? Phase.AWAIT_DATA : Phase.CREATE_OBJECTS;
  }

  @Override
  public Plan plan(Phase phase) {
    if (start.isPresent()) {
      return start.get().planner().plan();
    }
    RestoreReason last =
        state().mode() == RestoreState.Mode.AT ? RestoreReason.SERVE : RestoreReason.AWAIT_HEALTH;
    return new Plan(List.of(), List.of(), List.of(), List.of(), List.of())
        .after(List.of(ResumeReason.FOLLOW.with(state().namespace()), last.with()));
  }

  @Override
  public List<StepReason> begin(Phase phase) {
    if (start.isPresent()) {
      start.get().planner().check().forEach(this::report);
      return List.of();
    }
    RestoreStore store = new RestoreStore(destination.kube());
    var _ = destination.restore().orElseThrow().sets();
    store.markStarted(state());
    if (state().mode() == RestoreState.Mode.AT) {
      store.update(state().with(Invocation.PROCESS, invocation.process()));
    }
    report(ResumeReason.RESUMING.with(state().namespace(), state().time()));
    return List.of();
  }

  @Override
  public StepResult step(Phase phase) {
    destination.checkNotStopped();
    if (results.isEmpty()) {
      StepResult result =
          switch (phase) {
            case CHOOSE_TIME -> start.orElseThrow().planner().time().whenArchived(this::planParts);
            case OPEN_NAMESPACE -> openNamespace();
            case CREATE_OBJECTS -> createObjects();
            case AWAIT_DATA -> awaitData(watch.orElseThrow());
          };
      results.add(result instanceof StepResult.Waiting wait ? await(wait) : result);
    }
    return results.remove();
  }

  private StepResult planParts(TargetTime.Choice choice) {
    Start from = start.orElseThrow();
    RestorePlanner planner = from.planner();
    parts = planner.parts(choice);
    RestoreState state =
        StartedRestore.describe(parts, planner.credentials(parts), choice.point(), invocation);
    List<String> hints =
        from.hints().apply(planner.original().set().inNamespace(state.namespace()));
    RestoreState hinted = state.with(HINTS, String.join("\n", hints));
    planned =
        Optional.of(
            planner
                .source()
                .leaked()
                .map(it -> hinted.with(LeakedCredentials.DETAIL, it.json()))
                .orElse(hinted));
    List<StepReason> notes = planner.sideEffects(parts);
    if (!choice.notes().isEmpty()) {
      return new StepResult.Applied(choice.notes().getFirst(), notes);
    }
    return notes.isEmpty()
        ? openNamespace()
        : new StepResult.Running(
            notes.stream().map(RestoreReason.NOTE::with).toList(), Duration.ZERO);
  }

  private StepResult openNamespace() {
    return destination.open(parts.getFirst().manifests(), planned.orElseThrow());
  }

  private StepResult createObjects() {
    List<String> report = destination.create(parts);
    watch = destination.restore().map(it -> new RestoreWatch(it, false));
    return new StepResult.Applied(
        RestoreReason.OBJECTS_CREATED.with(String.join("\n", report)),
        RestoredPart.faultTolerance(parts));
  }

  private StepResult awaitData(RestoreWatch pods) {
    StepResult result = pods.readFirstPods(this::report);
    if (result instanceof StepResult.Blocked blocked) {
      return blocked.why().code() == RestoreReason.FAILED && keys.isPresent()
          ? retry(blocked, keys.get())
          : blocked;
    }
    destination.createUnlessStopped(() -> pods.startOtherPods(this::report));
    return result;
  }

  /** A restore whose keys have expired is kept, because its other pods may have their data. */
  private StepResult retry(StepResult.Blocked failure, StorageKeyRenewal renewal) {
    List<StepReason> lines = renewal.afterFailure(state().namespace());
    if (!lines.isEmpty()) {
      return new StepResult.Running(lines, POLL_INTERVAL);
    }
    String cause = String.valueOf(failure.why().facts().get("cause"));
    return EXPIRED.matcher(cause).find()
        ? new StepResult.Blocked(RestoreReason.KEYS_EXPIRED.with(cause), true, List.of())
        : failure;
  }

  private StepResult await(StepResult.Waiting wait) {
    StepReason what = wait.what();
    if (lastWait.filter(what::isSameWait).isEmpty()) {
      lastWait = Optional.of(what);
      waitingSince = clock.instant();
      if (REPORTED.contains(what.code())) {
        report(what);
      }
    } else if (!wait.isUnbounded() && waitingSince.plus(TIMEOUT).isBefore(clock.instant())) {
      return watch.isPresent()
          ? new StepResult.Blocked(ResumeReason.STALLED.with(TIMEOUT, what), true, List.of())
          : StepResult.Blocked.refused(
              RestoreReason.FAILED.with(RestoreReason.STALLED.with(TIMEOUT, what)));
    }
    return new StepResult.Running(List.of(), POLL_INTERVAL);
  }

  private void report(StepReason line) {
    results.add(new StepResult.Running(List.of(line), Duration.ZERO));
  }

  /**
   * Deletes what this restore has created, with the restored data; see {@link AbortProcedure}. A
   * set that has its data is kept if applications can have found it: in a namespace that the user
   * named, or since an earlier command exited.
   */
  @Override
  public synchronized boolean abort() {
    destination.stop();
    if (destination.restore().isEmpty()) {
      return true;
    }
    StartedRestore restore = destination.restore().orElseThrow();
    RestoreState state = restore.state();
    boolean isUnused = start.filter(it -> it.planner().request().into().isEmpty()).isPresent();
    AbortProcedure procedure = removal.orElseGet(() -> new AbortProcedure(restore, isUnused));
    removal = Optional.of(procedure);
    leftovers = List.of(ResumeReason.CONTINUES.with(state.namespace(), state.commands()));
    try {
      watch
          .flatMap(RestoreWatch::otherData)
          .ifPresent(why -> {
            throw new BlockedException(why);
          });
      if (procedure.step(procedure.read()) instanceof StepResult.Done(var summary)) {
        leftovers = procedure.read().isTakenOver() ? summary : List.of();
        return true;
      }
      return false;
    } catch (BlockedException e) {
      if (e.blocked().why().code() == ResumeReason.MAY_HAVE_WRITES) {
        leftovers = List.of(new StepReason(ResumeReason.KEPT, e.blocked().why().facts()));
      } else {
        var _ = restore.deleteCredentials();
      }
      return true;
    }
  }

  @Override
  public List<StepReason> leftovers() {
    return leftovers;
  }

  /** Whether it has created some of its objects, but not all, and has not been aborted. */
  public boolean isHalfCreated() {
    return removal.isEmpty() && read() == Phase.CREATE_OBJECTS;
  }

  /** How to resume or remove the restore; empty if it has not started, or has been aborted. */
  public Optional<StepReason> continuation() {
    return watch
        .filter(it -> removal.isEmpty() && !it.isFinished())
        .map(_ -> ResumeReason.CONTINUES.with(state().namespace(), state().commands()));
  }

  /** What the user needs to know in order to use the restored set. */
  public List<String> hints() {
    return state().detail(HINTS).orElse("").lines().toList();
  }

  /** The restore, once it has its namespace. */
  public StartedRestore started() {
    return destination.restore().orElseThrow();
  }

  private RestoreState state() {
    return started().state();
  }

  /** The result of a restore that is done. */
  public RestoredDeployment result(RuntimeTarget runtime, MongodAccess access) {
    return new RestoredDeployment(runtime, access, watch.orElseThrow());
  }
}

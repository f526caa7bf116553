package io.setkeeper.restore.inplace;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.engine.ToleranceReader;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.operations.backup.BackupProcedure;
import io.setkeeper.operations.inventory.UnfinishedOperation;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.rescue.VolumeRescue;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.restore.common.TargetTime;
import io.setkeeper.restore.inplace.InPlacePlan.Task;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.status.DeploymentStatus;
import io.setkeeper.status.history.OperationHistory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The restore of a replica set or a sharded cluster under its own names. {@link Staging} fills new
 * volumes, {@link VolumeSwitch} gives them to the members, and {@link SpareVolumes} deletes the
 * others. Its state is in the Kubernetes cluster, so any caller can resume it.
 */
public final class InPlaceProcedure implements Procedure<Optional<InPlaceState>> {
  public static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** A pod that exceeds its grace period by this much is on a node that does not report. */
  private static final Duration OVERDUE = Duration.ofMinutes(2);

  private final MongoDeployment deployment;
  private final InPlaceRequest request;
  private final boolean anyNode;
  private final Clock clock;
  private final InPlaceClient client;
  private final Servers servers;
  private final TargetTime time;
  private final Staging staging;
  private final UserLocking locking;
  private final OplogRestarts oplogs;
  private final String origin;
  private List<Diagnostic> problems = List.of();
  private List<StepReason> leftovers = List.of();
  private RescueOptions rescueOptions = RescueOptions.UNATTENDED;
  private boolean hasBegun;
  private boolean isAborted;
  private Optional<String> unrecorded = Optional.empty();
  private boolean hidesTime;
  private Optional<InPlaceRequest> confirmation = Optional.empty();
  private boolean hasStaged;
  private boolean hasSwitched;

  /** The warnings about rejected attributes; empty until the PVCs have been patched. */
  private Optional<List<StepReason>> rejected = Optional.empty();

  private Optional<String> id = Optional.empty();

  /**
   * @param anyNode whether the volumes are neither placed nor checked against the nodes
   * @param clock has the user's time zone
   */
  public InPlaceProcedure(
      MongoDeployment deployment,
      RestoreSource source,
      Function<MongoSet, MongodAccess> access,
      InPlaceRequest request,
      boolean anyNode,
      Clock clock) {
    this.deployment = deployment;
    this.request = request;
    this.anyNode = anyNode;
    this.clock = clock;
    this.client = new InPlaceClient(deployment, source);
    this.origin = source.origin();
    this.servers = new Servers(deployment, access);
    RestoreRequest restore = restore().orElse(requestFor(new RestoreTarget.Latest()));
    this.time = new TargetTime(source, restore, clock);
    this.staging = new Staging(deployment, client, source, restore, time, clock);
    this.locking = new UserLocking(deployment, client, servers, staging, clock);
    this.oplogs = new OplogRestarts(client, staging, clock);
  }

  private static RestoreRequest requestFor(RestoreTarget target) {
    return new RestoreRequest(
        target,
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false);
  }

  /** Sets where a switch saves rollback files, and what may be lost with the spare volumes. */
  public void rescueWith(RescueOptions options) {
    rescueOptions = options;
  }

  /** Lets a switch continue although a pod has failed to lock the revoked users. */
  public void lockAfterStart() {
    locking.mayLockAfterStart();
  }

  private VolumeRescue rescue() {
    return new VolumeRescue(
        deployment.kube(), deployment.namespace(), deployment.runtime().isLocal(), rescueOptions);
  }

  /** The messages about a deployment. */
  public static Wording wording(MongoDeployment deployment) {
    return deployment.select(
        set -> new Wording(deployment.runtime(), set),
        all -> Wording.ofCluster(deployment.runtime(), all));
  }

  /** The request that confirms the time shown, if the operation has ended before a switch. */
  public Optional<InPlaceRequest> confirmation() {
    return confirmation;
  }

  /** Present if the members now have data from an isolated repository. */
  public Optional<LeakedCredentials> leaked() {
    return read()
        .filter(it -> it.phase() == InPlacePhase.SWITCHED && it.active() == Side.RESTORED)
        .flatMap(_ -> client.leaked());
  }

  private Optional<RestoreRequest> restore() {
    return request instanceof InPlaceRequest.Forward forward ? forward.restore() : Optional.empty();
  }

  private Side goal() {
    return request instanceof InPlaceRequest.Forward ? Side.RESTORED : Side.PREVIOUS;
  }

  @Override
  public synchronized Optional<InPlaceState> read() {
    return client.state();
  }

  @Override
  public Plan plan(Optional<InPlaceState> found) {
    Task task = check(found);
    List<StepReason> steps = new ArrayList<>();
    List<StepReason> notes = new ArrayList<>();
    if (task == Task.STAGE) {
      RestorePoint point =
          found.map(it -> it.target().point()).orElseGet(() -> staging.accept(time.choose()));
      steps.add(InPlaceReason.PLAN_STAGE.with(words(point)));
      notes.addAll(staging.laterShards(point));
    }
    switch (task) {
      case STAGE, BEGIN_SWITCH, MOVE_VOLUMES -> {
        steps.addAll(
            List.of(
                InPlaceReason.PLAN_STOP.with(),
                InPlaceReason.PLAN_SWITCH.with(goal().word()),
                InPlaceReason.PLAN_START.with()));
        notes.addAll(new ToleranceReader(deployment).whenFormed());
      }
      case AWAIT_HEALTH -> steps.add(InPlaceReason.PLAN_START.with());
      case DISCARD -> {
        SpareVolumes spare = spare(found.orElseThrow());
        steps.add(InPlaceReason.PLAN_DISCARD.with(spare.pvcs()));
        notes.addAll(rescue().ofSpare(spare.recorded()).notesOrRefuse());
        notes.add(ToleranceNotes.unchanged());
      }
      case NONE -> {}
    }
    List<StepReason> closing = task == Task.NONE ? summary(found) : List.of();
    return new Plan(
            found.map(InPlacePlan::stage).stream().toList(), List.of(), List.of(), notes, closing)
        .after(steps);
  }

  @Override
  public synchronized List<StepReason> begin(Optional<InPlaceState> found) {
    Task task = check(found);
    hasBegun = true;
    hidesTime = found.filter(it -> InPlacePlan.hidesTime(request, it)).isPresent();
    if (task == Task.STAGE || (task == Task.BEGIN_SWITCH && goal() == Side.PREVIOUS)) {
      return new ToleranceReader(deployment).whenFormed();
    }
    if (task != Task.DISCARD) {
      return List.of();
    }
    SpareVolumes spare = spare(found.orElseThrow());
    List<StepReason> notes = new ArrayList<>(rescue().ofSpare(spare.recorded()).notesOrRefuse());
    if (!spare.retained().isEmpty()) {
      notes.add(InPlaceReason.VOLUMES_STAY.with(spare.retained()));
    }
    return List.copyOf(notes);
  }

  private Task check(Optional<InPlaceState> state) {
    Task task = InPlacePlan.task(request, state);
    if (state.isPresent()
        && restore().filter(it -> !InPlacePlan.resumes(it.to(), state.get())).isPresent()) {
      InPlaceReason why =
          state.get().phase().isBeforeSwitch()
              ? InPlaceReason.OTHER_STAGED
              : InPlaceReason.OTHER_SWITCHED;
      throw new BlockedException(why.with(words(state.get().target().point())));
    }
    if (!origin.isEmpty() && !origin.equals(client.origin())) {
      throw new BlockedException(InPlaceReason.OTHER_REPOSITORY.with());
    }
    List<String> missing = task == Task.NONE ? List.of() : client.missingPermissions();
    if (!missing.isEmpty()) {
      throw new BlockedException(InPlaceReason.NO_PERMISSION.with(missing));
    }
    if (task == Task.STAGE && state.isEmpty()) {
      new OperationGuard(deployment.kube(), deployment.users(), deployment.statefulSets())
          .admit(OperationKind.IN_PLACE_RESTORE, "restore --in-place");
      staging.check();
      checkAlone();
    }
    if (task == Task.BEGIN_SWITCH || (task == Task.STAGE && state.isPresent())) {
      // The standby may be newer than the restore.
      new OperationGuard(deployment.kube(), deployment.users())
          .admitSite(OperationKind.IN_PLACE_RESTORE, "restore --in-place");
    }
    if (state.isPresent() && InPlacePlan.needsHealth(request, state.get())) {
      DeploymentStatus status = servers.status();
      if (!status.healthy()) {
        InPlaceReason why =
            state.get().active() == Side.RESTORED
                ? InPlaceReason.NOT_HEALTHY
                : InPlaceReason.PREVIOUS_NOT_HEALTHY;
        throw unhealthy(why.with(status.obstacle()));
      }
    }
    return task;
  }

  private void checkAlone() {
    Optional<UnfinishedOperation> other = servers.otherOperation();
    if (other.isPresent()) {
      throw new BlockedException(InPlaceReason.OTHER_OPERATION.with(other.get().progress().what()));
    }
    List<StepReason> unmanaged = servers.unmanagedParts();
    if (!unmanaged.isEmpty()) {
      throw new BlockedException(InPlaceReason.UNMANAGED.with(unmanaged.getFirst()));
    }
  }

  @Override
  public List<StepReason> sideEffects(Optional<InPlaceState> found) {
    Task task = InPlacePlan.task(request, found);
    if (task != Task.STAGE && task != Task.BEGIN_SWITCH && task != Task.MOVE_VOLUMES) {
      return List.of();
    }
    List<StepReason> notes = new ArrayList<>(List.of(InPlaceReason.CHANGE_STREAMS.with()));
    if (goal() == Side.RESTORED) {
      deployment.replicaSets().stream()
          .flatMap(it -> deployment.kube().find(it.ref()).stream())
          .forEach(it -> notes.addAll(SideEffects.ofRestoreInPlace(it)));
    }
    return List.copyOf(notes);
  }

  @Override
  public synchronized StepResult step(Optional<InPlaceState> found) {
    if (isAborted) {
      return new StepResult.Running(List.of(), POLL_INTERVAL);
    }
    Optional<String> current = found.map(InPlaceState::id);
    if (id.isPresent() && !id.equals(current)) {
      throw unhealthy(InPlaceReason.OTHER_COMMAND.with());
    }
    id = current;
    Task task = InPlacePlan.task(request, found);
    if (found.isEmpty()) {
      return task == Task.STAGE
          ? time.whenArchived(this::start)
          : new StepResult.Done(summary(found));
    }
    InPlaceState state = found.get();
    hasStaged |= task == Task.STAGE;
    hasSwitched |= task == Task.MOVE_VOLUMES || task == Task.AWAIT_HEALTH;
    return switch (task) {
      case STAGE -> staging.step(state, observe(state), anyNode);
      case BEGIN_SWITCH -> beginSwitch(state, observe(state));
      case MOVE_VOLUMES -> moveVolumes(state, observe(state));
      case AWAIT_HEALTH -> awaitHealth(state);
      case DISCARD -> rescue().beforeSpare(spare(state).recorded()).orElseGet(() -> discard(state));
      case NONE -> new StepResult.Done(summary(found));
    };
  }

  private ObservedRestore observe(InPlaceState state) {
    ObservedRestore seen = client.observe(state.volumes());
    InPlacePlan.checkParts(state, seen);
    return seen;
  }

  private SpareVolumes spare(InPlaceState state) {
    return new SpareVolumes(state, client.observe(List.of()));
  }

  private StepResult start(TargetTime.Choice choice) {
    RestorePoint point = staging.accept(choice);
    InPlaceState state =
        staging.newState(
            point, Epoch.forStaging(servers.epoch(), clock.instant()), client.observe(List.of()));
    locking.record(Side.PREVIOUS);
    servers.close();
    id = Optional.of(state.id());
    return perform(
        InPlaceStep.saving(state, InPlaceReason.STAGING.with(words(point))),
        staging.laterShards(point));
  }

  private StepResult beginSwitch(InPlaceState state, ObservedRestore seen) {
    if (hasSwitched) {
      throw unhealthy(InPlaceReason.OTHER_COMMAND.with());
    }
    Optional<StepResult> locks = locking.onVolumes(state, goal(), seen);
    if (locks.isPresent()) {
      return locks.get();
    }
    Optional<InPlaceStep> cleanup = new SpareVolumes(state, seen).removeStaging();
    if (cleanup.isPresent()) {
      return performUnlessStuck(cleanup.get(), seen);
    }
    List<StepReason> warnings = new ArrayList<>(InPlacePlan.changedTemplates(goal(), state, seen));
    // Only a running pod can hand them out. The volumes stay, so a failure stops only --finish.
    warnings.addAll(rescue().saveReported(seen.podsOf(seen.sets()).toList()).all());
    VolumeSwitch volumes = new VolumeSwitch(state, seen);
    boolean asks =
        hidesTime || (request instanceof InPlaceRequest.Forward forward && !forward.isConfirmed());
    if (!state.phase().isMovingVolumes()) {
      VolumePlacement placement = new VolumePlacement(state, seen, Optional.empty());
      warnings.addAll(placement.warnings(goal()));
      warnings.addAll(new VolumeAttributes(state, seen).warnings(goal()));
      volumes.finalizerWarning().ifPresent(warnings::add);
      // Whoever confirmed before the volumes existed could not know where they would be.
      asks |= hasStaged && !anyNode && !placement.keepsPlaces(goal());
    }
    if (asks) {
      RestoreTarget shown = new RestoreTarget.Before(state.target().point().limit());
      confirmation = Optional.of(new InPlaceRequest.Forward(Optional.of(requestFor(shown)), true));
      return new StepResult.Done(
          Stream.concat(
                  warnings.stream(),
                  Stream.of(InPlaceReason.CONSEQUENCES.with(words(state.target().point()))))
              .toList());
    }
    if (!state.phase().isMovingVolumes()) {
      checkAlone();
    }
    Epoch required = Epoch.afterSwitch(servers.epoch(), state);
    InPlaceStep step = volumes.begin(goal(), required);
    if (!state.phase().isMovingVolumes() && !step.writes().isEmpty()) {
      checkRestart(state, seen);
      Optional<InPlaceStep> revocations = locking.beforeSwitch(state, goal());
      if (revocations.isPresent()) {
        return client.perform(revocations.get());
      }
      // No record would tell --finish of these files.
      warnings.addAll(rescue().saveUnreported(seen.podsOf(seen.sets()).toList()).notesOrRefuse());
    }
    oplogs.beforeSwitch(state, goal(), seen);
    return perform(step, warnings);
  }

  /** Refuses to stop a set that would stay down. */
  private void checkRestart(InPlaceState state, ObservedRestore seen) {
    Optional<StepReason> obstacle =
        stuckPod(seen)
            .or(() -> anyNode ? Optional.empty() : client.placement(state, seen).obstacle(goal()))
            .or(() ->
                Optional.of(client.missingReferences(seen))
                    // A CSI driver may create a Secret only when a pod starts, which can need
                    // --back.
                    .filter(it -> !it.isEmpty() && goal() != Side.PREVIOUS)
                    .map(InPlaceReason.MISSING_OBJECTS::with));
    if (obstacle.isPresent()) {
      throw unhealthy(obstacle.get());
    }
  }

  private StepResult perform(InPlaceStep step, List<StepReason> notes) {
    StepResult result = client.perform(step);
    return result instanceof StepResult.Applied
        ? new StepResult.Applied(step.what(), notes)
        : result;
  }

  private StepResult moveVolumes(InPlaceState state, ObservedRestore seen) {
    servers.close();
    InPlaceStep step =
        new VolumeSwitch(state, seen).next(() -> client.serverTime().orElseGet(clock::instant));
    if (step.what().code() != InPlaceReason.STOPPED) {
      return performUnlessStuck(step, seen);
    }
    Optional<StepResult> restart = oplogs.whileStopped(state, seen);
    if (restart.isPresent()) {
      return restart.get();
    }
    return performUnlessStuck(new SpareVolumes(state, seen).removeStaging().orElse(step), seen);
  }

  private StepResult performUnlessStuck(InPlaceStep step, ObservedRestore seen) {
    Optional<StepReason> stuck = stuckPod(seen);
    if (step.what().code() == InPlaceReason.PODS_TERMINATING && stuck.isPresent()) {
      throw unhealthy(stuck.get());
    }
    return client.perform(step);
  }

  private Optional<StepReason> stuckPod(ObservedRestore seen) {
    return Stream.concat(
            seen.podsOf(deployment.statefulSets()),
            seen.pods().stream()
                .filter(
                    it -> id.equals(Optional.ofNullable(Meta.labels(it).get(InPlaceState.LABEL)))))
        .filter(this::isOverdue)
        .findFirst()
        .map(it -> InPlaceReason.POD_STUCK.with(Json.name(it), Json.text(it, "spec", "nodeName")));
  }

  private boolean isOverdue(JsonNode pod) {
    return Fields.optional(pod, "metadata", "deletionTimestamp")
        .filter(it -> Instant.parse(it).plus(OVERDUE).isBefore(clock.instant()))
        .isPresent();
  }

  private StepResult awaitHealth(InPlaceState state) {
    if (rejected.isEmpty()) {
      List<Write.Patch> patches =
          new VolumeAttributes(state, client.observe(state.volumes())).patches();
      rejected = Optional.of(patches.stream().flatMap(it -> client.tryPatch(it).stream()).toList());
    }
    Optional<StepResult> locks = locking.recordFirst(state).or(() -> locking.onPrimary(state));
    if (locks.isPresent()) {
      return locks.get();
    }
    DeploymentStatus status = servers.status();
    boolean isRaised = servers.raiseEpoch(state.required(), status.healthy());
    problems = status.problems();
    if (!status.healthy()) {
      return new StepResult.Waiting(RollOutReason.SET_NOT_HEALTHY.with(status.obstacle()));
    }
    if (!isRaised) {
      return new StepResult.Waiting(InPlaceReason.RAISING_EPOCH.with());
    }
    if (!client.users().due(state.active()).isEmpty()) {
      return new StepResult.Waiting(InPlaceReason.AWAITING_LOCKS.with());
    }
    requestBaseBackup(state);
    record(state);
    return client.perform(
        InPlaceStep.saving(state.in(InPlacePhase.SWITCHED), InPlaceReason.HEALTHY.with()));
  }

  private void record(InPlaceState state) {
    String data = state.active() == Side.RESTORED ? "restored data" : "previous data";
    unrecorded =
        OperationHistory.of(deployment, clock)
            .addOrWarn(
                state.id() + state.active() + state.required(),
                "In-place restore switched to the " + data,
                "the target time is " + state.target().point().second());
  }

  /**
   * A restore takes the replica set of the last base backup before its target time. A new set makes
   * one by itself, but one that returns must be asked.
   */
  private void requestBaseBackup(InPlaceState state) {
    if (state.hasReturned()
        && deployment.replicaSets().stream()
            .allMatch(it -> BackupProcedure.backups(deployment.kube(), it).isPresent())) {
      BackupProcedure backup = new BackupProcedure(deployment, Duration.ZERO, clock);
      try {
        var _ = backup.step(backup.read());
      } catch (BlockedException _) {
        // The switch is complete. status reports why this set makes no base backups.
      }
    }
  }

  private StepResult discard(InPlaceState state) {
    InPlaceStep step = spare(state).discard();
    StepResult result = client.perform(step);
    return step.writes().contains(new Write.Forget())
        ? new StepResult.Done(List.of(step.what()))
        : result;
  }

  private List<StepReason> summary(Optional<InPlaceState> found) {
    if (found.isEmpty()) {
      return List.of(InPlaceReason.NO_RESTORE.with());
    }
    InPlaceState state = found.get();
    InPlaceReason what =
        state.active() == Side.RESTORED ? InPlaceReason.ON_RESTORED : InPlaceReason.ON_PREVIOUS;
    List<StepReason> lines = new ArrayList<>(rejected.orElse(List.of()));
    servers.warning().ifPresent(lines::add);
    lines.addAll(locking.summary());
    unrecorded.map(RestoreReason.LOG::with).ifPresent(lines::add);
    lines.add(what.with(words(state.target().point()), spare(state).pvcs()));
    lines.add(oplogs.summary());
    lines.addAll(servers.faultTolerance());
    return List.copyOf(lines);
  }

  private Object words(RestorePoint point) {
    return point.orLater() ? InPlaceReason.LATEST.with(time.words(point)) : time.words(point);
  }

  private static BlockedException unhealthy(StepReason why) {
    return new BlockedException(new StepResult.Blocked(why, true, List.of()));
  }

  @Override
  public List<Diagnostic> problems(Optional<InPlaceState> found) {
    return problems;
  }

  @Override
  public List<StepReason> advice(Optional<InPlaceState> found) {
    return List.of(InPlaceReason.RESUME_OR_BACK.with());
  }

  /** Removes a restore whose volumes are still being filled. A later one stays, to be resumed. */
  @Override
  public synchronized boolean abort() {
    isAborted = true;
    if (!hasBegun) {
      return true;
    }
    Optional<InPlaceState> own = client.state().filter(it -> id.equals(Optional.of(it.id())));
    leftovers =
        own.filter(it -> it.phase().isMovingVolumes())
            .map(it -> List.of(InPlacePlan.stage(it), InPlaceReason.RESUME_OR_BACK.with()))
            .orElse(List.of());
    return own.filter(_ -> request instanceof InPlaceRequest.Forward)
        .filter(it -> it.phase() == InPlacePhase.STAGING || it.phase() == InPlacePhase.DISCARDING)
        .map(it -> discard(it) instanceof StepResult.Done)
        .orElse(true);
  }

  @Override
  public synchronized List<StepReason> leftovers() {
    return leftovers;
  }

  @Override
  public void close() {
    servers.close();
  }
}

package io.setkeeper.operations.storage.resize;

import static java.util.stream.Collectors.toUnmodifiableMap;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.Resize;
import io.setkeeper.core.plan.storage.ResizeStep;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetClient;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.rescue.UnarchivedOplog;
import io.setkeeper.operations.storage.rescue.VolumeRescue;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.problem.ProblemReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The change of the volumes of a set's members. {@link Resize} decides each step. */
public final class ResizeProcedure implements SetProcedure {
  private final OperationTarget target;
  private final ResizeRequest request;
  private final ResizeGoal goal;
  private final SetClient client;
  private final StatefulSetRecreation recreation;
  private final VolumeRescue rescue;
  private final UnarchivedOplog.Starts oplogStarts;
  private boolean hasWork;

  private ResizeProcedure(OperationTarget target, ResizeRequest request, RescueOptions options) {
    this.target = target;
    this.request = request;
    this.goal = new ResizeGoal(request);
    this.client = target.openAsUser(target.access());
    this.recreation = new StatefulSetRecreation(target.kube(), target.set().ref(), goal);
    this.rescue = VolumeRescue.of(target, options);
    this.oplogStarts = UnarchivedOplog.Starts.askedBy(client);
  }

  /** The operation that gives the members the requested volumes. */
  public static Operation of(OperationTarget target, ResizeRequest request, RescueOptions options) {
    return new Operation(() -> {
      if (request.recreate()) {
        OperationGuard.of(target).admit(OperationKind.VOLUME_REPLACEMENT, "resize --new-volumes");
      } else {
        OperationGuard.of(target).admit(OperationKind.VOLUME_EXPANSION, "resize");
      }
      return new ResizeProcedure(target, request, options);
    });
  }

  @Override
  public ObservedSet read() {
    return client.read();
  }

  private MemberVolumes volumes(ObservedSet set) {
    return new MemberVolumes(
        set,
        goal.of(set.statefulSet()),
        target.kube().list(Kind.PERSISTENT_VOLUME_CLAIM, target.set().namespace()).stream()
            .collect(toUnmodifiableMap(Json::name, Function.identity())));
  }

  private List<ResizeStep> left(MemberVolumes volumes) {
    boolean fits = volumes.wanted().isIn(volumes.set().statefulSet());
    return request.recreate()
        ? Resize.renewing(fits, goal.renewing(volumes))
        : Resize.growing(fits, volumes.growing());
  }

  @Override
  public Plan plan(ObservedSet set) {
    MemberVolumes volumes = volumes(set);
    List<ResizeStep> left = left(volumes);
    if (left.isEmpty()) {
      return Plan.withoutSteps(nothingToDo(volumes));
    }
    Optional<InitialSync> sync = sync(set);
    VolumeRescue.Findings found =
        rescue.plan(VolumeRescue.pods(set, toRescue(volumes))).and(unarchived(volumes));
    return new Plan(
            List.of(),
            left.stream().map(it -> describe(it, volumes, sync)).map(Plan.Step::new).toList(),
            Stream.concat(obstacles(volumes, sync).stream(), found.obstacles().stream()).toList(),
            Stream.concat(found.notes().stream(), sync.flatMap(it -> it.seed().note()).stream())
                .toList(),
            List.of(VolumeReason.WHEN_STEPS_BEGIN.with()))
        .noting(faultTolerance(volumes));
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    MemberVolumes volumes = volumes(set);
    hasWork = !left(volumes).isEmpty();
    if (!hasWork) {
      return List.of();
    }
    Optional<InitialSync> sync = sync(set);
    BlockedException.throwIfPresent(obstacles(volumes, sync).stream().findFirst());
    return Stream.of(
            unarchived(volumes).notesOrRefuse().stream(),
            rescue.save(VolumeRescue.pods(set, toRescue(volumes))).notesOrRefuse().stream(),
            sync.stream().flatMap(InitialSync::estimate),
            faultTolerance(volumes).stream().filter(_ -> request.recreate()))
        .flatMap(it -> it)
        .toList();
  }

  private List<StepReason> faultTolerance(MemberVolumes volumes) {
    ObservedSet set = volumes.set();
    List<ResizeStep> left = left(volumes);
    List<Integer> replaced =
        set.ordinals().filter(it -> left.contains(new ResizeStep.ReturnVote(it))).boxed().toList();
    return tolerance(set).whileReplacing(replaced, it -> VoteHold.isOn(set, it));
  }

  private ToleranceNotes tolerance(ObservedSet set) {
    return ToleranceNotes.of(set, target.runtime().isLocal());
  }

  /** The pods whose volumes are to be deleted, unless that is already decided. */
  private List<String> toRescue(MemberVolumes volumes) {
    List<ResizeStep> left = left(volumes);
    ObservedSet set = volumes.set();
    return set.ordinals()
        .filter(it -> left.contains(new ResizeStep.RenewVolume(it)))
        .filter(it -> volumes.pvc(it).filter(pvc -> VoteHold.isCondemned(set, it, pvc)).isEmpty())
        .mapToObj(volumes::pod)
        .toList();
  }

  /** Once the StatefulSet has changed, the operation waits for the archive instead of refusing. */
  private VolumeRescue.Findings unarchived(MemberVolumes volumes) {
    return volumes.wanted().isIn(volumes.set().statefulSet())
        ? VolumeRescue.Findings.NONE
        : rescue.unarchived(volumes.set(), toRescue(volumes), oplogStarts);
  }

  /** A wait for the archive comes before the vote is taken, so that it costs no fault tolerance. */
  private Optional<StepResult> rescue(MemberVolumes volumes, int ordinal) {
    String pod = volumes.pod(ordinal);
    return toRescue(volumes).contains(pod)
        ? rescue.before(volumes.set(), pod, oplogStarts)
        : Optional.empty();
  }

  private Optional<InitialSync> sync(ObservedSet set) {
    return request.recreate()
        ? client
            .storedData(set)
            .map(it -> InitialSync.of(it, set, set.ordinals(), target.clock().instant()))
        : Optional.empty();
  }

  private List<StepReason> obstacles(MemberVolumes volumes, Optional<InitialSync> sync) {
    ObservedSet set = volumes.set();
    List<StepReason> found = new ArrayList<>();
    if (!volumes.wanted().isIn(set.statefulSet())) {
      found.addAll(
          StatefulSetOwners.obstacles(set.statefulSet(), request.suspended(), request.asFact()));
    }
    ResizeChecks requirements = new ResizeChecks(volumes, this::storageClass);
    found.addAll(
        request.recreate()
            ? requirements.obstaclesToRenewal(client.template(set), sync)
            : requirements.obstaclesToGrowth(request.asFact()));
    return List.copyOf(found);
  }

  /**
   * A StorageClass. Many accounts may not read these, because they belong to no namespace. Then the
   * API server says whether a volume can grow.
   */
  private Optional<ObjectNode> storageClass(String name) {
    return Kube.ifAllowed(() -> target.kube().find(Ref.to(Kind.STORAGE_CLASS, "", name)))
        .orElseGet(() -> Optional.of(Json.object().put("allowVolumeExpansion", true)));
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet set) {
    MemberVolumes volumes = volumes(set);
    List<String> pods =
        left(volumes).stream()
            .filter(ResizeStep.RenewVolume.class::isInstance)
            .map(it -> volumes.pod(((ResizeStep.RenewVolume) it).ordinal()))
            .toList();
    if (pods.isEmpty()) {
      return List.of();
    }
    List<StepReason> notes = new ArrayList<>(SideEffects.ofLastOldVolumes(set, pods));
    notes.addAll(
        SideEffects.ofVolumeSize(set.statefulSet(), client.template(set), volumes.wanted().size()));
    return List.copyOf(notes);
  }

  @Override
  public Optional<StepResult> urgentStep() {
    return recreation.step();
  }

  @Override
  public StepResult step(ObservedSet set) {
    MemberVolumes volumes = volumes(set);
    if (!hasWork) {
      return new StepResult.Done(nothingToDo(volumes));
    }
    Instant now = target.clock().instant();
    Next<ResizeStep> next = Resize.next(set.forPlan(), left(volumes), volumes.forPlan(now));
    StepResult result =
        carryOut(
            next,
            set,
            target.patches(),
            step -> apply(step, volumes),
            () ->
                tolerance(set)
                    .after(List.of(VolumeReason.RESIZED.with(volumes.wanted().asFact()))));
    return switch (next) {
      case Next.Wait<ResizeStep> _ -> InitialSync.inProgress(set, now).orElse(result);
      case Next.DeletePod<ResizeStep>(String pod) ->
          new StepResult.Applied(
              volumes.pvc(pod).isPresent()
                  ? VolumeReason.RESTARTING_TO_GROW.with(pod)
                  : VolumeReason.POD_WITHOUT_PVC.with(pod));
      default -> result;
    };
  }

  private StepResult apply(ResizeStep step, MemberVolumes volumes) {
    return switch (step) {
      case ResizeStep.GrowVolume(int ordinal) -> grow(volumes, ordinal);
      case ResizeStep.ReplaceStatefulSet() -> recreation.begin();
      case ResizeStep.TakeVote(int ordinal) ->
          rescue(volumes, ordinal).orElseGet(() -> takeVote(volumes, ordinal));
      case ResizeStep.RenewVolume(int ordinal) ->
          rescue(volumes, ordinal).orElseGet(() -> renew(volumes, ordinal));
      case ResizeStep.ReturnVote(int ordinal) -> returnVote(volumes, ordinal);
    };
  }

  private StepReason renewal(ObservedSet set, int ordinal, StoredData data) {
    InitialSync sync = InitialSync.of(data, set, IntStream.of(ordinal), target.clock().instant());
    String pod = set.podName(ordinal);
    return sync.seed()
        .renewal(pod)
        .orElseGet(
            () -> VolumeReason.RENEW_WITHIN.with(pod, sync.time().plus(set.podRestartTime())));
  }

  /** What a step does. */
  private StepReason describe(ResizeStep step, MemberVolumes volumes, Optional<InitialSync> sync) {
    return switch (step) {
      case ResizeStep.GrowVolume(int ordinal) ->
          VolumeReason.GROW.with(
              volumes.pod(ordinal),
              volumes.pvc(ordinal).map(Pvcs::requested).orElseThrow(),
              volumes.wanted().size());
      case ResizeStep.ReplaceStatefulSet() -> VolumeReason.REPLACE.with(volumes.wanted().asFact());
      case ResizeStep.TakeVote(int ordinal) ->
          (volumes.isPrimary(ordinal)
                  ? VolumeReason.TAKE_PRIMARY_VOTE
                  : VolumeReason.TAKE_VOTE.on(volumes.set()))
              .with(volumes.pod(ordinal));
      case ResizeStep.RenewVolume(int ordinal) ->
          sync.map(it -> renewal(volumes.set(), ordinal, it.data()))
              .orElseGet(() -> VolumeReason.RENEW.with(volumes.pod(ordinal)));
      case ResizeStep.ReturnVote(int ordinal) ->
          VolumeReason.RETURN_VOTE.on(volumes.set()).with(volumes.pod(ordinal));
    };
  }

  /**
   * Asks for the storage, or returns what the volume waits for. The driver grows the volume, and
   * the kubelet its file system, under the running member. This takes nothing from the set, so it
   * also helps a member that has stopped because its volume is full.
   */
  private StepResult grow(MemberVolumes volumes, int ordinal) {
    JsonNode pvc = volumes.pvc(ordinal).orElseThrow();
    String pod = volumes.pod(ordinal);
    Quantity size = volumes.wanted().size();
    if (Pvcs.requested(pvc).compareTo(size) < 0) {
      new PvcExpansion(pvc)
          .request(
              target.kube(), target.set().namespace(), size, target.clock().instant(), request);
      return new StepResult.Applied(VolumeReason.GROWING.with(pod, Pvcs.requested(pvc), size));
    }
    return new StepResult.Waiting(
        new ProblemReader(target.kube(), target.runtime(), target.set().namespace())
            .ofGrowth(target.set().name(), pvc)
            .map(problem -> VolumeReason.GROWTH_PROBLEM.with(Json.name(pvc), problem.cause()))
            .orElseGet(() -> VolumeReason.GROWTH_PENDING.with(pod)));
  }

  /** Orders the sidecars to take a member's vote. A primary steps down first. */
  private StepResult takeVote(MemberVolumes volumes, int ordinal) {
    checkSettings(volumes);
    target.patches().annotate(volumes.set(), VoteHold.begun(volumes.set(), ordinal));
    return new StepResult.Applied(
        VolumeReason.TAKING_VOTE.on(volumes.set()).with(volumes.pod(ordinal)));
  }

  /** Lets the sidecars give a member its vote, as soon as it is caught up. */
  private StepResult returnVote(MemberVolumes volumes, int ordinal) {
    target.patches().annotate(volumes.set(), VoteHold.ended(volumes.set(), ordinal));
    return new StepResult.Applied(
        VolumeReason.RETURNING_VOTE.on(volumes.set()).with(volumes.pod(ordinal)));
  }

  /**
   * Deletes the PVC and then its pod, so that the StatefulSet makes both again. Kubernetes keeps
   * the volume until the pod has ended.
   */
  private StepResult renew(MemberVolumes volumes, int ordinal) {
    checkSettings(volumes);
    JsonNode pvc = volumes.pvc(ordinal).orElseThrow();
    String pod = volumes.pod(ordinal);
    PvcDeletion deletion = new PvcDeletion(target.kube(), target.set().namespace());
    deletion.askForSuccessors(volumes.set().statefulSet(), pod);
    target
        .patches()
        .annotate(volumes.set(), VoteHold.condemning(volumes.set(), ordinal, List.of(pvc)));
    deletion.delete(List.of(pvc), pod);
    return new StepResult.Applied(VolumeReason.RENEWING.with(pod, volumes.wanted().asFact()));
  }

  /** Somebody may have changed the config since the operation began. */
  private static void checkSettings(MemberVolumes volumes) {
    BlockedException.throwIfPresent(ConfigOnlySettings.obstacle(volumes));
  }

  private static List<StepReason> nothingToDo(MemberVolumes volumes) {
    return List.of(VolumeReason.ALREADY_RESIZED.with(volumes.wanted().asFact()));
  }

  @Override
  public List<StepReason> advice(ObservedSet set) {
    StepReason again = OperationReason.RUN_AGAIN.with();
    return List.of(set.status().healthy() ? again : VolumeReason.READ_STATUS.with(again));
  }

  @Override
  public void close() {
    client.close();
  }
}

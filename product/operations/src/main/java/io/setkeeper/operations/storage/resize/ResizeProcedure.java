package io.setkeeper.operations.storage.resize;

import static java.util.stream.Collectors.toUnmodifiableMap;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.Resize;
import io.setkeeper.core.plan.storage.ResizeStep;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationKind;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.RollbackFilesReason;
import io.setkeeper.engine.SetClient;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The change of the volumes of a set's members. {@link Resize} decides each step. */
public final class ResizeProcedure implements SetProcedure {
  private final OperationTarget target;
  private final ResizeRequest request;
  private final ResizeGoal goal;
  private final SetClient client;
  private final StatefulSetRecreation recreation;
  private boolean hasWork;

  private ResizeProcedure(OperationTarget target, ResizeRequest request) {
    this.target = target;
    this.request = request;
    this.goal = new ResizeGoal(request);
    this.client = target.openAsUser(target.access());
    this.recreation = new StatefulSetRecreation(target.kube(), target.set().ref(), goal);
  }

  /** The operation that gives the members the requested volumes. */
  public static Operation of(OperationTarget target, ResizeRequest request) {
    return new Operation(
        () -> {
          if (request.anew()) {
            OperationGuard.of(target)
                .admit(OperationKind.VOLUME_REPLACEMENT, "resize --new-volumes");
          } else {
            OperationGuard.of(target).admit(OperationKind.VOLUME_EXPANSION, "resize");
          }
          return new ResizeProcedure(target, request);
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
    return request.anew()
        ? Resize.renewing(fits, goal.renewing(volumes))
        : Resize.growing(fits, volumes.growing());
  }

  @Override
  public Plan plan(ObservedSet set) {
    MemberVolumes volumes = volumes(set);
    List<ResizeStep> left = left(volumes);
    if (left.isEmpty()) {
      return new Plan(List.of(), List.of(), List.of(), List.of(), nothingToDo(volumes));
    }
    Optional<InitialSync> sync = sync(set);
    ResizePlan plan = new ResizePlan(volumes, sync);
    return new Plan(
        List.of(),
        left.stream().map(plan::of).map(Plan.Step::new).toList(),
        obstacles(volumes, sync),
        rollbackFiles(volumes),
        List.of(VolumeReason.WHEN_STEPS_BEGIN.with()));
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    MemberVolumes volumes = volumes(set);
    hasWork = !left(volumes).isEmpty();
    if (!hasWork) {
      return List.of();
    }
    Optional<InitialSync> sync = sync(set);
    List<StepReason> obstacles = obstacles(volumes, sync);
    if (!obstacles.isEmpty()) {
      throw new BlockedException(obstacles.getFirst());
    }
    return Stream.concat(rollbackFiles(volumes).stream(), sync.map(InitialSync::estimate).stream())
        .toList();
  }

  private List<StepReason> rollbackFiles(MemberVolumes volumes) {
    return left(volumes).stream()
        .flatMap(
            step ->
                step instanceof ResizeStep.RenewVolume(int ordinal)
                    ? RollbackFilesReason.of(volumes.set(), volumes.pod(ordinal)).stream()
                    : Stream.empty())
        .toList();
  }

  private Optional<InitialSync> sync(ObservedSet set) {
    return request.anew() ? client.storedData(set).map(InitialSync::new) : Optional.empty();
  }

  private List<StepReason> obstacles(MemberVolumes volumes, Optional<InitialSync> sync) {
    ObservedSet set = volumes.set();
    List<StepReason> found = new ArrayList<>();
    if (!volumes.wanted().isIn(set.statefulSet())) {
      found.addAll(Ownership.obstacles(set.statefulSet(), request.suspended(), request.asFact()));
    }
    ResizeChecks requirements = new ResizeChecks(volumes, this::storageClass);
    found.addAll(
        request.anew()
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
            () -> List.of(VolumeReason.RESIZED.with(volumes.wanted().asFact())));
    return switch (next) {
      case Next.Wait<ResizeStep> _ -> InitialSync.underWay(set, now).orElse(result);
      case Next.DeletePod<ResizeStep>(String pod) ->
          new StepResult.Applied(
              volumes.claim(pod).isPresent()
                  ? VolumeReason.RESTARTING_TO_GROW.with(pod)
                  : VolumeReason.POD_WITHOUT_CLAIM.with(pod));
      default -> result;
    };
  }

  private StepResult apply(ResizeStep step, MemberVolumes volumes) {
    VolumeReplacement renewal = new VolumeReplacement(target.patches(), volumes);
    return switch (step) {
      case ResizeStep.GrowVolume(int ordinal) ->
          new VolumeGrowth(target, volumes, request).grow(ordinal);
      case ResizeStep.ReplaceStatefulSet() -> recreation.begin();
      case ResizeStep.TakeVote(int ordinal) -> renewal.takeVote(ordinal);
      case ResizeStep.RenewVolume(int ordinal) -> renewal.renew(ordinal);
      case ResizeStep.ReturnVote(int ordinal) -> renewal.returnVote(ordinal);
    };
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

package io.setkeeper.operations.storage.replace;

import io.setkeeper.core.maintenance.MaintenanceReason;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.Replace;
import io.setkeeper.core.plan.storage.ReplaceState;
import io.setkeeper.core.plan.storage.ReplaceState.Stage;
import io.setkeeper.core.plan.storage.ReplaceStep;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.engine.standby.SiteProgress;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.rescue.VolumeRescue;
import io.setkeeper.operations.storage.resize.InitialSync;
import io.setkeeper.operations.storage.resize.PvcDeletion;
import io.setkeeper.operations.storage.resize.SeedForecast;
import io.setkeeper.operations.storage.resize.VolumeReason;
import io.setkeeper.operations.storage.resize.VoteHold;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** The replacement of one member's volumes. {@link Replace} decides each step. */
public final class ReplaceProcedure implements SetProcedure {
  private final ReplaceClient client;
  private final StatefulSetPatches patches;
  private final InstantSource clock;
  private final ReplaceRequest request;
  private final VolumeRescue rescue;
  private final boolean isSandbox;
  private final MemberReader reader;
  private final PvcDeletion deletion;
  private final VolumeRenewal renewal;

  /** How far this call has seen the replacement come. One call replaces the member once. */
  private Stage reached = Stage.NOT_BEGUN;

  public ReplaceProcedure(
      ReplaceClient client,
      StatefulSetPatches patches,
      InstantSource clock,
      ReplaceRequest request,
      VolumeRescue rescue,
      boolean isSandbox) {
    this.client = client;
    this.patches = patches;
    this.clock = clock;
    this.request = request;
    this.rescue = rescue;
    this.isSandbox = isSandbox;
    this.reader = new MemberReader(patches.kube(), patches.statefulSet().namespace());
    this.renewal = new VolumeRenewal(patches.kube(), patches.statefulSet().namespace());
    this.deletion = new PvcDeletion(patches.kube(), patches.statefulSet().namespace());
  }

  /** The operation that gives a member new volumes. */
  public static Operation of(
      OperationTarget target, ReplaceRequest request, RescueOptions options) {
    return new Operation(() -> {
      OperationGuard.of(target).admitReplacement(request.ordinal());
      return new ReplaceProcedure(
          ReplaceClient.of(target.openAsUser(target.access())),
          target.patches(),
          target.clock(),
          request,
          VolumeRescue.of(target, options),
          target.runtime().isLocal());
    });
  }

  @Override
  public ObservedSet read() {
    return client.read();
  }

  private MemberObjects member(ObservedSet set) {
    MemberObjects member = reader.read(set, request.ordinal());
    if (!member.isWanted()) {
      throw new BlockedException(ReplaceReason.NOT_WANTED.with(member.name()));
    }
    if (set.view().claimTemplates().isEmpty()) {
      throw new BlockedException(ReplaceReason.NO_PVCS.with(member.name()));
    }
    return member;
  }

  /** If the node of the new volume has died too, the next call by a person begins again. */
  private ReplaceState state(MemberObjects member) {
    Stage stage = member.stage();
    boolean again =
        !request.isAutomatic()
            && reached == Stage.NOT_BEGUN
            && stage == Stage.RENEWED
            && member.isNodeSilent();
    return member.forPlan(again ? Stage.NOT_BEGUN : stage, clock.instant());
  }

  @Override
  public Plan plan(ObservedSet set) {
    return plan(set, rescue.plan(toRescue(set)));
  }

  private List<JsonNode> toRescue(ObservedSet set) {
    MemberObjects member = member(set);
    return member.awaitsDeletion(state(member).stage())
        ? member.pod().stream().toList()
        : List.of();
  }

  private Plan plan(ObservedSet set, VolumeRescue.Findings files) {
    MemberObjects member = member(set);
    ReplaceState state = state(member);
    ReplacePlan plan =
        new ReplacePlan(
            member,
            state,
            client.storedData(set).map(it -> sync(it, set)),
            reader.canFollow(member));
    List<ReplaceStep> left = Replace.left(state);
    List<StepReason> obstacles = new ArrayList<>();
    if (state.stage() == Stage.NOT_BEGUN) {
      SiteProgress.obstacleToReplacing(request.ordinal(), set).ifPresent(obstacles::add);
    }
    switch (Replace.next(set.forPlan(), left, state)) {
      case Next.Refuse<ReplaceStep>(StepReason why) -> obstacles.add(why);
      case Next.Halt<ReplaceStep>(StepReason why) -> obstacles.add(why);
      default -> {}
    }
    if (state.stage() == Stage.NOT_BEGUN) {
      obstacles.addAll(plan.obstacles(request));
      reader
          .missingClass(member)
          .ifPresent(name -> obstacles.add(VolumeReason.UNKNOWN_CLASS.with(name)));
    }
    VolumeRescue.Findings found =
        state.stage() == Stage.NOT_BEGUN
            ? files.and(rescue.unarchived(set, List.of(member.name()), client::oplogStart))
            : files;
    obstacles.addAll(found.obstacles());
    return new Plan(
            List.of(),
            left.stream().flatMap(step -> plan.of(step).stream()).map(Plan.Step::new).toList(),
            List.copyOf(obstacles),
            plan.notes(ToleranceNotes.of(set, isSandbox)),
            List.of(ReplaceReason.WHEN_STEPS_BEGIN.with()))
        .noting(found.notes());
  }

  private InitialSync sync(StoredData data, ObservedSet set) {
    return request.wantsInitialSync()
        ? new InitialSync(data, SeedForecast.NONE)
        : InitialSync.of(data, set, IntStream.of(request.ordinal()), clock.instant());
  }

  /** The option may be new in a resumed call, and applying manifests may have reset the list. */
  private boolean mustExclude(MemberObjects member) {
    return (request.wantsInitialSync() || member.exclusion().isTemporary())
        && !member.exclusion().isListed();
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    List<StepReason> notes = new ArrayList<>(check(set));
    notes.addAll(rescue.save(toRescue(set)).notesOrRefuse());
    return notes;
  }

  /** The part of {@link #begin} that writes no file. */
  public List<StepReason> check(ObservedSet set) {
    MemberObjects member = member(set);
    ReplaceState state = state(member);
    if (state.stage() == Stage.NOT_BEGUN) {
      SiteProgress.requireReplaceable(request.ordinal(), set);
    }
    if (Replace.next(set.forPlan(), Replace.left(state), state)
        instanceof Next.Halt<ReplaceStep>(StepReason why)) {
      throw BlockedException.unhealthy(why);
    }
    Plan plan = plan(set, VolumeRescue.Findings.NONE);
    BlockedException.throwIfPresent(plan.obstacles().stream().findFirst());
    if (state.stage() == Stage.NOT_BEGUN) {
      renewal.check(member);
    }
    return plan.notes();
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet set) {
    MemberObjects member = member(set);
    return state(member).stage() == Stage.RENEWED
        ? List.of()
        : SideEffects.ofNewVolumes(set, List.of(member.name()));
  }

  @Override
  public StepResult step(ObservedSet set) {
    MemberObjects member = member(set);
    ReplaceState state = state(member);
    if (state.stage() == Stage.NOT_BEGUN && reached != Stage.NOT_BEGUN) {
      return reached == Stage.RENEWED
          ? new StepResult.Done(summary(member))
          : StepResult.Blocked.unhealthy(OperationReason.TAKEN_BACK.with());
    }
    reached = state.stage();
    if (reached != Stage.NOT_BEGUN && mustExclude(member)) {
      patches.annotate(set, member.exclusion().begun());
      return new StepResult.Applied(ReplaceReason.EXCLUDING.with(member.name()));
    }
    Optional<StepResult> expansion =
        reached == Stage.RENEWED ? renewal.expand(member, clock.instant()) : Optional.empty();
    if (expansion.isPresent()) {
      return expansion.get();
    }
    Next<ReplaceStep> next = Replace.next(set.forPlan(), Replace.left(state), state);
    StepResult result =
        carryOut(
            next,
            set,
            patches,
            step ->
                unattended(step, member)
                    .or(() -> rescue(step, member, state))
                    .orElseGet(() -> apply(step, member)),
            () -> summary(member));
    return switch (next) {
      case Next.Wait<ReplaceStep> _ when reached == Stage.RENEWED ->
          InitialSync.inProgress(set, clock.instant()).orElse(result);
      case Next.DeletePod<ReplaceStep>(String pod) ->
          new StepResult.Applied(VolumeReason.POD_WITHOUT_PVC.with(pod));
      default -> result;
    };
  }

  /**
   * Why an automatic rebuild must not take a step. The evidence has to be in the state on which the
   * step is based, and only a person can make sure that a silent node is powered off.
   */
  private Optional<StepResult> unattended(ReplaceStep step, MemberObjects member) {
    Optional<StepReason> why =
        switch (step) {
          case TAKE_VOTE, DELETE_VOLUME ->
              Optional.of(MaintenanceReason.NO_EVIDENCE.with(member.name()))
                  .filter(_ -> member.hasOldData() && !member.hasFault());
          case FORCE_DELETE_POD -> Optional.of(ReplaceReason.NOT_FORCED.with(member.name()));
          case RETURN_VOTE, END -> Optional.empty();
        };
    return why.filter(_ -> request.isAutomatic()).map(StepResult.Waiting::new);
  }

  /** A wait for the archive comes before the vote is taken, so that it costs no fault tolerance. */
  private Optional<StepResult> rescue(ReplaceStep step, MemberObjects member, ReplaceState state) {
    return (step == ReplaceStep.TAKE_VOTE || step == ReplaceStep.DELETE_VOLUME)
            && member.awaitsDeletion(state.stage())
        ? rescue.before(member.set(), member.name(), client::oplogStart)
        : Optional.empty();
  }

  private StepResult apply(ReplaceStep step, MemberObjects member) {
    ObservedSet set = member.set();
    RebuildAnnotations rebuild = new RebuildAnnotations(set, member.ordinal());
    return switch (step) {
      case TAKE_VOTE -> {
        AnnotationPatch mark =
            request.isAutomatic() ? rebuild.marked(clock.instant()) : rebuild.unmarked();
        AnnotationPatch exclusion =
            mustExclude(member) ? member.exclusion().begun() : AnnotationPatch.NONE;
        patches.annotate(set, member.begun().and(mark).and(exclusion));
        reached = Stage.BEGUN;
        yield new StepResult.Applied(VolumeReason.TAKING_VOTE.on(set).with(member.name()));
      }
      case DELETE_VOLUME -> delete(member);
      case FORCE_DELETE_POD -> {
        member.pod().ifPresent(deletion::forceDelete);
        yield new StepResult.Applied(
            ReplaceReason.FORCE_DELETING.with(member.name(), member.node().orElse("")));
      }
      case RETURN_VOTE -> {
        patches.annotate(set, VoteHold.ended(set, member.ordinal()));
        yield new StepResult.Applied(VolumeReason.RETURNING_VOTE.on(set).with(member.name()));
      }
      case END -> {
        patches.annotate(set, member.ended().and(rebuild.unmarked()));
        yield new StepResult.Done(summary(member));
      }
    };
  }

  private StepResult delete(MemberObjects member) {
    List<JsonNode> pvcs = member.pvcs();
    patches.annotate(member.set(), VoteHold.condemning(member.set(), member.ordinal(), pvcs));
    deletion.delete(pvcs, member.name());
    return new StepResult.Applied(
        ReplaceReason.DELETING.with(member.name(), pvcs.stream().map(Json::name).toList()),
        pvcs.stream()
            .filter(pvc -> !Json.terminating(pvc))
            .map(pvc -> Json.text(pvc, "spec", "volumeName"))
            .filter(volume -> !volume.isEmpty())
            .map(ReplaceReason.VOLUME_MAY_STAY::with)
            .toList());
  }

  private List<StepReason> summary(MemberObjects member) {
    StepReason replaced = ReplaceReason.REPLACED.with(member.name());
    Optional<String> obstacle = member.set().forPlan().obstacle();
    return ToleranceNotes.of(member.set(), isSandbox)
        .after(
            obstacle
                .map(it -> List.of(replaced, ReplaceReason.NOT_HEALTHY_YET.with(it)))
                .orElse(List.of(replaced)));
  }

  @Override
  public List<StepReason> advice(ObservedSet set) {
    return List.of(VolumeReason.READ_STATUS.with(OperationReason.RUN_AGAIN.with()));
  }

  @Override
  public void close() {
    client.close();
  }
}

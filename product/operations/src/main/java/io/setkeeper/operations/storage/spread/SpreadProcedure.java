package io.setkeeper.operations.storage.spread;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.spread.Move;
import io.setkeeper.core.plan.spread.Placeholder;
import io.setkeeper.core.plan.spread.Spread;
import io.setkeeper.core.plan.spread.SpreadPlanReason;
import io.setkeeper.core.plan.spread.SpreadState;
import io.setkeeper.core.plan.spread.SpreadStep;
import io.setkeeper.core.quorum.FaultTolerance;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.operations.storage.replace.MemberObjects;
import io.setkeeper.operations.storage.replace.MemberReader;
import io.setkeeper.operations.storage.replace.ReplaceClient;
import io.setkeeper.operations.storage.replace.ReplaceProcedure;
import io.setkeeper.operations.storage.replace.ReplaceRequest;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.rescue.VolumeRescue;
import io.setkeeper.operations.storage.resize.InitialSync;
import io.setkeeper.operations.storage.resize.VolumeReason;
import io.setkeeper.operations.storage.resize.VoteHold;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The moves that take a majority away from a node or zone. {@link Spread} decides each step. */
public final class SpreadProcedure implements SetProcedure {
  private final ReplaceClient client;
  private final StatefulSetPatches patches;
  private final InstantSource clock;
  private final boolean isAutomatic;
  private final VolumeRescue rescue;
  private final MemberReader reader;
  private final Placeholders placeholders;

  /** The moves that this call has given up, each with the reason. */
  private final Map<Move, StepReason> ruledOut = new LinkedHashMap<>();

  private final Set<String> moved = new HashSet<>();
  private final Set<String> retriedNodes = new HashSet<>();
  private final Set<Move> begun = new HashSet<>();
  private final Map<Move, ReplaceProcedure> replacements = new HashMap<>();

  /** Whether this call has seen or created placeholders, which it must not leave behind. */
  private volatile boolean hasPlaceholders;

  SpreadProcedure(
      ReplaceClient client,
      StatefulSetPatches patches,
      InstantSource clock,
      boolean isAutomatic,
      VolumeRescue rescue) {
    this.client = client;
    this.patches = patches;
    this.clock = clock;
    this.isAutomatic = isAutomatic;
    this.rescue = rescue;
    this.reader = new MemberReader(patches.kube(), patches.statefulSet().namespace());
    this.placeholders = new Placeholders(patches.kube(), patches.statefulSet(), isAutomatic);
  }

  /**
   * The operation that spreads the voters.
   *
   * @param isAutomatic whether {@code maintain} runs it. Then it is no failure if nothing can move.
   */
  public static Operation of(OperationTarget target, boolean isAutomatic, RescueOptions options) {
    return new Operation(() -> {
      if (target.runtime().isLocal()) {
        throw new BlockedException(SpreadReason.ONE_MACHINE.with());
      }
      OperationGuard.of(target).admit(OperationKind.MEMBER_REPLACEMENT, "spread");
      return new SpreadProcedure(
          ReplaceClient.of(target.openAsUser(target.access())),
          target.patches(),
          target.clock(),
          isAutomatic,
          VolumeRescue.of(target, options));
    });
  }

  @Override
  public ObservedSet read() {
    return client.read();
  }

  private SpreadState state(ObservedSet set) {
    Instant now = clock.instant();
    Set<String> recent = new HashSet<>(moved);
    if (isAutomatic) {
      recent.addAll(RecordedMove.movedRecently(set, now));
    }
    return new SpreadState(
        set.withZones(),
        RecordedMove.of(set).map(it -> begun(it, set, now)),
        placeholders.read(now),
        recent,
        List.copyOf(ruledOut.keySet()));
  }

  private SpreadState.Begun begun(RecordedMove recorded, ObservedSet set, Instant now) {
    Move move = recorded.move();
    Optional<MemberObjects> member =
        move.way() == Move.Way.VOLUME
            ? Optional.of(reader.read(set, move.ordinal()))
            : Optional.empty();
    return new SpreadState.Begun(
        move,
        Duration.between(recorded.begunAt(), now),
        isAutomatic && !MaintenanceAnnotations.policy(set.statefulSet()).spread(),
        Duration.between(set.pod(move.pod()).map(Meta::created).orElse(now), now),
        member.map(it -> it.forPlan(it.stage(), now)),
        member.filter(MemberObjects::hasOldData).isPresent());
  }

  @Override
  public Plan plan(ObservedSet set) {
    Optional<Move> recorded = RecordedMove.of(set).map(RecordedMove::move);
    if (recorded.isPresent()) {
      Plan.Step rest = new Plan.Step(SpreadReason.RESUME.with(recorded.get().pod()));
      return new Plan(List.of(), List.of(rest), List.of(), List.of(), List.of());
    }
    for (Move move : state(set).candidates()) {
      if (obstacle(move, set).isEmpty()) {
        return plan(move, set);
      }
    }
    // Without a primary, or with a pod that has no node, it is not known yet what can move.
    Optional<String> unhealthy = set.forPlan().obstacle();
    if (unhealthy.isPresent()) {
      return Plan.withoutSteps(List.of(RollOutReason.SET_NOT_HEALTHY.with(unhealthy.get())));
    }
    return switch (outcome(set)) {
      case StepResult.Blocked blocked -> Plan.of(blocked);
      case StepResult.Done(var summary) -> Plan.withoutSteps(summary);
      default -> throw new IllegalStateException();
    };
  }

  private Plan plan(Move move, ObservedSet set) {
    StepReason room = SpreadMessages.about(SpreadReason.FIND_ROOM, move);
    return switch (move.way()) {
      case VOTE ->
          plan(
              set,
              List.of(SpreadReason.PASS_VOTE.with(move.pod(), move.kind().label())),
              List.of());
      case POD ->
          plan(
              set,
              List.of(room, SpreadReason.RESTART.with(move.pod())),
              List.of(SpreadReason.OR_REPLACE.with(move.pod())));
      case VOLUME -> {
        Plan replacement = replacementPlan(move, set);
        yield plan(
            set,
            replacement.after(List.of(room)).steps().stream().map(Plan.Step::what).toList(),
            SpreadMessages.ofReplacement(replacement.notes()));
      }
    };
  }

  /** The way of a move is known only when it begins, so its side effects are among the notes. */
  private Plan replacementPlan(Move move, ObservedSet set) {
    ReplaceProcedure replacement = replacement(move);
    return replacement.plan(set).noting(replacement.sideEffects(set));
  }

  private static Plan plan(ObservedSet set, List<StepReason> steps, List<StepReason> notes) {
    return new Plan(
        FaultTolerance.of(set.withZones()).map(SpreadMessages::points).orElse(List.of()),
        steps.stream().map(Plan.Step::new).toList(),
        List.of(),
        notes,
        List.of(SpreadReason.WHEN_STEPS_BEGIN.with()));
  }

  /** Why a move is not possible, whatever room there is. Such a move is ruled out. */
  private Optional<StepReason> obstacle(Move move, ObservedSet set) {
    try {
      if (move.way() == Move.Way.VOLUME
          && isAutomatic
          && !VolumeRescue.hasNoFiles(set, move.pod())) {
        throw new BlockedException(SpreadReason.ROLLBACK_FILES.with(move.pod()));
      }
      if (move.way() == Move.Way.VOLUME) {
        var _ = replacement(move).check(set);
      }
      if (move.way() != Move.Way.VOTE) {
        var _ = reach(move, set);
      }
      return Optional.empty();
    } catch (BlockedException e) {
      // What a set that is not healthy refuses may be possible in a moment.
      if (set.status().healthy()) {
        ruledOut.put(move, e.blocked().why());
      }
      return Optional.of(e.blocked().why());
    }
  }

  private VolumeReach reach(Move move, ObservedSet set) {
    MemberObjects member = reader.read(set, move.ordinal());
    return move.way() == Move.Way.POD
        ? VolumeReach.ofOld(reader, member, move.pod())
        : VolumeReach.ofNew(patches.kube(), member, move.pod());
  }

  /** It shares this procedure's client, so it is not closed. */
  private ReplaceProcedure replacement(Move move) {
    return replacements.computeIfAbsent(
        move,
        _ ->
            new ReplaceProcedure(
                client,
                patches,
                clock,
                new ReplaceRequest(move.ordinal(), false, false, false),
                rescue,
                false));
  }

  @Override
  public StepResult step(ObservedSet set) {
    if (isAutomatic && placeholders.areOfPerson(clock.instant())) {
      hasPlaceholders = false;
      return new StepResult.Done(List.of(SpreadReason.PERSON_SPREADS.with()));
    }
    SpreadState state = state(set);
    hasPlaceholders = !state.placeholders().isEmpty();
    Next<SpreadStep> next = Spread.next(set.forPlan(), state);
    return switch (next) {
      case Next.Finished<SpreadStep> _ -> outcome(set);
      case Next.Wait<SpreadStep>(StepReason why) when state.begun().isEmpty() ->
          InitialSync.inProgress(set, clock.instant()).orElseGet(() -> set.waiting(why));
      case Next.Halt<SpreadStep>(StepReason why)
          when why.code() == SpreadPlanReason.BLOCKER_FAILED
              && placeholders.retryBlockers(set, retriedNodes) ->
          new StepResult.Waiting(SpreadPlanReason.BLOCKERS_STARTING.with());
      default -> carryOut(next, set, patches, step -> apply(step, set, state), List::of);
    };
  }

  private StepResult apply(SpreadStep step, ObservedSet set, SpreadState state) {
    Supplier<Move> move = step.move()::orElseThrow;
    return switch (step.change()) {
      case CREATE_BLOCKERS -> createBlockers(move.get(), set);
      case CREATE_TRIALS -> {
        placeholders.createTrials(set, move.get(), reach(move.get(), set));
        yield new StepResult.Waiting(SpreadPlanReason.TRIALS_PENDING.with(move.get().pod()));
      }
      case RULE_OUT -> ruleOut(move.get());
      case BEGIN -> begin(move.get(), set);
      case DELETE_POD -> {
        // Otherwise Kubernetes might attach the volume to the trial pod's node.
        placeholders.delete(Placeholder.Role.TRIAL);
        patches.deletePod(set, move.get().pod());
        yield new StepResult.Applied(SpreadReason.DELETING_POD.with(move.get().pod()));
      }
      case REPLACE -> replace(move.get(), set);
      case DELETE_TRIALS -> {
        placeholders.delete(Placeholder.Role.TRIAL);
        yield new StepResult.Waiting(SpreadPlanReason.POD_MOVING.with(move.get().pod()));
      }
      case DELETE_PLACEHOLDERS -> {
        placeholders.delete(Placeholder.Role.values());
        yield new StepResult.Applied(
            SpreadReason.RELEASING.with(),
            state.begun().map(SpreadState.Begun::move).stream()
                .filter(it -> SpreadMessages.node(it, set).isEmpty())
                .map(it -> SpreadReason.NOT_SCHEDULED.with(it.pod()))
                .toList());
      }
      case CANCEL -> cancel(move.get(), set);
      case END -> {
        patches.annotate(
            set, RecordedMove.of(set).orElseThrow().ended(reader.read(set, move.get().ordinal())));
        moved.add(move.get().pod());
        yield new StepResult.Applied(SpreadMessages.ended(move.get(), set));
      }
    };
  }

  private StepResult createBlockers(Move move, ObservedSet set) {
    Optional<StepReason> obstacle = obstacle(move, set).or(() -> saveRollbackFiles(move, set));
    if (obstacle.isPresent()) {
      return new StepResult.Waiting(obstacle.get());
    }
    hasPlaceholders = true;
    retriedNodes.clear();
    placeholders.createBlockers(set, move);
    return new StepResult.Applied(SpreadMessages.checking(move));
  }

  /** Saves them before the first change, or rules the move out. The move's notes name the copy. */
  private Optional<StepReason> saveRollbackFiles(Move move, ObservedSet set) {
    List<String> pods = move.way() == Move.Way.VOLUME ? List.of(move.pod()) : List.of();
    Optional<StepReason> failure =
        rescue.saveReported(VolumeRescue.pods(set, pods)).obstacles().stream().findFirst();
    failure.ifPresent(it -> ruledOut.put(move, it));
    return failure;
  }

  private StepResult ruleOut(Move move) {
    StepReason why = SpreadMessages.noRoom(move, placeholders.rejection());
    ruledOut.put(move, why);
    return new StepResult.Waiting(
        move.way() == Move.Way.POD ? SpreadReason.VOLUME_STAYS.with(move.pod()) : why);
  }

  private StepResult begin(Move move, ObservedSet set) {
    // Placeholders that an earlier call has left skip the checks before their creation.
    Optional<StepReason> obstacle = obstacle(move, set);
    if (obstacle.isPresent()) {
      return new StepResult.Waiting(obstacle.get());
    }
    List<StepReason> notes =
        move.way() == Move.Way.VOLUME ? replacementPlan(move, set).notes() : List.of();
    patches.annotate(set, new RecordedMove(move, clock.instant(), isAutomatic).begun(set));
    begun.add(move);
    return new StepResult.Applied(SpreadMessages.begun(move), SpreadMessages.ofReplacement(notes));
  }

  private StepResult replace(Move move, ObservedSet set) {
    StepResult result = replacement(move).step(set);
    return result instanceof StepResult.Done(var summary)
        ? new StepResult.Applied(summary.getFirst())
        : result;
  }

  private StepResult cancel(Move move, ObservedSet set) {
    patches.annotate(
        set, RecordedMove.of(set).orElseThrow().cancelled(reader.read(set, move.ordinal())));
    replacements.remove(move);
    if (begun.contains(move) && VoteHold.isOn(set, move.ordinal())) {
      ruledOut.put(move, SpreadReason.VOTE_RETURNED.with(move.pod()));
    }
    return new StepResult.Applied(SpreadReason.CANCELLED.with(move.pod()));
  }

  /**
   * The result when nothing more can move. A cluster with too few zones keeps its zone as a single
   * point, so it is a success to have spread the members over nodes.
   */
  private StepResult outcome(ObservedSet set) {
    if (set.isStandby()) {
      return new StepResult.Done(List.of(SpreadReason.STANDBY.with()));
    }
    FaultTolerance tolerance = FaultTolerance.of(set.withZones()).orElseThrow();
    if (tolerance.failures() == 0) {
      return StepResult.Blocked.refused(SpreadReason.TOO_FEW_VOTERS.with());
    }
    if (tolerance.points().isEmpty()) {
      return new StepResult.Done(ToleranceNotes.of(set, false).after(List.of()));
    }
    SinglePoint.Kind worst = tolerance.points().getFirst().kind();
    StepReason why = whyNotSpread(worst);
    List<StepReason> points = SpreadMessages.points(tolerance);
    return isAutomatic || (worst == SinglePoint.Kind.ZONE && !moved.isEmpty())
        ? new StepResult.Done(Stream.concat(points.stream(), Stream.of(why)).toList())
        : new StepResult.Blocked(why, true, points);
  }

  /** A lack of room says more than why a volume can't follow, or can't be replaced. */
  private StepReason whyNotSpread(SinglePoint.Kind kind) {
    return ruledOut.entrySet().stream()
        .filter(
            it -> it.getKey().kind() == kind && it.getValue().code() != SpreadReason.VOLUME_LOCAL)
        .map(Map.Entry::getValue)
        .reduce((earlier, later) -> later.code() == SpreadReason.BINDS_AT_ONCE ? earlier : later)
        .orElseGet(SpreadReason.NO_MOVE::with);
  }

  /** Deletes the placeholders, unless a move needs them. That can be resumed. */
  @Override
  public boolean abort() {
    if (hasPlaceholders
        && patches.kube().find(patches.statefulSet()).filter(RecordedMove::isIn).isEmpty()) {
      placeholders.delete(Placeholder.Role.values());
      hasPlaceholders = false;
    }
    return true;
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

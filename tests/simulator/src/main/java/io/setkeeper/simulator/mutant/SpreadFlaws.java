package io.setkeeper.simulator.mutant;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.spread.Move;
import io.setkeeper.core.plan.spread.Placeholder;
import io.setkeeper.core.plan.spread.Placeholder.Role;
import io.setkeeper.core.plan.spread.Placeholder.State;
import io.setkeeper.core.plan.spread.Spread;
import io.setkeeper.core.plan.spread.SpreadPlanReason;
import io.setkeeper.core.plan.spread.SpreadState;
import io.setkeeper.core.plan.spread.SpreadState.Begun;
import io.setkeeper.core.plan.spread.SpreadStep;
import io.setkeeper.core.plan.spread.SpreadStep.Change;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.simulator.keeper.PlanMutation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/** The faults of the mutants that spread a set. */
final class SpreadFlaws {
  private SpreadFlaws() {}

  /** Takes the placeholders that match for placed. */
  static PlanMutation trusting(BiPredicate<SpreadState, Placeholder> matches) {
    return seeing(s ->
        withPlaceholders(
            s,
            it ->
                matches.test(s, it)
                    ? new Placeholder(it.move(), it.role(), State.PLACED, it.age())
                    : it));
  }

  static boolean isSecondTrial(SpreadState state, Placeholder placeholder) {
    return placeholder.role() == Role.TRIAL
        && state.placeholders().stream()
            .anyMatch(it -> it.role() == Role.TRIAL && it.state() == State.PLACED);
  }

  static PlanMutation withYoungPlaceholders() {
    return seeing(s ->
        withPlaceholders(
            s, it -> new Placeholder(it.move(), it.role(), it.state(), Duration.ZERO)));
  }

  static PlanMutation withYoungMove() {
    return seeingMove(it -> with(it, Duration.ZERO, it.isWithdrawn(), it.podAge()));
  }

  static PlanMutation withYoungPod() {
    return seeingMove(it -> with(it, it.age(), it.isWithdrawn(), Duration.ZERO));
  }

  static PlanMutation withOptIn() {
    return seeingMove(it -> with(it, it.age(), false, it.podAge()));
  }

  static PlanMutation withoutMovedPods() {
    return seeing(
        s -> new SpreadState(s.snapshot(), s.begun(), s.placeholders(), Set.of(), s.ruledOut()));
  }

  /** Makes another change wherever the plan makes this one. */
  static PlanMutation replacing(Change planned, Change instead) {
    return deciding(planned, (_, step) -> new SpreadStep(instead, step.move()));
  }

  /** Takes the vote of a pod that should move, if another member could get it. */
  static PlanMutation withAnyVote() {
    return deciding(
        Change.CREATE_BLOCKERS,
        (state, step) -> {
          Move it = step.move().orElseThrow();
          Move vote =
              new Move(Move.Way.VOTE, it.kind(), it.ordinal(), it.pod(), it.podUid(), Map.of(), 0);
          return state.snapshot().ownMongod() instanceof Mongod.InSet in
                  && in.config().voters().size() < in.config().members().size()
              ? new SpreadStep(Change.BEGIN, Optional.of(vote))
              : step;
        });
  }

  /** Deletes the pod of a recorded move wherever the other pods are now. */
  static Next<SpreadStep> withoutSecondLook(SetState set, SpreadState state) {
    Next<SpreadStep> next = Spread.next(set, state);
    boolean isPrepared =
        set.obstacle().isEmpty()
            && set.rollOut().isEmpty()
            && state.placeholders().stream().allMatch(it -> it.state() == State.PLACED)
            && state.begun().filter(it -> it.move().way() == Move.Way.POD).isPresent();
    return isPrepared && is(next, Change.CANCEL)
        ? next.map(it -> new SpreadStep(Change.DELETE_POD, it.move()), it -> it)
        : next;
  }

  static Next<SpreadStep> withoutCleanUp(SetState set, SpreadState state) {
    return state.begun().isEmpty() && set.obstacle().isPresent()
        ? Next.of(set, List.of())
        : Spread.next(set, state);
  }

  static Next<SpreadStep> withForce(SetState set, SpreadState state) {
    Next<SpreadStep> next = Spread.next(set, state);
    return next instanceof Next.Halt<SpreadStep>(var why)
            && why.code() == SpreadPlanReason.NODE_SILENT
        ? new Next.Do<>(new SpreadStep(Change.REPLACE, state.begun().map(Begun::move)))
        : next;
  }

  private static PlanMutation deciding(
      Change planned, BiFunction<SpreadState, SpreadStep, SpreadStep> instead) {
    return PlanMutation.spreading((set, state) -> {
      Next<SpreadStep> next = Spread.next(set, state);
      return is(next, planned) ? next.map(it -> instead.apply(state, it), it -> it) : next;
    });
  }

  private static boolean is(Next<SpreadStep> next, Change change) {
    return next instanceof Next.Do<SpreadStep>(SpreadStep step) && step.change() == change;
  }

  private static PlanMutation seeing(UnaryOperator<SpreadState> sees) {
    return PlanMutation.spreading((set, state) -> Spread.next(set, sees.apply(state)));
  }

  private static PlanMutation seeingMove(UnaryOperator<Begun> sees) {
    return seeing(s ->
        new SpreadState(
            s.snapshot(), s.begun().map(sees), s.placeholders(), s.moved(), s.ruledOut()));
  }

  private static Begun with(Begun it, Duration age, boolean isWithdrawn, Duration podAge) {
    return new Begun(it.move(), age, isWithdrawn, podAge, it.replacement(), it.hasOldVolume());
  }

  private static SpreadState withPlaceholders(SpreadState s, UnaryOperator<Placeholder> change) {
    List<Placeholder> changed = s.placeholders().stream().map(change).toList();
    return new SpreadState(s.snapshot(), s.begun(), changed, s.moved(), s.ruledOut());
  }
}

package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.plan.Lockstep;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OtherSite;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.status.problem.RemedyCommands;
import java.util.List;
import java.util.Optional;

/**
 * The part of a {@link RotationProcedure} that differs between the secrets.
 *
 * @param <R> what it reads before each step
 * @param <S> the type of its steps
 */
public interface Rotator<R, S> {
  /**
   * What a rotation finds at its first read.
   *
   * @param hasBegun whether an earlier call has made a step
   * @param state what a person should know about that
   * @param nothingToDo empty unless the set is at the goal already
   */
  record Start(boolean hasBegun, List<StepReason> state, Optional<StepReason> nothingToDo) {}

  /** Reads the secret. */
  R read(ObservedSet set);

  /** The order of the steps among the parts of a cluster. */
  Lockstep<S> order();

  /**
   * Whether an earlier call has made a step that this set shows. It is called before {@link
   * #start}.
   */
  boolean hasBegun(R now, ObservedSet set);

  /** Sets the goal. It is called once, with the first read of a part that shows the most work. */
  Start start(R now, ObservedSet set);

  /** The steps that are left. */
  List<S> left(R now, ObservedSet set);

  /** The decision of {@link io.setkeeper.core.plan}. */
  Next<S> next(SetState set, List<S> left);

  /** A step, as the plan shows it. */
  StepReason describe(S step, ObservedSet set);

  /** Whether the pods are replaced on the way to the goal. */
  default boolean replacesPods(List<S> left) {
    return true;
  }

  /** Whether the members stop accepting a process that takes no part in the rotation. */
  boolean shutsOthersOut(List<S> left);

  /** What a person must do before the first step. */
  List<StepReason> obstacles(R now, PodTemplate template, SecretConsumers others);

  /** What a person should know before. */
  default List<StepReason> notes(List<S> left, SecretConsumers others) {
    return List.of();
  }

  /** What the other site needs. It is shown before the first step and after the last. */
  Optional<StepReason> siteNote(List<S> left, ObservedSet set, RemedyCommands commands);

  /** Blocks a step that would disconnect the other site. */
  default void checkOtherSite(
      S step, R now, ObservedSet set, OtherSite other, RemedyCommands commands) {}

  /** Makes the change of a step. */
  StepResult apply(S step, R now, ObservedSet set);

  /** What the set has at the end. */
  StepReason reached();

  /** The entries of Secrets that the rotation writes. */
  List<SecretEntry> entries();
}

package io.setkeeper.core.decision;

import java.util.Optional;
import java.util.stream.Stream;

/** The result of a pass, with its reason. */
public sealed interface Decision {
  Reason reason();

  /** The kind of this decision in metrics, in JSON and on the pod. */
  default String kind() {
    return switch (this) {
      case Act _ -> "act";
      case ReadAgain _ -> "look-again";
      case Wait _ -> "wait";
      case Refuse _ -> "refuse";
      case Converged _ -> "rest";
    };
  }

  /**
   * The decision of a {@link #kind}; empty if it is unknown, or if the next pass follows at once.
   */
  static Optional<Decision> lasting(String kind, Reason reason) {
    return Stream.<Decision>of(new Wait(reason), new Refuse(reason), new Converged(reason))
        .filter(it -> it.kind().equals(kind))
        .findFirst();
  }

  /** Make this one change. The next pass follows at once. */
  record Act(Action action, Reason reason) implements Decision {}

  /** Read everything from the API server itself, then decide again. A cache may be out of date. */
  record ReadAgain(Reason reason) implements Decision {}

  /** Wait. Something is due, but not yet, or not by this sidecar. */
  record Wait(Reason reason) implements Decision {}

  /** Do nothing until a person helps. The reason says what is wrong, and what to do. */
  record Refuse(Reason reason) implements Decision {}

  /**
   * Nothing to do. The set is whole: it has the wanted members, one writable primary, all others
   * SECONDARY, and no change to make.
   */
  record Converged(Reason reason) implements Decision {}
}

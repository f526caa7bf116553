package io.setkeeper.restore.inplace;

import io.setkeeper.core.plan.StepReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an in-place restore does next.
 *
 * @param writes the command may be killed after any of them; empty for a wait
 */
record InPlaceStep(StepReason what, List<Write> writes) {
  static InPlaceStep saving(InPlaceState state, StepReason what) {
    return new InPlaceStep(what, List.of(new Write.Save(state)));
  }

  /** The step, unless there is nothing to write. */
  static Optional<InPlaceStep> of(StepReason what, Stream<? extends Write> writes) {
    return Optional.of(new InPlaceStep(what, List.copyOf(writes.toList())))
        .filter(it -> !it.writes.isEmpty());
  }

  /** A wait for the objects with these names, unless there are none. */
  static Optional<InPlaceStep> awaiting(InPlaceReason what, Stream<String> names) {
    return Optional.of(names.toList())
        .filter(it -> !it.isEmpty())
        .map(it -> new InPlaceStep(what.with(it), List.of()));
  }
}

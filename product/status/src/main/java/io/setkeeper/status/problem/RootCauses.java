package io.setkeeper.status.problem;

import java.util.List;
import java.util.stream.Stream;

/** The filter that leaves out problems which only follow from others. Pure. */
public final class RootCauses {
  private RootCauses() {}

  /** The problems that no other one explains, each once and in the given order. */
  public static List<Problem> of(Stream<Problem> problems) {
    List<Problem> all = problems.distinct().toList();
    return all.stream()
        .filter(effect -> all.stream().noneMatch(it -> explains(it, effect)))
        .toList();
  }

  private static boolean explains(Problem cause, Problem effect) {
    return switch (effect.topic()) {
      case PROBE -> cause.topic() != Problem.Topic.PROBE && cause.object().equals(effect.object());
      // The problem of the Secret names no container.
      case CERTIFICATE ->
          cause.topic() == Problem.Topic.CERTIFICATE
              && cause.container().isEmpty()
              && effect.container().isPresent();
      // A crash on the full volume says more than its free space.
      case DISK_FULL ->
          cause.topic() == Problem.Topic.DISK_FULL
              && cause.object().equals(effect.object())
              && cause.container().isPresent()
              && effect.container().isEmpty();
      case STOPPED, OTHER -> false;
    };
  }
}

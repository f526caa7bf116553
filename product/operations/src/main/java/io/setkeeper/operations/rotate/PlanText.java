package io.setkeeper.operations.rotate;

import io.setkeeper.remote.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * What a rotation is going to do, in words.
 *
 * @param steps a sentence for each step that is left; empty if only a replacement of pods has to
 *     end
 * @param obstacles what must be done before; each is a sentence with its remedy
 * @param notes what a person should know before
 */
record PlanText(List<String> steps, List<String> obstacles, List<String> notes) {
  PlanText {
    steps = steps.isEmpty() ? List.of("Wait until all pods are replaced") : List.copyOf(steps);
    obstacles = List.copyOf(obstacles);
    notes = List.copyOf(notes);
  }

  /** How long the replacement of some pods takes. */
  static String time(Duration perPod, int pods) {
    long minutes = Math.max(1, Math.round(perPod.multipliedBy(pods).toSeconds() / 60.0));
    return minutes == 1 ? "about 1 minute" : "about %d minutes".formatted(minutes);
  }

  /** Prints the plan. */
  void tell(Consumer<String> out) {
    for (int i = 0; i < steps.size(); i++) {
      out.accept("%d. %s".formatted(i + 1, steps.get(i)));
    }
    obstacles.forEach(it -> out.accept("First: " + it));
    notes.forEach(it -> out.accept("Note: " + it));
    out.accept(
        "Each step begins when the set is healthy. If a pod does not come back, the rotation stops"
            + " there, and the other members go on");
  }

  /**
   * Prints the notes before the first step.
   *
   * @throws Refusal if there is an obstacle
   */
  void check(Consumer<String> out) {
    if (!obstacles.isEmpty()) {
      throw new Refusal(
          "The rotation can't begin yet: " + obstacles.getFirst(),
          obstacles.size() == 1
              ? "The set stays as it is. Then run the same command again"
              : String.join("\n  ", obstacles.subList(1, obstacles.size())));
    }
    notes.forEach(it -> out.accept("Note: " + it));
  }
}

package io.setkeeper.operations;

import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.status.problem.LastingProblems;
import io.setkeeper.status.problem.ProblemText;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The loop that makes a {@link Change}: it reads the set, lets the change make a step, and begins
 * again. While it waits, it names what keeps a pod from starting.
 *
 * @param look reads the set
 * @param out receives a line for each event
 */
public record OldRunner(Supplier<ObservedSet> look, Pace pace, Consumer<String> out) {
  private static final String CONFLICT = "  an object has just changed; looking again";

  /**
   * Makes the change completely.
   *
   * @throws Refusal if the set does not get on, or if somebody takes the change back
   */
  public void run(Change change) throws InterruptedException {
    String said = "";
    Instant since = Instant.now();
    LastingProblems problems = new LastingProblems();
    int furthest = Integer.MIN_VALUE;
    while (true) {
      ObservedSet set = look.get();
      int progress = change.progress(set);
      if (progress < furthest) {
        throw Refusal.notHealthy(
            "Somebody else has changed the StatefulSet back, so this command stops",
            "That may be another call of setkeeper, or Argo CD or Flux. To go on all the same, end or suspend it, and run the same command again");
      }
      furthest = progress;
      Optional<String> what = proceed(change, set);
      if (what.isEmpty()) {
        return;
      }
      if (!what.get().equals(said)) {
        said = what.get();
        since = Instant.now();
        out.accept(said);
      } else if (Instant.now().isAfter(since.plus(pace.patience()))) {
        throw Refusal.notHealthy(standstill(set, said), change.remedy(set));
      }
      problems
          .report(set.status().problems(), Instant.now())
          .forEach(line -> out.accept("  " + line));
      Thread.sleep(pace.pause());
    }
  }

  private String standstill(ObservedSet set, String awaited) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "The set does not get on. For %d s: %s"
            .formatted(pace.patience().toSeconds(), awaited.strip()));
    ProblemText.of(set.status().problems()).forEach(problem -> lines.addAll(problem.lines()));
    return String.join("\n  ", lines);
  }

  /** Another client may change an object between a look and a step. Then the step is not made. */
  private static Optional<String> proceed(Change change, ObservedSet set)
      throws InterruptedException {
    try {
      return change.proceed(set);
    } catch (ApiRefusal e) {
      if (e.code() == HttpURLConnection.HTTP_CONFLICT) {
        return Optional.of(CONFLICT);
      }
      throw e;
    }
  }
}

package io.setkeeper.status.view;

import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.problem.LastingProblems;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The output of {@code up}: a line for each milestone. On a terminal the last line also shows what
 * the set waits for now, and for how long. Used by one thread.
 */
final class StartDisplay implements StatusOutput {
  private static final String CLEAR_LINE = "\r\u001b[K";
  private static final String NO_WRAP = "\u001b[?7l";
  private static final String WRAP = "\u001b[?7h";

  private final PrintWriter out;
  private final boolean terminal;
  private final Milestones milestones;
  private boolean waits;

  /**
   * A display for the process's output.
   *
   * @param set the replica set's name
   */
  public StartDisplay(String set, Environment environment, PrintWriter out) {
    this.out = out;
    this.terminal = environment.hasTerminal();
    this.milestones = new Milestones(StatusSnapshot.blank(set), Instant.now());
  }

  @Override
  public void show(StatusSnapshot now) {
    Instant at = Instant.now();
    end();
    milestones.after(now, at).forEach(out::println);
    if (terminal) {
      milestones
          .waiting(at)
          .ifPresent(what -> {
            out.print(NO_WRAP + what + WRAP);
            waits = true;
          });
    }
    out.flush();
  }

  @Override
  public void end() {
    if (waits) {
      out.print(CLEAR_LINE);
      out.flush();
      waits = false;
    }
  }

  /**
   * The lines that {@code up} prints about a replica set: one for each thing that has happened, and
   * one for each wait that lasts. A start goes through many states within a second or two, and
   * nobody needs to read them. Used by one thread.
   */
  static final class Milestones {
    private final LastingProblems problems = new LastingProblems();
    private StatusSnapshot last;
    private Wait wait;

    /** What the set waits for, and since when. */
    private record Wait(String what, Instant since, boolean reported) {}

    Milestones(StatusSnapshot before, Instant now) {
      this.last = before;
      this.wait = new Wait("", now, true);
    }

    /** Returns the lines that a new snapshot adds. */
    List<String> after(StatusSnapshot now, Instant at) {
      List<String> lines = new ArrayList<>();
      for (PodInfo pod : now.pods()) {
        pod(Changes.find(last, pod.name()), pod).ifPresent(lines::add);
      }
      last.pods().stream()
          .filter(pod -> Changes.find(now, pod.name()).isEmpty())
          .forEach(pod -> lines.add("pod/%s gone".formatted(pod.name())));
      now.status()
          .primary()
          .filter(primary -> !last.status().primary().equals(Optional.of(primary)))
          .ifPresent(primary -> lines.add(now.status().set() + ": " + primary + " is primary"));
      lines.addAll(Changes.health(last, now));
      waiting(now, at).ifPresent(lines::add);
      lines.addAll(
          now.wanted() == 0
              ? Changes.problems(last, now)
              : problems.report(now.status().problems(), at));
      last = now;
      return List.copyOf(lines);
    }

    /** Returns what the set waits for now, with the elapsed time; empty if it waits for nothing. */
    Optional<String> waiting(Instant at) {
      return wait.what().isEmpty()
          ? Optional.empty()
          : Optional.of(
              "%s: %s, %d s"
                  .formatted(
                      last.status().set(),
                      wait.what(),
                      Duration.between(wait.since(), at).toSeconds()));
    }

    private Optional<String> waiting(StatusSnapshot now, Instant at) {
      String what = now.status().healthy() ? "" : obstacle(now.status());
      if (!what.equals(wait.what())) {
        wait = new Wait(what, at, what.isEmpty());
      }
      if (wait.reported() || at.isBefore(wait.since().plus(LastingProblems.LASTING))) {
        return Optional.empty();
      }
      wait = new Wait(what, wait.since(), true);
      return Optional.of(now.status().set() + ": " + what);
    }

    private static String obstacle(SetStatus status) {
      return status.obstacle().isEmpty() ? "waiting for its pods" : status.obstacle();
    }

    private static Optional<String> pod(Optional<PodInfo> before, PodInfo now) {
      boolean restarted = now.restarts() > before.map(PodInfo::restarts).orElse(0);
      boolean becameReady = now.isReady() && before.filter(PodInfo::isReady).isEmpty();
      return restarted || becameReady ? Optional.of(Changes.line(now)) : Optional.empty();
    }
  }
}

package io.setkeeper.server.up;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.Plural;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.status.problem.LastingProblems;
import io.setkeeper.status.problem.ProblemReader;
import io.setkeeper.status.problem.SetObjects;
import io.setkeeper.status.view.Changes;
import io.setkeeper.status.view.HealthDeadline;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A StatefulSet whose pods form no replica set. It is as it should be once they are ready, and stay
 * so.
 */
record PlainSet(Kube kube, RuntimeTarget runtime, Ref ref, PrintWriter out) {
  private static final Duration PAUSE = Duration.ofMillis(150);

  /** A program that can't run is often ready for a moment before it ends. */
  private static final Duration STEADY = Duration.ofSeconds(5);

  /**
   * Waits until every pod is ready and stays so.
   *
   * @throws CommandException if a pod can't become ready, or if one is not ready in time
   */
  void untilReady(Duration timeout) throws InterruptedException {
    ProblemReader problems = new ProblemReader(kube, runtime, ref.namespace());
    HealthDeadline deadline = new HealthDeadline(ref + " is not ready", timeout);
    List<PodInfo> before = List.of();
    Instant since = Instant.now();
    LastingProblems lasting = new LastingProblems();
    while (true) {
      Optional<SetObjects> set = SetObjects.read(kube, ref.namespace(), ref.name());
      if (set.isEmpty()) {
        return; // somebody has deleted it
      }
      List<PodInfo> ready =
          set.get().pods().stream().map(PodInfo::of).filter(PodInfo::isReady).toList();
      if (!ready.equals(before)) {
        before = ready;
        since = Instant.now();
      }
      boolean complete = ready.size() >= set.get().replicas();
      if (complete && !Instant.now().isBefore(since.plus(STEADY))) {
        ready.forEach(pod -> out.println(Changes.line(pod)));
        out.printf("%s is ready: %s%n", ref, Plural.of(ready.size(), "pod"));
        return;
      }
      if (!complete) {
        List<Diagnostic> found = problems.of(set.get(), Instant.now());
        lasting.report(found, Instant.now()).forEach(out::println);
        deadline.check(
            found,
            "%d of %s are ready".formatted(ready.size(), Plural.of(set.get().replicas(), "pod")),
            "Wait longer: --timeout TIME");
      }
      // Once all pods are ready, the wait for them to stay so has no deadline.
      Thread.sleep(PAUSE);
    }
  }
}

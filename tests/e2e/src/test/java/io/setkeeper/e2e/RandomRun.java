package io.setkeeper.e2e;

import io.setkeeper.e2e.history.Anomaly;
import io.setkeeper.e2e.history.Checker;
import io.setkeeper.e2e.history.Event;
import io.setkeeper.e2e.history.FaultKind;
import io.setkeeper.e2e.history.History;
import io.setkeeper.e2e.history.Operation;
import io.setkeeper.e2e.history.Promises;
import io.setkeeper.e2e.history.Promises.Activity;
import io.setkeeper.e2e.history.Promises.Outage;
import io.setkeeper.e2e.history.Schedule;
import io.setkeeper.e2e.history.Schedule.Call;
import io.setkeeper.e2e.history.Schedule.Incident;
import io.setkeeper.e2e.history.Schedule.Round;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The rounds of a {@link Schedule} on the reference set, and the promises that they break.
 *
 * <p>A broken promise ends the run only if the set stays unhealthy or a command hangs, so one run
 * can find several.
 */
final class RandomRun {
  /** How often the owner repeats a command after the faults have ended. */
  private static final int REPETITIONS = 3;

  /** The time in which a warning must disappear once its cause has. */
  private static final Duration LIFE_OF_A_WARNING = Duration.ofMinutes(4);

  /** They can't refuse a second that {@code status} calls restorable. */
  private static final Set<Operation> MUST_RESTORE =
      Set.of(Operation.RESTORE_NEW_SET, Operation.RESTORE_COLLECTION);

  private static final int MOST_ANOMALIES = 20;
  private static final String WAIT = "setkeeper status -n shop --context prod --wait --timeout ";

  private final Schedule schedule;
  private final ReferenceSet shop;
  private final Terminal terminal;
  private final Faults faults;
  private final Evidence evidence;
  private final Recording recording;
  private final Owner owner;
  private final List<String> findings = new ArrayList<>();
  private final List<Instant> diskFailovers = new ArrayList<>();
  private final Set<String> reportedWarnings = new HashSet<>();
  private Set<String> previousWarnings = Set.of();
  private int rounds;
  private int stalls;

  RandomRun(
      Schedule schedule, ReferenceSet shop, Terminal terminal, Faults faults, Evidence evidence) {
    this.schedule = schedule;
    this.shop = shop;
    this.terminal = terminal;
    this.faults = faults;
    this.evidence = evidence;
    recording = faults.recording();
    owner = new Owner(shop, recording);
  }

  /** Begins rounds for this time, restores a random second, and returns the broken promises. */
  List<String> play(Duration length) throws Exception {
    Instant start = Instant.now();
    recording.awaitWrites();
    Warnings warnings = warnings();
    do {
      warnings = play(schedule.next(), warnings);
    } while (Instant.now().isBefore(start.plus(length)));
    Duration played = Duration.between(start, Instant.now());

    var _ = awaitTheEndOf(warnings.untrue().keySet());
    var _ = play(schedule.last(), warnings);

    History history = recording.finish();
    List<Anomaly> anomalies = Checker.check(history);
    anomalies.stream().limit(MOST_ANOMALIES).forEach(it -> findings.add(it.toString()));
    history.gaps().forEach(it -> findings.add("the run has " + it));
    note(
        "Figures: %d min, %d rounds: %s, longest stall without an excuse %d ms, %d anomalies"
            .formatted(
                played.toMinutes(),
                rounds,
                history.summary(),
                history.stalls().mapToLong(it -> it.length().toMillis()).max().orElse(0),
                anomalies.size()));
    return findings;
  }

  /** Returns the warnings after the round. */
  private Warnings play(Round round, Warnings before) throws Exception {
    rounds++;
    note("Round %d: %s".formatted(rounds, round));
    long start = System.currentTimeMillis();
    Map<Job, Call> jobs = new LinkedHashMap<>();
    for (Call call : round.calls()) {
      String name = "%s-%d".formatted(call.operation(), rounds * 10 + jobs.size());
      List<Job.Step> steps = owner.steps(call.operation(), call.pick());
      jobs.put(new Job(name, steps, shop, terminal, recording), call);
    }
    List<Outage> outages = overlap(jobs, round.incidents());
    finish(jobs, start);
    awaitHealthy();

    excuse(jobs, outages, before);
    judgeStalls(start);
    if (!jobs.isEmpty()) {
      applyAgain();
    }
    return judgeWarnings();
  }

  /** Runs the first attempts beside the faults. */
  private List<Outage> overlap(Map<Job, Call> jobs, List<Incident> incidents)
      throws InterruptedException, ExecutionException {
    List<Callable<Optional<Outage>>> tasks = new ArrayList<>();
    incidents.forEach(it -> tasks.add(() -> Optional.of(faults.play(it))));
    jobs.forEach((job, call) ->
        tasks.add(() -> {
          Thread.sleep(call.start());
          job.advance(call.kill());
          return Optional.empty();
        }));
    List<Outage> outages = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Optional<Outage>> task : threads.invokeAll(tasks)) {
        task.get().ifPresent(outages::add);
      }
    }
    return outages;
  }

  /**
   * Repeats the commands that have failed, one at a time. One may have to wait for the other, or
   * for a healthy set, so a refusal counts only at the end.
   */
  private void finish(Map<Job, Call> jobs, long start) throws IOException, InterruptedException {
    for (int i = 0; i < REPETITIONS; i++) {
      for (Job job : jobs.keySet().stream().filter(it -> !it.isFinished()).toList()) {
        if (i > 0) {
          var _ = terminal.run(WAIT + "2m");
        }
        job.advance(Optional.empty());
      }
    }
    for (Map.Entry<Job, Call> entry : jobs.entrySet()) {
      Job job = entry.getKey();
      Operation operation = entry.getValue().operation();
      boolean mayBeRefused = !MUST_RESTORE.contains(operation) || job.wasKilled();
      if (!job.isFinished() && !(mayBeRefused && job.isRefused())) {
        report(job.failure());
        continue;
      }
      recording.add(
          new Event.Done(start, System.currentTimeMillis(), operation, !job.isFinished()));
    }
  }

  private void awaitHealthy() {
    shop.awaitRollouts();
    terminal.type(WAIT + "10m");
    recording.awaitWrites();
  }

  private void excuse(Map<Job, Call> jobs, List<Outage> outages, Warnings before)
      throws IOException {
    long now = System.currentTimeMillis();
    List<Activity> activities = new ArrayList<>();
    for (Map.Entry<Job, Call> entry : jobs.entrySet()) {
      entry.getKey().activity(entry.getValue().operation(), now).ifPresent(activities::add);
    }
    Promises promises = new Promises(before.singlePoints(), before.dataVoters(), diskFailovers());
    for (Event.Excuse excuse : promises.excuses(activities, outages)) {
      note("Writes may have stopped: " + excuse.why());
      // The set is healthy, so no excuse extends into the next round.
      recording.add(new Event.Excuse(excuse.start(), Math.min(excuse.end(), now), excuse.why()));
    }
    if (outages.stream().anyMatch(it -> it.kind() == FaultKind.STALLED_DISK && it.hitPrimary())) {
      diskFailovers.add(Instant.now());
    }
  }

  private void judgeStalls(long start) {
    History history = recording.history();
    history
        .stalls()
        .filter(it -> it.next().end() > start)
        .map(History.Stall::length)
        .max(Comparator.naturalOrder())
        .ifPresent(it -> note("Longest stall without an excuse: %d ms".formatted(it.toMillis())));
    // The checker reports them at the end. The set's state is saved now.
    List<Anomaly> stopped = Checker.stoppedWrites(history);
    if (stopped.size() > stalls) {
      stalls = stopped.size();
      note("Broken promise: " + stopped.getLast());
      evidence.saveState("round-" + rounds);
    }
  }

  private int diskFailovers() {
    Instant hourAgo = Instant.now().minus(Duration.ofHours(1));
    return (int) diskFailovers.stream().filter(hourAgo::isBefore).count();
  }

  /** The manifests are in Git, and can be applied at any time. */
  private void applyAgain() {
    List<String> declared = shop.declared();
    var applied = terminal.run("kubectl apply -f shop");
    if (applied.exitCode() != 0 || !shop.declared().equals(declared)) {
      report("the manifests differ from the set: " + applied.all());
      awaitHealthy();
    }
  }

  /** The run stops only for a warning that is there for the second time, and waits for its end. */
  private Warnings judgeWarnings() {
    Warnings now = warnings();
    Set<String> kept = new HashSet<>(now.untrue().keySet());
    kept.retainAll(previousWarnings);
    Warnings last = kept.isEmpty() ? now : awaitTheEndOf(kept);
    Map<String, String> untrue = last.untrue();
    untrue.values().forEach(it -> note("Warning: " + it));
    previousWarnings = untrue.keySet();
    return last;
  }

  private Warnings awaitTheEndOf(Set<String> codes) {
    try {
      return TestSet.patiently("the end of " + codes)
          .atMost(LIFE_OF_A_WARNING)
          .pollInterval(Duration.ofSeconds(5))
          .until(this::warnings, it -> remaining(it, codes).isEmpty());
    } catch (ConditionTimeoutException e) {
      Warnings last = warnings();
      Map<String, String> kept = remaining(last, codes);
      kept.values().forEach(it -> report("status keeps showing: " + it));
      reportedWarnings.addAll(kept.keySet());
      return last;
    }
  }

  private Map<String, String> remaining(Warnings warnings, Set<String> codes) {
    Map<String, String> untrue = warnings.untrue();
    untrue.keySet().removeIf(it -> !codes.contains(it) || reportedWarnings.contains(it));
    return untrue;
  }

  private Warnings warnings() {
    return new Warnings(shop.members(), schedule.shape(), Status.of(shop.members().clusterCli()));
  }

  private void report(String finding) {
    findings.add("round %d: %s".formatted(rounds, finding));
    note("Broken promise: " + finding);
    evidence.saveState("round-" + rounds);
  }

  private void note(String line) {
    evidence.journal().note(line);
  }
}

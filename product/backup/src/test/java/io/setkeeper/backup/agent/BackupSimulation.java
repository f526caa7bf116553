package io.setkeeper.backup.agent;

import io.setkeeper.backup.agent.SimulatedBucket.State;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.mongodb.backup.BackupCheckpoint;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.SidecarPaths;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.BackupFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backup processes of three pods during an hour of faults, in virtual time. A quiet period
 * follows. In one run of four, an intruder then deletes the base backups during one more fault.
 */
final class BackupSimulation {
  private static final Logger LOG = LoggerFactory.getLogger(BackupSimulation.class);
  private static final Instant START = Instant.parse("2026-12-17T03:00:00Z");
  private static final Duration FAULTS = Duration.ofMinutes(60);
  private static final Duration QUIET = Duration.ofMinutes(15);
  private static final Duration SHORT_RETENTION = Duration.ofMinutes(15);
  private static final Duration LONG_RETENTION = Duration.ofMinutes(35);
  private static final int PODS = 3;

  enum Invariant {
    /**
     * A second that was offered stays restorable within the period. No other is offered for long.
     */
    OFFERED_SECONDS_CAN_BE_RESTORED,
    /** No loss is reported without an intruder, or again after its acknowledgement. */
    NO_FALSE_LOSS,
    A_LOSS_IS_REPORTED,
    /** In the end, one process reports, with a recent base backup and archive. */
    BACKUPS_CONTINUE,
    NO_UNEXPECTED_ERROR
  }

  /** A fault in the product's wiring, and the invariant that must find it. */
  enum Mutant {
    DELETES_TOO_EARLY(Invariant.OFFERED_SECONDS_CAN_BE_RESTORED),
    DELETES_WITHOUT_A_CHECKPOINT(Invariant.NO_FALSE_LOSS),
    FORGETS_THE_CHECKPOINT(Invariant.A_LOSS_IS_REPORTED),
    NEVER_LEAVES_THE_DUTY(Invariant.BACKUPS_CONTINUE);

    final Invariant foundBy;

    Mutant(Invariant foundBy) {
      this.foundBy = foundBy;
    }
  }

  record Violation(Invariant invariant, String details) {}

  private enum Fault {
    OTHER_POD_CHOSEN,
    RESTART,
    ROLLOUT_WITH_ANOTHER_RETENTION,
    SILENT_MONGOD,
    BUCKET,
    API_SERVER,
    REQUEST,
    STOPPED_SET
  }

  private final Random random;
  private final Optional<Mutant> mutant;
  private final Path directory;
  private final VirtualTime time = new VirtualTime(START, this::crashed);
  private final SimulatedBucket bucket;
  private final List<SimulatedProcess> processes = new ArrayList<>();
  private final Set<Integer> silent = new HashSet<>();
  private final Set<Integer> restarting = new HashSet<>();
  private final Set<Integer> down = new HashSet<>();
  private final Set<Integer> everChosen = new HashSet<>();
  private Optional<Violation> violation = Optional.empty();
  private Optional<Instant> request = Optional.empty();
  private Optional<Instant> acknowledged = Optional.empty();
  private List<Window> offered = List.of();
  private Duration retention;
  private Duration shortestRetention;
  private String checkpoint = "";
  private int preferred = PODS - 1;
  private boolean isApiDown;
  private boolean hasFaults = true;
  private boolean hadIntruder;
  private boolean isRunning = true;

  /**
   * @param directory an empty directory
   */
  BackupSimulation(long seed, Optional<Mutant> mutant, Path directory) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.mutant = mutant;
    this.directory = directory;
    bucket = new SimulatedBucket(time, random);
    retention = random.nextBoolean() ? SHORT_RETENTION : LONG_RETENTION;
    shortestRetention = retention;
  }

  /** Returns the first violation. */
  Optional<Violation> run() {
    for (int ordinal = 0; ordinal < PODS; ordinal++) {
      processes.add(start(ordinal));
    }
    bucket.beforeDeletion(this::disturbSometimes);
    time.start(() -> hasFaults, this::disturbAgainAndAgain);
    watch(FAULTS);
    hasFaults = false;
    watch(QUIET);
    if (violation.isEmpty() && random.nextInt(4) == 0) {
      time.start(() -> isRunning, this::intrude);
      watch(QUIET);
    }
    checkTheEnd();
    isRunning = false;
    processes.forEach(SimulatedProcess::kill);
    time.awaitEnd();
    return violation;
  }

  private SimulatedProcess start(int ordinal) {
    Retention kept = new Retention(retention, 0, 0, 0);
    return new SimulatedProcess(this, ordinal, kept, directory.resolve("failures-" + ordinal));
  }

  private void intrude() {
    note("An intruder deletes the base backups");
    hadIntruder = true;
    bucket.loseBaseBackups();
    play(random.nextBoolean() ? Fault.STOPPED_SET : anyFault());
  }

  private void disturbAgainAndAgain() {
    while (true) {
      time.sleep(upTo(Duration.ofMinutes(6)));
      time.start(() -> isRunning, () -> play(anyFault()));
    }
  }

  /** Races are likeliest while something is deleted. */
  private void disturbSometimes() {
    if (hasFaults && random.nextInt(3) == 0) {
      time.start(() -> isRunning, () -> play(anyFault()));
    }
  }

  private Fault anyFault() {
    return anyOf(Fault.values());
  }

  private <T> T anyOf(T[] choices) {
    return choices[random.nextInt(choices.length)];
  }

  private void play(Fault fault) {
    int pod = random.nextBoolean() ? preferred : random.nextInt(PODS);
    note("%s at pod %d".formatted(fault, pod));
    switch (fault) {
      case OTHER_POD_CHOSEN -> preferred = (preferred + 1 + random.nextInt(PODS - 1)) % PODS;
      case RESTART -> restart(List.of(pod));
      case STOPPED_SET -> restart(List.of(0, 1, 2));
      case ROLLOUT_WITH_ANOTHER_RETENTION -> {
        retention = retention.equals(SHORT_RETENTION) ? LONG_RETENTION : SHORT_RETENTION;
        shortestRetention = SHORT_RETENTION;
        List.of(2, 1, 0).forEach(it -> restart(List.of(it)));
      }
      case SILENT_MONGOD -> {
        silent.add(pod);
        time.sleep(upTo(Duration.ofMinutes(3)));
        silent.remove(pod);
      }
      case BUCKET -> {
        bucket.set(anyOf(State.values()));
        time.sleep(upTo(Duration.ofMinutes(5)));
        bucket.set(State.WORKS);
      }
      case API_SERVER -> {
        isApiDown = true;
        time.sleep(upTo(Duration.ofMinutes(3)));
        isApiDown = false;
      }
      case REQUEST -> request = Optional.of(time.instant());
    }
  }

  /** Half of the restarts are graceful. */
  private void restart(List<Integer> pods) {
    List<Integer> stopped = pods.stream().filter(restarting::add).toList();
    boolean isGraceful = random.nextBoolean();
    for (int pod : stopped) {
      time.start(() -> isRunning, () -> stop(pod, isGraceful, pods.size() == PODS));
    }
    while (!down.containsAll(stopped)) {
      time.sleep(Duration.ofSeconds(1));
    }
    time.sleep(upTo(Duration.ofMinutes(1)));
    stopped.forEach(it -> processes.set(it, start(it)));
    stopped.forEach(down::remove);
    stopped.forEach(restarting::remove);
  }

  private void stop(int pod, boolean isGraceful, boolean withWholeSet) throws InterruptedException {
    if (isGraceful) {
      processes.get(pod).terminate(withWholeSet);
    } else {
      processes.get(pod).kill();
    }
    down.add(pod);
  }

  private void watch(Duration length) {
    Instant end = time.instant().plus(length);
    while (violation.isEmpty() && time.instant().isBefore(end)) {
      time.sleep(Duration.ofSeconds(10));
      if (!hadIntruder) {
        checkReports();
      } else if (acknowledged.isEmpty()) {
        acknowledged =
            BackupCheckpoint.parse(checkpoint)
                .flatMap(BackupCheckpoint::loss)
                .map(BackupLoss::noticed);
      }
    }
  }

  private Stream<BackupReport> reports() {
    return processes.stream().flatMap(it -> it.lastReport().stream());
  }

  private void checkReports() {
    reports().flatMap(it -> it.loss().stream()).forEach(it -> violate(Invariant.NO_FALSE_LOSS, it));
    offered =
        Window.merged(
            Stream.concat(offered.stream(), reports().flatMap(it -> it.windows().stream()))
                .toList());
    Window expired = new Window(0, time.instant().minus(shortestRetention).getEpochSecond());
    checkRestorable(Window.without(offered, List.of(expired)));
  }

  private void checkRestorable(List<Window> seconds) {
    List<Window> missing = Window.without(seconds, bucket.restorable());
    if (!missing.isEmpty()) {
      violate(Invariant.OFFERED_SECONDS_CAN_BE_RESTORED, missing);
    }
  }

  private void checkTheEnd() {
    List<BackupReport> all = reports().toList();
    if (all.size() != 1) {
      violate(Invariant.BACKUPS_CONTINUE, all.size() + " processes report");
      return;
    }
    BackupReport report = all.getFirst();
    if (hadIntruder && acknowledged.isEmpty()) {
      violate(Invariant.A_LOSS_IS_REPORTED, report);
    }
    report.loss().ifPresent(it -> violate(Invariant.NO_FALSE_LOSS, it));
    checkRestorable(report.windows());
    long recently = time.instant().minus(Duration.ofMinutes(3)).getEpochSecond();
    long lastBackup = time.instant().minus(Duration.ofMinutes(25)).getEpochSecond();
    if (report.window().filter(it -> it.to() > recently).isEmpty()
        || bucket.lastBaseBackup() < lastBackup) {
      violate(Invariant.BACKUPS_CONTINUE, report);
    }
  }

  private void crashed(Throwable error) {
    LOG.error("A task has crashed", error);
    violate(Invariant.NO_UNEXPECTED_ERROR, error);
  }

  private void violate(Invariant invariant, Object details) {
    if (violation.isEmpty()) {
      violation = Optional.of(new Violation(invariant, time.instant() + ": " + details));
    }
  }

  private void note(String event) {
    LOG.info("{} {}", time.instant(), event);
  }

  /** The sidecar's answer, which it can fail to give before or after it has used the Lease. */
  String sidecar(int ordinal, String path, String text) {
    if (!path.equals(SidecarPaths.CHECKPOINT)) {
      return acknowledged.map(Instant::toString).orElse("");
    }
    askTheApiServer();
    checkpoint = text.isEmpty() ? checkpoint : text;
    LOG.debug(
        "{} Pod {} {} {}",
        time.instant(),
        ordinal,
        text.isEmpty() ? "reads" : "stores",
        checkpoint);
    String answer = has(Mutant.FORGETS_THE_CHECKPOINT) && text.isEmpty() ? "" : checkpoint;
    askTheApiServer();
    return answer;
  }

  private void askTheApiServer() {
    time.sleep(upTo(Duration.ofMillis(random.nextInt(20) == 0 ? 5_000 : 100)));
    if (isApiDown) {
      throw new BackupFailure("the sidecar can't use the set's Lease");
    }
  }

  /** Whether a pod's member is the first available one, beginning with the preferred one. */
  boolean isChosen(int ordinal) {
    int chosen = preferred;
    for (int i = 0; i < PODS && (down.contains(chosen) || silent.contains(chosen)); i++) {
      chosen = (chosen + 1) % PODS;
    }
    everChosen.add(chosen);
    return ordinal == chosen || (has(Mutant.NEVER_LEAVES_THE_DUTY) && everChosen.contains(ordinal));
  }

  boolean isSilent(int ordinal) {
    return silent.contains(ordinal);
  }

  /** Whether mongod can't open a new base backup. */
  boolean failsToOpen() {
    return hasFaults && random.nextInt(6) == 0;
  }

  Optional<Instant> request() {
    return request;
  }

  boolean has(Mutant wanted) {
    return mutant.equals(Optional.of(wanted));
  }

  Duration upTo(Duration longest) {
    return Duration.ofMillis(random.nextLong(longest.toMillis()));
  }

  VirtualTime time() {
    return time;
  }

  SimulatedBucket bucket() {
    return bucket;
  }
}

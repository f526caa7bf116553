package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.e2e.history.FaultKind;
import io.setkeeper.e2e.history.Promises.Outage;
import io.setkeeper.e2e.history.Schedule.Incident;
import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.Signals;
import io.setkeeper.fixture.TestSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The faults of a schedule, done to the reference set on the {@link Nodes}. They need no
 * port-forward, which would hang if its node is cut off.
 */
record Faults(Nodes nodes, TestSet set, Bucket bucket, Recording recording) {
  private static final String API_SERVER = "kube-apiserver";

  /** A fault that is in effect. */
  private record Begun(Pod victim, Set<String> victims, boolean hitsPrimary, Runnable repair) {}

  /** Plays a fault from its start to its repair. */
  Outage play(Incident incident) throws InterruptedException {
    Thread.sleep(incident.start());
    // An operation or another fault may have stopped the victim, or the API server.
    Begun begun =
        TestSet.patiently("a victim of " + incident.kind())
            .pollDelay(Duration.ZERO)
            .until(() -> tryToBegin(incident), Optional::isPresent)
            .orElseThrow();
    String what = incident.kind() + target(incident.kind(), begun.victim());
    long from = recording.fault("%s; the primary was %s".formatted(what, recording.primary()));
    try {
      Thread.sleep(incident.length());
    } finally {
      begun.repair().run();
    }
    recording.repair(what);
    return new Outage(
        incident.kind(), begun.victims(), begun.hitsPrimary(), from, System.currentTimeMillis());
  }

  private Optional<Begun> tryToBegin(Incident incident) {
    List<Pod> running = running();
    if (running.isEmpty()) {
      return Optional.empty();
    }
    Pod victim = victim(incident, running);
    boolean hitsPrimary = name(victim).equals(recording.primary());
    Set<String> victims =
        switch (incident.kind().reach()) {
          case NO_MEMBER -> Set.of();
          case MEMBER -> Set.of(name(victim));
          case NODE ->
              running.stream()
                  .filter(it -> nodes.nodeOf(it).equals(nodes.nodeOf(victim)))
                  .map(Faults::name)
                  .collect(Collectors.toSet());
        };
    return begin(incident.kind(), victim).map(it -> new Begun(victim, victims, hitsPrimary, it));
  }

  private List<Pod> running() {
    return set.pods().stream()
        .filter(it -> it.getStatus().getPhase().equals("Running") && !it.isMarkedForDeletion())
        .toList();
  }

  private Pod victim(Incident incident, List<Pod> running) {
    String primary = recording.primary();
    List<Pod> fitting =
        running.stream().filter(it -> name(it).equals(primary) == incident.hitsPrimary()).toList();
    List<Pod> candidates = fitting.isEmpty() ? running : fitting;
    return candidates.get(incident.pick() % candidates.size());
  }

  private String target(FaultKind kind, Pod victim) {
    return kind == FaultKind.API_SERVER_DOWN || kind == FaultKind.BUCKET_DOWN
        ? ""
        : " at %s on %s".formatted(name(victim), nodes.nodeOf(victim));
  }

  /** Returns the repair, or empty if the victim lacks the process or the volume now. */
  private Optional<Runnable> begin(FaultKind kind, Pod victim) {
    return switch (kind) {
      case KILLED_MONGOD -> signal(victim, "mongo", "KILL");
      case FROZEN_MONGOD -> signal(victim, "mongo", "STOP");
      case KILLED_SIDECAR -> signal(victim, "setkeeper", "KILL");
      case KILLED_BACKUP_PROCESS -> signal(victim, "backup", "KILL");
      case DELETED_POD -> {
        set.delete(name(victim));
        yield Optional.of(() -> {});
      }
      case STALLED_DISK -> disk(() -> DiskFault.stall(set, List.of(name(victim))));
      case SLOW_DISK -> disk(() -> DiskFault.slow(set, List.of(name(victim))));
      case NODE_OFF -> {
        // A process that waits for a stalled disk would survive.
        DiskFault.heal(set);
        nodes.switchOff(nodes.nodeOf(victim));
        yield Optional.of(() -> nodes.switchOn(nodes.nodeOf(victim)));
      }
      case NODE_CUT_FROM_ALL -> cut(victim, Nodes.Cut.ALL);
      case NODE_CUT_FROM_NODES -> cut(victim, Nodes.Cut.NODES);
      case NODE_CUT_OUTGOING -> cut(victim, Nodes.Cut.OUTGOING);
      case NODE_CUT_INCOMING -> cut(victim, Nodes.Cut.INCOMING);
      case NODE_CUT_FROM_API_SERVER -> cut(victim, Nodes.Cut.API_SERVER);
      case API_SERVER_DOWN -> {
        Node node = set.target().node().orElseThrow();
        node.stop(API_SERVER);
        yield Optional.of(() -> node.start(API_SERVER));
      }
      case BUCKET_DOWN -> {
        bucket.setAvailable(false);
        yield Optional.of(() -> bucket.setAvailable(true));
      }
    };
  }

  /** A process that was killed meanwhile ignores the repair. */
  private static Optional<Runnable> signal(Pod pod, String container, String signal) {
    return ContainerProcess.find(pod, container)
        .findFirst()
        .filter(it -> Signals.sendIfAlive(signal, it.pid()).exitCode() == 0)
        .map(it -> () -> Signals.sendIfAlive("CONT", it.pid()));
  }

  private Optional<Runnable> disk(Supplier<DiskFault> fault) {
    try {
      return Optional.of(fault.get()::close);
    } catch (AssertionError hasNoVolume) {
      recording.journal().note(hasNoVolume.toString());
      return Optional.empty();
    }
  }

  private Optional<Runnable> cut(Pod pod, Nodes.Cut cut) {
    nodes.cut(nodes.nodeOf(pod), cut);
    return Optional.of(() -> nodes.heal(nodes.nodeOf(pod)));
  }

  private static String name(Pod pod) {
    return pod.getMetadata().getName();
  }
}

package io.setkeeper.server.control;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.system.Signals;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The faults that a test or a person gives the pods of a set in a sandbox. Each throws a {@link
 * CommandException} if the set has no such pod.
 */
public final class Faults {
  private final Supplier<Kube> kube;
  private final MongoSet set;

  /** A handle knows when its process has ended, so no other process with its id gets a signal. */
  private final Map<String, List<ProcessHandle>> frozen = new ConcurrentHashMap<>();

  public Faults(Supplier<Kube> kube, MongoSet set) {
    this.kube = kube;
    this.set = set;
  }

  /** Ends a pod's mongod with SIGKILL, so that it hands nothing over. The node starts it again. */
  public void crash(String pod) {
    require(pod).containers().stream()
        .filter(container -> container.name().equals(set.container()))
        .flatMap(Faults::process)
        .findFirst()
        .orElseThrow(() ->
            new CommandException(
                "The mongod of %s is not running".formatted(pod), "Wait until it has started"))
        .destroyForcibly();
    thaw(pod);
  }

  /**
   * Kills the processes of a pod, and deletes it. They are stopped first: a deletion begins with
   * SIGTERM, on which a primary steps down.
   */
  public void kill(String pod) {
    freeze(pod);
    try {
      kube.get().deleteNow(ref(pod));
    } finally {
      Objects.requireNonNullElse(frozen.remove(pod), List.<ProcessHandle>of())
          .forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Deletes a pod with its grace period. */
  public void restart(String pod) {
    thaw(pod);
    kube.get().delete(ref(pod));
  }

  /** Stops every process of a pod. Its connections stay open, and get no answer. */
  public void freeze(String pod) {
    List<ProcessHandle> processes =
        require(pod).containers().stream().flatMap(Faults::process).toList();
    frozen.put(pod, processes);
    signal("STOP", processes);
  }

  /** Resumes a frozen pod. */
  public void thaw(String pod) {
    signal("CONT", Objects.requireNonNullElse(frozen.remove(pod), List.of()));
  }

  public void thawAll() {
    frozen.keySet().forEach(this::thaw);
  }

  /** The pods that still have a frozen process. */
  public List<String> frozen() {
    frozen.values().removeIf(processes -> processes.stream().noneMatch(ProcessHandle::isAlive));
    return frozen.keySet().stream().sorted().toList();
  }

  private static Stream<ProcessHandle> process(PodInfo.Container container) {
    return container.pid().stream().boxed().flatMap(pid -> ProcessHandle.of(pid).stream());
  }

  private static void signal(String name, List<ProcessHandle> processes) {
    processes.stream().filter(ProcessHandle::isAlive).forEach(it -> Signals.send(name, it.pid()));
  }

  private Ref ref(String pod) {
    return Ref.to(Kind.POD, set.namespace(), require(pod).name());
  }

  private PodInfo require(String pod) {
    List<PodInfo> pods =
        set.pods(kube.get()).stream().map(PodInfo::of).sorted(PodInfo.BY_ORDINAL).toList();
    return pods.stream()
        .filter(it -> it.name().equals(pod))
        .findFirst()
        .orElseThrow(() ->
            new CommandException(
                "The replica set has no member '%s'".formatted(pod),
                "It has: " + String.join(", ", pods.stream().map(PodInfo::name).toList())));
  }
}

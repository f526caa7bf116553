package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.Signals;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The process of a container, as the machine of {@code e2e/cluster} sees it. */
record ContainerProcess(long pid) {
  /** The main process of a container that must run. */
  static ContainerProcess of(Pod pod, String name) {
    List<ContainerProcess> found = find(pod, name).toList();
    assertThat(found).as("the main processes of the container %s", name).hasSize(1);
    return found.getFirst();
  }

  /**
   * Finds the main process by its cgroup, whose name is the ID of the container. A probe that runs
   * there has another ID than 1 in the container.
   */
  static Stream<ContainerProcess> find(Pod pod, String name) {
    return Containers.statuses(pod)
        .filter(status -> status.getName().equals(name) && status.getContainerID() != null)
        .map(status -> status.getContainerID().replaceFirst("^containerd://", ""))
        .flatMap(id -> all().filter(process -> process.read("cgroup").contains(id)))
        .filter(ContainerProcess::isMain);
  }

  /** All processes of a pod. */
  static Stream<ContainerProcess> allIn(Pod pod) {
    return all().filter(process -> process.isIn(pod));
  }

  private static Stream<ContainerProcess> all() {
    return ProcessHandle.allProcesses().map(process -> new ContainerProcess(process.pid()));
  }

  /** Whether it is the first process of its container. runc is there only before that starts. */
  boolean isMain() {
    return read("status").matches("(?s).*\nNSpid:[^\n]*\t1\n.*")
        && !read("comm").startsWith("runc");
  }

  boolean isIn(Pod pod) {
    return read("cgroup").contains(pod.getMetadata().getUid());
  }

  /** The name of its binary; empty if the process has exited. */
  String program() {
    return read("cmdline").replaceFirst("(?s)\0.*", "").replaceFirst(".*/", "");
  }

  Optional<ContainerProcess> parent() {
    return ProcessHandle.of(pid)
        .flatMap(ProcessHandle::parent)
        .map(it -> new ContainerProcess(it.pid()));
  }

  /** The value of an argument {@code NAME=VALUE}. */
  Optional<String> option(String name) {
    return Stream.of(read("cmdline").split("\0", -1))
        .filter(it -> it.startsWith(name + "="))
        .map(it -> it.substring(name.length() + 1))
        .findFirst();
  }

  /** Sends a signal, such as {@code STOP}. */
  void signal(String name) {
    Signals.send(name, pid);
  }

  /** Suspends the process, and waits until its last thread has returned from its system call. */
  void suspend() {
    signal("STOP");
    TestSet.patiently("the process is suspended").until(this::isSuspended);
  }

  private boolean isSuspended() throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc", "" + pid, "task"))) {
      return threads
          .map(thread -> read("task/" + thread.getFileName() + "/status"))
          .allMatch(status -> status.isEmpty() || status.contains("(stopped)"));
    }
  }

  /** A file of the container. */
  Path file(String path) {
    return Path.of("/proc", "" + pid, "root", path);
  }

  long residentKiB() {
    return Long.parseLong(read("status").replaceFirst("(?s).*VmRSS:\\s*(\\d+).*", "$1"));
  }

  /** Stops all threads for a time. One shell sends both signals, so that the time is kept. */
  void pause(Duration time) {
    String script = "kill -STOP $0 && { sleep $1; grep State: /proc/$0/status; kill -CONT $0; }";
    String state = Run.ok(List.of("sh", "-c", script, "" + pid, "" + time.toMillis() / 1000.0));
    assertThat(state).contains("stopped");
  }

  /** A file of the process in {@code /proc}; empty if the process has exited. */
  String read(String file) {
    try {
      return Files.readString(Path.of("/proc", "" + pid, file));
    } catch (IOException hasEnded) {
      return "";
    }
  }
}

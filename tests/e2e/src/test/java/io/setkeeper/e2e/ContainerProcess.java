package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The process of a container, as the machine of {@code e2e/cluster} sees it. */
record ContainerProcess(long pid) {
  private static final Path CGROUPS = Path.of("/sys/fs/cgroup");
  private static final boolean IS_CGROUP_V2 = Files.exists(CGROUPS.resolve("cgroup.controllers"));

  /** Finds the process by its cgroup, whose name is the ID of the container. */
  static ContainerProcess of(Pod pod, String name) {
    String container =
        Containers.statuses(pod)
            .filter(status -> status.getName().equals(name))
            .map(status -> status.getContainerID().replaceFirst("^containerd://", ""))
            .findFirst()
            .orElseThrow();
    List<ContainerProcess> found =
        ProcessHandle.allProcesses()
            .map(process -> new ContainerProcess(process.pid()))
            .filter(process -> process.read("cgroup").contains(container))
            .toList();
    assertThat(found).as("the processes of the container %s", container).hasSize(1);
    return found.getFirst();
  }

  /** Sends a signal, such as {@code STOP}. */
  void signal(String name) {
    Run.ok(List.of("kill", "-" + name, "" + pid));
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

  /** Lets the kernel delay the container's writes to each disk, to this number in a second. */
  void limitWrites(int perSecond) throws IOException {
    limit(IS_CGROUP_V2 ? "wiops=" + perSecond : "" + perSecond);
  }

  void unlimitWrites() throws IOException {
    limit(IS_CGROUP_V2 ? "wiops=max" : "0");
  }

  private void limit(String value) throws IOException {
    Path file = cgroup().resolve(IS_CGROUP_V2 ? "io.max" : "blkio.throttle.write_iops_device");
    try (Stream<Path> devices = Files.list(Path.of("/sys/block"))) {
      for (Path disk : devices.filter(it -> Files.exists(it.resolve("device"))).toList()) {
        Files.writeString(file, Files.readString(disk.resolve("dev")).strip() + " " + value);
      }
    }
  }

  /** Returns the number of writes to disks that the kernel has counted for the container. */
  long writes() throws IOException {
    Path file = cgroup().resolve(IS_CGROUP_V2 ? "io.stat" : "blkio.throttle.io_serviced");
    return Pattern.compile(" (?:wios=|Write )([0-9]+)")
        .matcher(Files.readString(file))
        .results()
        .mapToLong(count -> Long.parseLong(count.group(1)))
        .sum();
  }

  private Path cgroup() {
    String controller = IS_CGROUP_V2 ? "" : "blkio";
    String cgroups = read("cgroup");
    Matcher line = Pattern.compile("(?m)^[0-9]+:" + controller + ":/(.+)$").matcher(cgroups);
    assertThat(line.find()).as("a cgroup for I/O in %s", cgroups).isTrue();
    return CGROUPS.resolve(controller).resolve(line.group(1));
  }

  private String read(String file) {
    try {
      return Files.readString(Path.of("/proc", "" + pid, file));
    } catch (IOException hasEnded) {
      return "";
    }
  }
}

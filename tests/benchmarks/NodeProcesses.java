import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** The processes in the containers of {@code e2e/cluster}, which run on this machine. */
final class NodeProcesses {
  private NodeProcesses() {}

  /** The ids of the processes of a container, by its ID in the status of its pod. */
  static List<Long> of(String containerId) throws IOException {
    String id = containerId.replaceFirst(".*://", "");
    List<Long> found = new ArrayList<>();
    try (Stream<Path> all = Files.list(Path.of("/proc"))) {
      for (Path process : all.filter(p -> p.getFileName().toString().matches("[0-9]+")).toList()) {
        if (read(process.resolve("cgroup")).contains(id)) {
          found.add(Long.parseLong(process.getFileName().toString()));
        }
      }
    }
    return found;
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException ended) {
      return "";
    }
  }

  /** Sends SIGKILL. */
  static void kill(long process) {
    ProcessHandle.of(process).orElseThrow().destroyForcibly();
  }

  /** The processor time since the start, of all threads. */
  static double cpuMillis(long process) {
    return ProcessHandle.of(process)
        .flatMap(handle -> handle.info().totalCpuDuration())
        .orElseThrow(() -> new IllegalStateException("process " + process + " has ended"))
        .toMillis();
  }

  /** The processor time of the children that have ended. */
  static double cpuMillisOfChildren(long process) {
    return statMillis(process, 16, 17);
  }

  /** The sum of both; 0 if the process has ended. */
  static double cpuMillisWithChildren(long process) {
    return statMillis(process, 14, 17);
  }

  /** The sum of a range of fields, numbered as in proc_pid_stat(5). */
  private static double statMillis(long process, int first, int last) {
    String fromThird = read(Path.of("/proc/" + process + "/stat")).replaceFirst(".*\\) ", "");
    return 10.0
        * Stream.of(fromThird.split(" "))
            .skip(first - 3)
            .limit(last - first + 1)
            .mapToLong(Long::parseLong)
            .sum();
  }

  /** The resident memory in MiB. */
  static double rss(long process) {
    return mebibytes(process, "VmRSS:").orElseThrow();
  }

  /** The highest resident memory so far in MiB; 0 if the process has ended. */
  static double peakRss(long process) {
    return mebibytes(process, "VmHWM:").orElse(0);
  }

  private static OptionalDouble mebibytes(long process, String field) {
    return read(Path.of("/proc/" + process + "/status"))
        .lines()
        .filter(line -> line.startsWith(field))
        .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
        .findFirst();
  }
}

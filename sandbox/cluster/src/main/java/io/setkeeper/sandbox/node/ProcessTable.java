package io.setkeeper.sandbox.node;

import io.setkeeper.system.ProcessEnd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process ids of all containers, stored on disk. If the server crashes, the next one ends these
 * processes. Each entry has the process's start time too, because the system reuses ids.
 */
final class ProcessTable {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessTable.class);

  /**
   * The allowed difference between two readings of a start time. The system derives it from the
   * boot time, which a clock adjustment can shift a little.
   */
  private static final Duration TOLERANCE = Duration.ofSeconds(2);

  /** The time that the system needs to end processes after SIGKILL. */
  private static final Duration KILLED = Duration.ofSeconds(10);

  private final Path directory;

  ProcessTable(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
  }

  void add(ProcessHandle process) throws IOException {
    Instant start = process.info().startInstant().orElse(Instant.EPOCH);
    Files.writeString(file(process.pid()), start.toString());
  }

  void remove(long pid) {
    try {
      Files.deleteIfExists(file(pid));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path file(long pid) {
    return directory.resolve(Long.toString(pid));
  }

  /**
   * Ends the processes that a crashed server left behind.
   *
   * @param grace the time between SIGTERM and SIGKILL, for all processes together; with zero, they
   *     get only SIGKILL
   * @return the number of processes
   */
  int endLeftovers(Duration grace) throws IOException {
    List<Long> recorded;
    try (Stream<Path> files = Files.list(directory)) {
      recorded = files.map(f -> Long.valueOf(f.getFileName().toString())).toList();
    }
    List<ProcessHandle> left = new ArrayList<>();
    for (long pid : recorded) {
      Optional<ProcessHandle> handle = ProcessHandle.of(pid);
      if (handle.isPresent() && isThat(handle.get(), Files.readString(file(pid)))) {
        left.add(handle.get());
      }
    }
    if (grace.isPositive()) {
      left.forEach(QuiesceTime::shorten);
      left.forEach(ProcessHandle::destroy);
      awaitEnd(left, grace);
    }
    for (long pid : recorded) {
      // Kill the groups of exited processes too, because they may have left children.
      boolean reused = ProcessHandle.of(pid).filter(p -> !left.contains(p)).isPresent();
      if (!reused) {
        ProcessGroups.kill(pid);
      }
      remove(pid);
    }
    awaitEnd(left, KILLED);
    if (!left.isEmpty()) {
      LOG.info("stopped {} processes that an earlier server left behind", left.size());
    }
    return left.size();
  }

  private static boolean isThat(ProcessHandle process, String start) {
    Instant now = process.info().startInstant().orElse(Instant.MAX);
    return Duration.between(Instant.parse(start.strip()), now).abs().compareTo(TOLERANCE) <= 0;
  }

  private static void awaitEnd(List<ProcessHandle> processes, Duration timeout) {
    if (!ProcessEnd.await(processes, timeout)) {
      LOG.info("some processes are still running after {} s", timeout.toSeconds());
    }
  }
}

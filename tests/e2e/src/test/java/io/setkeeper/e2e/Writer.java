package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A client that writes consecutive numbers, with {@code w: majority} and retryable writes. It is a
 * separate process.
 */
final class Writer implements AutoCloseable {
  private final Path log;
  private final Process process;
  private final Optional<Process> proxies;

  /**
   * The result of its writes.
   *
   * @param acknowledged the number of acknowledged writes
   * @param missing the acknowledged writes that no longer exist
   * @param failed the failed writes, with their errors
   * @param longestStallMillis the longest time between two acknowledged writes
   */
  record Result(
      long acknowledged, List<Long> missing, List<String> failed, long longestStallMillis) {}

  private Writer(Path log, Process process, Optional<Process> proxies) {
    this.log = log;
    this.process = process;
    this.proxies = proxies;
  }

  /** Starts a client on the usual route, and waits until it writes. */
  static Writer start(TestSet set, String collection) {
    return start(Route.to(set), collection);
  }

  /** Starts a client, and waits until it writes. */
  static Writer start(Route route, String collection) {
    List<String> command = new ArrayList<>(route.launcher());
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(route.options());
    command.addAll(
        List.of(
            // Many writers run beside the sets, so each must be frugal.
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
            // A replaced pod has another IP.
            "-Dsun.net.inetaddr.ttl=1",
            "-Dsun.net.inetaddr.negative.ttl=0",
            WriterMain.class.getName(),
            route.uri(),
            collection));
    try {
      Path log = Files.createTempFile("setkeeper-e2e-writer", ".log");
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      Writer writer = new Writer(log, process, route.proxies());
      writer.awaitMore(5);
      return writer;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> lines() {
    try {
      return Files.readAllLines(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private long acknowledged() {
    return lines().stream().filter(line -> line.startsWith("ok ")).count();
  }

  /** Returns the writes that have failed so far, with their errors. */
  List<String> failed() {
    return lines().stream().filter(line -> line.startsWith("failed ")).toList();
  }

  /** Waits for this many more acknowledged writes. */
  void awaitMore(int writes) {
    long wanted = acknowledged() + writes;
    await("acknowledged writes")
        .atMost(TestSet.PATIENCE)
        .until(
            () -> {
              assertThat(process.isAlive()).as("the writer lives: %s", lines()).isTrue();
              return acknowledged() >= wanted;
            });
  }

  /** Stops the client after it has read back what it wrote. */
  Result finish() throws InterruptedException, IOException {
    process.getOutputStream().close();
    assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("the writer ended").isTrue();
    List<String> lines = lines();
    assertThat(lines).as("it read back what it wrote").contains("done");
    List<Long> missing = new ArrayList<>();
    long longest = 0;
    long last = -1;
    for (String line : lines) {
      String[] words = line.split(" ", 3);
      switch (words[0]) {
        case "ok" -> {
          long at = Long.parseLong(words[2]);
          longest = last < 0 ? longest : Math.max(longest, at - last);
          last = at;
        }
        case "missing" -> missing.add(Long.parseLong(words[1]));
        default -> {}
      }
    }
    return new Result(acknowledged(), missing, failed(), longest);
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    proxies.ifPresent(Process::destroy);
    try {
      boolean ended = process.waitFor(Duration.ofSeconds(30));
      assertThat(ended).isTrue();
      Files.deleteIfExists(log);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

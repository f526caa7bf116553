package io.setkeeper.testkit;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A client that writes numbers during a scenario. It is a process: {@link WriterMain}, or a script
 * for another driver.
 *
 * <p>The client prints a line for each write, {@code ok NUMBER MILLIS} or {@code failed NUMBER
 * ERROR}. To support {@link #finish}, it stops at the end of its input, prints {@code missing
 * NUMBER} for each acknowledged write that is gone, and then {@code done}.
 */
public final class Writer implements AutoCloseable {
  private static final Duration USUAL_PAUSE = Duration.ofMillis(10);
  private static final Duration USUAL_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration FINISH_TIMEOUT = Duration.ofMinutes(3);

  private final Background client;
  private final Duration timeout;
  private final Runnable cleanUp;

  /**
   * The result of its writes.
   *
   * @param acknowledged the number of acknowledged writes
   * @param missing the acknowledged writes that no longer exist
   * @param failed the failed writes, with their errors
   * @param longestStallMillis the longest time between two acknowledged writes
   */
  public record Result(
      long acknowledged, List<Long> missing, List<String> failed, long longestStallMillis) {
    /**
     * The failures other than KeyNotFound for key 0, for a switchover to a member that requires
     * authentication. The old primary's reply can carry a cluster time that is unsigned and newer
     * than the last one that its successor signed, which then rejects the request unexecuted.
     */
    public List<String> failedExceptForUnsignedClusterTimes() {
      return failed.stream()
          .filter(it -> !(it.contains("211 (KeyNotFound)") && it.contains("with id: 0")))
          .toList();
    }
  }

  private Writer(Background client, Duration timeout, Runnable cleanUp) {
    this.timeout = timeout;
    this.client = client;
    this.cleanUp = cleanUp;
  }

  /** Starts {@link WriterMain} for a collection, and waits until it writes. */
  public static Writer start(String uri, String collection) {
    return start(new ProcessBuilder(command(List.of(), uri, collection, USUAL_PAUSE)));
  }

  /** Starts a client, and waits until it writes. */
  public static Writer start(ProcessBuilder client) {
    return start(client, USUAL_TIMEOUT, () -> {});
  }

  /**
   * Starts a client, and waits until it writes. Closing the writer also runs the clean-up.
   *
   * @param timeout how long a wait for writes may take
   */
  public static Writer start(ProcessBuilder client, Duration timeout, Runnable cleanUp) {
    Writer writer = new Writer(Background.start(client), timeout, cleanUp);
    try {
      writer.awaitAcknowledged(5);
    } catch (RuntimeException | AssertionError e) {
      writer.close();
      throw e;
    }
    return writer;
  }

  /** The command line of {@link WriterMain}. The test's class path must have MongoDB's driver. */
  public static List<String> command(
      List<String> jvmOptions, String uri, String collection, Duration pause) {
    return command(WriterMain.class, jvmOptions, uri, collection, pause);
  }

  /** The same for another program, such as {@link CounterMain}. */
  public static List<String> command(
      Class<?> program, List<String> jvmOptions, String uri, String collection, Duration pause) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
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
            program.getName(),
            uri,
            collection,
            Long.toString(pause.toMillis())));
    return command;
  }

  /** The numbers whose writes a majority has acknowledged so far. */
  public List<Long> acknowledged() {
    return numbers("ok", 1);
  }

  /** The writes that have failed so far, with their errors. They may have been applied. */
  public List<String> failed() {
    return lines().filter(line -> line.startsWith("failed ")).toList();
  }

  /** Waits for this many more acknowledged writes. Fails at once if the client has exited. */
  public void awaitMore(int writes) {
    awaitAcknowledged(acknowledged().size() + writes);
  }

  private void awaitAcknowledged(int writes) {
    await("acknowledged writes")
        .atMost(timeout)
        .until(() -> {
          require(client.process().isAlive(), "has exited");
          return acknowledged().size() >= writes;
        });
  }

  /** Stops the client after it has read back what it wrote. */
  public Result finish() {
    require(client.endsWithin(FINISH_TIMEOUT), "did not end");
    require(lines().anyMatch("done"::equals), "did not read back what it wrote");
    List<Long> times = numbers("ok", 2);
    long longestStall = 0;
    for (int i = 1; i < times.size(); i++) {
      longestStall = Math.max(longestStall, times.get(i) - times.get(i - 1));
    }
    return new Result(times.size(), numbers("missing", 1), failed(), longestStall);
  }

  private void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new AssertionError(
          "The writer %s. Its output:%n%s%s".formatted(otherwise, client.out(), client.err()));
    }
  }

  private List<Long> numbers(String firstWord, int column) {
    return lines()
        .filter(line -> line.startsWith(firstWord + " "))
        .map(line -> Long.valueOf(line.split(" ", -1)[column]))
        .toList();
  }

  /** The last line may be incomplete, so only lines that end in a line break count. */
  private Stream<String> lines() {
    String out = client.out();
    return out.substring(0, out.lastIndexOf('\n') + 1).lines();
  }

  @Override
  public void close() {
    try {
      client.close();
    } finally {
      cleanUp.run();
    }
  }
}

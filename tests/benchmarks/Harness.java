import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Helpers for all benchmarks: they measure, wait, record figures and print them. */
final class Harness {
  private static final Duration LONGEST = Duration.ofMinutes(5);

  private final Map<String, List<Double>> figures = new LinkedHashMap<>();
  private final long askMillis;

  /**
   * Creates a harness without figures.
   *
   * @param askMillis the time between two checks of an awaited condition
   */
  Harness(long askMillis) {
    this.askMillis = askMillis;
  }

  /** An action to run or to measure. */
  interface Deed {
    void run() throws Exception;
  }

  /** A condition to wait for. */
  interface Condition {
    boolean holds() throws Exception;
  }

  /** The value of an option that is given as {@code --name value}. */
  static String option(String[] args, String name, String otherwise) {
    int at = List.of(args).indexOf(name);
    return at < 0 ? otherwise : args[at + 1];
  }

  /** The value of {@code --mongod} for a sandbox: a release or a path. */
  static String mongod(String[] args) {
    return option(args, "--mongod", "8.0");
  }

  long askMillis() {
    return askMillis;
  }

  static double seconds(Deed deed) throws Exception {
    long start = System.nanoTime();
    deed.run();
    return (System.nanoTime() - start) / 1e9;
  }

  /** Waits until the condition holds, for at most five minutes. */
  void await(String what, Condition condition) throws Exception {
    await(what, LONGEST, condition);
  }

  void await(String what, Duration longest, Condition condition) throws Exception {
    long end = System.nanoTime() + longest.toNanos();
    while (!condition.holds()) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException("timed out: " + what);
      }
      TimeUnit.MILLISECONDS.sleep(askMillis);
    }
  }

  /** Records another value of a figure. */
  void note(String figure, double value) {
    figures.computeIfAbsent(figure, f -> new ArrayList<>()).add(value);
    System.err.printf(Locale.ROOT, "  %s: %.2f%n", figure, value);
  }

  /** Prints the median, the lowest and the highest value of each figure. */
  void print() {
    System.out.printf("%n| | median | least | most |%n|---|---|---|---|%n");
    figures.forEach((figure, values) -> {
      List<Double> sorted = values.stream().sorted().toList();
      System.out.printf(
          Locale.ROOT,
          "| %s | %.2f | %.2f | %.2f |%n",
          figure,
          median(values),
          sorted.getFirst(),
          sorted.getLast());
    });
  }

  /** Prints the medians beside those of another run, and their ratios. */
  void printBeside(String name, Harness other) {
    System.out.printf("%n| | Setkeeper | %s | ratio |%n|---|---|---|---|%n", name);
    other.figures.forEach((figure, values) -> {
      double ours = median(figures.get(figure));
      double theirs = median(values);
      String ratio = theirs == 0 ? "" : String.format(Locale.ROOT, "%.2f", ours / theirs);
      System.out.printf(Locale.ROOT, "| %s | %.2f | %.2f | %s |%n", figure, ours, theirs, ratio);
    });
  }

  /** The median of a figure; empty if it has no value. */
  Optional<Double> median(String figure) {
    return Optional.ofNullable(figures.get(figure)).map(Harness::median);
  }

  private static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  static void delete(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    }
  }
}

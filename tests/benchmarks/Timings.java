import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of {@link Commands}. Each row has two sizes, and a baseline from the same run. */
final class Timings {
  /** A command that takes longer than this runs once. Others run five times. */
  private static final double SLOW_SECONDS = 3;

  private final Map<String, Map<String, List<Row>>> tables = new LinkedHashMap<>();
  private Map<String, List<Row>> rows = Map.of();
  private String baselineName = "";
  private double baseline;
  private boolean hasFailures;

  /**
   * @param mebibytes the peak resident memory; 0 if it was not measured
   */
  record Use(double seconds, double mebibytes) {}

  private record Row(Use use, String baselineName, double baseline) {}

  /** The measurements on an input of some size. */
  interface Sized {
    void run(int size) throws Exception;
  }

  /** Fills the table of an input, for a size and for ten times that. */
  void onBoth(String input, int small, Sized measurements) {
    rows = new LinkedHashMap<>();
    tables.put("%,d and %,d %s".formatted(small, 10 * small, input), rows);
    for (int size : List.of(small, 10 * small)) {
      System.err.printf("%s %d %s%n", LocalTime.now().withNano(0), size, input);
      attempt(input, () -> measurements.run(size));
    }
  }

  /** Sets the baseline of the next rows. */
  void against(String name, double seconds) {
    baselineName = name;
    baseline = seconds;
    System.err.printf(Locale.ROOT, "  baseline %s: %.2f s%n", name, seconds);
  }

  /** Adds a row. If its measurement fails, the others continue. */
  void add(String name, Callable<Use> measurement) {
    attempt(
        name,
        () -> {
          Use use = measurement.call();
          rows.computeIfAbsent(name, _ -> new ArrayList<>())
              .add(new Row(use, baselineName, baseline));
          System.err.printf(
              Locale.ROOT, "  %s: %.2f s, %.0f MiB%n", name, use.seconds(), use.mebibytes());
        });
  }

  private void attempt(String name, Harness.Deed deed) {
    try {
      deed.run();
    } catch (Exception e) {
      hasFailures = true;
      System.err.println("  FAILED " + name + ": " + e);
    }
  }

  /** Runs a program once. */
  static Use once(List<String> command) throws Exception {
    Path report = Files.createTempFile("setkeeper-figures-", ".time");
    try {
      List<String> timed = new ArrayList<>(List.of("/usr/bin/time", "-f%M", "-o" + report));
      timed.addAll(command);
      double seconds = Harness.seconds(() -> Command.run(timed.toArray(String[]::new)));
      return new Use(seconds, Long.parseLong(Files.readString(report).strip()) / 1024.0);
    } finally {
      Files.delete(report);
    }
  }

  /** The median of a program that can be repeated. */
  static Use median(List<String> command) throws Exception {
    List<Use> all = new ArrayList<>(List.of(once(command)));
    while (all.size() < 5 && all.getLast().seconds() < SLOW_SECONDS) {
      all.add(once(command));
    }
    all.sort(Comparator.comparingDouble(Use::seconds));
    return all.get((all.size() - 1) / 2);
  }

  /** The words of a line, and further arguments. */
  static List<String> command(String line, String... more) {
    return Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toList();
  }

  boolean hasFailures() {
    return hasFailures;
  }

  void print() {
    tables.forEach((input, table) -> {
      System.out.printf(
          "%n| %s | Seconds | Baseline | Its seconds | Ratio | Peak MiB |%n|---|---|---|---|---|---|%n",
          input);
      table.forEach((name, sizes) ->
          System.out.printf(
              "| %s | %s | %s | %s | %s | %s |%n",
              name,
              cell(sizes, it -> it.use().seconds()),
              sizes.getFirst().baselineName(),
              cell(sizes, Row::baseline),
              cell(sizes, it -> it.use().seconds() / it.baseline()),
              cell(sizes, it -> it.use().mebibytes())));
    });
  }

  private static String cell(List<Row> sizes, ToDoubleFunction<Row> figure) {
    return sizes.stream()
        .mapToDouble(figure)
        .filter(it -> it > 0)
        .mapToObj(it -> String.format(Locale.ROOT, it < 1 ? "%.2f" : it < 10 ? "%.1f" : "%.0f", it))
        .collect(Collectors.joining(" / "));
  }
}

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A table of figures that a long run fills part by part. Each figure is also printed at once. */
final class Figures {
  private final Instant begun = Instant.now();
  private final List<String> columns = new ArrayList<>();
  private final Map<String, Map<String, String>> rows = new LinkedHashMap<>();
  private String part = "";
  private boolean hasFailures;

  /** Begins the column that gets the next figures. */
  void column(String title) {
    columns.add(title);
  }

  /** Runs a part, whose name precedes its figures. If it fails, it says why and returns false. */
  boolean part(String name, Harness.Deed deed) {
    part = name;
    say(name + " begins");
    try {
      deed.run();
      return true;
    } catch (Exception e) {
      hasFailures = true;
      say(name + " FAILED");
      e.printStackTrace(System.out);
      return false;
    }
  }

  void note(String figure, double value) {
    String row = part + ": " + figure;
    String text = String.format(Locale.ROOT, value < 100 ? "%.2f" : "%.0f", value);
    rows.computeIfAbsent(row, _ -> new HashMap<>()).put(columns.getLast(), text);
    say(row + " = " + text);
  }

  /** Notes the ratio of a figure in two parts, if this column has both. */
  void compare(String figure, String one, String other) {
    if (value(one, figure) instanceof String first
        && value(other, figure) instanceof String second) {
      part = one + " ÷ " + other;
      note(figure, Double.parseDouble(first) / Double.parseDouble(second));
    }
  }

  private String value(String ofPart, String figure) {
    return rows.getOrDefault(ofPart + ": " + figure, Map.of()).get(columns.getLast());
  }

  private void say(String text) {
    Duration since = Duration.between(begun, Instant.now());
    System.out.printf(
        "%02d:%02d  %s, %s%n", since.toMinutes(), since.toSecondsPart(), columns.getLast(), text);
  }

  boolean hasFailures() {
    return hasFailures;
  }

  /** Prints the table as far as it is filled. */
  void print() {
    System.out.printf(
        "%n| | %s |%n|---%s|%n", String.join(" | ", columns), "|---".repeat(columns.size()));
    rows.forEach((row, values) -> {
      List<String> cells = columns.stream().map(it -> values.getOrDefault(it, "")).toList();
      System.out.printf("| %s | %s |%n", row, String.join(" | ", cells));
    });
    System.out.println();
  }
}

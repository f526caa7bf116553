package io.setkeeper.standin.recorded;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A known difference: a feature that the stand-in lacks or can't have.
 *
 * @param scenario the recording, or {@code *}
 * @param steps the step's number, several numbers separated by spaces, or {@code *}
 * @param path the path in the answer, with {@code *} for any single name or index; {@code **} to
 *     leave out the whole step
 * @param reason why the answers differ
 * @param used whether there was such a difference
 */
record Excuse(String scenario, String steps, String path, String reason, AtomicBoolean used) {

  /** The features that the stand-in lacks. */
  static List<Excuse> all() {
    return read("/replay/not-yet-covered.csv");
  }

  /** The momentary states in the recordings that may be over in a replay, or not yet reached. */
  static List<Excuse> moments() {
    return read("/replay/moments.csv");
  }

  private static List<Excuse> read(String resource) {
    return Table.read(resource, 4).stream()
        .map(line ->
            new Excuse(line.get(0), line.get(1), line.get(2), line.get(3), new AtomicBoolean()))
        .toList();
  }

  boolean isFor(String recording, Line.Step step) {
    return (scenario.equals("*") || scenario.equals(recording))
        && (steps.equals("*")
            || List.of(steps.split(" ", -1)).contains(String.valueOf(step.number())));
  }

  /** Whether the whole step is left out. */
  boolean skips() {
    return path.equals("**");
  }

  boolean covers(Difference difference) {
    String pattern = path.replace(".", "\\.").replace("{}", "\\{\\}").replace("*", "[^.]*");
    return difference.path().matches(pattern);
  }

  @Override
  public String toString() {
    return "%s, steps %s, %s: %s".formatted(scenario, steps, path, reason);
  }
}

package io.setkeeper.cli.simulate;

import io.setkeeper.remote.CommandException;
import io.setkeeper.simulator.keeper.KeeperMutation;
import io.setkeeper.simulator.report.Heading;
import io.setkeeper.simulator.report.Page;
import io.setkeeper.simulator.run.Campaign;
import io.setkeeper.simulator.run.Result;
import io.setkeeper.simulator.run.Simulation;
import io.setkeeper.simulator.sharding.ShardingRun;
import io.setkeeper.simulator.trace.Trace;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A seed that was run again with its trace.
 *
 * @param events everything that happened
 */
record SeedTrace(Result result, List<Trace.Event> events) {

  /** Runs the seed. */
  static SeedTrace run(long seed) {
    Trace trace = Trace.recording();
    Result result = Simulation.run(seed, KeeperMutation.NONE, trace);
    return new SeedTrace(result, trace.events());
  }

  /** Prints the trace, one line for each event. */
  void print(PrintWriter out) {
    events.forEach(event -> out.println(line(event)));
  }

  private static String line(Trace.Event event) {
    return String.format(
        Locale.ROOT,
        "%10.3f  %-15s %-9s %s",
        event.at() / 1_000.0,
        event.lane(),
        event.kind(),
        event.text().replace("\n", "\n" + " ".repeat(38)));
  }

  /** Draws the trace as an HTML page. */
  void draw(Path file) {
    List<Trace.Event> ofSet =
        events.stream().filter(event -> !event.lane().equals(ShardingRun.LANE)).toList();
    try {
      Files.writeString(file, Page.draw(heading(), ofSet));
    } catch (IOException e) {
      throw new CommandException(
          "--report %s can't be written: %s".formatted(file, e.getMessage()),
          "Specify a file elsewhere");
    }
  }

  private Heading heading() {
    List<String> facts = new ArrayList<>();
    facts.add(verdict());
    facts.add(
        "%d writes were acknowledged by a majority, %d configs committed."
            .formatted(
                result.statistics().writesAcknowledged(), result.statistics().configsCommitted()));
    facts.add("To reproduce: " + Campaign.replay(result.seed()));
    return new Heading(
        "Setkeeper's simulator, seed " + result.seed(),
        result.violation().isEmpty(),
        facts,
        result.statistics().virtualMillis());
  }

  private String verdict() {
    return result
        .violation()
        .map(violation -> "An invariant was violated: " + violation)
        .orElseGet(() -> verdict(result.statistics().wholeAfter()));
  }

  private static String verdict(long wholeAfter) {
    return wholeAfter < 0
        ? "No invariant was violated; the run ended early, in a case that no sidecar can prevent."
        : "No invariant was violated; the set converged %.0f s after the faults stopped."
            .formatted(wholeAfter / 1_000.0);
  }
}

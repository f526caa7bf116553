package io.setkeeper.cli.simulate;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.remote.Environment;
import io.setkeeper.simulator.run.Campaign;
import io.setkeeper.simulator.run.Result;
import io.setkeeper.system.Columns;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The execution of {@code simulate}, with its output. */
final class SimulationRun {
  private SimulationRun() {}

  /**
   * Runs a campaign. A seed that is printed or drawn is the one that failed, or else the first.
   *
   * @param isStopped whether a signal has come
   * @return the exit code
   */
  static int run(SimulationRequest order, PrintWriter out, BooleanSupplier isStopped)
      throws InterruptedException {
    Campaign campaign = order.campaign();
    CampaignProgress progress = new CampaignProgress(out, campaign);
    if (!order.json()) {
      out.println("Seeds from %d on".formatted(order.first()));
    }
    Campaign.Report report = campaign.run(order.json() ? _ -> {} : progress::ran, isStopped);
    progress.end();
    long shown = report.failure().map(Result::seed).orElse(order.first());
    if (order.trace() || order.report().isPresent()) {
      SeedTrace seed = SeedTrace.run(shown);
      if (order.trace()) {
        seed.print(out);
      }
      order.report().ifPresent(seed::draw);
    }
    if (order.json()) {
      out.println(json(campaign, report).toPrettyString());
    } else {
      lines(campaign, report).forEach(out::println);
      order
          .report()
          .ifPresent(file -> out.println("Seed %d is drawn in %s".formatted(shown, file)));
    }
    return report.passed() ? ExitCode.OK : ExitCode.VIOLATED;
  }

  /** The JSON output. Its fields are a contract with scripts. */
  static ObjectNode json(Campaign campaign, Campaign.Report report) {
    ObjectNode json = JsonMapper.shared().createObjectNode();
    json.put("first", campaign.first());
    json.put("seeds", report.run());
    json.put("passed", report.passed());
    json.put("stopped", report.isStopped());
    json.put("millis", report.took().toMillis());
    json.put("seedsPerSecond", report.pace());
    ObjectNode reached = json.putObject("reached");
    new TreeMap<>(report.marks()).forEach(reached::put);
    ArrayNode missing = json.putArray("missing");
    report.missing().forEach(missing::add);
    report
        .failure()
        .ifPresentOrElse(
            result ->
                json.putObject("failure")
                    .put("seed", result.seed())
                    .put("violation", result.violation().map(Object::toString).orElse(""))
                    .put("replay", Campaign.replay(result.seed())),
            () -> json.putNull("failure"));
    return json;
  }

  /** The lines: the situations that were reached, the speed, and the failure. */
  static List<String> lines(Campaign campaign, Campaign.Report report) {
    List<String> lines = new ArrayList<>(reached(report));
    lines.add("");
    lines.add(
        String.format(
            Locale.ROOT,
            "%,d seeds in %.1f s: %.0f a second",
            report.run(),
            report.took().toMillis() / 1_000.0,
            report.pace()));
    report
        .failure()
        .ifPresent(result -> {
          lines.add(
              "VIOLATION in seed %d: %s"
                  .formatted(result.seed(), result.violation().map(Object::toString).orElse("")));
          lines.add("To reproduce: " + Campaign.replay(result.seed()));
        });
    report.missing().forEach(mark -> lines.add("NOT REACHED by any seed: " + mark));
    if (report.isStopped()) {
      lines.add(
          "STOPPED by a signal. The first seed was %d, and the next one would be %d."
              .formatted(campaign.first(), campaign.first() + report.run()));
    }
    if (report.failure().isEmpty() && report.missing().isEmpty()) {
      lines.add(
          report.isStopped() ? "No invariant was violated so far." : "No invariant was violated.");
    }
    return List.copyOf(lines);
  }

  private static List<String> reached(Campaign.Report report) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("REACHED", "IN SEEDS"));
    new TreeMap<>(report.marks())
        .forEach(
            (mark, seeds) -> rows.add(List.of(mark, String.format(Locale.ROOT, "%,d", seeds))));
    report.missing().forEach(mark -> rows.add(List.of(mark, "NONE")));
    return Columns.aligned(rows);
  }

  /**
   * The progress of a campaign. On a terminal, it is one line that is redrawn; elsewhere, one line
   * for each tenth.
   */
  private static final class CampaignProgress {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int PARTS = 10;

    private final PrintWriter out;
    private final boolean terminal = Environment.ofProcess().hasTerminal();
    private final Campaign campaign;
    private final long began = System.nanoTime();
    private long drawn = System.nanoTime();
    private long parts;

    /** The progress of a campaign that has not begun. */
    CampaignProgress(PrintWriter out, Campaign campaign) {
      this.out = out;
      this.campaign = campaign;
    }

    /** Called after each seed, from any thread. */
    synchronized void ran(long seeds) {
      long now = System.nanoTime();
      long part = (long) (share(seeds, now) * PARTS);
      if (terminal && (now - drawn > PAUSE.toNanos() || seeds == campaign.seeds())) {
        drawn = now;
        out.print("\r\u001b[K" + words(seeds, now));
        out.flush();
      } else if (!terminal && campaign.seeds() > 1 && part > parts) {
        parts = part;
        out.println(words(seeds, now));
      }
    }

    private double share(long seeds, long now) {
      return campaign
          .longest()
          .map(longest -> (double) (now - began) / longest.toNanos())
          .orElse((double) seeds / campaign.seeds());
    }

    private String words(long seeds, long now) {
      double seconds = Math.max(0.001, (now - began) / 1e9);
      String all =
          campaign
              .longest()
              .map(longest -> "seeds in %.0f of %d s".formatted(seconds, longest.toSeconds()))
              .orElseGet(() -> String.format(Locale.ROOT, "of %,d seeds", campaign.seeds()));
      return String.format(Locale.ROOT, "%,d %s, %.0f a second", seeds, all, seeds / seconds);
    }

    /** Removes the line from the terminal. */
    synchronized void end() {
      if (terminal) {
        out.print("\r\u001b[K");
        out.flush();
      }
    }
  }
}

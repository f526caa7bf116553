package io.setkeeper.cli.simulate;

import io.setkeeper.remote.Environment;
import io.setkeeper.simulator.run.Campaign;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/**
 * The progress of a campaign. On a terminal, it is one line that is redrawn; elsewhere, one line
 * for each tenth.
 */
final class CampaignProgress {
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

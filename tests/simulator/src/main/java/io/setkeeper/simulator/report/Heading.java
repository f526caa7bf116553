package io.setkeeper.simulator.report;

import java.util.List;

/**
 * The heading of a drawn run.
 *
 * @param title the title, such as "Seed 37"
 * @param good whether every invariant held
 * @param facts one sentence each, with the verdict first
 * @param end the end of the run, in virtual milliseconds
 */
public record Heading(String title, boolean good, List<String> facts, long end) {
  public Heading {
    facts = List.copyOf(facts);
  }
}

package io.setkeeper.cli.simulate;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.simulator.mutant.Mutant;
import io.setkeeper.simulator.mutant.Mutation;
import io.setkeeper.system.Columns;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * The mutation test of the safety rules. Each mutant is a sidecar or a command that lacks one rule,
 * and the simulator has to detect it.
 */
final class Mutants {
  private Mutants() {}

  /**
   * Looks for a seed that detects each mutant.
   *
   * @param json whether the result is written as JSON
   * @param isStopped whether a signal has come. A search that it cuts short has no verdict
   * @return the exit code
   */
  static int run(boolean json, PrintWriter out, BooleanSupplier isStopped)
      throws InterruptedException {
    List<Mutation.Verdict> verdicts = new ArrayList<>();
    for (Mutant mutant : Mutant.values()) {
      if (isStopped.getAsBoolean()) {
        break;
      }
      Mutation.Verdict verdict = Mutation.check(mutant, isStopped);
      if (verdict.caught().isPresent() || verdict.run() == Mutation.SEEDS) {
        verdicts.add(verdict);
        if (!json) {
          out.println(line(verdict));
        }
      }
    }
    long survivors = verdicts.stream().filter(verdict -> verdict.caught().isEmpty()).count();
    List<Mutant> untested = Stream.of(Mutant.values()).skip(verdicts.size()).toList();
    if (json) {
      out.println(json(verdicts, untested).toPrettyString());
    } else {
      out.println();
      table(verdicts).forEach(out::println);
      if (!untested.isEmpty()) {
        out.println("STOPPED by a signal. %d mutants were not tested.".formatted(untested.size()));
      }
      out.println(
          survivors == 0
              ? "All %d %smutants were caught."
                  .formatted(verdicts.size(), untested.isEmpty() ? "" : "tested ")
              : "%d of %d mutants were caught by no seed up to %d."
                  .formatted(survivors, verdicts.size(), Mutation.SEEDS));
    }
    return survivors == 0 && untested.isEmpty() ? ExitCode.OK : ExitCode.VIOLATED;
  }

  private static String line(Mutation.Verdict verdict) {
    return "%s: %s".formatted(verdict.mutant(), caught(verdict).orElse("caught by NO seed"));
  }

  private static Optional<String> caught(Mutation.Verdict verdict) {
    return verdict.caught().map(result -> "caught by seed " + result.seed());
  }

  private static List<String> table(List<Mutation.Verdict> verdicts) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("A SIDECAR OR A COMMAND THAT", "VIOLATES", "IN SEED"));
    for (Mutation.Verdict verdict : verdicts) {
      rows.add(
          List.of(
              verdict.mutant().does(),
              verdict.mutant().caughtBy(),
              verdict.caught().map(result -> Long.toString(result.seed())).orElse("NONE")));
    }
    return Columns.aligned(rows);
  }

  /** Every mutant has an entry, so a script can't take a stopped run for a complete one. */
  private static ArrayNode json(List<Mutation.Verdict> verdicts, List<Mutant> untested) {
    ArrayNode array = JsonMapper.shared().createArrayNode();
    verdicts.forEach(verdict -> add(array, verdict, false));
    untested.forEach(it -> add(array, new Mutation.Verdict(it, Optional.empty(), 0), true));
    return array;
  }

  private static void add(ArrayNode array, Mutation.Verdict verdict, boolean isStopped) {
    array
        .addObject()
        .put("mutant", verdict.mutant().name())
        .put("does", verdict.mutant().does())
        .put("caughtBy", verdict.mutant().caughtBy())
        .put("seeds", verdict.run())
        .put("seed", verdict.caught().map(result -> result.seed()).orElse(null))
        .put("stopped", isStopped);
  }
}

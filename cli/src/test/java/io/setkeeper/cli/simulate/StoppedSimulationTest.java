package io.setkeeper.cli.simulate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.Main;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.simulator.mutant.Mutant;
import io.setkeeper.system.Signals;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class StoppedSimulationTest {
  private final StringWriter out = new StringWriter();

  /** A signal that comes after so many seeds or mutants have begun. */
  private static BooleanSupplier after(int begun) {
    AtomicInteger asked = new AtomicInteger();
    return () -> asked.incrementAndGet() > begun;
  }

  @ParameterizedTest
  @CsvSource({
    "INT, 130, --seed=5, The first seed was 5, No invariant was violated so far.",
    "TERM, 143, --mutants, mutants were not tested, tested mutants were caught."
  })
  void afterASignalTheResultsSoFarArePrintedAndTheExitCodeIsTheSignals(
      String signal, int exitCode, String option, String stopped, String result) throws Exception {
    // A build under nohup or in the background ignores signals, and its children inherit that.
    List<String> command =
        new ArrayList<>(List.of("perl", "-e", "$SIG{INT} = 'DEFAULT'; exec @ARGV"));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of("simulate", option));
    Process process = new ProcessBuilder(command).start();
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      assertThat(lines.readLine()).containsIgnoringCase("seed");

      Signals.send(signal, process.pid());

      assertThat(lines.readAllAsString())
          .containsSubsequence("STOPPED by a signal", stopped, result);
      assertThat(process.waitFor()).isEqualTo(exitCode);
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void theJsonOfAStoppedCampaignHasItsSeedsAndMarksAndHasNotPassed() throws InterruptedException {
    SimulationRequest request =
        SimulationRequest.of(
            Optional.empty(), Optional.of(5L), Optional.empty(), false, Optional.empty(), true);

    SimulationRun.run(request, new PrintWriter(out, true), after(2));

    assertThat(Json.parse(out.toString()).toString())
        .startsWith("{\"first\":5,\"seeds\":2,\"passed\":false,\"stopped\":true,")
        .contains("\"rule whole\":2", "\"missing\":[]", "\"failure\":null");
  }

  @Test
  void theJsonOfStoppedMutantsMarksThoseThatWereNotTested() throws InterruptedException {
    Mutants.run(true, new PrintWriter(out, true), after(1));

    List<JsonNode> mutants = JsonMapper.shared().readTree(out.toString()).valueStream().toList();
    assertThat(mutants).hasSameSizeAs(Mutant.values());
    assertThat(mutants.getFirst().toString()).contains("\"seeds\":1,", "\"stopped\":false");
    assertThat(mutants.subList(1, mutants.size()))
        .allMatch(it -> it.toString().endsWith("\"seed\":null,\"stopped\":true}"));
  }
}

package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The command {@code ./setkeeper}, run on a cluster as a user does.
 *
 * @param place the options that name the cluster and the user
 * @param variables additional environment variables
 * @param input the file for the standard input
 */
record Setkeeper(
    Path checkout,
    List<String> place,
    String namespace,
    Map<String, String> variables,
    Optional<Path> input) {
  /** Returns the command for the administrator, in the namespace of a set. */
  static Setkeeper of(TestSet set) {
    return at(set, "--kubeconfig", set.target().kubeconfig());
  }

  /**
   * Returns the same, but names a sandbox by its folder. Only then the command knows that it is
   * one.
   */
  static Setkeeper direct(TestSet set) {
    return set.target().sandbox().map(state -> at(set, "--state", state)).orElseGet(() -> of(set));
  }

  private static Setkeeper at(TestSet set, String option, Path path) {
    return new Setkeeper(
        set.target().checkout(),
        List.of(option, path.toString()),
        set.namespace(),
        Map.of(),
        Optional.empty());
  }

  Setkeeper in(String other) {
    return new Setkeeper(checkout, place, other, variables, input);
  }

  /** Returns the command for the user of another kubeconfig. */
  Setkeeper as(Path kubeconfig) {
    return new Setkeeper(
        checkout, List.of("--kubeconfig", kubeconfig.toString()), namespace, variables, input);
  }

  Setkeeper with(Map<String, String> environment) {
    return new Setkeeper(checkout, place, namespace, environment, input);
  }

  Setkeeper reading(Path file) {
    return new Setkeeper(checkout, place, namespace, variables, Optional.of(file));
  }

  ProcessBuilder process(List<String> words) {
    List<String> all = new ArrayList<>();
    all.add(checkout.resolve("setkeeper").toString());
    all.addAll(words);
    all.addAll(place);
    all.addAll(List.of("--namespace", namespace));
    ProcessBuilder builder = new ProcessBuilder(all);
    builder.environment().putAll(variables);
    input.ifPresent(file -> builder.redirectInput(file.toFile()));
    return builder;
  }

  /** Returns the output of a command that must succeed. */
  String ok(String... words) {
    return Run.ok(process(List.of(words)));
  }

  /** Returns the status of the set, healthy or not. */
  JsonNode status() {
    Run.Result result = run(List.of("status", "-o", "json"));
    assertThat(result.exitCode()).as(result.errors()).isIn(0, 1);
    return JsonMapper.shared().readTree(result.output());
  }

  /** Returns the first status of a healthy set. */
  JsonNode awaitHealthy() {
    return TestSet.patiently("a healthy set")
        .until(this::status, status -> status.path("healthy").asBoolean());
  }

  /**
   * Kills a command as soon as it says something.
   *
   * @param said a part of a line
   */
  void killAt(String said, String... words) throws IOException {
    Process process = process(List.of(words)).redirectErrorStream(true).start();
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      StringBuilder all = new StringBuilder();
      TestSet.patiently("the line '%s'".formatted(said))
          .pollInterval(Duration.ofMillis(1))
          .until(
              () -> {
                String line = lines.readLine();
                return line == null || all.append(line).append('\n').indexOf(said) >= 0;
              });
      assertThat(all).as(String.join(" ", words)).contains(said);
    } finally {
      end(process);
    }
  }

  /** Kills a command. It is a script that starts Java. */
  static void end(Process process) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  Run.Result run(List<String> words) {
    return Run.any(process(words));
  }
}

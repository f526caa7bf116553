package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The command {@code ./setkeeper}, run on a cluster as a user does.
 *
 * @param kubeconfig the user and the cluster
 */
record Setkeeper(Path checkout, Path kubeconfig, String namespace) {
  /** Returns the command for the administrator, in the namespace of a set. */
  static Setkeeper of(MongoSet set) {
    Target target = set.target();
    return new Setkeeper(target.checkout(), target.kubeconfig(), set.namespace());
  }

  Setkeeper in(String other) {
    return new Setkeeper(checkout, kubeconfig, other);
  }

  /** Returns the command for another user. */
  Setkeeper as(Path other) {
    return new Setkeeper(checkout, other, namespace);
  }

  List<String> command(List<String> words) {
    List<String> all = new ArrayList<>();
    all.add(checkout.resolve("setkeeper").toString());
    all.addAll(words);
    all.addAll(List.of("--kubeconfig", kubeconfig.toString(), "--namespace", namespace));
    return all;
  }

  /** Returns the output of a command that must succeed. */
  String ok(String... words) {
    return Run.ok(command(List.of(words)));
  }

  /**
   * Kills a command as soon as it says something.
   *
   * @param said a part of a line
   */
  void killAt(String said, String... words) throws IOException {
    Process process = new ProcessBuilder(command(List.of(words))).redirectErrorStream(true).start();
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      StringBuilder all = new StringBuilder();
      MongoSet.patiently("the line '%s'".formatted(said))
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
    return Run.any(command(words));
  }
}

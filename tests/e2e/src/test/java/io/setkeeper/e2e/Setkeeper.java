package io.setkeeper.e2e;

import io.setkeeper.testkit.Cli;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The ways to point {@code ./setkeeper} at a set. */
final class Setkeeper {
  private Setkeeper() {}

  /** Returns the command for the administrator, in the namespace of a set. */
  static Cli of(TestSet set) {
    return of(set.target().kubeconfig(), set.namespace());
  }

  /** Returns the command for the user of a kubeconfig. */
  static Cli of(Path kubeconfig, String namespace) {
    return Cli.launcher().at("--kubeconfig", kubeconfig.toString(), "--namespace", namespace);
  }

  /**
   * Returns the command for the administrator, but names a sandbox by its folder. Only then the
   * command knows that it is one.
   */
  static Cli direct(TestSet set) {
    return set.target()
        .sandbox()
        .map(
            state -> Cli.launcher().at("--state", state.toString(), "--namespace", set.namespace()))
        .orElseGet(() -> of(set));
  }

  /** Returns the status of the set, healthy or not. */
  static JsonNode status(Cli setkeeper) {
    return JsonMapper.shared().readTree(setkeeper.status());
  }

  /** Returns the first status of a healthy set. */
  static JsonNode awaitHealthy(Cli setkeeper) {
    return TestSet.patiently("a healthy set")
        .until(() -> status(setkeeper), status -> status.path("healthy").asBoolean());
  }
}

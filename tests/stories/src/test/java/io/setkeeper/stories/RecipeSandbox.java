package io.setkeeper.stories;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.TempFolder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import tools.jackson.databind.json.JsonMapper;

/** A sandbox with the recipe's set, which runs while the tests of one class run. */
public final class RecipeSandbox implements BeforeAllCallback, AfterAllCallback {
  private final TempFolder home = TempFolder.create("story-");
  private final Cli setkeeper = Cli.sandbox(home.path(), home.path().resolve("state"));

  private final List<String> options;

  /** A sandbox that is started with these options of {@code up}. */
  public RecipeSandbox(String... options) {
    this.options = List.of(options);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    setkeeper.up(options.toArray(String[]::new));
  }

  @Override
  public void afterAll(ExtensionContext context) {
    try (home) {
      setkeeper.run("down", "--volumes");
    }
  }

  public Cli setkeeper() {
    return setkeeper;
  }

  /** A new client of the sandbox's API server. */
  public KubernetesClient client() {
    return new KubernetesClientBuilder()
        .withConfig(Config.fromKubeconfig(setkeeper.kubeconfig().toFile()))
        .build();
  }

  /** Sets an annotation of the StatefulSet. */
  public void annotate(String name, String value) {
    Map<String, ?> patch = Map.of("metadata", Map.of("annotations", Map.of(name, value)));
    try (KubernetesClient client = client()) {
      client
          .apps()
          .statefulSets()
          .inNamespace("default")
          .withName("mongo")
          .patch(
              PatchContext.of(PatchType.JSON_MERGE), JsonMapper.shared().writeValueAsString(patch));
    }
  }
}

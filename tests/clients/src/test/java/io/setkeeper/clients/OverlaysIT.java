package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Kustomize;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.json.JsonMapper;

/** The Kustomize overlays, rendered and applied with kubectl. */
@Needs(Need.KUBECTL)
class OverlaysIT {
  private static final Path OVERLAYS = Checkout.ROOT.resolve("deploy/overlays");

  @ParameterizedTest
  @MethodSource("io.setkeeper.testkit.Kustomize#overlays")
  void anOverlayContainsEverythingFromTheBase(String overlay) {
    assertThat(kinds(Kustomize.render(overlay))).containsAll(kinds(Kustomize.render("manifests")));
  }

  /** A set from these directories may run any release, so they must not get a version. */
  @ParameterizedTest
  @MethodSource("io.setkeeper.testkit.Kustomize#all")
  void eachDirectoryKeepsItsImageAndHasATwinThatOnlyPinsTheVersion(String directory) {
    String floating = Kustomize.render(directory);
    String twin = directory.replaceFirst("^(manifests|overlays)", "mongodb-8.0");

    assertThat(floating).contains("image: mongo\n").doesNotContain("image: mongo:");
    assertThat(Kustomize.render(twin).replaceAll("mongo:8\\.0\\.\\d+", "pinned"))
        .isEqualTo(floating.replace("image: mongo\n", "image: pinned\n"));
  }

  private static List<String> kinds(String rendered) {
    return rendered.lines().filter(line -> line.startsWith("kind: ")).toList();
  }

  @Test
  void theOldestKubernetesGetsADisruptionBudgetThatItSupports() {
    assertThat(Kustomize.render("overlays/legacy-1.20"))
        .contains("apiVersion: policy/v1beta1\nkind: PodDisruptionBudget")
        .doesNotContain("policy/v1\n");
  }

  @Test
  @Tag("long")
  void overlaysAreAcceptedAndNativeSidecarsFormASet() throws IOException {
    try (var set = TestSet.inSandbox().launcher().start()) {
      set.kubectl().ok("create", "namespace", "shop");
      for (String overlay : List.of("manifests", "overlays/parallel", "overlays/zones")) {
        set.kubectl().ok("apply", "-n", "shop", "--dry-run=server", "-k", "deploy/" + overlay);
      }
      set.kubectl().ok("apply", "-k", inNamespace("shop", "native-sidecar", set.directory()));
      assertThat(set.kubectl().run("get", "rolebindings", "-A", "-o", "yaml").succeeded().out())
          .contains("namespace: shop")
          .doesNotContain("namespace: default");
      await("three healthy members with native sidecars")
          .atMost(Duration.ofMinutes(4))
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> healthy(set.cli().run("status", "-o", "json", "-n", "shop")));
      checkSidecarContainer(set);
    }
  }

  /** Writes a kustomization like a user's own one in docs/deploy/kustomize.md. */
  private static String inNamespace(String namespace, String overlay, Path directory)
      throws IOException {
    Path own = Files.createDirectory(directory.resolve("own")).toRealPath();
    Files.writeString(
        own.resolve("kustomization.yaml"),
        """
        apiVersion: kustomize.config.k8s.io/v1beta1
        kind: Kustomization
        namespace: %s
        bases:
        - %s
        """
            .formatted(namespace, own.relativize(OVERLAYS.toRealPath().resolve(overlay))));
    return own.toString();
  }

  private static boolean healthy(Run status) {
    if (!status.out().startsWith("{")) {
      return false;
    }
    JsonNode read = JsonMapper.shared().readTree(status.out());
    return read.path("healthy").asBoolean() && read.path("members").size() == 3;
  }

  /** Checks that the overlay's copy of the sidecar container equals the base's container. */
  private static void checkSidecarContainer(TestSet set) {
    JsonNode plain = container(set, "manifests", "/spec/template/spec/containers/1");
    JsonNode sidecar =
        container(set, "overlays/native-sidecar", "/spec/template/spec/initContainers/0");
    assertThat(sidecar.path("restartPolicy").asString()).isEqualTo("Always");
    assertThat(((tools.jackson.databind.node.ObjectNode) sidecar).remove("restartPolicy"))
        .isNotNull();
    assertThat(sidecar).isEqualTo(plain);
  }

  private static JsonNode container(TestSet set, String directory, String pointer) {
    String json =
        set.kubectl()
            .run(
                "create",
                "--dry-run=client",
                "-n",
                "other",
                "-o",
                "json",
                "-k",
                "deploy/" + directory)
            .succeeded()
            .out();
    // With a kustomization, kubectl prints the objects one after the other, not as a list.
    try (MappingIterator<JsonNode> objects =
        JsonMapper.shared().readerFor(JsonNode.class).readValues(json)) {
      while (objects.hasNextValue()) {
        JsonNode object = objects.nextValue();
        if (object.path("kind").asString().equals("StatefulSet")) {
          return object.at(pointer);
        }
      }
    }
    throw new AssertionError("no StatefulSet in " + json);
  }
}

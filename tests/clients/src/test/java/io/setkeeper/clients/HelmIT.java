package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.Release;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The Helm chart: install, upgrade and uninstall with Helm. */
class HelmIT {
  private static final Path CHART = Checkout.ROOT.resolve("deploy/chart");

  @Test
  void aReleaseIsInstalledScaledAndUninstalledButKeepsItsVolumes() {
    try (var set = TestSet.inSandbox().launcher().options("--replicas=1").start()) {

      Path kubeconfig = Path.of(set.cli().ok("kubeconfig"));
      Release installed =
          new Helm(CHART)
              .install()
              .withKubeConfig(kubeconfig)
              .withName("orders")
              .withNamespace("shop")
              .createNamespace()
              .set("replicas", 1)
              .call();
      assertThat(installed.getStatus()).isEqualTo("deployed");
      awaitMembers(set, 1);

      new Helm(CHART)
          .upgrade()
          .withKubeConfig(kubeconfig)
          .withName("orders")
          .withNamespace("shop")
          .set("replicas", 3)
          .call();
      awaitMembers(set, 3);

      Helm.uninstall("orders").withKubeConfig(kubeconfig).withNamespace("shop").call();
      await("the pods gone")
          .atMost(Duration.ofMinutes(2))
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> names(set, "pods").isEmpty());
      assertThat(names(set, "persistentvolumeclaims").lines()).hasSize(3);
      assertThat(names(set, "configmaps")).contains("orders-setkeeper");
    }
  }

  private static void awaitMembers(TestSet set, int members) {
    set.cli()
        .awaitStatus(line -> isHealthy(JsonMapper.shared().readTree(line), members), "-n", "shop");
  }

  private static boolean isHealthy(JsonNode status, int members) {
    return status.path("healthy").asBoolean() && status.path("members").size() == members;
  }

  private static String names(TestSet set, String resource) {
    return set.kubectl().run("get", resource, "-n", "shop", "-o", "name").succeeded().out();
  }
}

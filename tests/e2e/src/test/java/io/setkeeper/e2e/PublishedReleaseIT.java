package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.LocalRegistry;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A release of the current commit in a registry on this machine, installed as its users do. */
@Tag("long")
@Tag("cluster")
@Needs({Need.REGISTRY, Need.HELM_3, Need.PYMONGO, Need.RESTIC})
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.NODE})
class PublishedReleaseIT {
  private static final String VERSION = "0.0.1-test.1";
  private static final Path FILES = Checkout.ROOT.resolve("target/release-" + VERSION + "/files");

  private final Target target = Target.fromProperties();
  private final Node node = target.node().orElseThrow();

  @TempDir private Path directory = Path.of("");

  @Test
  void itsArchiveAndItsChartEachInstallASetWithoutAJdkOrAnImageOption() throws Exception {
    Path bin = Files.createDirectories(directory.resolve("bin"));
    Files.createSymbolicLink(bin.resolve("helm"), Need.HELM_3.program());
    Files.createSymbolicLink(bin.resolve("bash"), Need.onPath("bash").orElseThrow());
    try (LocalRegistry registry = LocalRegistry.start(directory, false)) {
      String prefix = registry.host() + "/db";
      var _ = publish(prefix).succeeded();
      assertBothArchitectures(registry);
      assertThat(publish(prefix).err()).contains("already has the release " + VERSION);

      // containerd pulls from a loopback address without TLS.
      List<Background> relays =
          node.relay(registry.port(), "127.0.0.1", directory.resolve("relay"));
      try {
        Cli setkeeper = unpack();
        installWithCreate(setkeeper, prefix);
        installWithHelm(setkeeper, prefix);
      } finally {
        relays.forEach(Background::close);
      }
    }
  }

  /** Omits the class caches, whose training times out on a busy machine. Other tests have them. */
  private Run publish(String prefix) {
    return Run.of(
        Run.builder(
            directory,
            Map.of(
                "PATH",
                directory + "/bin:" + System.getenv("PATH"),
                "DOCKER_CONFIG",
                directory.toString()),
            List.of(
                Checkout.ROOT + "/deploy/release/publish",
                VERSION,
                prefix,
                "-Dimage.restic=installed",
                "-Dimage.aot=no",
                "-Drelease.aot=no")),
        Duration.ofHours(1));
  }

  private static void assertBothArchitectures(LocalRegistry registry) throws Exception {
    for (String image : List.of("keeper", "backup", "glusterfs")) {
      JsonNode index =
          JsonMapper.shared()
              .readTree(registry.get("db/%s/manifests/%s".formatted(image, VERSION)).body());
      assertThat(index.findValuesAsString("architecture")).containsExactly("amd64", "arm64");
    }
    assertThat(Run.of(FILES, Map.of(), List.of("sha256sum", "-c", "SHA256SUMS")).succeeded().out())
        .contains("linux-amd64.tar.gz", "linux-arm64.tar.gz", "amd64.deb", "arm64.deb", ".tgz");
  }

  /** Returns the archive's CLI, in an environment that has no Java. */
  private Cli unpack() {
    String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
    Path archive = FILES.resolve("setkeeper-%s-linux-%s.tar.gz".formatted(VERSION, architecture));
    Run.ok(List.of("tar", "xzf", archive.toString(), "-C", directory.toString()));
    Path home = directory.resolve("setkeeper-" + VERSION);
    assertThat(home.resolve("java/bin/java")).isExecutable();
    List<String> command =
        List.of(
            "env",
            "-i",
            "HOME=" + directory,
            "PATH=" + directory.resolve("bin"),
            "KUBECONFIG=" + target.kubeconfig(),
            home + "/bin/setkeeper");
    Cli setkeeper = new Cli(() -> Run.builder(directory, Map.of(), command), List.of(), Run.LONG);
    assertThat(setkeeper.ok("version")).isEqualTo("setkeeper " + VERSION);
    return setkeeper;
  }

  private void installWithCreate(Cli setkeeper, String prefix) {
    try (TestSet set = TestSet.in(target, "release", "shop")) {
      Run created =
          setkeeper.run(
              "create",
              "shop",
              "--namespace=" + set.namespace(),
              "--replicas=1",
              "--cpu=50m",
              "--memory=1Gi",
              "--mongodb-image=" + target.mongodImage());
      assertThat(created.succeeded().all()).doesNotContain("--sidecar-image");
      Terminal.open(set, directory)
          .type("kubectl create -f shop/private/secrets.yaml\nkubectl apply -f shop");

      assertTransaction(setkeeper, set);
      assertThat(images(set)).contains(prefix + "/keeper:" + VERSION);
    }
  }

  private void installWithHelm(Cli setkeeper, String prefix) {
    try (TestSet set = TestSet.in(target, "release", "shop")) {
      Terminal.open(set, directory)
          .type(
              """
              helm install shop oci://%1$s/setkeeper-mongo --version %2$s --plain-http -n shop \
              -f setkeeper-%2$s/deploy/chart/values-production.yaml \
              --set replicas=1,users.app.database=shop,mongod.resources.requests.cpu=50m,mongod.image=%3$s
              """
                  .formatted(prefix, VERSION, target.mongodImage()));

      assertTransaction(setkeeper, set);
      assertThat(images(set)).contains(prefix + "/keeper:" + VERSION);
    }
  }

  private String images(TestSet set) {
    return Terminal.open(set, directory)
        .type("kubectl get pod shop-0 -n shop -o 'jsonpath={.spec..image}'");
  }

  private static void assertTransaction(Cli setkeeper, TestSet set) {
    TestSet.patiently("the connection Secret")
        .until(
            () ->
                set.client()
                    .secrets()
                    .inNamespace(set.namespace())
                    .withName("shop-app-connection")
                    .get(),
            secret -> secret != null && !secret.getData().isEmpty());
    setkeeper.ok("status", "-n", set.namespace(), "--wait", "--timeout=10m");
    assertThat(
            setkeeper.ok(
                "connect",
                "-n",
                set.namespace(),
                "--login",
                "--",
                Need.PYMONGO.program().toString(),
                Checkout.ROOT + "/tests/e2e/src/test/resources/application/shop.py"))
        .contains("transaction: committed in shop");
  }
}

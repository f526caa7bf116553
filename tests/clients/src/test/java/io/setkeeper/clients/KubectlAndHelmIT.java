package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.Release;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Run;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The sandbox's API server as kubectl and Helm see it: commands, tables, messages and exit codes.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubectlAndHelmIT {
  private static final Path CHART = Checkout.ROOT.resolve("deploy/chart");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @RegisterExtension private static final TestSet set = TestSet.inSandbox().launcher().build();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pods                   | NAME READY STATUS RESTARTS AGE
          statefulsets           | NAME READY AGE
          services               | NAME TYPE CLUSTER-IP EXTERNAL-IP PORT(S) AGE
          persistentvolumeclaims | NAME STATUS VOLUME CAPACITY ACCESS MODES STORAGECLASS
          persistentvolumes      | NAME CAPACITY ACCESS MODES RECLAIM POLICY STATUS CLAIM STORAGECLASS
          storageclasses         | NAME PROVISIONER RECLAIMPOLICY VOLUMEBINDINGMODE ALLOWVOLUMEEXPANSION AGE
          configmaps             | NAME DATA AGE
          """)
  void getPrintsTheUsualColumns(String kind, String columns) {
    var header = set.kubectl().run("get", kind).succeeded().out().lines().findFirst().orElseThrow();

    assertThat(header.strip().replaceAll(" +", " ")).startsWith(columns);
  }

  @Test
  void getPrintsThePodsAsKubernetesDoes() {
    Status.awaitHealthy(set.cli(), status -> true);

    var rows =
        set.kubectl().run("get", "pods", "-l", "role=mongo", "--no-headers").succeeded().out();

    assertThat(rows.lines())
        .hasSize(3)
        .allSatisfy(row -> assertThat(row).matches("mongo-\\d +2/2 +Running +\\d+.* +\\S+"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pod/mongo-0",
        "statefulset/mongo",
        "service/mongo",
        "persistentvolumeclaim/mongo-persistent-storage-mongo-0",
        "storageclass/fast"
      })
  void describeNamesTheObjectAndItsEvents(String object) {
    var name = object.substring(object.indexOf('/') + 1);

    var description = set.kubectl().run("describe", object).succeeded().out();

    assertThat(description)
        .containsPattern("(?m)^Name: +" + name + "$")
        .containsPattern("(?m)^Events:");
  }

  @Test
  void logsPrintTheOutputOfAContainer() {
    var log = set.kubectl().run("logs", "mongo-0", "-c", "mongo-sidecar").succeeded();
    assertThat(log.out()).isNotBlank();

    var last = set.kubectl().run("logs", "mongo-0", "-c", "mongo-sidecar", "--tail=1").succeeded();
    assertThat(last.out().lines()).hasSize(1);
  }

  @Test
  void watchPrintsChanges() {
    var command = List.of("kubectl", "get", "configmaps", "-w");
    try (var watch = Background.start(Run.builder(Checkout.ROOT, set.environment(), command))) {
      await("the first rows").atMost(TIMEOUT).until(() -> watch.out().contains("mongo-setkeeper"));

      set.kubectl().ok("create", "configmap", "watched", "--from-literal=a=b");

      await("the new row")
          .atMost(TIMEOUT)
          .until(() -> watch.out().lines().anyMatch(row -> row.matches("watched +1 +\\S+")));
    } finally {
      set.kubectl().ok("delete", "configmap", "watched", "--ignore-not-found");
    }
  }

  @Test
  void applyUpdatesAnObjectFromAChangedFile() throws IOException {
    var file = Files.writeString(set.directory().resolve("applied.yaml"), configMap("one"));
    try {
      assertThat(apply(file)).isEqualTo("configmap/applied created\n");
      assertThat(apply(file)).isEqualTo("configmap/applied unchanged\n");
      Files.writeString(file, configMap("two"));
      assertThat(apply(file)).isEqualTo("configmap/applied configured\n");
      assertThat(set.kubectl().ok("get", "configmap", "applied", "-o", "jsonpath={.data.value}"))
          .isEqualTo("two");
    } finally {
      set.kubectl().ok("delete", "configmap", "applied", "--ignore-not-found");
    }
  }

  private String apply(Path file) {
    return set.kubectl().run("apply", "-f", file.toString()).succeeded().out();
  }

  private static String configMap(String value) {
    return """
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: applied
    data:
      value: %s
    """
        .formatted(value);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          get pod mongo-9                           | Error from server (NotFound): pods "mongo-9" not found
          get wombats                               | error: the server doesn't have a resource type "wombats"
          delete statefulset nosuch                 | Error from server (NotFound): statefulsets.apps "nosuch" not found
          scale statefulset/nosuch --replicas=2     | statefulsets.apps "nosuch" not found
          create configmap mongo-setkeeper          | configmaps "mongo-setkeeper" already exists
          create configmap Not_A_Name               | Invalid value: "Not_A_Name"
          logs mongo-0 -c nosuch                    | container nosuch is not valid for pod mongo-0
          """)
  void aMistakeGivesTheSameMessageAsKubernetes(String command, String message) {
    var run = set.kubectl().run(command.split(" "));

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains(message);
  }

  @Test
  void theKubectlPluginUsesKubectlsContextInAnyDirectory() throws IOException {
    Path bin = Files.createDirectory(set.directory().resolve("bin"));
    Files.createSymbolicLink(bin.resolve("kubectl-setkeeper"), Checkout.ROOT.resolve("setkeeper"));

    Run status = plugin(bin, "status").succeeded();
    assertThat(status.out()).contains("rs0 is healthy: 3 members");

    String hosts = "mongosh --quiet \"$MONGODB_URI\" --eval 'db.hello().hosts.join()'";
    Run connected = plugin(bin, "connect", "--port", "27717", "--", "sh", "-c", hosts).succeeded();
    assertThat(connected.out().strip())
        .isEqualTo("127.0.0.1:27717,127.0.0.1:27718,127.0.0.1:27719");

    Run none = plugin(bin, "status", "-n", "gone");
    assertThat(none.exitCode()).isEqualTo(2);
    assertThat(none.err()).contains("There is no namespace 'gone'");
  }

  private Run plugin(Path bin, String... arguments) {
    Map<String, String> environment = new HashMap<>(set.environment());
    environment.put("PATH", bin + File.pathSeparator + System.getenv("PATH"));
    List<String> command = new ArrayList<>(List.of("kubectl", "setkeeper"));
    command.addAll(List.of(arguments));
    return Run.of(set.directory(), environment, command);
  }

  /** It runs last, because it leaves its volumes in the sandbox. */
  @Test
  @Order(Integer.MAX_VALUE)
  @Tag("long")
  void aHelmReleaseIsInstalledScaledAndUninstalledButKeepsItsVolumes() {
    Path kubeconfig = Path.of(set.cli().ok("kubeconfig"));
    Release installed =
        new Helm(CHART)
            .install()
            .withKubeConfig(kubeconfig)
            .withName("orders")
            .withNamespace("shop")
            .createNamespace()
            .set("secureDefaults", false)
            .set("replicas", 1)
            .call();
    assertThat(installed.getStatus()).isEqualTo("deployed");
    awaitMembers(1);

    new Helm(CHART)
        .upgrade()
        .withKubeConfig(kubeconfig)
        .withName("orders")
        .withNamespace("shop")
        .set("replicas", 3)
        .call();
    awaitMembers(3);

    Helm.uninstall("orders").withKubeConfig(kubeconfig).withNamespace("shop").call();
    await("the pods gone")
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> names("pods").isEmpty());
    assertThat(names("persistentvolumeclaims").lines()).hasSize(3);
    assertThat(names("configmaps")).contains("orders-setkeeper");
  }

  private static void awaitMembers(int members) {
    set.cli()
        .awaitStatus(line -> isHealthy(JsonMapper.shared().readTree(line), members), "-n", "shop");
  }

  private static boolean isHealthy(JsonNode status, int members) {
    return status.path("healthy").asBoolean() && status.path("members").size() == members;
  }

  private static String names(String resource) {
    return set.kubectl().run("get", resource, "-n", "shop", "-o", "name").succeeded().out();
  }
}

package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Kustomize;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The test that the chart renders the same objects as deploy/manifests and its overlays. */
@Needs(Need.KUBECTL)
class KustomizeIT {
  private static final Path DEPLOY = Checkout.ROOT.resolve("deploy");

  @TempDir private Path own = Path.of("");

  /**
   * Renders a directory with the patches of the token's component, because kubectl 1.20 has no
   * components.
   */
  private String withSidecarToken(String directory) {
    String mount = directory.endsWith("native-sidecar") ? "native-sidecar-token" : "sidecar-token";
    try {
      for (String name : List.of("token-volume", mount)) {
        Files.writeString(
            own.resolve(name + ".yaml"),
            Files.readString(DEPLOY.resolve("components/" + name + "/statefulset.yaml")));
      }
      Files.writeString(
          own.resolve("kustomization.yaml"),
          "bases: [%s]\npatchesStrategicMerge: [token-volume.yaml, %s.yaml]\n"
              .formatted(
                  own.toRealPath().relativize(DEPLOY.resolve(directory).toRealPath()), mount));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Kustomize.render(own.toString());
  }

  /**
   * Returns those objects in a namespace, and with the rule for the set's pods where the chart has
   * it.
   */
  private Map<String, ObjectNode> kustomized(String directory) {
    Map<String, ObjectNode> objects = Documents.objects(withSidecarToken(directory));
    objects.values().forEach(object -> object.withObject("metadata").put("namespace", "default"));
    ObjectNode role = objects.getOrDefault("Role mongo-setkeeper", Documents.empty());
    ArrayNode rules = role.withArray("/rules");
    if (!rules.isEmpty()) {
      rules.insert(2, rules.remove(rules.size() - 1));
    }
    // The base keeps the localhost exception, because a user's overlay may need it.
    ArrayNode command = Documents.pod(objects).withArray("/containers/0/command");
    int last =
        command
            .valueStream()
            .map(JsonNode::asString)
            .toList()
            .indexOf("--setParameter=oplogFetcherSteadyStateMaxFetcherRestarts=0");
    command.insert(last + 1, "--setParameter=enableLocalhostAuthBypass=false");
    return objects;
  }

  /** A user's overlay may replace the sidecar's mounts. */
  @Test
  void theBaseDoesNotDependOnATokenVolume() {
    assertThat(Kustomize.render("manifests"))
        .doesNotContain("automountServiceAccountToken", "keeper-token");
  }

  @Test
  void withoutItsSecureDefaultsTheChartIsWhatTheManifestsAre() {
    assertThat(Chart.render("mongo", "1.31.0")).isEqualTo(kustomized("manifests"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.32.0", "1.33.5-gke.1014001", "1.36.0"})
  void theSidecarIsNativeWhereEveryNodeKnowsThem(String version) {
    assertThat(Chart.render("mongo", version)).isEqualTo(kustomized("overlays/native-sidecar"));
  }

  @Test
  void whetherTheSidecarIsNativeCanBeSaid() {
    assertThat(Chart.render("mongo", "1.28.0", "keeper.nativeSidecar=always"))
        .isEqualTo(kustomized("overlays/native-sidecar"));
    assertThat(Chart.render("mongo", "1.36.0", "keeper.nativeSidecar=never"))
        .isEqualTo(kustomized("manifests"));
  }

  @Test
  void withASecretForItThereAreBackups() {
    assertThat(Chart.render("mongo", "1.31.0", "backup.secret=mongo-backup"))
        .isEqualTo(kustomized("overlays/backup"));
  }

  @ParameterizedTest
  @CsvSource({"1.31.0, overlays/zones", "1.27.16, overlays/zones-before-1.28"})
  void theOverlaysForZonesSpreadAsTheChartDoes(String version, String overlay) {
    assertThat(Documents.pod(Chart.render("mongo", version, "zones.spread=required")))
        .isEqualTo(Documents.pod(kustomized(overlay)));
  }

  @Test
  void withAClassForThemTheBackupsComeFromSnapshots() {
    assertThat(
            Chart.render(
                "mongo", "1.31.0", "backup.secret=mongo-backup", "backup.snapshotClass=snapshots"))
        .isEqualTo(kustomized("overlays/backup-snapshots"));
  }

  @Test
  void theOverlayForIpv6HasTheSameObjects() {
    assertThat(Chart.render("mongo", "1.31.0", "mongod.ipv6=true"))
        .isEqualTo(kustomized("overlays/ipv6"));
  }

  @Test
  void kubernetes120GetsTheBudgetThatItKnows() {
    assertThat(Chart.render("mongo", "1.20.15")).isEqualTo(kustomized("overlays/legacy-1.20"));
  }

  @Test
  void theOverlayForMonitoringHasTheSameObjects() {
    assertThat(Chart.render("mongo", "1.31.0", "monitoring.metrics=true", "monitoring.board=true"))
        .isEqualTo(kustomized("overlays/monitoring"));
  }

  @ParameterizedTest
  @MethodSource("io.setkeeper.testkit.Kustomize#all")
  void oneBudgetSelectsThePodsAndNoOtherPod(String directory) {
    PodsTest.assertOneBudgetSelectsThePods(Documents.objects(Kustomize.render(directory)));
  }
}

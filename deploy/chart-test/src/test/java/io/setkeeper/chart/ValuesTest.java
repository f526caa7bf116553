package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * The test of the validation of values. It happens before the rendering, and its messages name the
 * value and what it must be.
 */
class ValuesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          replicas=three            | at '/replicas': got string, want null or integer
          replicas=0                | at '/replicas': minimum: got 0, want 1
          replicas=51               | at '/replicas': maximum: got 51, want 50
          replica=5                 | additional properties 'replica' not allowed
          storage.clas=fast         | at '/storage': additional properties 'clas' not allowed
          storage.size=big          | at '/storage/size': 'big' does not match pattern
          storage=100Gi             | at '/storage': got string, want object
          keeper.nativeSidecar=true | at '/keeper/nativeSidecar': value must be one of 'auto', 'always', 'never'
          keeper.env.A=1            | at '/keeper/env/A': got number, want string
          networkPolicy=false       | at '/networkPolicy': got boolean, want object
          monitoring.board=yes      | at '/monitoring/board': got string, want boolean
          tls.mode=disabled         | at '/tls/mode': value must be one of 'allowTLS', 'preferTLS', 'requireTLS'
          backup.every=daily        | at '/backup/every': 'daily' does not match pattern
          backup.archiveEvery=2m    | at '/backup/archiveEvery': '2m' does not match pattern
          zones.tags=often          | at '/zones/tags': got string, want boolean
          fullnameOverride=Shop     | at '/fullnameOverride': 'Shop' does not match pattern
          replicaSet=a/b            | at '/replicaSet': 'a/b' does not match pattern
          terminationGracePeriodSeconds=5 | at '/terminationGracePeriodSeconds': minimum: got 5, want 30
          """)
  void aWrongValueIsRefused(String value, String message) {
    assertThatThrownBy(() -> Chart.render("mongo", "1.31.0", value)).hasMessageContaining(message);
  }

  @Test
  void aClusterThatIsTooOldIsRefused() {
    assertThatThrownBy(() -> Chart.render("mongo", "1.19.0"))
        .hasMessageContaining(
            "chart requires kubeVersion: >=1.20.0-0 which is incompatible with Kubernetes v1.19.0");
  }

  /** Returns the chart's own values, as JSON pointers. */
  static SequencedSet<String> described() {
    SequencedSet<String> described = new LinkedHashSet<>();
    schema("", Documents.read(Chart.DIRECTORY.resolve("values.schema.json")), described);
    described.remove("/global");
    return described;
  }

  @Test
  void theSchemaHasTheValuesThatThereAreAndNoOther() {
    SequencedSet<String> described = described();
    SequencedSet<String> given = new LinkedHashSet<>();
    values("", Documents.read(Chart.DIRECTORY.resolve("values.yaml")), described, given);
    assertThat(given).containsExactlyElementsOf(described);
  }

  private static void schema(String path, JsonNode schema, SequencedSet<String> into) {
    if (schema.has("properties")) {
      schema
          .path("properties")
          .properties()
          .forEach(p -> schema(path + "/" + p.getKey(), p.getValue(), into));
    } else {
      into.add(path);
    }
  }

  /** Goes down to the values that the schema describes. */
  private static void values(
      String path, JsonNode value, SequencedSet<String> described, SequencedSet<String> into) {
    if (described.contains(path) || !value.isObject()) {
      into.add(path);
    } else {
      value
          .properties()
          .forEach(p -> values(path + "/" + p.getKey(), p.getValue(), described, into));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "global.storageClass=fast, storage.className=fast",
    "global.defaultStorageClass=fast, ignoreGlobal=true",
    "global.imageRegistry=mirror, mongod.image=mirror/mongo:8.0 keeper.image=mirror/keeper:1",
    "global.imagePullSecrets[0]=mirror, imagePullSecrets[0]=mirror",
    "global.namespaceOverride=other, ignoreGlobal=true",
    "backup.keep=30d, backup.secret=a",
    "backup.identity=gke:acme-prod, backup.secret=a",
    "backup.second.secret=b, backup.secret=a",
    "backup.second.passwordSecret=c, backup.secret=a backup.second.secret=b",
    "sharding.routers.replicas=3, sharding.shards=1"
  })
  void aValueWithoutEffectIsRefusedByNameUntilItsRemedyIsSet(String value, String remedy) {
    assertThatThrownBy(() -> Chart.render("mongo", "1.31.0", value))
        .hasMessageContainingAll(
            "- " + value.replaceFirst("[\\[=].*", ":"), "would have no effect");
    assertThat(Chart.render("mongo", "1.31.0", (value + " " + remedy).split(" ", -1))).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"2Gi", "2000M", "2147483648"})
  void theCacheMustFitTheMemoryLimit(String memory) {
    String limit = "mongod.resources.limits.memory=" + memory;
    String cache = "mongod.args[0]=--wiredTigerCacheSizeGB=";

    assertThatThrownBy(() -> Chart.render("mongo", "1.31.0", limit, cache + 2))
        .hasMessageContaining("raise mongod.resources.limits.memory");
    assertThat(Chart.render("mongo", "1.31.0", limit, cache + 1.5)).isNotEmpty();
  }
}

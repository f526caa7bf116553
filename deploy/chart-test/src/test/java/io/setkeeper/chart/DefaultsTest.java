package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The test that only a new set gets the defaults of {@code setkeeper create}. */
class DefaultsTest {
  private static final String IMAGE = "mongod.image=mongo:8.0";
  private static final String PVC = "PersistentVolumeClaim";
  private static final String FIRST_PVC = "mongo-persistent-storage-mongo-0";

  /** Installs a new set. Its cluster serves the chart's kinds. */
  private static Release fresh(String... values) {
    return new Release(Release.ofOlderChart().withoutPods(), "").upgrade(values);
  }

  private static Map<String, JsonNode> specs(Release release) {
    Map<String, JsonNode> specs = new TreeMap<>(release.objects());
    specs.keySet().removeIf(it -> !it.startsWith("StatefulSet mongo"));
    specs.replaceAll((_, set) -> set.path("spec").deepCopy());
    return specs;
  }

  private static String users(Release release) {
    return release.statefulSet().at("/metadata/annotations/setkeeper.io~1users").asString("");
  }

  @Test
  void aNewSetHasAuthenticationTlsAUserResourcesAPinnedImageAndRenewal() {
    Release release = fresh("backup.secret=b");

    assertThat(release.mongod().path("command").toString()).contains("--keyFile", "requireTLS");
    assertThat(release.image()).matches("docker.io/library/mongo:\\d+\\.\\d+\\.\\d+");
    assertThat(Documents.pod(release.objects()).findParents("image"))
        .hasSize(6)
        .allMatch(it -> it.at("/resources/limits").has("memory"));
    assertThat(release.objects()).containsKeys("Secret mongo-auth", "Secret mongo-tls");
    assertThat(release.object("Secret mongo-app").at("/data/database").binaryValue())
        .asString()
        .isEqualTo("mongo");
    assertThat(release.notes()).contains("mongo-app-connection", "A CronJob renews it");
  }

  @ParameterizedTest
  @CsvSource({
    "auth.generate=false, --keyFile",
    "auth.generate=false, mongo-app",
    "tls.generate=false, --tlsMode",
    "users.app=false, mongo-app",
    "users.own.secret=own, mongo-app",
    "mongod.resources.requests.cpu=1, 2Gi",
    "secureDefaults=false, limits"
  })
  void aValueThatIsSetGetsNoDefault(String value, String absent) {
    assertThat(fresh(value).upgrade(value).statefulSet().toString()).doesNotContain(absent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup.secret=b", "sharding.shards=2"})
  void aSetKeepsItsDefaultsInAnUpgrade(String value) {
    Release release = fresh(value);
    Release upgraded = release.upgrade(value).upgrade(value);

    assertThat(specs(upgraded)).isEqualTo(specs(release));
    assertThat(upgraded.notes()).contains("mongo-app-connection");
  }

  @Test
  void aRunningSetGetsNoDefaultAndKeepsItsOwnResources() {
    Release bare = Release.ofOlderChart(IMAGE, "replicas=1");
    Release cluster =
        Release.ofOlderChart(
            "sharding.shards=1",
            "mongod.resources.limits.memory=8Gi",
            "sharding.configServers.resources.limits.memory=3Gi",
            "sharding.routers.resources.limits.memory=1Gi",
            "keeper.resources.limits.memory=300Mi");

    assertThat(specs(bare.upgrade())).isEqualTo(specs(bare));
    assertThat(bare.upgrade().notes()).contains("authentication is disabled");
    // The older chart was rendered for another namespace.
    assertThat(specs(cluster.upgrade("sharding.shards=1")))
        .hasToString(specs(cluster).toString().replace(".default.svc", ".shop.svc"));
  }

  @Test
  void theBackupsGetTheirMemoryBackWithTheRestoreTest() {
    Release release =
        fresh("backup.secret=b").upgrade("backup.secret=b", "backup.restoreTestJob.enabled=false");

    assertThat(
            Documents.pod(release.objects())
                .at("/containers/2/resources/requests/memory")
                .asString())
        .isEqualTo("1Gi");
  }

  @Test
  void theDefaultUserStaysBesideOthersUntilItIsRemoved() {
    String own = "users.own.secret=own";
    Release release = fresh().upgrade(own).upgrade(own);

    assertThat(users(release)).isEqualTo("mongo-app,own");
    assertThat(users(release.upgrade(own, "users.app=false").upgrade(own))).isEqualTo("own");
  }

  @Test
  void anAdoptedSetWithTheChartsSecretsKeepsThem() {
    Release release = fresh();
    release
        .statefulSet()
        .withObject("/metadata/annotations")
        .remove("chart.setkeeper.io/applied-values");

    assertThat(specs(release.upgrade())).isEqualTo(specs(release));
    assertThat(users(release.upgrade())).isEqualTo("mongo-app");
  }

  @ParameterizedTest
  @CsvSource({
    "--keyFile=/own/key, auth.secret;",
    "--sslMode=requireSSL, tls.secret;",
    "--config=/own/mongod.conf, auth.secret and tls.secret;"
  })
  void anAdoptedSetWithOptionsOfItsOwnIsNotOpened(String option, String values) {
    Release release = Release.ofOlderChart();
    release.mongod().withArray("command").add(option);

    assertThatThrownBy(release::upgrade).hasMessageContaining("Name its Secret in " + values);
  }

  @Test
  void keptVolumesGetTheDefaultsOnlyWithTheSecretsThatThoseHaveMade() {
    Release secure = fresh(IMAGE);
    Release uninstalled = new Release(secure.withoutPods(), "").with(PVC, FIRST_PVC, "{}");
    Release bare = Release.ofOlderChart().withoutStatefulSet().with(PVC, FIRST_PVC, "{}");

    assertThat(specs(uninstalled.upgrade(IMAGE))).isEqualTo(specs(secure));
    assertThatThrownBy(() -> bare.upgrade(IMAGE))
        .hasMessageContainingAll("PVCs of an earlier set", "secureDefaults=false");
    assertThat(bare.upgrade(IMAGE, "secureDefaults=false").mongod().toString())
        .doesNotContain("--keyFile", "--tlsMode", "limits");
  }

  @Test
  void aSetInTransitionDoesNotGuessItsDirection() {
    Release release = fresh().upgrade("auth.mode=transition").upgrade("auth.mode=transition");

    assertThatThrownBy(release::upgrade).hasMessageContaining("Set auth.generate=true");
    assertThat(release.upgrade("auth.generate=true").mongod().toString())
        .contains("--keyFile")
        .doesNotContain("--transitionToAuth");
  }

  @ParameterizedTest
  @CsvSource({
    "auth.mode=transition, auth.mode: there is no",
    "tls.mode=allowTLS, tls.mode: there is no"
  })
  void aModeAloneIsRefusedForARunningSet(String value, String message) {
    assertThatThrownBy(() -> Release.installed().upgrade(value)).hasMessageContaining(message);
  }

  @Test
  void withoutTheClusterTheValuesMustSayWhetherTheSetIsNew() {
    assertThatThrownBy(
            () -> Chart.render("mongo", "1.31.0", "secureDefaults=null", "auth.secret=a", IMAGE))
        .hasMessageContaining("unset: tls, users, mongod.resources, keeper.resources.");

    Map<String, ObjectNode> objects =
        Chart.render("mongo", "1.31.0", "secureDefaults=true", "withoutCluster=omit");
    assertThat(objects).containsKeys("CronJob mongo-maintain", "Secret mongo-app-connection");
    assertThat(Documents.pod(objects)).isEqualTo(Documents.pod(fresh().objects()));
  }
}

package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The test of a release that is a sharded cluster. */
class ShardingTest {
  private static final String ONE = "sharding.shards=1 ";
  private static final String TWO = "sharding.shards=2 ";
  private static final String PVC = "mongo-persistent-storage-mongo-";

  private static String[] split(String values) {
    return values.strip().split(" ", -1);
  }

  private static Release rendered(String values) {
    return Release.ofOlderChart(split(values));
  }

  private static void assertStops(Release release, String values, String... message) {
    assertThatThrownBy(() -> release.upgrade(split(values))).hasMessageContainingAll(message);
  }

  private static ObjectNode part(Release release, String name) {
    return release.object("StatefulSet mongo-" + name);
  }

  private static JsonNode server(Release release, String name) {
    return part(release, name).at("/spec/template/spec/containers/0");
  }

  /** Lets the coordinator report the state of the second shard. */
  private static Release reported(Release release, String uid, String state) {
    part(release, "shard-1").withObject("metadata").put("uid", "now");
    ObjectNode report = Documents.empty();
    report.putObject("mongo-shard-1").put("uid", uid).put("state", state);
    release
        .with("Lease", "mongo-config-setkeeper", "{}")
        .object("Lease mongo-config-setkeeper")
        .put("apiVersion", "coordination.k8s.io/v1")
        .withObject("/metadata/annotations")
        .put("setkeeper.io/shards", report.toString());
    return release;
  }

  @Test
  void shardsGetBothOplogSettingsAndConfigServersOnlyTheRetention() {
    Release release = rendered(ONE + "oplog.size=3Gi oplog.minRetention=2d");

    assertThat(part(release, "shard-0").toString())
        .contains("oplog.setkeeper.io/size", "--oplogMinRetentionHours=48");
    assertThat(part(release, "config").toString())
        .contains("oplog.setkeeper.io/min-retention", "--oplogMinRetentionHours=48")
        .doesNotContain("oplog.setkeeper.io/size");
    assertThat(part(release, "router").toString()).doesNotContain("oplog");
  }

  @Test
  void eachPartGetsTheValuesThatFitItsRole() {
    Release release =
        rendered(
            ONE
                + "replicas=5 labels.app=db backup.secret=b monitoring.metrics=true users.a.secret=ann"
                + " mongod.args[0]=--oplogSize=9 mongod.args[1]=--tlsDisabledProtocols mongod.args[2]=TLS1_2");

    assertThat(part(release, "config").toString())
        .contains("\"replicas\":3", "setkeeper.io/users", ")/mongo-config", "20Gi", "TLS1_2")
        .doesNotContain("oplogSize");
    assertThat(part(release, "shard-0").toString())
        .contains("\"replicas\":5", "app=db,statefulset=mongo-shard-0", "oplogSize", "Prune=false")
        .doesNotContain("setkeeper.io/users");
    assertThat(part(release, "router").toString())
        .contains("\"replicas\":2", "TLS1_2")
        .doesNotContain("oplog", "backup", "8427", "volume");
    assertThat(release.objects())
        .containsKeys("PodMonitor mongo-config", "PodMonitor mongo-shard-0")
        .doesNotContainKey("PodMonitor mongo-router");
  }

  @ParameterizedTest
  @CsvSource({
    "sharding.drain[0]=2, the shards are 0 to 1",
    "sharding.drain[0]=0 sharding.omit[0]=1, leave no shard",
    "external.pattern=m-{ordinal}.a.org, needs TLS",
    "replicaSet=shop, Remove the value replicaSet"
  })
  void valuesThatCantWorkAreRefused(String values, String message) {
    assertThatThrownBy(() -> rendered(TWO + values)).hasMessageContaining(message);
  }

  @Test
  void aShardGoesOnlyAfterTheCoordinatorHasRemovedIt() {
    Release release = Release.installed(split(TWO + "sharding.drain[0]=1"));

    assertStops(release, TWO, "mongo-shard-1: ", "set 1 in sharding.drain");
    assertStops(
        reported(release, "now", "draining"), ONE + "confirm=empty-shards/2", "state is draining");
    assertStops(
        reported(release, "former", "removed"), TWO + "sharding.omit[0]=1", "state is unknown");
    assertStops(reported(release, "now", "outside"), ONE, "confirm=empty-shards/2");
    Release smaller = reported(release, "now", "removed").upgrade(split(ONE));
    smaller.objects().remove("StatefulSet mongo-shard-1");
    assertStops(
        smaller.with("PersistentVolumeClaim", PVC + "shard-1-0", "{}"), TWO, "can't join again");
  }

  @Test
  void aRunningReleaseKeepsItsKindAndItsName() {
    Release cluster = Release.installed(split(ONE));

    assertStops(rendered("replicas=3"), ONE, "run setkeeper shard");
    assertStops(cluster, "replicas=3", "delete the sharded cluster");
    assertStops(cluster, ONE + "nameOverride=db", "Set fullnameOverride=mongo");
  }

  @Test
  void anInstallationLeavesNoPvcsOfTheFormerOneBehind() {
    Release release = reported(rendered(TWO), "now", "active");
    release.objects().keySet().removeIf(it -> it.startsWith("StatefulSet"));
    release.objects().putAll(rendered("replicas=3").withoutStatefulSet().objects());

    assertStops(
        release.with("PersistentVolumeClaim", PVC + "shard-1-0", "{}"), ONE, "to 2 or more");
    assertStops(
        release.with("PersistentVolumeClaim", PVC + "config-0", "{}"),
        "replicas=3",
        "sharding.shards as before");
    assertStops(
        release.with("PersistentVolumeClaim", PVC + "0", "{}"), TWO, "Set sharding.shards=0");
  }

  @Test
  void onlySetkeeperUpgradeChangesTheRelease() {
    Release release = Release.installed(split(ONE + "mongod.image=mongo:7.0.30"));

    assertStops(
        release,
        ONE + "mongod.image=mongo:8.0.23",
        "setkeeper upgrade -n shop cluster/mongo --to 8.0");
    Release grown = release.upgrade(split(ONE + "mongod.image=mongo:7.0.34")).upgrade(split(TWO));
    assertThat(server(grown, "shard-1").path("image").asString()).isEqualTo("mongo:7.0.34");
    part(release, "config")
        .withObject("/metadata/annotations")
        .put("setkeeper.io/cluster-hold", "upgrade");
    assertStops(release, ONE, "An operation is in progress");
  }

  @Test
  void noShardStartsWithACertificateThatLacksItsName() {
    Release release =
        rendered(ONE + "tls.generate=true withoutCluster=omit")
            .with("Secret", "other", "{}")
            .upgrade(split(ONE + "tls.generate=true"));

    assertStops(
        release,
        "sharding.shards=18 tls.generate=true",
        "does not cover *.mongo-shard-17.shop.svc",
        "rotate certificates");
  }

  @Test
  void aConvertedSetStaysAShard() {
    String converted = "sharding.converted=true";
    Release release = rendered(converted + " users.a.secret=ann");

    assertStops(release, "replicas=3", converted);
    assertStops(rendered("replicas=3"), converted, "is not a shard");
    Release upgraded = release.upgrade(converted, "users.a.secret=ann");
    assertThat(upgraded.statefulSet().toString())
        .contains("--shardsvr")
        .doesNotContain("setkeeper.io/users");
    assertThat(upgraded.notes()).contains("The Secret ann has no effect yet");
    assertThat(release.object("Secret ann-connection").toString()).contains("mongo-config");
  }

  @Test
  void allPartsEndOneStepTowardsTlsBeforeTheNext() {
    Release release = Release.installed(split(ONE + "replicas=1")).with("Secret", "a", "{}");
    part(release, "router")
        .putObject("status")
        .put("currentRevision", "a")
        .put("updateRevision", "b");

    assertStops(
        release,
        ONE + "tls.secret=a",
        "\nThe TLS mode is disabled",
        "mongo-router: The last rollout has not finished");
  }

  @Test
  void externalAccessExposesOnlyTheRoutersAndIsNotForgottenInAnUpgrade() {
    String pattern = "external.pattern=r{ordinal}.org";
    String secured = ONE + "auth.secret=key tls.secret=tls ";
    Release release = Release.installed(split(secured + pattern));

    assertThat(release.objects().keySet())
        .filteredOn(it -> it.endsWith("-external"))
        .containsExactlyInAnyOrder(
            "Service mongo-router-0-external",
            "Service mongo-router-1-external",
            "NetworkPolicy mongo-router-external");
    assertThat(List.of("config", "shard-0", "router"))
        .filteredOn(it -> part(release, it).toString().contains("setkeeper.io/external"))
        .containsExactly("router");
    assertThat(
            rendered(ONE + "auth.secret=key tls.issuer=ca " + pattern)
                .object("Certificate mongo-tls")
                .toString())
        .contains("r0.org", "r1.org")
        .doesNotContain("r2.org");
    assertStops(release, secured, "mongo-router: External access is enabled");
  }
}

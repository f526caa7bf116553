package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The test of the values with which the members join a running replica set. */
class JoinTest {
  @Test
  void theValuesOfCreateOverrideThoseForProduction() {
    Map<String, ObjectNode> objects =
        Documents.objects(
            new Helm(Chart.DIRECTORY)
                .template()
                .withName("shop")
                .withKubeVersion("1.34.0")
                .withValuesFile(Chart.DIRECTORY.resolve("values-production.yaml"))
                .withValuesFile(
                    Path.of("../../product/authoring/src/test/expected/create/join-values.yaml"))
                .set("withoutCluster", "generate")
                .call());

    assertThat(objects)
        .containsKey("Secret shop-app")
        .doesNotContainKeys("Secret shop-auth", "Secret shop-tls");
    assertThat(String.valueOf(objects.get("NetworkPolicy shop-join")))
        .contains("legacy", "arbiter");
    assertThat(String.valueOf(objects.get("StatefulSet shop")))
        .contains(
            "join.setkeeper.io/seeds\":\"old-0.",
            "replica-set-id\":\"123456789012345678901234\"",
            "legacy/statefulset/old",
            "setkeeper.io/size\":\"replicas",
            "shop-backup",
            "requireTLS");
  }

  @Test
  void allValuesThatTheSourceWouldRejectAreListed() {
    assertThatThrownBy(() ->
            Chart.render(
                "shop",
                "1.34.0",
                "join.seeds[0]=old:27017",
                "auth.generate=true",
                "tls.generate=true",
                "withoutCluster=generate"))
        .hasMessageContainingAll("mongod.image", "generated key", "new CA", "--chart-values");
  }

  @Test
  void aSourceWithoutSeedsIsRefused() {
    assertThatThrownBy(() -> Chart.render("shop", "1.34.0", "join.source=old/statefulset/old"))
        .hasMessageContaining("join has no seeds");
  }

  @Test
  void aStandbyHasItsAnnotation() {
    assertThat(
            Chart.render(
                    "shop",
                    "1.34.0",
                    "join.seeds[0]=old:27017",
                    "join.standby=true",
                    "mongod.image=mongo:8.0")
                .toString())
        .containsPattern("join.setkeeper.io/standby\\W+true");
  }

  @Test
  void aShardedStandbyIsRefused() {
    assertThatThrownBy(() ->
            Chart.render(
                "shop",
                "1.34.0",
                "join.seeds[0]=old:27017",
                "join.standby=true",
                "sharding.shards=2",
                "mongod.image=mongo:8.0"))
        .hasMessageContaining("Sharded standbys are not supported");
  }
}

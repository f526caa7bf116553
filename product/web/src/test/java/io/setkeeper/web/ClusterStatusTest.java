package io.setkeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.Candidate;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.status.ClusterJson;
import io.setkeeper.status.history.HistoryText;
import io.setkeeper.status.overview.ClusterSummary;
import io.setkeeper.status.overview.Overview;
import io.setkeeper.status.problem.CredentialsProblem;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.view.ClusterTable;
import io.setkeeper.status.view.Colours;
import io.setkeeper.status.vitals.CertificateStatus;
import io.setkeeper.status.vitals.SetVitals;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What the command and the page say about a sharded cluster. */
class ClusterStatusTest {
  private final MadeUpCluster cluster = new MadeUpCluster();

  private String text() {
    return String.join("\n", ClusterTable.render(cluster.status(), Colours.NONE, List.of()));
  }

  private void assertHealth(String health) {
    assertThat(cluster.status().healthy()).as(text()).isEqualTo(health.equals("healthy"));
    ClusterSummary summary = cluster.row().summary();
    assertThat(summary.health()).hasToString(health);
    assertThat(new Overview.Listing(summary.sets(), List.of(summary)).healthy())
        .isEqualTo(health.equals("healthy"));
    assertThat(cluster.detail().path("condition").asString()).isEqualTo(health);
  }

  @Test
  void aClusterThatDrainsAShardIsHealthyAndSaysWhatIsLeft() {
    cluster.draining(2);
    assertHealth("healthy");
    assertThat(text())
        .contains(
            "cluster/orders is healthy: 3 shards, 2 routers",
            "orders-shard-2   draining   123 GiB   41",
            "41 chunks (2 jumbo) and 1 database left",
            "can be restored to any point in time");
    JsonNode json = ClusterJson.of(cluster.status());
    assertThat(json.at("/shards/2/remaining/jumboChunks").asInt()).isEqualTo(2);
    assertThat(json.at("/backup/restorable/to").asLong()).isEqualTo(MadeUpSet.NOW.getEpochSecond());
  }

  @Test
  void aRefusalOfTheCoordinatorHasItsCommandWithTheCallersOptions() {
    cluster.draining(0).annotated("orders-shard-2", Annotations.DRAIN, "false");
    assertHealth("unhealthy");
    assertThat(cluster.detail().path("problems").findValuesAsString("command"))
        .contains("setkeeper drain shard orders-shard-2 -n shop");
  }

  @ParameterizedTest
  @CsvSource({
    "orders-shard-1, its StatefulSet is missing",
    "orders-router, it has no router",
    "orders-config, it has no config servers"
  })
  void aMissingStatefulSetIsNamedWithItsRemedy(String statefulSet, String cause) {
    cluster.without(statefulSet);
    assertHealth("unhealthy");
    assertThat(text())
        .contains(cause, "with the label setkeeper.io/cluster=orders")
        .doesNotContain("can't be restored");
  }

  @Test
  void oneRouterThatFailsMakesTheClusterUnhealthy() {
    cluster.serving(1);
    assertHealth("unhealthy");
    assertThat(text()).contains("orders-router-1 is not ready: 0/1 CrashLoopBackOff");
  }

  @Test
  void configServersThatAreDownExplainWhyTheShardsAreUnknown() {
    cluster.down("orders-config", 1).serving(0);
    assertThat(text())
        .contains("no primary of the config servers")
        .doesNotContain("no router lists the shards");
    JsonNode shard = ClusterJson.of(cluster.status()).at("/shards/0");
    assertThat(shard.path("state").asString()).isEqualTo("unknown");
    assertThat(shard.path("chunks").isNull()).isTrue();
  }

  @Test
  void aCallerWithoutCredentialsIsNotToldThatTheConfigServersAreDown() {
    MadeUpSet config = cluster.down("orders-config", 1).serving(0).part("orders-config");
    config.with(CredentialsProblem.of(config.set()));
    assertThat(cluster.status().problems()).containsExactly(CredentialsProblem.of(config.set()));
    assertThat(cluster.detail().path("condition").asString()).isEqualTo("unknown");
  }

  @Test
  void aShardThatWaitsCountsUnlessAnOperationHoldsItBack() {
    cluster.unlisted("orders-shard-2", new Candidate.Unknown("it has no primary"));
    assertHealth("unhealthy");
    assertThat(text())
        .contains(
            "statefulset/orders-shard-2: it has not been added as a shard yet: it has no primary");

    cluster.annotated("orders-config", Annotations.CLUSTER_HOLD, "node repair");
    assertHealth("healthy");
    assertThat(text()).contains("until this operation finishes: node repair");
  }

  @Test
  void aReadyShardThatIsNotAddedShowsTheLastDecisionOfTheCoordinator() {
    cluster.overlooked(
        "orders-shard-2",
        new ClusterDecision.Wait(Reason.of("cluster-unknown", "wait for a router", "no answer")));
    assertThat(text())
        .contains("it is ready, but", "Its last decision was \"wait for a router\" (no answer)");
  }

  @Test
  void aRemovedShardMayBeDeletedAndItsMembersNoLongerCount() {
    cluster
        .unlisted("orders-shard-2", new Candidate.Removed("orders-shard-2"))
        .down("orders-shard-2", 0);
    assertHealth("healthy");
    assertThat(text())
        .contains("statefulset/orders-shard-2 may be deleted", "is healthy: 2 shards");
  }

  @Test
  void thePageGetsNoPasswordFromAReason() {
    cluster.unlisted("orders-shard-2", new Candidate.Unknown("it refuses sesame"));
    assertThat(cluster.detail().toString() + cluster.row().json(MadeUpSet.NOW))
        .contains("it refuses ***")
        .doesNotContain("sesame");
  }

  @Test
  void theHistoryNamesTheSetThatHadNoPrimary() {
    assertThat(new HistoryText(cluster.history().merged(), ZoneOffset.UTC).lines())
        .anyMatch(it -> it.matches("22:30:00 ! orders-shard-0 +No primary for 4 s"))
        .anyMatch(it -> it.matches("orders-config-1 .* primary"));
  }

  @Test
  void theWebUiNamesARoutersFailureAndOffersOnlyTheRemedyForItsCause() {
    JsonNode detail = PageState.withoutTlsSecret().detail();

    assertThat(detail.at("/routers/1/failure").asString("")).isEqualTo("the TLS handshake fails");
    assertThat(detail.path("problems").findValuesAsString("command"))
        .filteredOn(it -> !it.isEmpty())
        .containsExactly("setkeeper rotate certificates cluster/orders -n shop");
  }

  @Test
  void aWarningOfAShardIsAWarningInStatusAndOnThePage() {
    Diagnostic filling = StatusCode.DISK_FILLING.warning("the disk is 90% full", "Expand it");
    cluster
        .part("orders-shard-0")
        .with(new SetVitals(List.of(), CertificateStatus.UNKNOWN, List.of(filling)));

    assertThat(text()).contains("Warning: " + filling.cause());
    assertThat(cluster.detail().path("warnings").findValuesAsString("cause"))
        .contains(filling.cause());
    assertThat(cluster.detail().path("problems")).isEmpty();
    assertThat(cluster.detail().path("condition").asString()).isEqualTo("warning");
  }

  @Test
  void nobodyWaitsForAClusterWithAStoppedShard() {
    assertThat(cluster.down("orders-shard-0", 2).status().isSuspended()).isFalse();

    cluster.part("orders-shard-0").with(StatusCode.STOPPED.error("it is stopped", "Start it"));
    assertThat(cluster.status().isSuspended()).isTrue();
  }

  @Test
  void aClusterWhoseShardIsScaledIsInProgressUnlessSomethingElseFails() {
    cluster.part("orders-shard-1").scalingDown();

    assertThat(cluster.detail().findValuesAsString("condition"))
        .containsExactly("changing", "healthy", "healthy", "changing", "healthy");
    assertThat(cluster.row().json(MadeUpSet.NOW).path("condition").asString())
        .isEqualTo("changing");
    cluster.down("orders-shard-0", 2);
    assertHealth("unhealthy");
  }
}

package io.setkeeper.operations.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ClusterPlanReason;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.FakeShardedCluster;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.engine.certificate.IssuanceReason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ShardedTlsTest {
  @AutoClose private final FakeShardedCluster cluster = new FakeShardedCluster().complete();

  private static TlsRequest on() {
    return new TlsRequest.On(Optional.empty(), new CertificateSource.OwnCa(), false, false, false);
  }

  @Test
  void thePlanIssuesOneCertificateAndCompletesEachModeInAllParts() {
    try (Operation operation = TlsOperation.of(cluster.target(), on())) {
      List<StepReason> steps = operation.plan().steps().stream().map(Plan.Step::what).toList();
      assertThat(steps)
          .startsWith(
              IssuanceReason.CREATE.with("Secret", "db-ca"),
              IssuanceReason.CREATE.with("Secret", "db-tls"));
      assertThat(steps.stream().skip(2).map(ShardedTlsTest::partAndMode))
          .containsExactly(
              "db-config allowTLS",
              "db-shard allowTLS",
              "db-router allowTLS",
              "db-config preferTLS",
              "db-shard preferTLS",
              "db-router preferTLS");
    }
    assertThat(cluster.changes).isEmpty();
  }

  private static String partAndMode(StepReason step) {
    StepReason own = (StepReason) Objects.requireNonNull(step.facts().get("what"));
    return step.facts().get("part") + " " + own.facts().get("mode");
  }

  @Test
  void anObstacleOfTheRoutersStopsTheFirstStep() {
    cluster.server("db-router").remove("readinessProbe");
    assertRefused(
        ClusterPlanReason.IN_PART.with("db-router", OperationReason.NO_ROUTER_PROBE.with()));
  }

  @Test
  void aShardWithoutAStatefulSetIsRefused() {
    cluster.shards.add("other");
    assertRefused(ClusterReason.SHARDS_ELSEWHERE.with(List.of("other")));
  }

  private void assertRefused(StepReason obstacle) {
    assertThat(ProcedureFixture.results(TlsOperation.of(cluster.target(), on())))
        .containsExactly(
            StepResult.Blocked.before(List.of(obstacle), ClusterReason.CANT_BEGIN::with));
  }

  @Test
  void oneShardAloneIsRefused() {
    assertThat(ProcedureFixture.results(TlsOperation.of(cluster.target("db-shard"), on())))
        .containsExactly(
            StepResult.Blocked.refused(ClusterReason.ONLY_TOGETHER.with("db", "tls on")));
  }
}

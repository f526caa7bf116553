package io.setkeeper.status.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.RouterPools;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.testkit.Printed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StalledRoutersTest {
  private static final HostPort DEAD = HostPort.parse("db-shard-0-1.db-shard-0");
  private static final List<RouterPools.SetView> SETS =
      List.of(new RouterPools.SetView(true, List.of(DEAD)));
  private static final RouterPools STUCK = new RouterPools(SETS, Set.of(DEAD));
  private static final RouterPools FREE = new RouterPools(SETS, Set.of());

  @Test
  void eachStuckRouterHasItsOwnRestart() {
    Diagnostic problem =
        problem(Map.of("db-router-0", STUCK, "db-router-1", FREE, "db-router-2", STUCK))
            .orElseThrow();

    assertThat(problem.cause()).contains("db-router-0, db-router-2", "db-shard-0-1");
    assertThat(Printed.commands(problem.remedy(), "kubectl delete pod"))
        .containsExactly(
            "kubectl delete pod db-router-0 -n shop --kubeconfig /srv/box/kubeconfig",
            "kubectl delete pod db-router-2 -n shop --kubeconfig /srv/box/kubeconfig");
  }

  @Test
  void aDeadMemberThatNoRouterWaitsForIsNoProblemOfTheRouters() {
    assertThat(problem(Map.of("db-router-0", FREE))).isEmpty();
  }

  private static Optional<Diagnostic> problem(Map<String, RouterPools> answers) {
    return StalledRouters.problem(
        "cluster/db",
        ClusterLayout.of("db", List.of()),
        answers,
        new RemedyCommands(new DirectoryTarget(), "shop"));
  }
}

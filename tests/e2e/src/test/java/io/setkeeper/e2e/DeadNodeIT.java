package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Writer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The primary's node loses power while a client writes. The set keeps working, gets its third
 * member back by the command that {@code status} gives, and takes no harm when the node returns.
 */
@Tag("long")
@Tag("cluster")
@ClusterNeeds({ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.MONGOD})
@Order(0) // It stops the workers, which saves the later tests processor time.
@ResourceLock(Nodes.LOCK)
@ResourceLock(StoragePool.LOCK)
class DeadNodeIT {
  @AfterAll
  static void endTheNodes() {
    Nodes.down();
  }

  @Test
  @ClusterNeeds(ClusterNeeds.Thing.STORAGE)
  void onGlusterfsThePrimaryLosesItsStorageMachineAndNoAcknowledgedWrite(@TempDir Path directory)
      throws Exception {
    try (Nodes nodes = Nodes.up();
        StoragePool pool = StoragePool.start(Target.fromProperties(), directory);
        TestSet set = pool.set("dead-storage", StoragePool.PLUGIN).changing(Nodes::place).start()) {
      set.awaitConverged();
      NodeFailure.awaitQuickFailover(nodes, set);
      GlusterIT.cutOffThePrimarysStorage(pool, set, "three nodes");
    }
  }

  @Test
  @ClusterNeeds(ClusterNeeds.Thing.STORAGE)
  void onGlusterfsTheMemberStartsOnAnotherNodeWithItsData(@TempDir Path directory)
      throws Exception {
    try (Nodes nodes = Nodes.up();
        StoragePool pool = StoragePool.start(Target.fromProperties(), directory)) {

      try (TestSet set =
          pool.set("dead-gluster", StoragePool.PLUGIN).changing(Nodes::place).start()) {
        set.awaitConverged();
        try (Writer writer = withShortTimeouts(Route.inside(set)).startWriter("dead-node")) {
          NodeFailure failure = NodeFailure.ofThePrimary(nodes, set);
          writer.awaitMore(20);

          Terminal.open(set, directory)
              .type(
                  failure.advice(
                      "kubectl taint node "
                          + failure.node()
                          + " node.kubernetes.io/out-of-service"));

          assertThat(failure.isSurvived()).doesNotContain(NodeFailure.INITIAL_SYNC);
          writer.awaitMore(50);
          Writes.assertNoneLost("the primary's node is switched off, on GlusterFS", writer);
        }
        GlusterIT.haveMachinesOfTheirOwn(pool, set);
        assertThat(
                Terminal.open(set, directory)
                    .inside(set.target().node().orElseThrow())
                    .type("setkeeper glusterfs volumes --resturl " + pool.url().orElseThrow()))
            .contains(pool.volumes());
      }
      TestSet.patiently("no volume is left").until(() -> pool.volumes().isEmpty());
    }
  }

  /** Without time-outs, a client waits for a silent machine as long as its kernel does. */
  private static Route withShortTimeouts(Route route) {
    return new Route(
        route.uri() + "&connectTimeoutMS=2000&socketTimeoutMS=2000",
        route.launcher(),
        route.options(),
        route.proxies());
  }
}

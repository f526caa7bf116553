package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Writer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The tests with failures of the node and of the API server. They run only on {@code e2e/cluster},
 * which owns both.
 */
@Tag("long")
@Tag("cluster")
@Isolated("it stops the API server")
@ClusterNeeds(ClusterNeeds.Thing.NODE)
class NodeIT {
  private static final Duration OUTAGE = Duration.ofMinutes(1);

  @RegisterExtension private static final TestSet set = TestSet.inNamespace("node").build();

  private final Node node = set.target().node().orElseThrow();

  @BeforeEach
  void isWhole() {
    set.awaitConverged();
  }

  @Test
  void withoutAnApiServerForAMinuteTheSetTakesWritesAllTheTime() throws Exception {
    Seen before = set.awaitWhole(3, 3);
    try (Writer writer = set.startWriter("no-api")) {
      node.stop("kube-apiserver");
      try {
        Instant end = Instant.now().plus(OUTAGE);
        while (Instant.now().isBefore(end)) {
          writer.awaitMore(1);
        }
      } finally {
        node.start("kube-apiserver");
      }
      writer.awaitMore(20);
      Writes.assertFlawless("no-api", writer);
    }
    Seen after = set.awaitWhole(3, 3);
    assertThat(after.version()).isEqualTo(before.version());
    assertThat(after.term()).isEqualTo(before.term());
  }

  @Test
  @ClusterNeeds({ClusterNeeds.Thing.NODE, ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.BACKUPS})
  void aRestoreFinishesAlthoughTheApiServerStopsForAMinute() throws Exception {
    Document order = new Document("_id", "order");
    try (TestSet original = TestSet.inNamespace("outage").backups().start();
        TestSet restored = TestSet.in(set.target(), "outage-restored", "mongo")) {
      original.awaitConverged();
      original.backups().awaitArchived(Instant.EPOCH);
      orders(original).insertOne(order);
      Instant time = Backups.thisSecond();
      original.backups().awaitArchived(time);

      try (Background restore =
          Background.start(
              original
                  .cli()
                  .builder(
                      "restore",
                      "--to=" + time,
                      "--replicas=1",
                      "--into=" + restored.namespace()))) {
        TestSet.patiently("the restoring pod")
            .until(() -> !restore.process().isAlive() || !restored.pods().isEmpty());
        node.stop("kube-apiserver");
        try {
          assertThat(restore.endsWithin(OUTAGE)).as(() -> restore.out() + restore.err()).isFalse();
        } finally {
          node.start("kube-apiserver");
        }
        assertThat(restore.endsWithin(TestSet.TIMEOUT)).isTrue();
        assertThat(restore.process().exitValue()).as(restore.out() + restore.err()).isZero();
      }

      restored.awaitWhole(1, 1);
      assertThat(orders(restored).find()).containsExactly(order);
    }
  }

  private static MongoCollection<Document> orders(TestSet of) {
    return of.mongods().database(of.pod(of.primary()), "shop").getCollection("orders");
  }

  @Test
  void aKubeletThatIsRestartedChangesNothing() throws Exception {
    Seen before = set.awaitWhole(3, 3);
    List<String> uids = set.uids();
    try (Writer writer = set.startWriter("kubelet")) {
      node.restart("kubelet");
      writer.awaitMore(200);
      Writes.assertFlawless("kubelet", writer);
    }
    Seen after = set.awaitWhole(3, 3);
    assertThat(after.version()).isEqualTo(before.version());
    assertThat(set.uids()).isEqualTo(uids);
  }

  /**
   * Cordons the node with a patch, as kubectl does, because the kubelet writes to its node all the
   * time.
   */
  private static void cordon(KubernetesClient client, String nodeName, boolean cordoned) {
    io.fabric8.kubernetes.api.model.Node ignored =
        client
            .nodes()
            .withName(nodeName)
            .patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"spec\":{\"unschedulable\":%s}}".formatted(cordoned));
  }

  @Test
  void aDrainTakesOnePodAndTheBudgetKeepsTheMajority() throws Exception {
    KubernetesClient client = set.client();
    String nodeName = set.pod("mongo-0").getSpec().getNodeName();
    try (Writer writer = set.startWriter("drain")) {
      cordon(client, nodeName, true);
      try {
        List<Boolean> evicted = set.pods().stream().map(set::evict).toList();
        assertThat(evicted).containsExactlyInAnyOrder(true, false, false);
        writer.awaitMore(100);
      } finally {
        cordon(client, nodeName, false);
      }
      set.awaitWhole(3, 3);
      Writes.assertFlawless("a drain", writer);
    }
  }

  @Test
  void aKilledSidecarIsRestartedAndContinues() {
    String primary = set.primary();
    int restarts = set.restarts(primary, "mongo-sidecar");
    node.killContainer(set.pod(primary), "mongo-sidecar");
    TestSet.patiently("the sidecar was restarted")
        .until(() -> set.restarts(primary, "mongo-sidecar") > restarts);
    set.awaitWhole(3, 3);
    assertThat(set.primary()).isEqualTo(primary);
  }
}

package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.loop.StatefulSetCache;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.kubernetes.ApiResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests of the cached StatefulSet after its watch has broken. */
class BrokenWatchTest {
  private static final SetScope SCOPE =
      new SetScope("default", "mongo", Map.of(), "mongo", "cluster.local", 27017);

  private static final String PATH = "/apis/apps/v1/namespaces/default/statefulsets/mongo";
  private static final String WATCH = "watch statefulsets";

  /** A busy machine may be slow. */
  private static final ConditionFactory WAIT = await().atMost(Duration.ofMinutes(1));

  @AutoClose private final FakeApi api = FakeApi.withStore().has(PATH, statefulSet(3));
  @AutoClose private final KubernetesClient client = ReadingProgram.client(api);
  private final AtomicLong now = new AtomicLong();

  @AutoClose
  private final InformerCache cluster = new InformerCache(client, SCOPE, now::get, () -> {});

  @BeforeEach
  void openTheWatch() {
    WAIT.until(() -> cachedStatefulSet() instanceof StatefulSetView.Known);
    later();
    WAIT.until(() -> !cluster.isBroken());
  }

  private StatefulSetView cachedStatefulSet() {
    return cluster.cached().statefulSet();
  }

  private void later() {
    now.addAndGet(StatefulSetCache.LONGEST_GAP.plusSeconds(1).toNanos());
  }

  /** Ends the watch, after which a person changes the StatefulSet. */
  private void breakTheWatchAndScaleTo(int replicas) {
    api.with(WATCH, ApiResponse.failure(503, "ServiceUnavailable", "no watches"));
    api.closeWatches();
    api.has(PATH, statefulSet(replicas));
    WAIT.until(() -> {
      later();
      return cluster.isBroken();
    });
  }

  @Test
  void anOpenWatchNeedsNoRequest() {
    assertThat(cluster.outdated(cachedStatefulSet())).isEmpty();
    assertThat(api.permissions()).doesNotContain("get statefulsets");
  }

  @Test
  void aReconfigIsDroppedIfTheStatefulSetChangedWhileTheWatchWasBroken() {
    StatefulSetView old = cachedStatefulSet();
    breakTheWatchAndScaleTo(1);
    assertThat(cachedStatefulSet()).isEqualTo(old);
    assertThat(cluster.outdated(old))
        .hasValueSatisfying(
            why -> assertThat(why).contains("watch on the StatefulSet is disconnected"));
  }

  @Test
  void theNextDecisionUsesTheStatefulSetThatWasRead() {
    breakTheWatchAndScaleTo(1);
    assertThat(cluster.outdated(cachedStatefulSet())).isPresent();
    assertThat(cachedStatefulSet())
        .isInstanceOfSatisfying(
            StatefulSetView.Known.class, set -> assertThat(set.replicas()).isOne());
    assertThat(cluster.outdated(cachedStatefulSet())).isEmpty();
  }

  @Test
  void aReconfigIsDroppedIfTheStatefulSetCantBeReadEither() {
    breakTheWatchAndScaleTo(3);
    api.forbidding("get statefulsets");
    assertThat(cachedStatefulSet()).isInstanceOf(StatefulSetView.Known.class);
    assertThat(cluster.outdated(cachedStatefulSet()))
        .hasValueSatisfying(why -> assertThat(why).contains("can't be read", "may not get"));
  }

  @Test
  void aFreshViewNeedsNoWatch() {
    breakTheWatchAndScaleTo(1);
    StatefulSetView fresh = cluster.fresh().statefulSet();
    api.forbidding("get statefulsets");
    assertThat(cluster.outdated(fresh)).isEmpty();
  }

  @Test
  void aReopenedWatchNeedsNoRequest() {
    breakTheWatchAndScaleTo(3);
    api.reset(WATCH);
    api.forbidding("get statefulsets");
    WAIT.until(() -> cluster.outdated(cachedStatefulSet()).isEmpty());
  }

  private static String statefulSet(int replicas) {
    return """
    {"apiVersion": "apps/v1", "kind": "StatefulSet",
     "metadata": {"name": "mongo", "namespace": "default", "uid": "s", "resourceVersion": "1"},
     "spec": {"replicas": %d, "serviceName": "db"}}
    """
        .formatted(replicas);
  }
}

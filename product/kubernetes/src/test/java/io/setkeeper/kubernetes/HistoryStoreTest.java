package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.history.History;
import io.setkeeper.kubernetes.history.HistoryAnnotation;
import io.setkeeper.kubernetes.history.StoredHistory;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.testkit.FakeApi;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class HistoryStoreTest {
  private static final String LEASE =
      "/apis/coordination.k8s.io/v1/namespaces/default/leases/mongo-setkeeper";
  private static final SetScope SCOPE =
      new SetScope("default", "mongo", Map.of(), "mongo", "cluster.local", 27017);

  @AutoClose private final FakeApi api = FakeApi.withStore();
  @AutoClose private final KubernetesClient client = ReadingProgram.client(api);

  /** This node's clock stands in 1970. */
  private Outcome write() {
    return new HistoryStore(client, SCOPE, InstantSource.fixed(Instant.EPOCH))
        .update(
            (stored, now) -> Optional.of(new History(Map.of(), List.of(), now, stored.recorder())));
  }

  private void has(String value) {
    ObjectNode lease = Meta.create("coordination.k8s.io/v1", "Lease", "default", "mongo-setkeeper");
    Json.with(lease, "metadata")
        .put("resourceVersion", "7")
        .putObject("annotations")
        .put(Annotations.HISTORY, value);
    api.has(LEASE, lease.toString());
  }

  @Test
  void anAdoptedSetGetsALeaseThatNobodyHoldsWithTheTimeOfTheApiServer() {
    Instant before = Instant.now().minusSeconds(1);

    assertThat(write()).isEqualTo(new Outcome.Done());

    assertThat(Leases.read(Optional.of(api.objects().get(LEASE)))).isEqualTo(new LeaseView.Free());
    assertThat(
            HistoryAnnotation.read(Meta.annotation(api.objects().get(LEASE), Annotations.HISTORY)))
        .isInstanceOfSatisfying(
            StoredHistory.Valid.class, it -> assertThat(it.history().until()).isAfter(before));
  }

  @Test
  void theCheckpointOfTheBackupsSharesTheLeaseWithTheHistoryAndAnInitiation() {
    CheckpointStore store = new CheckpointStore(client, SCOPE);
    assertThat(store.exchange("")).contains("");
    assertThat(store.exchange("saved")).contains("saved");

    assertThat(write()).isEqualTo(new Outcome.Done());

    assertThat(store.exchange("")).contains("saved");
    ObjectNode taken =
        Leases.taken(SCOPE, Optional.of(api.objects().get(LEASE)), "mongo-0", Instant.EPOCH);
    assertThat(Meta.annotation(taken, Annotations.BACKUP_CHECKPOINT)).isEqualTo("saved");
  }

  @Test
  void aDamagedHistoryIsReplaced() {
    has("1:???");

    assertThat(write()).isEqualTo(new Outcome.Done());
    assertThat(api.permissions()).containsExactly("get leases", "update leases");
  }

  @Test
  void aNewerHistoryIsLeftAlone() {
    has("2:anything");

    assertThat(write().toString()).contains("format 2", "kubectl annotate");
    assertThat(api.permissions()).containsExactly("get leases");
  }

  @Test
  void aMissingRightIsNamed() {
    has("");
    api.forbidding("update leases");

    assertThat(write().toString()).contains("may not update leases", "give it a Role");
  }

  @Test
  void aNewInitiationKeepsTheHistory() {
    has("1:kept");

    ObjectNode taken =
        Leases.taken(SCOPE, Optional.of(api.objects().get(LEASE)), "mongo-0", Instant.EPOCH);

    assertThat(Meta.annotation(taken, Annotations.HISTORY)).isEqualTo("1:kept");
  }
}

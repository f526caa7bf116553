package io.setkeeper.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.create.ExampleSet;
import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** A requested backup, with a fake API server and a manual clock. */
class BackupProcedureTest {
  private static final List<ObjectNode> CLUSTER =
      ExampleSet.created(Optional.of(new NewSet.Sharding(1, 2)));

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  @AutoClose private final KubeSession session = KubeSession.open(fixture.context(), "prod");
  private final MongoDeployment cluster;
  private final Wording wording;
  private Instant now = Instant.ofEpochSecond(1000);

  BackupProcedureTest() {
    fixture.store("prod", CLUSTER);
    cluster =
        new MongoDeployment.Sharded(
            session.kube(),
            session.runtime(),
            ShardedCluster.in(session.kube(), "prod").getFirst());
    wording = new Wording(session.runtime(), cluster.replicaSets().getFirst());
  }

  @Test
  void aShardedClusterIsDoneWhenEverySetHasItsBackup() {
    Operation backup = begin(cluster);
    assertThat(step(backup))
        .contains(
            "shop-config: Requested a base backup of shop-config",
            "shop-shard-0: Requested a base backup of shop-shard-0");
    report("shop-config", "");
    assertThat(step(backup))
        .contains(
            "shop-config: The restore test found identical data",
            "shop-shard-0: Waiting for the backup process");
    report("shop-shard-0", "");
    assertThat(step(backup)).startsWith("shop-shard-0: The repository has a base backup");
    assertThat(step(backup)).startsWith("Waiting until all sets");
    assertThat(backup.step()).isInstanceOf(StepResult.Done.class);
  }

  @Test
  void aFailureIsReportedAfterTheOtherSetsHaveFinished() {
    Operation backup = begin(cluster);
    var _ = backup.step();
    report("shop-config", "orders differ");
    assertThat(step(backup)).isEqualTo("shop-shard-0: Waiting for the backup process");
    report("shop-shard-0", "");
    assertThat(step(backup)).contains("identical data");
    assertThat(step(backup)).endsWith("its restore test failed: orders differ");
  }

  @Test
  void aWaitIsRepeatedEveryMinuteUntilTheTimeout() {
    Operation backup = begin(cluster.open(cluster.replicaSets().getFirst()));
    assertThat(step(backup)).startsWith("Requested");
    assertThat(step(backup)).isEqualTo("  Waiting for the backup process");
    assertThat(step(backup)).isEmpty();
    now = now.plusSeconds(61);
    assertThat(step(backup)).isEqualTo("  Waiting for the backup process (1 min so far)");
    now = now.plusSeconds(30);
    assertThat(step(backup))
        .isEqualTo(
            "The backup process has reported nothing for 90 s: Waiting for the backup process");
  }

  @Test
  void aStoppedSetIsRefusedBeforeAnythingIsRequested() {
    assertThat(step(begin(shardOf(0)))).startsWith("statefulset/shop-shard-0 is stopped");
    assertThat(fixture.requests("PATCH")).isEmpty();
  }

  @Test
  void aSetThatWasStartedSinceItWasReadGetsItsBackup() {
    MongoDeployment stopped = shardOf(0);
    var _ = shardOf(3);

    assertThat(step(begin(stopped))).startsWith("Requested");
  }

  @Test
  void aSetThatIsTooSmallIsRefusedAtOnceAndANewSetOfThreeIsAwaited() {
    ObjectNode pod = Meta.create("v1", "Pod", "prod", "shop-shard-0-0");
    Json.with(pod, "metadata", "annotations")
        .put(
            Annotations.BACKUP_REPORT,
            BackupReport.NONE.withAt(now).withTrouble(BackupReport.NO_SPARE_MEMBER).json());
    fixture.store("prod", List.of(pod));

    assertThat(step(begin(shardOf(1)))).contains("did not begin");
    assertThat(step(begin(shardOf(3)))).startsWith("Requested");
  }

  private MongoDeployment shardOf(int replicas) {
    ObjectNode shard = session.kube().find(cluster.replicaSets().getLast().ref()).orElseThrow();
    Json.with(shard, "spec").put("replicas", replicas);
    fixture.store("prod", List.of(shard));
    return cluster.open(MongoSet.of(shard).orElseThrow());
  }

  private Operation begin(MongoDeployment deployment) {
    Operation backup =
        new Operation(() -> new BackupProcedure(deployment, Duration.ofSeconds(90), () -> now));
    assertThat(backup.step()).isInstanceOf(StepResult.Begun.class);
    return backup;
  }

  private String step(Operation backup) {
    return switch (backup.step()) {
      case StepResult.Running it -> String.join("\n", it.log().stream().map(wording::of).toList());
      case StepResult.Blocked it -> wording.of(it.why());
      case StepResult other -> other.toString();
    };
  }

  private void report(String set, String fault) {
    Instant saved = now.plusSeconds(5);
    Topology topology =
        new Topology(
            "shop", List.of(new Topology.Shard("shop-shard-0", "shop-shard-0", 0)), List.of());
    BackupReport report =
        new BackupReport(
                saved,
                List.of(new Window(1, 1100)),
                Optional.of(saved),
                Optional.of(new RestoreTestResult(saved, Duration.ofSeconds(1), fault)),
                "")
            .withTopology(Optional.of(topology));
    ObjectNode pod = Meta.create("v1", "Pod", "prod", set + "-2");
    Json.with(pod, "metadata", "annotations").put(Annotations.BACKUP_REPORT, report.json());
    fixture.store("prod", List.of(pod));
  }
}

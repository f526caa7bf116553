package io.setkeeper.keeper.hook;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.kubernetes.ClusterObjects;
import io.setkeeper.kubernetes.StatefulSetAndPods;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** The test of both hooks on a cluster whose StatefulSets have the names of their roles. */
class ClusterHooksTest {
  private static final String DRAIN = "setkeeper.io/drain";

  private final List<StatefulSetAndPods> parts = new ArrayList<>();
  private final ObjectNode revisions = Json.object();
  private final ObjectNode report = Json.object();

  @BeforeEach
  void install() {
    add("config", "mongod --replSet config --configsvr", "primary");
    add("router", "mongos --configdb config/config-0", "");
    add("shard", "mongod --replSet shard --shardsvr", "primary");
  }

  private void add(String role, String command, String label) {
    String set =
        """
        {"metadata": {"name": "%s", "uid": "now", "labels": {"setkeeper.io/cluster": "shop"},
           "annotations": {"meta.helm.sh/release-name": "shop"}},
         "spec": {"template": {"spec": {"containers": [{"name": "mongo", "image": "mongo:8.0", "command": ["%s"]}]}}}}
        """
            .formatted(role, command.replace(" ", "\", \""));
    String pod =
        """
        {"metadata": {"name": "%s-0", "labels": {"setkeeper.io/role": "%s"}},
         "status": {"conditions": [{"type": "Ready", "status": "True"}]}}
        """
            .formatted(role, label);
    parts.add(
        new StatefulSetAndPods(
            new StatefulSetObject(Json.parse(set)), List.of(new PodObject(Json.parse(pod)))));
    revisions
        .putObject(role)
        .put("release", "shop")
        .put("role", role)
        .put("replicas", 1)
        .put("image", "mongo:8.0");
  }

  private static ObjectNode annotations(StatefulSetAndPods part) {
    return part.statefulSet().tree().withObject("/metadata/annotations");
  }

  private List<String> objections() {
    return new ClusterRollbackCheck(
            new ClusterObjects(parts, report), Revision.parseParts(revisions.toString()))
        .objections();
  }

  private List<String> faults() {
    return new PartCheck(new ClusterObjects(parts, report), "svc", _ -> true).faults();
  }

  @ParameterizedTest
  @CsvSource({
    "joining, now, 1",
    "draining, now, 1",
    "outside, now, 1",
    "removed, former, 1",
    "removed, now, 0"
  })
  void aRollbackDeletesOnlyARemovedShard(String state, String uid, int objections) {
    revisions.remove("shard");
    report.putObject("shard").put("uid", uid).put("state", state);

    assertThat(objections()).hasSize(objections).allMatch(it -> it.contains("delete a shard"));
  }

  @Test
  void aShardThatHelmHasNotMadeStopsNoRollback() {
    revisions.remove("shard");
    annotations(parts.getLast()).removeAll();

    assertThat(objections()).isEmpty();
  }

  @Test
  void aRollbackNeitherBeginsNorUndoesADrain() {
    revisions.withObject("shard").put(DRAIN, "true");
    assertThat(objections()).containsExactly("shard: It would drain the shard.");

    annotations(parts.getLast())
        .put(DRAIN, "true")
        .put("chart.setkeeper.io/applied-values", revisions.path("shard").toString());
    revisions.withObject("shard").remove(DRAIN);
    assertThat(objections()).containsExactly("shard: It can't undo the drain.");

    parts.removeLast();
    assertThat(objections())
        .containsExactly("shard: It would bring back a shard that was deleted.");
  }

  @Test
  void aRollbackNeitherUndoesNorDisturbsAnUpgrade() {
    revisions.withObject("shard").put("image", "mongo:7.0");
    annotations(parts.getFirst()).put("setkeeper.io/cluster-hold", "upgrade --to 8.0");

    assertThat(String.join(" ", objections()))
        .contains("(upgrade --to 8.0)", "shard: It may change the MongoDB version");
  }

  @Test
  void aRollbackDoesNotUndoAConversion() {
    Revision plain = Revision.parse(revisions.withObject("shard").without("role").toString());

    assertThat(new RollbackCheck(parts.getLast(), plain).objections())
        .containsExactly("It would restart a shard without --shardsvr.");
  }

  @Test
  void theTestPassesWhenEachShardHasJoinedAndARouterRuns() {
    assertThat(faults()).containsExactly("shard: The coordinator has not added the shard.");
    report.putObject("shard").put("uid", "now").put("state", "active");
    assertThat(faults()).isEmpty();
    parts.remove(1);
    assertThat(faults()).containsExactly("No StatefulSet has the role router.");
  }
}

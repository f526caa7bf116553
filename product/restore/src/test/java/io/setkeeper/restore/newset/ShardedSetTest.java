package io.setkeeper.restore.newset;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.Operation;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoringPod;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The refusal to restore a shard or config servers. */
class ShardedSetTest {

  private static final String CONFIG_MAP =
      """
      {"metadata": {"name": "conf"},
       "data": {"mongod.conf": "sharding:\\n  clusterRole: shardsvr\\n"}}\
      """;

  private static String statefulSet(String option) {
    return """
    {"metadata": {"name": "mongo", "namespace": "shop"},
     "spec": {"serviceName": "mongo", "template": {"spec": {
       "containers": [{"name": "mongo", "image": "mongo",
         "command": ["mongod", "--replSet", "rs0", "%s"],
         "volumeMounts": [{"name": "conf", "mountPath": "/etc/mongo"}]}],
       "volumes": [{"name": "conf", "configMap": {"name": "conf"}}]}}}}\
    """
        .formatted(option);
  }

  @ParameterizedTest
  @CsvSource({
    "--shardsvr, false, --shardsvr",
    "--shardsvr, true, --shardsvr",
    "--configsvr, false, --configsvr",
    "--config=/etc/mongo/mongod.conf, false, --shardsvr"
  })
  void aRoleInTheManifestsIsRefusedBeforeAnythingIsCreated(
      String option, boolean readOnly, String role) throws Exception {
    try (ProcedureFixture fixture = new ProcedureFixture()) {
      var _ =
          fixture
              .api()
              .with("GET /apis/apps/v1/namespaces/shop/statefulsets/mongo", statefulSet(option))
              .with("GET /api/v1/namespaces/shop/configmaps", "{\"items\": [" + CONFIG_MAP + "]}");
      MongoSet set = MongoSet.of(Json.parse(statefulSet(option))).orElseThrow();
      RestoreProcedure restore =
          RestoreTest.restore(
              fixture.kube(), set, Requests.of(Instant.EPOCH, readOnly, Optional.empty()));

      assertThat(new Operation(() -> restore).step())
          .isEqualTo(StepResult.Blocked.refused(RestoreReason.SHARDED_ROLE.with(role)));
      assertThat(fixture.api().requests()).allMatch(request -> request.startsWith("GET"));
    }
  }

  @Test
  void aRoleThatOnlyTheDataShowsIsRefusedToo() {
    String pod =
        """
        {"status": {"initContainerStatuses": [{"name": "restore",
          "lastState": {"terminated": {"exitCode": 1, "message": "Applying the oplog\\nFailure code: SHARDED_DATA\\n%s\\n"}}}]}}\
        """
            .formatted("the backup is of a shard or of config servers");

    assertThat(new RestoringPod(Json.parse(pod)).result())
        .isEqualTo(StepResult.Blocked.refused(RestoreReason.SHARDED_DATA.with()));
  }
}

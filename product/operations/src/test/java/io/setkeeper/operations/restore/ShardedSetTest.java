package io.setkeeper.operations.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.backup.mongod.ShardedData;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.testkit.FakeApi;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code restore} and {@code at} tell the owner of a shard or of config servers. */
class ShardedSetTest {
  private static final PrintWriter SILENT = new PrintWriter(Writer.nullWriter());
  private static final String CONFIG_MAP =
      """
      {"metadata": {"name": "conf"},
       "data": {"mongod.conf": "sharding:\\n  clusterRole: shardsvr\\n"}}""";
  @TempDir private Path folder = Path.of("");

  private static String statefulSet(String option) {
    return """
    {"metadata": {"name": "mongo", "namespace": "shop"},
     "spec": {"serviceName": "mongo", "template": {"spec": {
       "containers": [{"name": "mongo", "image": "mongo",
         "command": ["mongod", "--replSet", "rs0", "%s"],
         "volumeMounts": [{"name": "conf", "mountPath": "/etc/mongo"}]}],
       "volumes": [{"name": "conf", "configMap": {"name": "conf"}}]}}}}"""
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
    try (FakeApi api = new FakeApi();
        Kube kube = Kube.open(api.kubeconfig(folder))) {
      var _ =
          api.with("GET /apis/apps/v1/namespaces/shop/statefulsets/mongo", statefulSet(option))
              .with("GET /api/v1/namespaces/shop/configmaps/conf", CONFIG_MAP);
      MongoSet set = MongoSet.of(Json.parse(statefulSet(option))).orElseThrow();
      Restore restore =
          new Restore(
              kube, set, new RestoreRequest(Instant.EPOCH, readOnly, Optional.empty()), SILENT);

      assertThatThrownBy(() -> restore.run(_ -> {}))
          .isInstanceOfSatisfying(Refusal.class, e -> assertThat(e.isAboutHealth()).isFalse())
          .hasMessageContainingAll("statefulset/mongo", role, "sharded cluster", "restic");
      assertThat(api.requests()).allMatch(request -> request.startsWith("GET"));
    }
  }

  @Test
  void aRoleThatOnlyTheDataShowsHasTheSameRemedy() throws Exception {
    String pod =
        """
        {"status": {"initContainerStatuses": [{"name": "restore",
          "lastState": {"terminated": {"exitCode": 1, "message": "Applying the oplog\\n%s\\n"}}}]}}"""
            .formatted(ShardedData.REFUSED);
    try (FakeApi api = new FakeApi().with("GET /api/v1/namespaces/copy/pods/mongo-0", pod);
        Kube kube = Kube.open(api.kubeconfig(folder))) {
      RestoreWatch watch = new RestoreWatch(kube, Ref.to(Kind.POD, "copy", "mongo-0"), SILENT);

      assertThatThrownBy(watch::untilDone)
          .isInstanceOfSatisfying(Refusal.class, e -> assertThat(e.isAboutHealth()).isFalse())
          .hasMessageContainingAll("of a shard", "sharded cluster", "restic");
    }
  }
}

package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The life of a release that is a sharded cluster, with authentication and TLS. */
@Tag("long")
@Needs(Need.HELM_3)
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
class HelmShardsIT {
  @Test
  void aShardJoinsAndIsDeletedOnlyAfterItsDrain() {
    Target target = Target.fromProperties();
    try (TestSet set = TestSet.in(target, "helm-shards", "mongo-config")) {
      HelmRelease release = new HelmRelease(set, Need.HELM_3);
      release
          .chart(
              "install",
              "--set=secureDefaults=false",
              "--set=sharding.shards=1,sharding.routers.replicas=1,replicas=1",
              "--set=auth.generate=true,tls.generate=true,users.app.database=app,users.app.roles={readWrite}",
              "--set=storage.size=1Gi,sharding.configServers.storage.size=1Gi,storage.className="
                  + target.storageClass(),
              "--set=mongod.args={--setParameter=orphanCleanupDelaySecs=0}",
              "--set=mongod.image=%s,keeper.image=%s"
                  .formatted(target.mongodImage(), target.keeperImage()))
          .succeeded();
      release.upgrade("sharding.shards=2").succeeded();
      assertThat(release.helm().ok("test", "mongo", "--logs")).contains("all shards have joined");
      TestSet.patiently("the routers in the connection Secret")
          .until(
              () -> set.secret("mongo-app-connection", "uri"),
              uri -> uri.contains("@mongo-router-0.mongo-router."));

      assertRefused(release.upgrade("sharding.shards=1"), "whose state is active");
      assertRefused(
          release.helm().run("rollback", "mongo", "1"), "mongo-shard-1: It would delete a shard");
      release.kubectl("delete secret -l owner=helm,name=mongo,status=pending-rollback");

      release.upgrade("sharding.drain={1}").succeeded();
      TestSet.patiently("an upgrade without the drained shard")
          .pollInterval(Duration.ofSeconds(3))
          .untilAsserted(() ->
              release
                  .chart(
                      "upgrade",
                      "--reuse-values",
                      "--set=sharding.shards=1",
                      "--set-json=sharding.drain=[]")
                  .succeeded());
      release.helm().ok("rollback", "mongo", "1");

      assertThat(set.client().apps().statefulSets().inNamespace(set.namespace()).list().getItems())
          .map(it -> it.getMetadata().getName())
          .containsExactlyInAnyOrder("mongo-config", "mongo-shard-0", "mongo-router");
    }
  }

  private static void assertRefused(Run run, String reason) {
    assertThat(run.exitCode()).as("%s", run).isNotZero();
    assertThat(run.all()).contains(reason);
  }
}

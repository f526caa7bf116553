package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import java.nio.file.Path;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The life of one GlusterFS volume, with the volume service, the provisioner and the node driver.
 * {@link GlusterIT} and {@link DeadNodeIT} add members, writers and failures.
 */
@Tag("cluster")
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.STORAGE})
@ResourceLock(StoragePool.LOCK)
class GlusterVolumeIT {
  @Test
  void aVolumeOutlivesItsPodAndIsDeletedWithItsPvc(@TempDir Path directory) {
    Document order = new Document("_id", "order");
    try (StoragePool pool = StoragePool.start(Target.fromProperties(), directory)) {
      try (TestSet set = pool.set("gluster-volume", StoragePool.PLUGIN).replicas(1).start()) {
        orders(set).insertOne(order);
        String uid = set.uids().getFirst();

        set.delete("mongo-0");
        set.awaitSuccessor("mongo-0", uid);

        assertThat(orders(set).find()).containsExactly(order);
        assertThat(pool.volumes()).hasSize(1);
        assertThat(
                Terminal.open(set, directory)
                    .inside(set.target().node().orElseThrow())
                    .type("setkeeper glusterfs volumes --resturl " + pool.url().orElseThrow()))
            .contains(pool.volumes());
      }
      TestSet.patiently("the deletion of the volume").until(() -> pool.volumes().isEmpty());
    }
  }

  private static MongoCollection<Document> orders(TestSet set) {
    return set.mongods()
        .database(set.pod(set.awaitWhole(1, 1).self()), "shop")
        .getCollection("orders");
  }
}

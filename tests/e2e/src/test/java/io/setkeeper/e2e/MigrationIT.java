package io.setkeeper.e2e;

import io.setkeeper.e2e.MigrationSteps.Fault;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Migrations during which no write may fail, get lost or be applied twice, in spite of kills in
 * every phase.
 */
@Tag("cluster")
@Tag("long")
@Needs({Need.PYMONGO, Need.S3})
@ClusterNeeds({ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.RELEASES, ClusterNeeds.Thing.BACKUPS})
@ResourceLock(Nodes.LOCK)
class MigrationIT {
  @TempDir Path directory;

  @Test
  @Needs(Need.HELM_3)
  void aReleaseWithAnArbiterMovesInAndBackAndInAgain() throws Exception {
    migrateFrom("bitnami");
  }

  @Test
  @Needs(Need.FORMER_MONGOD)
  void mongodsOutsideTheClusterMoveInAndBackAndInAgain() throws Exception {
    migrateFrom("machines");
  }

  private void migrateFrom(String source) throws Exception {
    Target target = Target.fromProperties();
    try (Nodes _ = Nodes.up();
        Bucket bucket = new Bucket(target.node().orElseThrow(), directory);
        TestSet set = TestSet.in(target, "e2e-" + source, "shop");
        MigrationSteps migration =
            new MigrationSteps(
                source, set, new Installation.Created(Terminal.open(set, directory), bucket, ""))) {
      new ApplicationPod(set).loadImage(directory);
      migration.startSource();
      migration.create();
      migration.join(Fault.KILLS);
      migration.migrate(Fault.KILLS);
      migration.back(Fault.KILLS);
      migration.migrate(Fault.NONE);
      migration.finish(Fault.KILLS);
      migration.removeSource();
      migration.restart();
      migration.stopClients();
    }
  }
}

package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Members of the reference set get their data from the backups while its application writes. */
@Tag("long")
@Tag("cluster")
@Needs({Need.PYMONGO, Need.RESTIC, Need.S3})
@ClusterNeeds({
  ClusterNeeds.Thing.WORKERS,
  ClusterNeeds.Thing.MONGOD,
  ClusterNeeds.Thing.BACKUPS,
  ClusterNeeds.Thing.POD_SECURITY
})
@ResourceLock(Nodes.LOCK)
class SeedingIT {
  private static final String SEEDED = "Seeded from the backup";
  private static final String WAIT = "setkeeper status -n shop --wait --timeout 10m";

  private final Target target = Target.fromProperties();

  @Test
  void addedReplacedAndWipedMembersAreSeededAndOneBecomesPrimaryWithoutALostWrite(
      @TempDir Path directory) throws Exception {
    try (Nodes _ = Nodes.up();
        Bucket bucket =
            new Bucket(
                target.node().orElseThrow(), Files.createDirectory(directory.resolve("bucket")));
        TestSet namespace = TestSet.in(target, "seeding", "shop")) {
      ReferenceSet shop = ReferenceSet.of(namespace);
      TestSet set = shop.members();
      Terminal terminal = Terminal.open(set, directory);
      new Installation.Created(terminal, bucket, "--storage-class " + DiskFault.STORAGE_CLASS)
          .install(target);
      new ApplicationPod(set).loadImage(directory);
      terminal.type(WAIT);
      load(shop);
      Application application = new Application(set);
      var _ = application.start();
      terminal.type(new Page("docs/backup/configure.md").command("setkeeper backup now"));

      terminal.type("setkeeper replace pod/shop-1 -n shop --context prod");
      assertSeeded(set, "shop-1");

      String uid = set.pod("shop-2").getMetadata().getUid();
      set.deletePvcsOf("shop-2");
      set.delete("shop-2");
      set.awaitSuccessor("shop-2", uid);
      var _ = set.awaitConverged();
      assertSeeded(set, "shop-2");

      terminal.type("kubectl scale statefulset/shop -n shop --replicas 4");
      TestSet.patiently("the download")
          .ignoreExceptions()
          .until(() -> log(set, "shop-3").contains("fetching"));
      set.delete("shop-3");
      terminal.type(WAIT);
      assertSeeded(set, "shop-3");

      terminal.type(new Page("docs/operate/primary.md").command("kubectl annotate --overwrite"));
      TestSet.patiently("the seeded primary").until(() -> set.primary().equals("shop-1"));
      application.awaitWrites();
      application.stop();
      assertThat(application.missingIn(shop.database("shop"))).as("lost writes").isEmpty();
      TestSet.patiently("the same data")
          .untilAsserted(
              () ->
                  assertThat(
                          set.pods().stream()
                              .map(
                                  pod ->
                                      set.mongods()
                                          .database(pod, "shop")
                                          .runCommand(new Document("dbHash", 1))
                                          .getString("md5"))
                              .distinct())
                      .hasSize(1));
      assertThat(terminal.type("setkeeper history -n shop")).containsIgnoringCase("seeded");
    }
  }

  /** Writes more than the size below which a member makes an initial sync. */
  private static void load(ReferenceSet shop) {
    Random random = new Random(1);
    byte[] picture = new byte[1 << 20];
    MongoCollection<Document> pictures = shop.database("shop").getCollection("pictures");
    for (int i = 0; i < 260; i++) {
      random.nextBytes(picture);
      pictures.insertOne(new Document("picture", picture));
    }
    var _ = shop.members().runOnPrimary(new Document("fsync", 1));
  }

  private static void assertSeeded(TestSet set, String pod) {
    assertThat(log(set, pod)).contains(SEEDED);
    Document status = set.mongods().run(set.pod(pod), new Document("serverStatus", 1));
    assertThat(
            status.getEmbedded(List.of("metrics", "repl", "initialSync", "completed"), Long.class))
        .isZero();
  }

  private static String log(TestSet set, String pod) {
    return set.client()
        .pods()
        .inNamespace(set.namespace())
        .withName(pod)
        .inContainer("seed")
        .getLog();
  }
}

package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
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
  private Nodes nodes;
  private Bucket bucket;
  private ReferenceSet shop;
  private TestSet set;
  private Terminal terminal;
  private Application application;

  @BeforeEach
  void open(@TempDir Path directory) throws Exception {
    nodes = Nodes.up();
    bucket =
        new Bucket(target.node().orElseThrow(), Files.createDirectory(directory.resolve("bucket")));
    shop = ReferenceSet.of(TestSet.in(target, "seeding", "shop"));
    set = shop.members();
    terminal = Terminal.open(set, directory);
    application = new Application(set);
  }

  @AfterEach
  void remove() {
    try (Nodes _ = nodes;
        Bucket _ = bucket;
        TestSet _ = set) {
      System.out.println(terminal.run("setkeeper history -n shop").all());
    }
  }

  @Test
  void addedReplacedAndWipedMembersAreSeededAndOneBecomesPrimaryWithoutALostWrite()
      throws Exception {
    start(new Installation.Created(terminal, bucket, "--storage-class " + DiskFault.STORAGE_CLASS));

    terminal.type("setkeeper replace pod/shop-1 -n shop --context prod");
    assertSeeded("shop-1");

    String uid = set.pod("shop-2").getMetadata().getUid();
    set.deletePvcsOf("shop-2");
    set.delete("shop-2");
    set.awaitSuccessor("shop-2", uid);
    var _ = set.awaitConverged();
    assertSeeded("shop-2");

    terminal.type("kubectl scale statefulset/shop -n shop --replicas 4");
    TestSet.patiently("the download")
        .ignoreExceptions()
        .until(() -> set.log("shop-3", "seed").contains("fetching"));
    set.delete("shop-3");
    terminal.type(WAIT);
    assertSeeded("shop-3");

    terminal.type(new Page("docs/operate/primary.md").command("kubectl annotate --overwrite"));
    TestSet.patiently("the seeded primary").until(() -> set.primary().equals("shop-1"));
    assertNoWriteIsLost();
    assertThat(terminal.type("setkeeper history -n shop")).containsIgnoringCase("seeded");
  }

  @Test
  void aBackupFromBeforeANewKeyAndCaSeedsTheMovedAddedAndRebuiltMembersOfAHelmRelease()
      throws Exception {
    Installation chart = new Installation.Chart(terminal, bucket);
    start(chart);
    long backedUp = set.backups().report().required("copied").asLong();

    rotate("rotate key-file");
    rotate("rotate certificates .*--new-ca");
    application.restart();
    rotate("rotate certificates");

    terminal.type(
        "setkeeper resize shop --storage 20Gi --new-volumes -n shop --context prod -f values.yaml");
    new Volumes(set).allHave("20Gi");
    List.of("shop-0", "shop-1", "shop-2").forEach(this::assertSeeded);

    Files.writeString(
        terminal.shell().directory().resolve(chart.files()),
        "replicas: 4\nmaintenance: {autoRebuild: true, schedule: '* * * * *'}\n",
        StandardOpenOption.APPEND);
    terminal.type(new Page("docs/deploy/helm.md").command("helm upgrade shop .*-f values.yaml$"));
    terminal.type(WAIT);
    assertSeeded("shop-3");

    String damaged = set.primary().equals("shop-2") ? "shop-1" : "shop-2";
    List<String> pvcs = new Volumes(set).claimUids();
    new Volumes(set).damage(damaged);
    TestSet.patiently("the rebuild").until(() -> !shop.events("MemberRebuilt").isEmpty());
    assertThat(new Volumes(set).claimUids()).isNotEqualTo(pvcs);
    assertSeeded(damaged);

    assertThat(set.backups().report().required("copied").asLong())
        .as("the time of the newest base backup")
        .isEqualTo(backedUp);
    assertNoWriteIsLost();
  }

  /** Installs the set, starts its application, and takes a base backup. */
  private void start(Installation installation) throws Exception {
    installation.install(target);
    new ApplicationPod(set).loadImage(terminal.shell().directory());
    terminal.type(WAIT);
    load();
    var _ = application.start();
    terminal.type(new Page("docs/backup/configure.md").command("setkeeper backup now"));
  }

  /** Writes more than the size below which a member makes an initial sync. */
  private void load() {
    Random random = new Random(1);
    byte[] picture = new byte[1 << 20];
    MongoCollection<Document> pictures = shop.database("shop").getCollection("pictures");
    for (int i = 0; i < 260; i++) {
      random.nextBytes(picture);
      pictures.insertOne(new Document("picture", picture));
    }
    var _ = set.runOnPrimary(new Document("fsync", 1));
  }

  private void rotate(String regex) {
    terminal.type(
        new Page("docs/security/rotation.md").command(regex).replace("-f shop", "-f values.yaml"));
  }

  private void assertSeeded(String pod) {
    assertThat(set.log(pod, "seed")).as(pod).contains(SEEDED);
    Document status = set.mongods().run(set.pod(pod), new Document("serverStatus", 1));
    assertThat(
            status.getEmbedded(List.of("metrics", "repl", "initialSync", "completed"), Long.class))
        .isZero();
  }

  /** Stops the application. All members must then have the same data, with all of its writes. */
  private void assertNoWriteIsLost() {
    application.awaitWrites();
    application.stop();
    assertThat(application.missingIn(shop.database("shop"))).as("lost writes").isEmpty();
    TestSet.patiently("the same data")
        .untilAsserted(() -> assertThat(set.pods().stream().map(this::hash).distinct()).hasSize(1));
  }

  private String hash(Pod pod) {
    return set.mongods()
        .database(pod, "shop")
        .runCommand(new Document("dbHash", 1))
        .getString("md5");
  }
}

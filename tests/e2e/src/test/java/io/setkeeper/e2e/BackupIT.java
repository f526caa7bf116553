package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.IndexOptions;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.bson.BsonDateTime;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/**
 * The test of backups: a shop writes through a failover, and then somebody drops its orders. {@code
 * -De2e.backupSeconds=} says for how long it writes before that. {@link LifecycleIT} runs the same
 * commands under a lighter load.
 */
@Order(0)
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.BACKUPS})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
@Tag("releases")
class BackupIT {
  private static final long WRITING_SECONDS = Long.getLong("e2e.backupSeconds", 30);

  private final Set<JsonNode> restoreTests = ConcurrentHashMap.newKeySet();

  @RegisterExtension
  private static final TestSet set = TestSet.inNamespace("backup").backups().build();

  private final Cli setkeeper = set.clusterCli();
  private Shop shop;
  private Instant failover;
  private Instant beforeTheAccident;

  @BeforeAll
  void aShopHasAnAccident() {

    set.awaitWhole(3, 3);
    TestSet.patiently("a copy").until(this::report, it -> !it.path("windows").isEmpty());
    try (Connected live = Connected.of(setkeeper, "connect");
        Shop open = Shop.open(live.client())) {
      shop = open;
      writeFor(WRITING_SECONDS / 2);
      set.deleteAndAwaitRecreation(set.primary());
      failover = Instant.now();
      writeFor(WRITING_SECONDS / 2);
      addAnOfferThatExpires(live.client());
      shop.awaitWritesAfter(Instant.now());
      Document ping = live.client().getDatabase("admin").runCommand(new Document("ping", 1));
      beforeTheAccident =
          Instant.ofEpochSecond(ping.get("operationTime", BsonTimestamp.class).getTime() - 1L);
      live.client().getDatabase("orders").drop();
      shop.awaitWritesAfter(Instant.now());
    }
    System.out.println("Figures: steps before the accident: " + shop.stepsUntil(beforeTheAccident));
  }

  private void writeFor(long seconds) {
    Instant end = Instant.now().plusSeconds(seconds);
    TestSet.patiently("the writers")
        .forever()
        .pollInterval(Duration.ofSeconds(3))
        .until(this::report, _ -> Instant.now().isAfter(end));
    shop.awaitWritesAfter(end);
  }

  private static void addAnOfferThatExpires(MongoClient client) {
    offers(client)
        .createIndex(new Document("made", 1), new IndexOptions().expireAfter(1L, TimeUnit.MINUTES));
    offers(client).insertOne(new Document("made", new BsonDateTime(System.currentTimeMillis())));
  }

  private static MongoCollection<Document> offers(MongoClient client) {
    return client.getDatabase("offers").getCollection("offers");
  }

  private JsonNode report() {
    JsonNode report = set.backups().report();
    report.optional("proof").ifPresent(restoreTests::add);
    return report;
  }

  @Test
  @Order(2)
  void theSecondBeforeTheAccidentIsRestoredIntoANewSet() {
    String said = setkeeper.ok("restore", "--to", beforeTheAccident.toString());

    try (TestSet restored = TestSet.existing(set.target(), namespace(said), set.name());
        Connected copy = Connected.of(restored.clusterCli(), "connect")) {
      assertThat(restored.awaitWhole(3, 3).setId()).isNotEqualTo(set.seen().setId());
      assertThat(shop.differences(copy.client(), beforeTheAccident)).isEmpty();
      assertThat(offers(copy.client()).countDocuments()).isOne();
      assertThat(said)
          .contains(
              "do not enable authentication", "Backups are enabled", "TTL indexes delete nothing");
      assertThat(said.strip().lines().toList().getLast()).startsWith("mongodb://");
    }
  }

  /** This comes first, while the offer has not expired. */
  @Test
  @Order(1)
  void thatSecondCanBeReadButNoTtlIndexAndNoClientChangesIt() {
    String namespace;
    try (Connected past = Connected.of(setkeeper, "at", beforeTheAccident.toString());
        Connected live = Connected.of(setkeeper, "connect")) {
      namespace = namespace(past.said());
      TestSet.patiently("the end of the offer")
          .until(() -> offers(live.client()).countDocuments() == 0);

      assertThatThrownBy(() -> offers(past.client()).deleteMany(new Document()))
          .hasMessageContaining("NotWritablePrimary");
      assertThat(offers(past.client()).countDocuments()).isOne();
      assertThat(shop.differences(past.client(), beforeTheAccident)).isEmpty();
      assertThat(shop.differences(live.client(), beforeTheAccident)).isNotEmpty();
    }
    TestSet.patiently("the deletion of the temporary namespace")
        .until(() -> set.client().namespaces().withName(namespace).get() == null);
  }

  @Test
  @Order(3)
  void aSecondThatIsNotAvailableIsRefusedWithThoseThatCan() {
    assertThat(set.refused("restore", "--to", "2001-02-03 04:05:06").err())
        .contains("rs0 can't be restored to 3 February 2001 04:05:06")
        .contains("It can be restored to any point in time from");
  }

  /** This comes late, so that the restore test runs beside the other tests. */
  @Test
  @Order(4)
  void everyRestoreTestFindsIdenticalDataAndSoDoesThatOfARequestedBackup() {
    assertThat(setkeeper.ok("backup", "now")).contains("The restore test found identical data");
    TestSet.patiently("a proof that began after the failover")
        .until(
            () -> report().path("proof"),
            it ->
                it.path("ended").asLong(0) - it.path("seconds").asLong(0)
                    > failover.getEpochSecond());

    System.out.println("Figures: proofs: " + restoreTests);
    assertThat(restoreTests)
        .allSatisfy(restoreTest -> assertThat(restoreTest.path("fault").asString()).isEmpty());
  }

  /** No pod is left that could say which seconds the repository has. */
  @Test
  @Order(5)
  void aSetWithoutAnyPodIsRestoredToo() {
    TestSet.patiently("the archive")
        .until(() -> Backups.reaches(report(), beforeTheAccident.getEpochSecond() + 1));
    set.scale(0);
    TestSet.patiently("the end of the pods").until(() -> set.pods().isEmpty());

    try (Connected past = Connected.of(setkeeper, "at", beforeTheAccident.toString())) {
      assertThat(shop.differences(past.client(), beforeTheAccident)).isEmpty();
    }
    assertThat(setkeeper.run("restore", "--to", "2001-02-03 04:05:06").err())
        .contains("It can be restored to any point in time from");
  }

  static String namespace(String said) {
    return said.lines()
        .filter(line -> line.startsWith("namespace/"))
        .map(line -> line.replaceFirst("namespace/(\\S+) .*", "$1"))
        .findFirst()
        .orElseThrow();
  }
}

package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.ReplaceOneModel;
import com.mongodb.client.model.ReplaceOptions;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.mongod.Fingerprint;
import io.setkeeper.backup.mongod.RandomWrites;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.PendingUpload;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Base backups whose tables restic reads from the volume of a running secondary. */
@Needs({Need.MONGOD, Need.RESTIC})
@Timeout(900)
class DirectUploadIT {
  private static final int DOCUMENTS = 2_000;
  private static final int BYTES = 10_000;

  /** What happens between a lock and the end of its upload. */
  private enum Disturbance {
    /** More than mongod keeps in its cache, so it writes to the tables. */
    UPDATES,
    RANDOM_WRITES,
    INDEX_BUILD,
    DROP,
    /** Collections come and go, and mongod deletes the files of those dropped before the lock. */
    TENANTS,
    CHECKPOINT,
    KILL,
    FULL_VOLUME
  }

  private final long seed = Long.getLong("property.firstSeed", 1);
  private final Random random = new Random(seed);

  /** The data at each lock of the last attempt. */
  private final List<Fingerprint> locked = new ArrayList<>();

  private String step = "";
  private String fallback = "";
  private long mostWork;
  private volatile long freeBytes = Long.MAX_VALUE;
  private OptionalLong workLimit = OptionalLong.empty();
  @TempDir private Path directory = Path.of("");
  @AutoClose private BackedUpSecondary set;

  @BeforeEach
  void start() throws Exception {
    set = new BackedUpSecondary(directory);
    fill();
  }

  @Test
  void aBackupHasTheDataOfItsLockAlthoughTheTablesChangeAndNeedsNoCopy() throws Exception {
    BaseBackup copy = backUp(List.of(List.of(Disturbance.UPDATES))).orElseThrow();

    assertThat(locked).hasSize(1);
    assertThat(set.restore(copy)).isEqualTo(locked.getFirst()).isNotEqualTo(present());
    assertThat(mostWork).isPositive().isLessThan(DOCUMENTS * BYTES / 4);
    assertThat(copy.bytes()).isGreaterThan(DOCUMENTS * BYTES);
    assertThat(fallback).isEmpty();
    assertThat(set.run("{getParameter: 1, syncdelay: 1}").getNumber("syncdelay").intValue())
        .isEqualTo(60);
  }

  @Test
  @Tag("long")
  void anUploadWithACheckpointIsNeverOffered() throws Exception {
    List<Disturbance> overwrites =
        List.of(Disturbance.UPDATES, Disturbance.CHECKPOINT, Disturbance.UPDATES);

    assertThat(backUp(List.of(overwrites, List.of(Disturbance.KILL)))).isEmpty();

    assertThat(set.repository().list().copies()).isEmpty();
    assertThat(fallback)
        .startsWith("a copy in the work directory, because mongod wrote a checkpoint");
  }

  @Test
  @Tag("long")
  void oneLockIsEnoughWhileCollectionsAreCreatedAndDropped() throws Exception {
    keepHistory(3600);
    IntStream.range(0, 20).forEach(it -> addTenant("tenant" + it));
    set.primary().getDatabase("tenant0").drop();

    BaseBackup copy = backUp(List.of(List.of(Disturbance.TENANTS))).orElseThrow();

    assertThat(locked).hasSize(1);
    assertThat(set.restore(copy)).isEqualTo(locked.getFirst());
  }

  @Test
  @Tag("long")
  void aFullVolumeWithoutRoomForACopyIsUploadedUnderTheLock() throws Exception {
    workLimit = OptionalLong.of(500L << 20);

    BaseBackup copy = backUp(List.of(List.of(Disturbance.FULL_VOLUME), List.of())).orElseThrow();

    assertThat(fallback)
        .startsWith("a lock during the whole upload, because the member's volume is nearly full");
    assertThat(set.restore(copy)).isEqualTo(locked.getLast());
  }

  @Test
  @Tag("long")
  void eachBackupThatIsOfferedRestoresToTheDataOfItsLock() throws Exception {
    int offered = 0;
    for (int round = 0; round < Integer.getInteger("directUpload.rounds", 8); round++) {
      List<List<Disturbance>> drawn = List.of(draw(), draw());
      Optional<BaseBackup> copy = backUp(drawn);
      if (copy.isPresent()) {
        offered++;
        assertThat(set.restore(copy.get()))
            .as("-Dproperty.firstSeed=%d, round %d: %s", seed, round, drawn)
            .isEqualTo(locked.getLast());
      }
      assertThat(set.repository().list().copies()).hasSize(offered);
      fill();
    }
    assertThat(offered).isPositive();
    assertThat(PendingUpload.leftovers(set.repository())).hasSizeGreaterThanOrEqualTo(offered);
  }

  private List<Disturbance> draw() {
    List<Disturbance> common =
        List.of(
            Disturbance.UPDATES,
            Disturbance.RANDOM_WRITES,
            Disturbance.INDEX_BUILD,
            Disturbance.DROP);
    return IntStream.range(0, 4)
        .mapToObj(_ ->
            switch (random.nextInt(16)) {
              case 0 -> Disturbance.CHECKPOINT;
              case 1 -> Disturbance.KILL;
              default -> common.get(random.nextInt(common.size()));
            })
        .toList();
  }

  /**
   * Makes an attempt. Empty if it leaves the backup to another method.
   *
   * @param disturbances those of each upload. They come before restic reads, which is the worst
   *     case
   */
  private Optional<BaseBackup> backUp(List<List<Disturbance>> disturbances) throws Exception {
    locked.clear();
    BackupCatalog catalog = new BackupCatalog(it -> follow(it.orElseThrow(), disturbances));
    BaseBackupAttempt attempt = set.attempt(catalog);
    boolean isSaved =
        new DirectUploadMethod(
                set.data(), () -> freeBytes, work(), new DiskSpace(work(), workLimit, false))
            .copy(attempt);
    assertThat(work()).isEmptyDirectory();
    return isSaved ? Optional.of(catalog.backups().copies().getLast()) : Optional.empty();
  }

  private void follow(BackupReport report, List<List<Disturbance>> disturbances) {
    fallback = report.progress().fallback();
    if (report.progress().step().equals(step)) {
      return;
    }
    step = report.progress().step();
    if (step.equals(DirectUploadMethod.UPLOADING)) {
      mostWork = Math.max(mostWork, DiskSpace.used(work()));
      assertThat(work().resolve("metadata")).isDirectoryNotContaining("glob:**.wt");
      List<Disturbance> now = disturbances.get(locked.size());
      locked.add(present());
      now.forEach(this::disturb);
    } else if (step.startsWith("Copying the metadata that doesn't change")) {
      set.awaitReplication();
    }
  }

  private void disturb(Disturbance disturbance) {
    try {
      switch (disturbance) {
        case UPDATES -> replaceAll(collection("orders"), DOCUMENTS);
        case RANDOM_WRITES -> new RandomWrites(set.primary(), random).run(15);
        case INDEX_BUILD -> {
          collection("orders").dropIndexes();
          var _ = collection("orders").createIndex(Indexes.ascending("text"));
        }
        case DROP -> collection("visits").drop();
        case TENANTS -> changeTenants();
        case CHECKPOINT -> {
          var _ = set.run("{fsync: 1}");
        }
        case KILL -> set.killAndRestart();
        case FULL_VOLUME -> freeBytes = 0;
      }
      set.awaitReplication();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void fill() {
    replaceAll(collection("orders"), DOCUMENTS);
    replaceAll(collection("visits"), DOCUMENTS / 10);
  }

  private void replaceAll(MongoCollection<Document> collection, int documents) {
    ReplaceOptions upsert = new ReplaceOptions().upsert(true);
    collection.bulkWrite(
        IntStream.range(0, documents)
            .mapToObj(id -> new ReplaceOneModel<>(new Document("_id", id), noise(), upsert))
            .toList());
  }

  private Document noise() {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    byte[] key = new byte[700];
    random.nextBytes(key);
    return new Document("bytes", bytes).append("text", key);
  }

  private MongoCollection<Document> collection(String name) {
    return set.primary().getDatabase("shop").getCollection(name);
  }

  private Fingerprint present() {
    return Fingerprint.of(set.primary());
  }

  private void changeTenants() {
    List<File> before = List.of(Objects.requireNonNull(set.data().toFile().listFiles()));
    set.primary().getDatabase("tenant1").drop();
    keepHistory(0);
    Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          addTenant("new" + random.nextInt(1_000_000));
          return before.stream().anyMatch(it -> it.getName().endsWith(".wt") && !it.exists());
        });
  }

  private void addTenant(String name) {
    MongoCollection<Document> orders = set.primary().getDatabase(name).getCollection("orders");
    var _ = orders.createIndex(Indexes.ascending("text"));
    orders.insertOne(noise());
  }

  /** Until its history has expired, a dropped collection keeps its files. */
  private void keepHistory(int seconds) {
    var _ = set.run("{setParameter: 1, minSnapshotHistoryWindowInSeconds: %d}".formatted(seconds));
  }

  private Path work() {
    return directory.resolve("work");
  }
}

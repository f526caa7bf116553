package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.SidecarPaths;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.StoredFiles;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.ObjectStore;
import io.setkeeper.testkit.StoreKind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups that disappear from a real repository, and deletions that are no loss. */
@Tag("long")
@Needs(Need.RESTIC)
class LossWatchIT {
  private static final long DAY = 86_400;
  private static final long START = Instant.parse("2026-01-01T03:00:00Z").getEpochSecond();

  private final Path directory;
  private final Path stored;
  private Repository repository;
  private Instant now = Instant.ofEpochSecond(START + 3 * DAY);
  private String checkpoint = "";
  private String acknowledged = "";
  private boolean isSidecarDown;
  private int reopened;

  LossWatchIT(@TempDir Path directory) throws InterruptedException {
    this.directory = directory;
    stored = directory.resolve("repository");
    repository = create(stored);
  }

  /** A backup process that has taken over. */
  private final class BackupProcess {
    final BackupCatalog catalog = new BackupCatalog(_ -> {});
    final Retention kept;
    final LossWatch watch;

    BackupProcess(String keep) throws InterruptedException {
      this(keep, repository.list());
    }

    BackupProcess(String keep, Backups listed) throws InterruptedException {
      kept = Retention.parse(keep);
      watch =
          new LossWatch(
              new ResticStore(repository.withoutLocks()),
              catalog,
              kept,
              () -> false,
              () -> true,
              LossWatchIT.this::sidecar,
              () -> reopened++,
              () -> now,
              new ReentrantLock());
      catalog.begin(listed, Optional.of("rs"));
      watch.step();
    }

    Optional<BackupLoss> after(int minutes) throws InterruptedException {
      for (int i = 0; i < minutes; i++) {
        now = now.plus(Duration.ofMinutes(1));
        watch.step();
      }
      return catalog.loss();
    }

    void tidy() throws InterruptedException {
      retention().afterCopy("rs", now);
    }

    RetentionTask retention() {
      return new RetentionTask(
          kept,
          (_, _) -> kept,
          ZoneId.systemDefault(),
          new ResticStore(repository),
          catalog,
          () -> false,
          () -> false,
          watch::beforeDeletion,
          () -> now);
    }
  }

  private String sidecar(String path, String text) {
    if (isSidecarDown) {
      throw new BackupFailure("the sidecar does not answer");
    }
    checkpoint = text.isEmpty() ? checkpoint : text;
    return path.equals(SidecarPaths.CHECKPOINT) ? checkpoint : acknowledged;
  }

  @Test
  void aLossOutlastsTheProcessAndItsAcknowledgementCoversNoLaterOne() throws Exception {
    List<BaseBackup> days = backUp(0, 1, 2);
    BackupProcess first = new BackupProcess("14d");
    delete(days.get(0).id());
    BackupLoss loss = first.after(2).orElseThrow();
    assertThat(loss.times()).containsExactly(days(0, 1));
    assertThat(first.catalog.state().windows()).containsExactly(days(1, 3));

    BackupProcess next = new BackupProcess("14d");
    assertThat(next.after(2)).contains(loss);
    acknowledged = loss.noticed().toString();
    assertThat(next.after(1)).isEmpty();

    // While no process runs.
    delete(days.get(1).id());
    assertThat(new BackupProcess("14d").after(2).orElseThrow().times()).containsExactly(days(1, 2));
  }

  @Test
  void aBaseBackupIsMissedAlthoughAnotherCoversItsTimesAndNothingExpiresThen() throws Exception {
    List<BaseBackup> days = backUp(0, 1, 2);
    BackupProcess process = new BackupProcess("14d");
    delete(days.get(2).id());
    assertThat(process.after(2).orElseThrow().times()).isEmpty();

    var _ = backUp(3);
    new BackupProcess("1h").tidy();
    assertThat(repository.list().copies()).hasSize(3);
  }

  @Test
  void theRetentionNeitherHidesALossNorCausesOne() throws Exception {
    List<BaseBackup> days = backUp(0, 1, 2, 3);
    now = now.plusSeconds(DAY);
    var _ = new BackupProcess("14d");
    BackupProcess shortened = new BackupProcess("1h");
    isSidecarDown = true;
    shortened.tidy();
    assertThat(repository.list().copies()).hasSize(4);
    isSidecarDown = false;
    shortened.tidy();
    assertThat(repository.list().copies()).hasSize(2);
    BackupProcess next = new BackupProcess("14d");
    assertThat(next.after(2)).isEmpty();

    next.catalog.add(repository.save(files("replaced"), "rs", at(3), at(3)));
    delete(days.get(2).id());
    next.tidy();
    assertThat(next.after(2).orElseThrow().times()).containsExactly(days(2, 3));
  }

  @Test
  void aBaseBackupThatAnotherPodDiscardsAndAMoveAreNoLoss() throws Exception {
    var _ = backUp(0);
    BackupProcess process = new BackupProcess("14d");
    process.catalog.hasStep("Uploading and verifying the VolumeSnapshot in a separate pod");
    BaseBackup unusable = repository.save(files("unusable"), "rs", at(1), Optional.empty());
    process.catalog.add(unusable);
    var _ = process.after(1);
    delete(unusable.id());
    assertThat(process.after(2)).isEmpty();

    repository = create(directory.resolve("other"));
    assertThat(new BackupProcess("14d").after(2)).isEmpty();
  }

  @Test
  void anOutageIsUnknownAndOnlyALastingAbsenceIsALoss() throws Exception {
    var _ = backUp(0);
    BackupProcess process = new BackupProcess("14d");
    Instant seen = now;
    Files.move(stored.resolve("config"), directory.resolve("config"));
    assertThat(process.after(4)).isEmpty();
    assertThat(process.catalog.state().seen()).contains(seen);
    assertThat(process.catalog.state().isUnreachable()).isTrue();

    Files.move(stored, directory.resolve("away"));
    assertThat(process.after(2)).isEmpty();
    assertThat(reopened).isZero();
    BackupLoss loss = process.after(1).orElseThrow();
    assertThat(loss.what()).containsExactly("the repository");
    assertThat(loss.times()).containsExactly(days(0, 1));
    assertThat(process.catalog.backups().ids()).isEmpty();
    assertThat(reopened).isOne();
  }

  private Repository bucket(Map<String, String> storage) {
    Map<String, String> variables = new HashMap<>(storage);
    variables.put("RESTIC_PASSWORD", "secret");
    return new Repository(variables, "shop/mongo", directory.resolve("s3"));
  }

  @ParameterizedTest
  @MethodSource(StoreKind.ALL)
  void wrongKeysAreNoLossButADeletedBucketThatMayNotBeCreatedIs(StoreKind kind) throws Exception {
    try (ObjectStore store = kind.start()) {
      repository = bucket(store.variables("shop"));
      repository.create();
      var _ = backUp(0);
      Backups known = repository.list();
      Map<String, String> wrong = new HashMap<>(store.variables("shop"));
      wrong.replaceAll((name, it) -> name.matches(".*_(KEY_ID|ACCOUNT_KEY)") ? "d3Jvbmc=" : it);

      repository = bucket(wrong);
      assertThat(new BackupProcess("14d", known).after(4)).isEmpty();

      repository = bucket(store.readOnlyVariables("shop"));
      BackupProcess process = new BackupProcess("14d", known);
      store.deleteBucket("shop");
      assertThat(process.after(4).orElseThrow().times()).containsExactly(days(0, 1));
    }
  }

  @ParameterizedTest
  @MethodSource(StoreKind.ALL)
  void aBucketThatIsUnavailableIsUnknownAndADeletedOneIsLost(StoreKind kind) throws Exception {
    try (ObjectStore s3 = kind.start()) {
      repository = bucket(s3.variables("shop"));
      repository.create();
      var _ = backUp(0);
      BackupProcess process = new BackupProcess("14d");
      s3.setAvailable(false);
      assertThat(process.after(3)).isEmpty();

      s3.setAvailable(true);
      s3.deleteBucket("shop");

      assertThat(process.after(3).orElseThrow().times()).containsExactly(days(0, 1));
      assertThat(reopened).isOne();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3", "rest"})
  void aProxyThatAnswersEverythingWithTheStatus404IsAnOutage(String backend) throws Exception {
    var _ = backUp(0);
    Backups known = repository.list();
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.start();
    try {
      String address =
          "%s:http://127.0.0.1:%d/shop".formatted(backend, proxy.getAddress().getPort());
      repository =
          new Repository(
              Map.of(
                  "RESTIC_REPOSITORY", address,
                  "RESTIC_PASSWORD", "secret",
                  "AWS_ACCESS_KEY_ID", "writer",
                  "AWS_SECRET_ACCESS_KEY", "secret"),
              "shop/mongo",
              directory.resolve("proxy"));
      BackupProcess process = new BackupProcess("14d", known);

      assertThat(process.after(4)).isEmpty();
      assertThat(process.catalog.backups()).isEqualTo(known);
      assertThat(reopened).isZero();
    } finally {
      proxy.stop(0);
    }
  }

  @Test
  void missingPacksCostTheirTimesAndTheNextBackupDoesNotReferToThem() throws Exception {
    var _ = backUp(0);
    List<Path> packs = list("data");
    var _ = backUp(1);
    BackupProcess process = new BackupProcess("14d");
    DataWatch data = new DataWatch(new StoredFiles(repository), process.catalog, process.watch);
    data.look();
    assertThat(process.catalog.loss()).isEmpty();
    for (Path pack : packs) {
      Files.delete(pack);
    }
    data.look();
    BackupLoss loss = process.after(1).orElseThrow();
    assertThat(loss.isTraced()).isTrue();
    assertThat(loss.times()).containsExactly(days(0, 1));
    assertThat(repository.list().windows()).containsExactly(days(1, 2));

    acknowledged = loss.noticed().toString();
    data.look();
    assertThat(process.after(1)).isEmpty();
    for (Path pack : list("data")) {
      Files.delete(pack);
    }
    data.look();
    assertThat(process.after(1).orElseThrow().times()).containsExactly(days(1, 2));
    repository.restore(backUp(1).getFirst().id(), directory.resolve("restored"));
    assertThat(directory.resolve("restored/data")).hasContent("base 1");
    repository.delete(new StoredFiles(repository).lost());
    assertThat(repository.prune()).isFalse();
  }

  @Test
  void whatAnotherSetHasJustGivenUpIsNotDeleted() throws Exception {
    var _ = backUp(0);
    List<Path> packs = list("data");
    var _ = backUp(1);
    var _ = repository.save(files("replaced"), "rs", at(1), at(1));
    RetentionTask retention = new BackupProcess("14d").retention();
    retention.ifDue("rs", now);
    for (Path pack : packs) {
      Files.delete(pack);
    }
    new StoredFiles(repository).repair();

    retention.afterCopy("rs", now);

    assertThat(new StoredFiles(repository).lost()).hasSize(2);
  }

  @Test
  void aPruneIsNoLossAndMissingIndexFilesAreRebuilt() throws Exception {
    var _ = backUp(0, 1, 2);
    BackupProcess process = new BackupProcess("1h");
    DataWatch data = new DataWatch(new StoredFiles(repository), process.catalog, process.watch);
    data.look();
    List<Path> packs = list("data");
    process.tidy();
    assertThat(list("data")).hasSizeLessThan(packs.size());
    data.look();
    assertThat(process.after(2)).isEmpty();

    for (Path index : list("index")) {
      Files.delete(index);
    }
    data.look();
    assertThat(process.after(1).orElseThrow().times()).isEmpty();
    assertThat(new StoredFiles(repository).lacksData()).isFalse();
    assertThat(repository.list().windows()).containsExactly(days(1, 3));
  }

  @Test
  void aBaseBackupIsLostWithTheDataOfASubdirectory() throws Exception {
    Path files = files("shared");
    var _ = repository.save(files, "rs", at(0), at(1));
    List<Path> before = list("data");
    Files.writeString(files.resolve("data"), "only in the journal");
    repository.delete(List.of(repository.save(files, "rs", at(0), at(0)).id()));
    List<Path> packs = list("data").stream().filter(it -> !before.contains(it)).toList();
    Files.move(
        files.resolve("data"), Files.createDirectory(files.resolve("journal")).resolve("log"));
    var _ = repository.save(files, "rs", at(0), Optional.empty());
    BackupProcess process = new BackupProcess("14d");
    for (Path pack : packs) {
      Files.delete(pack);
    }
    new DataWatch(new StoredFiles(repository), process.catalog, process.watch).look();
    assertThat(process.catalog.loss().orElseThrow().times()).containsExactly(days(0, 1));
  }

  private Repository create(Path address) throws InterruptedException {
    Repository created =
        new Repository(
            Map.of("RESTIC_REPOSITORY", address.toString(), "RESTIC_PASSWORD", "secret"),
            "shop/mongo",
            directory.resolve("work"));
    created.create();
    return created;
  }

  /** Saves a base backup on each of these days, and the oplog until the next day. */
  private List<BaseBackup> backUp(int... days) throws Exception {
    for (int day : days) {
      var _ = repository.save(files("base " + day), "rs", at(day), Optional.empty());
      var _ = repository.save(files("oplog " + day), "rs", at(day), at(day + 1));
    }
    return repository.list().copies();
  }

  private Path files(String content) throws IOException {
    Path files = DataFiles.empty(directory.resolve("files"));
    Files.writeString(files.resolve("data"), content);
    return files;
  }

  private List<Path> list(String type) throws IOException {
    try (Stream<Path> all = Files.walk(stored.resolve(type))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private void delete(String id) throws IOException {
    Files.delete(stored.resolve("snapshots").resolve(id));
  }

  private static Window days(int from, int to) {
    return new Window(at(from).seconds(), at(to).seconds() - 1);
  }

  private static OpTime at(int day) {
    return new OpTime(1, START + day * DAY, 1);
  }
}

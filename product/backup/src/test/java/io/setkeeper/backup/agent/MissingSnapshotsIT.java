package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.backup.oplog.SegmentFiles;
import io.setkeeper.backup.restore.FetchedBackup;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots that a real restic skips while it still exits with code 0. */
@Needs(Need.RESTIC)
class MissingSnapshotsIT {
  private static final int DAY = 86_400;
  private static final BaseBackup BASE = new BaseBackup("base", "rs", at(1));

  private final Path directory;
  private final Path snapshots;
  private final Repository repository;
  private final BackupCatalog catalog = new BackupCatalog(_ -> {});

  MissingSnapshotsIT(@TempDir Path directory) throws InterruptedException {
    this.directory = directory;
    snapshots = directory.resolve("repository/snapshots");
    repository =
        new Repository(
            Map.of(
                "RESTIC_REPOSITORY",
                directory.resolve("repository").toString(),
                "RESTIC_PASSWORD",
                "secret"),
            "shop/mongo",
            directory.resolve("work"));
    repository.create();
  }

  @Test
  void aRestoreReadsTheSuccessorOfASegmentThatWasDeletedAfterTheListing() throws Exception {
    OplogSegment planned = archive(1, 4);
    var _ = archive(1, 6);
    Files.delete(file(planned.id()));

    assertThat(readUpTo(3, planned)).isEqualTo(at(3));
  }

  @Test
  @Tag("long")
  void aRestoreFailsIfTheOplogEndsBeforeTheTargetTime() throws Exception {
    OplogSegment tooShort = repository.save(entries(1, 2), "rs", at(1), at(4));
    assertThatThrownBy(() -> readUpTo(3, tooShort))
        .isInstanceOf(AbortedException.class)
        .hasMessageContaining("before the target time");

    Files.delete(file(tooShort.id()));
    assertThatThrownBy(() -> readUpTo(3, tooShort)).isInstanceOf(AbortedException.class);
  }

  @Test
  @Tag("long")
  void aSnapshotWhoseShortIdIsAmbiguousIsRestoredAndDeleted() throws Exception {
    OplogSegment segment = archive(1, 4);
    Path original = file(segment.id());
    Files.copy(original, snapshots.resolve(segment.id().substring(0, 8) + "0".repeat(56)));

    assertThat(repository.list().segments()).containsExactly(segment);
    assertThat(readUpTo(3, segment)).isEqualTo(at(3));
    repository.delete(List.of(segment.id()));
    assertThat(original).doesNotExist();
  }

  @Test
  @Tag("long")
  void aMonthlyBackupSurvivesListingsThatLackIt() throws Exception {
    for (int day : List.of(0, 40, 41)) {
      var _ = repository.save(entries(1, 1), "rs", at(day * DAY + 1), Optional.empty());
      var _ = archive(day * DAY + 1, day * DAY + 4);
    }
    Backups all = repository.list();
    Path monthly = file(all.copies().getFirst().id());
    Path aside = directory.resolve("aside");

    // The snapshot is unreadable from the start of the process on.
    Files.move(monthly, aside);
    Files.writeString(monthly, "unreadable".repeat(10));
    var _ = DataFiles.empty(directory.resolve("work"));
    catalog.begin(repository.list(), Optional.of("rs"));
    tidy();
    Files.delete(monthly);
    Files.move(aside, monthly);
    // restic 0.14 has cached the damaged file.
    var _ = DataFiles.empty(directory.resolve("work"));
    assertThat(repository.list()).isEqualTo(all);

    // Without a warning, the storage first lists nothing, and then omits one snapshot.
    for (Path hidden : List.of(snapshots, monthly)) {
      tidy();
      assertThat(catalog.backups().windows()).isEqualTo(all.windows());
      addSupersededSegment();
      Files.move(hidden, aside);
      Files.createDirectories(snapshots);
      tidy();
      Files.deleteIfExists(hidden);
      Files.move(aside, hidden);
    }
    assertThat(repository.list()).isEqualTo(all);
  }

  private void addSupersededSegment() throws InterruptedException {
    catalog.add(archive(41 * DAY + 1, 41 * DAY + 2));
  }

  private void tidy() throws InterruptedException {
    new RetentionTask(
            Retention.parse("1d,monthly=2"),
            (_, _) -> Retention.parse("1d,monthly=2"),
            ZoneOffset.UTC,
            new ResticStore(repository),
            catalog,
            () -> false,
            () -> false,
            catalog::refresh,
            InstantSource.system())
        .ifDue("rs", Instant.ofEpochSecond(at(42 * DAY).seconds()));
  }

  private OpTime readUpTo(int second, OplogSegment segment) throws InterruptedException {
    RecoveryPlan plan = new RecoveryPlan(BASE, List.of(segment), Limit.endOf(at(second).seconds()));
    return new FetchedBackup(repository, plan, directory.resolve("oplog")).read(BASE.at(), _ -> {});
  }

  private Path file(String id) throws IOException {
    try (Stream<Path> files = Files.list(snapshots)) {
      return files.filter(it -> it.toFile().getName().startsWith(id)).findFirst().orElseThrow();
    }
  }

  private OplogSegment archive(int from, int to) throws InterruptedException {
    return repository.save(entries(from, to), "rs", at(from), at(to));
  }

  /** One entry for each second, each in a file of its own. */
  private Path entries(int from, int to) {
    try (SegmentFiles files = new SegmentFiles(DataFiles.empty(directory.resolve("entries")))) {
      for (int second = from; second <= to; second++) {
        BsonDocument entry =
            new BsonDocument("ts", Entries.timestamp(at(second))).append("t", new BsonInt64(1));
        files.add(new RawBsonDocument(entry, new BsonDocumentCodec()));
        files.cut();
      }
      return files.directory();
    }
  }

  private static OpTime at(int second) {
    return new OpTime(1, Instant.parse("2026-01-01T03:00:00Z").getEpochSecond() + second, 1);
  }
}

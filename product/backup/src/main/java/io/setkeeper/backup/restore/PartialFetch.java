package io.setkeeper.backup.restore;

import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.disk.TableList;
import io.setkeeper.backup.mongod.Omission;
import io.setkeeper.backup.mongod.StoredCatalog;
import io.setkeeper.backup.mongod.Supervision;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.backup.oplog.FilteredOplog;
import io.setkeeper.backup.oplog.RestoreScope;
import io.setkeeper.backup.oplog.SegmentParts;
import io.setkeeper.core.state.SizeText;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.Contents;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.RawBsonDocument;

/**
 * The download of a base backup without the large collections that a {@link RestoreScope} does not
 * need. It fetches the small files, reads the catalog in them, and fetches the large tables that
 * are needed. With C as the files' checkpoint, E as their last oplog entry, and T as the target:
 *
 * <pre>
 *   whole restore    all tables at C      … C … E of the base backup, filtered archive up to T
 *   partial restore  needed tables at C     C, filtered archive up to T
 * </pre>
 *
 * <p>Why an included collection gets the same data in both:
 *
 * <ol>
 *   <li>Each table is a file of its own, which WiredTiger recovers to C from that file, its
 *       metadata and its history store. Those two are always fetched.
 *   <li>A table is omitted only if mongod's catalog at C assigns it to an omitted collection. So
 *       whatever the catalog's log does not explain is fetched.
 *   <li>A collection is omitted only if {@link FilteredOplog} drops all changes to its contents
 *       after C: it has no included name at C, is not renamed to one by T, and has no index build
 *       in progress at C.
 *   <li>It stays in the catalog, empty, with its name and UUID. So it can be renamed and dropped,
 *       and a shard still has each collection that the cluster's metadata names. It is then like a
 *       collection that was created after C, and whose entries were dropped.
 *   <li>A recovery applies the entries after C, so the filter begins at C instead of E. The entries
 *       up to E come from the archive, too. A majority had E, so they are the same. They overwrite
 *       those in the files, and a large oplog is not fetched at all.
 *   <li>A recovery reads earlier entries only for a transaction that is open at C: see {@code
 *       OplogTrim}. {@link Omission} refuses such files.
 * </ol>
 *
 * <p>A {@link TableList} empties the tables. A base backup whose oplog was trimmed has none, so
 * there mongod drops the collections and creates them again. mongod's option {@code --restore} is
 * of no use: it deletes the views of missing collections (measured).
 *
 * <p>After any {@link BackupFailure}, the caller begins again with the whole base backup.
 *
 * @param backups those of the base backup's replica set
 */
record PartialFetch(
    BackupSettings settings,
    FetchedBackup fetched,
    Backups backups,
    RestoreScope scope,
    Path work,
    Consumer<String> out) {
  /** A smaller base backup is fetched in less time than it takes to read its catalog. */
  private static final long SMALLEST_BACKUP = 64L * 1024 * 1024;

  /** A smaller table is fetched in about the time that it takes to make an empty one. */
  private static final long LARGE_TABLE = 1024 * 1024;

  private static final Predicate<String> IS_TABLE =
      Pattern.compile("(collection|index)-[-0-9a-f]+\\.wt").asMatchPredicate();

  static boolean isWorthwhile(RestoreScope scope, BaseBackup copy) {
    return scope.selection().isPresent() && (copy.bytes() == 0 || copy.bytes() >= SMALLEST_BACKUP);
  }

  /** Fills the empty data directory, and returns what is missing from it. */
  Omission run() throws InterruptedException {
    try {
      return fetch(settings.data());
    } catch (IOException e) {
      throw new BackupFailure(
          "the files in %s can't be changed: %s".formatted(settings.data(), e), e);
    }
  }

  private Omission fetch(Path data) throws IOException, InterruptedException {
    List<Contents.Item> large =
        fetched.copyFiles().stream()
            .filter(it -> IS_TABLE.test(it.name()) && it.bytes() > LARGE_TABLE)
            .toList();
    long small = fetched.copyBytes() - SegmentParts.bytes(large);
    checkSpace(small);
    fetched.keepOplog();
    fetched.fetchCopyAndFirstOplog(
        data, large, RestoreSpace.spare(fetched, small, DiskSpace.ofProcess(), data, work));
    StoredCatalog catalog = readCatalog(data);
    RawBsonDocument start =
        fetched
            .rewindTo(catalog.checkpoint(), backups)
            .orElseThrow(
                () -> new BackupFailure("the archived oplog begins after its last checkpoint"));
    FilteredOplog oplog =
        FilteredOplog.after(
            Entries.position(start), Supervision.telling(out).counting(fetched), scope);
    TableList tables = new TableList(data);
    List<StoredCatalog.Entry> omitted = choose(catalog, large, oplog, tables.exists());
    Set<String> missing =
        omitted.stream()
            .flatMap(it -> it.files().stream())
            .filter(IS_TABLE)
            .collect(Collectors.toSet());
    for (String name : missing) {
      Files.deleteIfExists(data.resolve(name));
    }
    tables.empty(missing::contains);
    List<Contents.Item> needed = large.stream().filter(it -> !missing.contains(it.name())).toList();
    out.accept(
        "The restore needs %s of the base backup's %s"
            .formatted(
                SizeText.of(small + SegmentParts.bytes(needed)), SizeText.of(fetched.copyBytes())));
    checkSpace(SegmentParts.bytes(needed));
    fetched.fetchTables(data, needed);
    return new Omission(
        catalog.checkpoint(),
        tables.exists() ? List.of() : omitted,
        omitted.stream().anyMatch(StoredCatalog.Entry::isOplog),
        start,
        oplog);
  }

  private StoredCatalog readCatalog(Path data) throws IOException {
    DataFiles.disarm(data);
    Path copy = DataFiles.empty(data.resolve("setkeeper-catalog"));
    try (Stream<Path> files = Files.list(data)) {
      for (Path file : files.filter(DataFiles::isOfMongod).toList()) {
        String name = String.valueOf(file.getFileName());
        if (!IS_TABLE.test(name)) {
          Files.copy(file, copy.resolve(name));
        }
      }
      new TableList(copy).remove(IS_TABLE);
      return StoredCatalog.read(settings.program(), copy, Supervision.telling(out));
    } finally {
      FileTree.delete(copy);
    }
  }

  /**
   * The collections to omit.
   *
   * @param hasTableList if not, mongod must start without their files. It opens the oplog and each
   *     time series at once, and other collections only when they are used (measured).
   */
  private static List<StoredCatalog.Entry> choose(
      StoredCatalog catalog, List<Contents.Item> large, FilteredOplog oplog, boolean hasTableList) {
    Set<String> names = large.stream().map(Contents.Item::name).collect(Collectors.toSet());
    return catalog.entries().stream()
        .filter(it -> it.files().stream().anyMatch(names::contains) && !it.isBuilding())
        .filter(it -> it.isOplog() || !oplog.needs(it.name().getFullName(), it.uuid()))
        .filter(it -> hasTableList || !(it.isOplog() || it.isTimeSeries()))
        .toList();
  }

  private void checkSpace(long bytes) throws IOException, InterruptedException {
    if (!settings.isAnyway()) {
      RestoreSpace.check(fetched, bytes, DiskSpace.ofProcess(), settings.data(), work);
    }
  }
}

package io.setkeeper.repository.restic;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.BaseBackup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.bson.BsonNumber;

/**
 * Files that restic has read from a running member's volume, and that are no backup yet. Whether
 * they are valid is known only after their last byte was read. So their snapshot lacks the tag
 * {@code of=}, and all versions ignore it.
 *
 * <p>{@link #complete} makes an ordinary base backup of them, without reading them again. It gives
 * each file a sparse <em>placeholder</em> with the same name, size and time. restic takes such a
 * file for unchanged, and refers to the content in the parent snapshot. Changing the tags instead
 * would need an exclusive lock, for which a shard would wait until all others have uploaded.
 *
 * <p><em>Why no placeholder's zeros are offered.</em> restic reads a placeholder only if the
 * repository has lost the upload's data, but then it still saves a snapshot. So a tag has the
 * number of placeholders. Listings ignore the snapshot unless restic's own summary in it has that
 * many unmodified files, and it is deleted. The limit: before 0.17, restic stores no summary, so
 * such a snapshot is listed until its deletion. A restore from it fails at WiredTiger's checksums.
 */
public final class PendingUpload {
  /** A snapshot names each file, and listings skip one with about twice as many. */
  public static final int MOST_FILES = 10_000;

  private static final String PENDING = "pending=";

  /** The tag with the number of placeholders, and the upload's ID. */
  private static final String UPLOAD = "upload=";

  private static final String UNMODIFIED = "files_unmodified";

  private record File(long bytes, FileTime modified) {}

  private final Repository repository;
  private final String id;
  private final Map<String, File> files;

  private PendingUpload(Repository repository, String id, Map<String, File> files) {
    this.repository = repository;
    this.id = id;
    this.files = files;
  }

  /** Uploads some files of a directory. restic skips one that does not exist. */
  public static PendingUpload of(Repository repository, Path directory, Collection<String> names)
      throws InterruptedException {
    if (names.isEmpty()) {
      return new PendingUpload(repository, "", Map.of());
    }
    Path list = repository.home().resolve("pending-files");
    try {
      Files.write(list, names);
    } catch (IOException e) {
      throw new BackupFailure("the file %s can't be written: %s".formatted(list, e), e);
    }
    String tag = PENDING + repository.of();
    List<String> source = List.of("--force", "--files-from-verbatim", list.toString());
    String id = repository.idOf(repository.backUp(directory, tag, source), tag);
    return new PendingUpload(
        repository,
        id,
        repository.contents().nodes(id, it -> Map.entry(Contents.name(it), file(it))).stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  private static File file(BsonDocument node) {
    OffsetDateTime modified = OffsetDateTime.parse(node.getString("mtime").getValue());
    return new File(Contents.size(node), FileTime.from(modified.toInstant()));
  }

  /** Whether placeholders in a directory keep their times, which not every file system does. */
  public static boolean canBeCompletedIn(Path directory) {
    Path probe = directory.resolve("placeholder");
    FileTime time = FileTime.from(Instant.ofEpochSecond(1_000_000_001, 123_456_789));
    createPlaceholder(probe, new File(1, time));
    try {
      boolean isExact = Files.getLastModifiedTime(probe).equals(time);
      Files.delete(probe);
      return isExact;
    } catch (IOException e) {
      throw new BackupFailure("the file %s can't be used: %s".formatted(probe, e), e);
    }
  }

  /** The snapshots that the StatefulSet's uploads have left. None is needed after its attempt. */
  public static List<String> leftovers(Repository repository) throws InterruptedException {
    String pending = PENDING + repository.of();
    return repository.read(
        List.of("snapshots", "--json", "--tag", pending, "--tag", Snapshots.of(repository.of())),
        json -> {
          List<String> ids = new ArrayList<>();
          JsonObjects.read(
              json,
              snapshot -> {
                if (Snapshots.tagsOf(snapshot).contains(pending) || hasZeros(snapshot)) {
                  ids.add(Inventory.id(snapshot));
                }
              });
          return ids;
        });
  }

  /** Whether a snapshot's summary shows that restic has read a placeholder. */
  static boolean hasZeros(BsonDocument snapshot) {
    String upload = Snapshots.tag(Snapshots.tagsOf(snapshot), UPLOAD);
    return !upload.isEmpty()
        && snapshot.get("summary") instanceof BsonDocument summary
        && summary.get(UNMODIFIED) instanceof BsonNumber reused
        && !upload.startsWith(reused.longValue() + ".");
  }

  /** Whether it has each of these files, with at least so many bytes. */
  public boolean has(Map<String, Long> sizes) {
    return sizes.entrySet().stream()
        .allMatch(wanted -> {
          File file = files.get(wanted.getKey());
          return file != null && file.bytes() >= wanted.getValue();
        });
  }

  /**
   * Saves the base backup.
   *
   * @param rest a directory with its other files. It gets the placeholders
   */
  public BaseBackup complete(Path rest, String set, OpTime at, Optional<MongoVersion> features)
      throws InterruptedException {
    if (files.isEmpty()) {
      return repository.save(rest, set, at, features);
    }
    files.forEach((name, file) -> createPlaceholder(rest.resolve(name), file));
    String upload = UPLOAD + files.size() + "." + id;
    String tags = repository.tags(rest, set, Snapshots.copy(at, features) + "," + upload);
    try {
      BsonDocument summary =
          repository.backUp(rest, tags, List.of("--parent", id, "--ignore-inode", "."));
      if (summary.getNumber(UNMODIFIED).intValue() != files.size()) {
        throw new BackupFailure("restic has not found all uploaded tables in the repository");
      }
      return new BaseBackup(
          repository.idOf(summary, tags), set, at, features, Contents.bytes(rest));
    } catch (BackupFailure e) {
      repository.delete(repository.idsWith(upload));
      throw e;
    }
  }

  private static void createPlaceholder(Path path, File file) {
    try {
      try (FileChannel out =
          FileChannel.open(
              path,
              Set.of(
                  StandardOpenOption.CREATE_NEW,
                  StandardOpenOption.WRITE,
                  StandardOpenOption.SPARSE),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
        var _ = out.write(ByteBuffer.allocate(1), file.bytes() - 1);
      }
      Files.setLastModifiedTime(path, file.modified());
    } catch (IOException e) {
      throw new BackupFailure("the file %s can't be written: %s".formatted(path, e), e);
    }
  }
}

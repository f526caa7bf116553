package io.setkeeper.repository.restic;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.BaseBackup;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
  private static final String PENDING = "pending=";

  /** The tag with the number of placeholders, and the upload's ID. */
  private static final String UPLOAD = "upload=";

  private static final String UNMODIFIED = "files_unmodified";

  private static final Pattern GLOB = Pattern.compile("[*?\\[\\\\]");

  private record File(long bytes, FileTime modified) {}

  private final Repository repository;
  private final String id;
  private final Map<String, File> files;

  private PendingUpload(Repository repository, String id, Map<String, File> files) {
    this.repository = repository;
    this.id = id;
    this.files = files;
  }

  /**
   * Uploads some files at the top of a directory. One that restic can't read, or that has become
   * shorter, is not among its {@link #names}.
   *
   * @param sizes the bytes that each file has at least
   */
  public static PendingUpload of(Repository repository, Path directory, Map<String, Long> sizes)
      throws InterruptedException {
    // A snapshot lists its arguments, so these name the directory instead of thousands of files.
    List<String> source = new ArrayList<>(List.of("--force", "."));
    try (Stream<Path> entries = Files.list(directory.toRealPath())) {
      entries
          .filter(it -> !sizes.containsKey(String.valueOf(it.getFileName())))
          .map(it -> "--exclude=" + GLOB.matcher(it.toString()).replaceAll("\\\\$0"))
          .forEach(source::add);
    } catch (IOException e) {
      throw new BackupFailure("the directory %s can't be read: %s".formatted(directory, e), e);
    }
    String tag = PENDING + repository.of();
    String id = repository.idOf(repository.backUpReadable(directory, tag, source), tag);
    Map<String, File> files = new HashMap<>();
    for (var node : repository.contents().nodes(id, it -> Map.entry(path(it), file(it)))) {
      if (node.getValue().bytes() >= sizes.getOrDefault(node.getKey(), Long.MAX_VALUE)) {
        files.put(node.getKey(), node.getValue());
      }
    }
    return new PendingUpload(repository, id, files);
  }

  private static String path(BsonDocument node) {
    return node.getString("path").getValue().substring(1);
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

  /** The files that it has. */
  public Set<String> names() {
    return files.keySet();
  }

  /**
   * Saves the base backup.
   *
   * @param rest a directory with its other files. It gets the placeholders
   */
  public BaseBackup complete(Path rest, String set, OpTime at, Optional<MongoVersion> features)
      throws InterruptedException {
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
      Files.createFile(
          path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      try (RandomAccessFile out = new RandomAccessFile(path.toFile(), "rw")) {
        out.setLength(file.bytes());
      }
      Files.setLastModifiedTime(path, file.modified());
    } catch (IOException e) {
      throw new BackupFailure("the file %s can't be written: %s".formatted(path, e), e);
    }
  }
}

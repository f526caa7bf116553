package io.setkeeper.backup.seed;

import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.disk.DataOwner;
import io.setkeeper.backup.restore.RestoredVolume;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * The data directory of a member that may be seeded.
 *
 * <p>Why no data is ever touched: the files are prepared in a subdirectory, and nothing outside it
 * is deleted or replaced. So an interruption leaves a volume that mongod sees as empty. When the
 * files are complete and durable, one rename says so, and they are moved up. The next start
 * finishes that move, unless a mongod has meanwhile created files of its own.
 */
record SeedVolume(Path data, DataOwner owner) {
  /** The file that is moved last. mongod creates it if it is missing. */
  private static final String METADATA = "WiredTiger.turtle";

  static SeedVolume of(BackupSettings settings) {
    return new SeedVolume(settings.data(), DataOwner.of(settings));
  }

  /** The directory in which the files are prepared. */
  Path files() {
    return staging().resolve("files");
  }

  /** Finishes an interrupted move, and returns whether the volume is empty. */
  boolean open() throws IOException {
    if (!Files.exists(data)) {
      return true;
    }
    finishMove();
    if (RestoredVolume.isEmpty(data)) {
      return true;
    }
    discard();
    return false;
  }

  /** Begins an attempt, and returns the number of those that were interrupted. */
  long begin() throws IOException {
    var _ = DataFiles.empty(files());
    Path attempts = staging().resolve("attempts");
    Files.writeString(attempts, "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    return Files.size(attempts) - 1;
  }

  void discard() throws IOException {
    FileTree.delete(staging());
  }

  /**
   * Makes the fetched files durable. restic does not, and mongod flushes only those that it
   * changes.
   */
  void flush() {
    try {
      for (Path file : ofMongod(files())) {
        force(file);
      }
      force(files());
    } catch (IOException e) {
      throw new BackupFailure("the files can't be written: " + e, e);
    }
  }

  /** Makes the prepared files the member's. */
  void commit() throws IOException {
    Files.move(files(), complete(), StandardCopyOption.ATOMIC_MOVE);
    force(staging());
    finishMove();
  }

  /** Whether mongod must not start, because it would find only some of the files. */
  boolean isMoving() {
    return Files.exists(complete()) && !Files.exists(data.resolve(METADATA));
  }

  private void finishMove() throws IOException {
    if (!isMoving()) {
      return;
    }
    for (Path file : ofMongod(complete())) {
      if (!file.endsWith(METADATA)) {
        Files.move(file, data.resolve(file.getFileName()));
      }
    }
    // Before the last move, so that the next start finishes this too.
    owner.takeOver(data);
    owner.takeOver(complete());
    force(data);
    Files.move(complete().resolve(METADATA), data.resolve(METADATA));
    force(data);
    discard();
  }

  /** The rest, such as rollback files, is about the member that was backed up. */
  private static List<Path> ofMongod(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(it -> DataFiles.isOfMongod(it) || it.endsWith("journal")).toList();
    }
  }

  private static void force(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      channel.force(true);
    }
  }

  private Path staging() {
    return data.resolve(DataFiles.SEED);
  }

  private Path complete() {
    return staging().resolve("complete");
  }
}

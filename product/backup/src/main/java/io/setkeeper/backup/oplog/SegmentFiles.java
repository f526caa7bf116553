package io.setkeeper.backup.oplog;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.bson.RawBsonDocument;

/**
 * The files of a segment of the oplog that is being archived. Each one has entries in BSON, one
 * after the other, as in the files of mongodump, and is named after its first entry. A file that
 * was ended does not change any more. Used by one thread.
 */
public final class SegmentFiles implements AutoCloseable {
  private final Path directory;
  private Optional<OutputStream> open = Optional.empty();
  private OpTime from = OpTime.NONE;
  private OpTime to = OpTime.NONE;

  /**
   * Begins a segment.
   *
   * @param directory an empty directory
   */
  public SegmentFiles(Path directory) {
    this.directory = directory;
  }

  /** Adds an entry. */
  public void add(RawBsonDocument entry) {
    OpTime at = Entries.position(entry);
    try {
      if (open.isEmpty()) {
        Path file = file(directory, at);
        open = Optional.of(new BufferedOutputStream(Files.newOutputStream(file), 1 << 16));
      }
      ByteBuffer bytes = entry.getByteBuffer().asNIO();
      Channels.newChannel(open.get()).write(bytes);
    } catch (IOException e) {
      throw new BackupFailure("the oplog can't be written to %s: %s".formatted(directory, e), e);
    }
    from = from.isNone() ? at : from;
    to = at;
  }

  /** The file that begins with an entry. */
  static Path file(Path directory, OpTime first) {
    return directory.resolve("%010d-%010d.bson".formatted(first.seconds(), first.increment()));
  }

  /** Ends the current file. The next entry begins another one. */
  public void cut() {
    try {
      if (open.isPresent()) {
        open.get().close();
      }
    } catch (IOException e) {
      throw new BackupFailure("the oplog can't be written to %s: %s".formatted(directory, e), e);
    } finally {
      open = Optional.empty();
    }
  }

  /** The first entry; {@link OpTime#NONE} if there is none yet. */
  public OpTime from() {
    return from;
  }

  /** The last entry; {@link OpTime#NONE} if there is none yet. */
  public OpTime to() {
    return to;
  }

  /** The directory. */
  public Path directory() {
    return directory;
  }

  @Override
  public void close() {
    cut();
  }
}

package io.setkeeper.backup.oplog;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Limit;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bson.RawBsonDocument;

/**
 * Segments of the archived oplog that follow each other.
 *
 * @param directories a directory for each, in order
 * @param limit the last entry that counts
 */
public record ArchivedOplog(List<Path> directories, Limit limit) implements LaterEntries {
  private static final int LENGTH = 4;

  /** An entry can be a little larger than the largest document, 16 MiB. */
  private static final int LONGEST = 32 * 1024 * 1024;

  public ArchivedOplog {
    directories = List.copyOf(directories);
  }

  /**
   * Reads the entries after a position, each one once and in order.
   *
   * @return the last entry that was read, or else the position
   * @throws BackupFailure if an entry is missing or damaged
   */
  @Override
  public OpTime read(OpTime after, Consumer<RawBsonDocument> to) {
    Reader reader = new Reader(after, limit, to);
    for (Path directory : directories) {
      reader.beginSegment();
      reader.read(directory);
    }
    return reader.finish();
  }

  /** The last entry in a directory that a limit includes. */
  public static Optional<RawBsonDocument> lastIn(Path directory, Limit limit) {
    AtomicReference<Optional<RawBsonDocument>> last = new AtomicReference<>(Optional.empty());
    Reader reader = new Reader(OpTime.NONE, limit, it -> last.set(Optional.of(it)));
    reader.connected = true;
    reader.read(directory);
    return last.get();
  }

  /** The reader of segments whose files may come in several directories. */
  public static final class Reader {
    private final Limit limit;
    private final Consumer<RawBsonDocument> to;
    private OpTime last;
    private boolean connected;
    private boolean hasPassedLimit;

    /** A reader of the entries after a position. */
    public Reader(OpTime after, Limit limit, Consumer<RawBsonDocument> to) {
      this.last = after;
      this.limit = limit;
      this.to = to;
    }

    /** The last entry that was read, or else the position. */
    public OpTime last() {
      return last;
    }

    /** Notes that the segment's next file starts after the limit, so that it need not be read. */
    public void skipFilesAfterLimit() {
      hasPassedLimit |= connected;
    }

    /**
     * Returns the last entry that was read. The end of the files is not the end of a second: only a
     * later entry shows that nothing is missing.
     *
     * @throws BackupFailure if entries up to the limit may be missing
     */
    public OpTime finish() {
      if (!hasPassedLimit && !limit.isReachedBy(last)) {
        throw new BackupFailure(
            "the archived oplog ends at %s, before the target time %s is complete"
                .formatted(last.words(), Instant.ofEpochSecond(limit.second())));
      }
      return last;
    }

    /** Each segment must have the last entry so far. Otherwise, some may be missing between. */
    public void beginSegment() {
      connected = false;
    }

    /** Reads the next files of the segment. */
    public void read(Path directory) {
      for (Path file : files(directory)) {
        try (DataInputStream in =
            new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
          for (int first = in.read(); first >= 0; first = in.read()) {
            RawBsonDocument entry = entry(first, in);
            OpTime at = Entries.position(entry);
            connected |= at.equals(last);
            if (!connected && at.compareTo(last) > 0) {
              throw new BackupFailure("the archived oplog lacks the entry of " + last.words());
            }
            if (!limit.includes(at)) {
              hasPassedLimit = true;
              return;
            }
            if (at.compareTo(last) > 0) {
              to.accept(entry);
              last = at;
            }
          }
        } catch (IOException e) {
          throw new BackupFailure(
              "the archived oplog is damaged after %s (%s)"
                  .formatted(last.words(), file.getFileName()),
              e);
        }
      }
    }

    private static RawBsonDocument entry(int first, DataInputStream in) throws IOException {
      byte[] length = new byte[LENGTH];
      length[0] = (byte) first;
      in.readFully(length, 1, LENGTH - 1);
      int size = ByteBuffer.wrap(length).order(ByteOrder.LITTLE_ENDIAN).getInt();
      if (size < LENGTH + 1 || size > LONGEST) {
        throw new EOFException("no document");
      }
      byte[] bytes = Arrays.copyOf(length, size);
      in.readFully(bytes, LENGTH, size - LENGTH);
      return new RawBsonDocument(bytes);
    }
  }

  private static List<Path> files(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    } catch (IOException e) {
      throw new BackupFailure("the archived oplog can't be read: " + e, e);
    }
  }
}

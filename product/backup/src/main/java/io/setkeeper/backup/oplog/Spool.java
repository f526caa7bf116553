package io.setkeeper.backup.oplog;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.ReplayWork;
import io.setkeeper.repository.log.WorkCounter;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.bson.RawBsonDocument;

/**
 * The entries of the oplog on their way to the repository. One thread adds them to files that wait.
 * Another one moves these files into the directory of the current segment, and saves it. So the
 * directory does not change during a save, however long that takes.
 *
 * <p>A segment must have no gap, and must begin with the last entry of the one before it. So a file
 * after a gap begins a segment, and the last entry of a segment stays for the next one.
 */
public final class Spool implements AutoCloseable {
  private static final int FILES_IN_A_SEGMENT = 8;

  /**
   * A file.
   *
   * @param lastSize the bytes of its last entry
   */
  private record Part(OpTime from, OpTime to, long size, int lastSize, boolean isAfterGap) {}

  /** A segment that can be saved. */
  public record Ready(Path directory, OpTime from, OpTime to, ReplayWork work) {}

  private final Path directory;
  private final Path segment;
  private final long segmentSize;
  private final SegmentFiles writer;
  private final WorkCounter work = new WorkCounter();
  private final Deque<Part> waiting = new ArrayDeque<>();
  private Optional<Part> open = Optional.empty();
  private long waitingSize;
  private boolean isAfterGap;

  /** The first entry in the directory of the segment, its last file, and the bytes that it took. */
  private OpTime from = OpTime.NONE;

  private Optional<Part> taken = Optional.empty();
  private long takenSize;
  private long unsavedSize;

  /**
   * An empty spool.
   *
   * @param directory an empty directory, which is deleted in the end
   * @param segmentSize the bytes after which a segment ends
   */
  public Spool(Path directory, long segmentSize) {
    this.directory = directory;
    this.segment = directory.resolve("stretch");
    this.segmentSize = segmentSize;
    this.writer = new SegmentFiles(directory);
  }

  /** The bytes after which a file ends. */
  public long fileSize() {
    return segmentSize / FILES_IN_A_SEGMENT;
  }

  /** Adds the entry after {@link #last}. */
  public synchronized void add(RawBsonDocument entry) {
    OpTime at = Entries.position(entry);
    int size = Entries.size(entry);
    Part before = open.orElse(new Part(at, at, 0, 0, isAfterGap));
    try {
      writer.add(entry);
    } catch (BackupFailure e) {
      open = Optional.of(before);
      dropOpen();
      throw e;
    }
    open = Optional.of(new Part(before.from, at, before.size + size, size, before.isAfterGap));
    waitingSize += size;
    work.add(at, entry);
    isAfterGap = false;
    if (before.size + size >= fileSize()) {
      cut();
    }
  }

  /** Takes note that entries are missing between {@link #last} and the next one. */
  public synchronized void gap() {
    cut();
    isAfterGap = true;
  }

  /** The last entry; empty if there was none. */
  public synchronized Optional<OpTime> last() {
    return open.or(() -> Optional.ofNullable(waiting.peekLast())).or(() -> taken).map(Part::to);
  }

  /** The bytes that the repository does not have. */
  public synchronized long unsaved() {
    return waitingSize + unsavedSize;
  }

  /** Whether the next save will end the segment. */
  public synchronized boolean isFull() {
    return waitingSize > 0 && takenSize + waitingSize >= segmentSize;
  }

  /** Whether the end of the segment would free a noticeable part of the disk. */
  public synchronized boolean holdsMoreThanAFile() {
    return takenSize >= fileSize();
  }

  /** Deletes the newest files that wait, until so many bytes are free. The mongod has them, too. */
  public synchronized void free(long bytes) {
    long goal = waitingSize - bytes;
    cut();
    while (waitingSize > goal && waiting.size() > 1) {
      forget(waiting.removeLast());
    }
  }

  /** Moves files that wait into the segment, as long as it has room. Needs unsaved entries. */
  public synchronized Ready take() {
    try {
      Files.createDirectories(segment);
      while (takenSize < segmentSize) {
        if (waiting.isEmpty()) {
          cut();
        }
        Part next = waiting.peekFirst();
        if (next == null || (next.isAfterGap && unsavedSize > 0)) {
          break;
        }
        if (next.isAfterGap || from.isNone()) {
          begin(next.from);
        }
        Files.move(SegmentFiles.file(directory, next.from), SegmentFiles.file(segment, next.from));
        taken = Optional.of(waiting.removeFirst());
        waitingSize -= next.size;
        takenSize += next.size;
        unsavedSize += next.size;
      }
      OpTime to = taken.orElseThrow().to;
      return new Ready(segment, from, to, work.ofSegment(from, to));
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /**
   * Takes note that the repository has what was taken.
   *
   * @param ends whether the segment ends although it has room
   * @return whether it has ended, so that its files are deleted
   */
  public synchronized boolean saved(boolean ends) {
    unsavedSize = 0;
    if (!ends && takenSize < segmentSize) {
      return false;
    }
    Part last = taken.orElseThrow();
    Path entry = directory.resolve("last");
    try (InputStream in = Files.newInputStream(SegmentFiles.file(segment, last.from))) {
      in.skipNBytes(last.size - last.lastSize);
      Files.copy(in, entry);
      begin(last.to);
      Files.move(entry, SegmentFiles.file(segment, last.to));
      taken = Optional.of(new Part(last.to, last.to, last.lastSize, last.lastSize, false));
      return true;
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private void begin(OpTime first) throws IOException {
    FileTree.delete(segment);
    Files.createDirectories(segment);
    from = first;
    takenSize = 0;
  }

  private void cut() {
    try {
      writer.cut();
    } catch (BackupFailure e) {
      dropOpen();
      throw e;
    }
    open.ifPresent(waiting::addLast);
    open = Optional.empty();
  }

  /** A file that could not be written may end within an entry. */
  private void dropOpen() {
    try {
      writer.cut();
    } catch (BackupFailure again) {
      // It is deleted anyway.
    }
    Optional<Part> broken = open;
    open = Optional.empty();
    broken.ifPresent(this::forget);
  }

  private void forget(Part part) {
    waitingSize -= part.size;
    isAfterGap = false;
    try {
      Files.deleteIfExists(SegmentFiles.file(directory, part.from));
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private BackupFailure unusable(IOException e) {
    return new BackupFailure("the oplog can't be written to %s: %s".formatted(directory, e), e);
  }

  @Override
  public synchronized void close() {
    dropOpen();
    try {
      FileTree.delete(directory);
    } catch (IOException e) {
      throw unusable(e);
    }
  }
}

package io.setkeeper.standin.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * The last log index that a member knows to be committed, kept in a file beside the log. With it, a
 * restarted member has its data back before it hears from a leader.
 *
 * <p>Ratis can record this index in the log itself, but such an entry counts in its elections. Of
 * two followers with the same writes, the one without the last such entry would lose, and no optime
 * would show why.
 *
 * <p>The file is not synced to disk. An older index is still correct; it only covers less.
 */
final class CommitMark implements AutoCloseable {
  private final FileChannel file;
  private final ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES);

  private CommitMark(FileChannel file) {
    this.file = file;
  }

  /** Opens the mark in this file, and creates the file if it does not exist. */
  static CommitMark in(Path file) throws IOException {
    return new CommitMark(
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
  }

  /** The last recorded index; -1 if there is none. */
  synchronized long read() throws IOException {
    return file.read(buffer.clear(), 0) == Long.BYTES
        ? buffer.flip().getLong()
        : RaftLog.INVALID_LOG_INDEX;
  }

  synchronized void write(long index) throws IOException {
    file.write(buffer.clear().putLong(index).flip(), 0);
  }

  @Override
  public synchronized void close() throws IOException {
    file.close();
  }
}

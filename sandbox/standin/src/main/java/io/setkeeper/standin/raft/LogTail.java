package io.setkeeper.standin.raft;

import io.setkeeper.standin.store.LogEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.raftlog.RaftLog;

/** The end of a member's log: the entries that it has on disk but has not applied. */
public final class LogTail {
  /** An entry with its position in the log. */
  public record Placed(long index, long term, LogEntry entry) {}

  private LogTail() {}

  /** The entries from this index on. */
  static List<Placed> from(RaftLog log, long first) {
    var entries = new ArrayList<Placed>();
    try {
      long last = end(log).index();
      for (long index = first; index <= last; index++) {
        var entry = log.get(index);
        if (entry != null && entry.hasStateMachineLogEntry()) {
          var data = entry.getStateMachineLogEntry().getLogData();
          entries.add(
              new Placed(index, entry.getTerm(), LogEntry.decode(data.asReadOnlyByteBuffer())));
        }
      }
    } catch (IOException | IllegalStateException _) {
      // the log has changed meanwhile or was closed: the entries read so far are still valid
    }
    return entries;
  }

  /** The position of the log's last entry. */
  static LogEnd end(RaftLog log) {
    try {
      var last = log.getLastEntryTermIndex();
      return last == null ? LogEnd.NONE : new LogEnd(last.getTerm(), last.getIndex());
    } catch (IllegalStateException _) {
      return LogEnd.NONE; // closed
    }
  }
}

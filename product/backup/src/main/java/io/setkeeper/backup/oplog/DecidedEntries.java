package io.setkeeper.backup.oplog;

import io.setkeeper.core.state.OpTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;

/**
 * The entries up to the last one at which no transaction is prepared. On a busy shard, the end of
 * the archive is rarely such a point.
 */
public final class DecidedEntries implements LaterEntries {
  /** Beyond this many bytes, entries are passed on although a transaction is prepared. */
  private static final int MOST_HELD = 4 << 20;

  private final LaterEntries all;
  private final Set<String> prepared = new HashSet<>();
  private final List<RawBsonDocument> held = new ArrayList<>();
  private int heldBytes;
  private Optional<RawBsonDocument> last = Optional.empty();

  /** The entries can be read once. */
  public DecidedEntries(LaterEntries all) {
    this.all = all;
  }

  @Override
  public OpTime read(OpTime after, Consumer<RawBsonDocument> to) throws InterruptedException {
    var _ = all.read(after, entry -> accept(entry, to));
    return last.map(Entries::position).orElse(after);
  }

  private void accept(RawBsonDocument entry, Consumer<RawBsonDocument> to) {
    if (entry.getString("op").getValue().equals("c") && entry.containsKey("lsid")) {
      BsonDocument command = entry.getDocument("o");
      if (command.containsKey("prepare")) {
        prepared.add(entry.getDocument("lsid").toJson());
      } else if (!command.containsKey("applyOps")) {
        prepared.remove(entry.getDocument("lsid").toJson());
      }
    }
    held.add(entry);
    heldBytes += Entries.size(entry);
    if (prepared.isEmpty() || heldBytes > MOST_HELD) {
      held.forEach(to);
      held.clear();
      heldBytes = 0;
      last = Optional.of(entry);
    }
  }
}

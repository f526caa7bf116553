package io.setkeeper.repository.log;

import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.restic.Repository;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.codecs.BsonDocumentCodec;
import org.bson.codecs.DecoderContext;

/**
 * The search of the archived oplog for the operations that may change users or roles. It stores
 * nothing.
 */
public final class UserWrites {
  /** The collection of the users. */
  public static final String USERS = "admin.system.users";

  /** The collection of the user-defined roles. */
  public static final String ROLES = "admin.system.roles";

  private UserWrites() {}

  /**
   * Reads a segment's writes to {@link #USERS} and {@link #ROLES} after a limit, and its commands
   * that drop or rename something. Those within {@code applyOps} are returned one by one.
   *
   * @throws io.setkeeper.repository.BackupFailure if the segment can't be read
   */
  public static List<BsonDocument> after(Limit limit, Repository repository, OplogSegment segment)
      throws InterruptedException {
    BsonTimestamp last = new BsonTimestamp((int) limit.second(), (int) limit.increment());
    List<BsonDocument> found = new ArrayList<>();
    repository
        .contents()
        .dump(
            segment.id(),
            tar -> {
              found.clear();
              new SegmentStream(tar)
                  .read(entry -> {
                    if (entry.timestamp().compareTo(last) > 0) {
                      add(entry, found);
                    }
                  });
            });
    return found;
  }

  private static void add(RawEntry entry, List<BsonDocument> to) {
    boolean isCommand = entry.operation() == 'c';
    if (isCommand && entry.has("applyOps")) {
      entry.forEachOperation(it -> add(it, to));
    } else if (isCommand
        ? entry.isIn("admin.$cmd") && (entry.has("drop") || entry.has("renameCollection"))
        : entry.isIn(USERS) || entry.isIn(ROLES)) {
      // The entry's buffer is reused.
      to.add(
          new BsonDocumentCodec()
              .decode(entry.document().asBsonReader(), DecoderContext.builder().build()));
    }
  }
}

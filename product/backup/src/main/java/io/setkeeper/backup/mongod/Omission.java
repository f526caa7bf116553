package io.setkeeper.backup.mongod;

import com.mongodb.MongoException;
import io.setkeeper.backup.oplog.FilteredOplog;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;

/**
 * What a recovery has to make up for if only a part of a base backup was fetched. {@code
 * PartialFetch} has the safety argument.
 *
 * @param checkpoint that of the catalog from which the files were chosen
 * @param withoutFiles the omitted collections whose tables are not empty yet, but missing
 * @param hasEmptyOplog whether the oplog was omitted
 * @param start the last oplog entry that the checkpoint contains
 * @param oplog the entries after that one
 */
public record Omission(
    BsonTimestamp checkpoint,
    List<StoredCatalog.Entry> withoutFiles,
    boolean hasEmptyOplog,
    RawBsonDocument start,
    FilteredOplog oplog) {
  /**
   * Gives each omitted collection an empty table, and an omitted oplog its first entry.
   *
   * @param alone the first mongod that opens the files
   * @throws BackupFailure if the replay needs more of the base backup
   */
  void apply(CloneMongod alone) {
    if (!alone.log().checkpoint().equals(checkpoint)) {
      throw new BackupFailure("mongod has opened another checkpoint");
    }
    try {
      if (OplogTrim.isPartial(start) || OplogTrim.hasOpenTransaction(alone)) {
        throw new BackupFailure("a transaction was open during the base backup");
      }
      for (StoredCatalog.Entry each : withoutFiles) {
        applyCommand(alone, "drop", each);
        applyCommand(alone, "create", each);
      }
      if (hasEmptyOplog) {
        LocalOplog empty = new LocalOplog(alone);
        empty.add(start);
        empty.flush();
      }
    } catch (MongoException e) {
      alone.checkProgress();
      throw new BackupFailure("the other collections can't be emptied: " + FailureReason.of(e), e);
    }
  }

  /** Only an oplog operation can give a collection its UUID. */
  private static void applyCommand(CloneMongod alone, String command, StoredCatalog.Entry to) {
    BsonDocument operation =
        new BsonDocument("op", new BsonString("c"))
            .append("ns", new BsonString(to.name().getDatabaseName() + ".$cmd"))
            .append("ui", to.uuid())
            .append("o", new BsonDocument(command, new BsonString(to.name().getCollectionName())));
    var _ = alone.run("admin", new BsonDocument("applyOps", new BsonArray(List.of(operation))));
  }
}

package io.setkeeper.repository.undo;

import com.mongodb.MongoException;
import com.mongodb.client.model.Filters;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.LiveDeployment;
import io.setkeeper.repository.log.EventId;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;

/**
 * The documents as they were directly before an event.
 *
 * @param time the snapshot to read from running members; empty for data that was restored
 */
public record OldDocuments(LiveDeployment from, Optional<BsonTimestamp> time) {
  /** SnapshotTooOld, SnapshotUnavailable and StaleChunkHistory (source: error_codes.yml). */
  private static final Set<Integer> EXPIRED = Set.of(239, 246, 250);

  /** The versions that the members keep for five minutes by default. */
  public static OldDocuments before(EventId event, LiveDeployment live) {
    return new OldDocuments(live, Optional.of(new BsonTimestamp(event.first().getValue() - 1)));
  }

  /**
   * Passes on those that have these {@code _id}s. It keeps no cursor, because the next request may
   * reach another router.
   *
   * @throws PastUnavailable if the members no longer have them
   */
  void find(CollectionName collection, Collection<BsonValue> ids, Consumer<RawBsonDocument> to)
      throws InterruptedException {
    Set<BsonValue> rest = new LinkedHashSet<>(ids);
    for (boolean hasFound = true; hasFound && !rest.isEmpty(); ) {
      hasFound = false;
      for (BsonValue found : batch(collection, rest)) {
        hasFound |= rest.remove(found.asDocument().get("_id"));
        to.accept((RawBsonDocument) found);
      }
    }
  }

  private BsonArray batch(CollectionName collection, Set<BsonValue> ids)
      throws InterruptedException {
    BsonDocument concern =
        new BsonDocument("level", new BsonString(time.isPresent() ? "snapshot" : "local"));
    time.ifPresent(it -> concern.append("atClusterTime", it));
    BsonDocument find =
        new BsonDocument("find", new BsonString(collection.collection()))
            .append("filter", Filters.in("_id", ids).toBsonDocument())
            .append("singleBatch", BsonBoolean.TRUE)
            .append("batchSize", new BsonInt32(2 * ids.size()))
            .append("readConcern", concern);
    try {
      return from.retry(it ->
              it.client()
                  .getDatabase(collection.database())
                  .runCommand(find, RawBsonDocument.class))
          .getDocument("cursor")
          .getArray("firstBatch");
    } catch (MongoException e) {
      throw EXPIRED.contains(e.getCode())
          ? new PastUnavailable("the members no longer have the old versions of the documents")
          : e;
    }
  }
}

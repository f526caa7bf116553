package io.setkeeper.repository.undo;

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import io.setkeeper.repository.collection.CatalogReader;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.LiveDeployment;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;

/**
 * The oplog of a running replica set. The server leaves out the writes to other collections.
 *
 * @param set a client that follows its primary
 */
public record LiveOplog(String name, LiveDeployment set, List<CollectionName> collections)
    implements CommittedOplog {
  private static final int MAJORITY_NOT_AVAILABLE_YET = 134;
  private static final int OVERWRITTEN = 136;
  private static final BsonDocument INITIATION = BsonDocument.parse("{msg: 'initiating set'}");

  @Override
  public BsonTimestamp read(BsonTimestamp from, BsonTimestamp needed, Consumer<RawBsonDocument> to)
      throws InterruptedException {
    requireSince(needed);
    BsonTimestamp newest = scan(from, new BsonTimestamp(), to);
    requireSince(needed);
    return newest;
  }

  /** A shard that was added later has all of its oplog. */
  private void requireSince(BsonTimestamp needed) throws InterruptedException {
    RawBsonDocument oldest = set.retry(it -> end(it, 1));
    if (oldest.getTimestamp("ts").compareTo(needed) > 0
        && (name.isEmpty() || !INITIATION.equals(oldest.get("o")))) {
      throw gap();
    }
  }

  /**
   * Does the same for a reader that has got as far as an entry, here or in the archive.
   *
   * @throws PastUnavailable unless this oplog has that entry
   */
  BsonTimestamp resume(BsonTimestamp from, BsonTimestamp known, Consumer<RawBsonDocument> to)
      throws InterruptedException {
    AtomicBoolean isConnected = new AtomicBoolean();
    BsonTimestamp newest =
        scan(
            from,
            known,
            entry -> {
              int order = isConnected.get() ? 0 : entry.getTimestamp("ts").compareTo(known);
              if (order > 0) {
                throw gap();
              }
              isConnected.set(order == 0);
              to.accept(entry);
            });
    if (!isConnected.get()) {
      throw gap();
    }
    return newest;
  }

  /** Waits until a majority has every write that the primary has got, so that a read shows it. */
  void awaitMajority() throws InterruptedException {
    set.write("admin", BsonDocument.parse("{appendOplogNote: 1, data: {msg: 'setkeeper undo'}}"));
  }

  private BsonTimestamp scan(BsonTimestamp from, BsonTimestamp known, Consumer<RawBsonDocument> to)
      throws InterruptedException {
    try {
      return set.retry(it -> {
        BsonTimestamp newest = end(it, -1).getTimestamp("ts");
        if (newest.compareTo(known) < 0) {
          throw new MongoException(MAJORITY_NOT_AVAILABLE_YET, "the oplog ends too early");
        }
        entries(it)
            .find(Filters.and(Filters.gte("ts", from), Filters.lte("ts", newest), wanted(known)))
            .batchSize(10_000)
            .forEach(to);
        return newest;
      });
    } catch (MongoException e) {
      throw e.getCode() == OVERWRITTEN ? gap() : e;
    }
  }

  /** The last entry of a long transaction has a count, and may have no wanted write. */
  private Bson wanted(BsonTimestamp known) {
    List<String> namespaces = collections.stream().map(CollectionName::toString).toList();
    return Filters.or(
        Filters.eq("ts", known),
        Filters.in("ns", namespaces),
        Filters.and(
            Filters.eq("op", "c"),
            Filters.or(
                Filters.in("o.applyOps.ns", namespaces),
                Filters.exists("o.count"),
                Filters.exists("o.commitTransaction"),
                Filters.exists("o.abortTransaction"))));
  }

  private static RawBsonDocument end(CatalogReader set, int direction) {
    return Objects.requireNonNull(
        entries(set).find().sort(new BsonDocument("$natural", new BsonInt32(direction))).first());
  }

  private static MongoCollection<RawBsonDocument> entries(CatalogReader set) {
    return set.documents(new CollectionName("local", "oplog.rs"))
        .withReadConcern(ReadConcern.MAJORITY);
  }

  private PastUnavailable gap() {
    return new PastUnavailable(
        "the oplog%s lacks some of the writes since the event"
            .formatted(name.isEmpty() ? "" : " of " + name));
  }
}

package io.setkeeper.backup.oplog;

import io.setkeeper.mongodb.Databases;
import io.setkeeper.repository.collection.CollectionSelection;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * The collections whose data a restore must get right. Pure.
 *
 * @param selection empty if that is all of them
 * @param defersIndexes false in a sharded cluster, where one shard's oplog does not tell whether
 *     the collection has an index
 */
public record RestoreScope(Optional<CollectionSelection> selection, boolean defersIndexes) {
  public static final RestoreScope ALL = new RestoreScope(Optional.empty(), false);

  private static final String BUCKETS = "system.buckets.";

  /** MongoDB's own collections are always included. Buckets belong to their time series. */
  public boolean includes(String database, String collection) {
    if (collection.startsWith(BUCKETS)) {
      return includes(database, collection.substring(BUCKETS.length()));
    }
    return selection.isEmpty()
        || isInternal(database, collection)
        || (selection.get().source().database().equals(database)
            && selection.get().selects(collection));
  }

  /** The same for a full name. A namespace without a collection is always included. */
  public boolean includes(String namespace) {
    int dot = namespace.indexOf('.');
    return dot < 0 || includes(namespace.substring(0, dot), namespace.substring(dot + 1));
  }

  static boolean isInternal(String database, String collection) {
    return !Databases.isOfUser(database) || collection.startsWith("system.");
  }

  /**
   * Returns the entries that the included collections need. It may read the archive twice.
   *
   * @param deferredIndexes gets the collection's UUID and the definition of each index whose build
   *     is left out
   */
  public LaterEntries filter(
      LaterEntries archive, BiConsumer<BsonValue, BsonDocument> deferredIndexes) {
    return selection.isEmpty()
        ? archive
        : (after, to) -> FilteredOplog.after(after, archive, this).read(after, deferredIndexes, to);
  }
}

package io.setkeeper.repository.collection;

import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * The collections to restore, and their names in the running deployment. Pure.
 *
 * @param target a wildcard if the source is one
 * @param onlyMissing whether an existing target gets the documents that it lacks. Otherwise it is
 *     refused.
 * @param excluded the collections that a wildcard omits, without their database
 */
public record CollectionSelection(
    CollectionName source, CollectionName target, boolean onlyMissing, List<String> excluded) {
  public CollectionSelection {
    excluded = excluded.stream().distinct().sorted().toList();
  }

  /** Parses the result of {@link #toJson}. */
  public static CollectionSelection parse(String json) {
    BsonDocument fields = BsonDocument.parse(json);
    return new CollectionSelection(
        CollectionName.parse(fields.getString("source").getValue()).orElseThrow(),
        CollectionName.parse(fields.getString("target").getValue()).orElseThrow(),
        fields.getBoolean("missing").getValue(),
        fields.getArray("exclude").stream().map(it -> it.asString().getValue()).toList());
  }

  public String toJson() {
    return new BsonDocument("source", new BsonString(source.toString()))
        .append("target", new BsonString(target.toString()))
        .append("missing", BsonBoolean.valueOf(onlyMissing))
        .append("exclude", new BsonArray(excluded.stream().map(BsonString::new).toList()))
        .toJson();
  }

  /** Whether a collection of the source's database is selected. */
  public boolean selects(String collection) {
    return matches(source, collection);
  }

  /** Whether the restore may write to a collection of the target's database. */
  public boolean mayWrite(String collection) {
    return matches(target, collection);
  }

  /** Of the internal collections, only {@code system.js} has data that belongs to no other one. */
  private boolean matches(CollectionName pattern, String collection) {
    if (!pattern.isWildcard()) {
      return pattern.collection().equals(collection);
    }
    return !excluded.contains(collection)
        && !collection.startsWith(WorkerProtocol.TEMPORARY)
        && (!pattern.sibling(collection).isInternal() || collection.equals("system.js"));
  }

  public CollectionName targetOf(CollectionName selected) {
    return target.isWildcard() ? target.sibling(selected.collection()) : target;
  }

  /** Whether this selects every collection that another one does. */
  public boolean covers(CollectionSelection other) {
    return source.equals(other.source)
        ? other.excluded.containsAll(excluded)
        : source.database().equals(other.source.database())
            && !other.source.isWildcard()
            && selects(other.source.collection());
  }
}

package io.setkeeper.repository.collection;

import java.util.List;
import java.util.Optional;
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
 * @param undo present if the worker only collects the past of an event, and writes nothing
 */
public record CollectionSelection(
    CollectionName source,
    CollectionName target,
    boolean onlyMissing,
    List<String> excluded,
    Optional<Event> undo) {
  /**
   * An event to undo.
   *
   * @param collections all that it concerns, without their database
   */
  public record Event(String id, List<String> collections) {}

  public CollectionSelection(
      CollectionName source, CollectionName target, boolean onlyMissing, List<String> excluded) {
    this(source, target, onlyMissing, excluded, Optional.empty());
  }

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
        texts(fields.getArray("exclude")),
        Optional.ofNullable(fields.get("undo"))
            .map(it -> new Event(it.asString().getValue(), texts(fields.getArray("collections")))));
  }

  private static List<String> texts(BsonArray array) {
    return array.stream().map(it -> it.asString().getValue()).toList();
  }

  private static BsonArray array(List<String> texts) {
    return new BsonArray(texts.stream().map(BsonString::new).toList());
  }

  public String toJson() {
    BsonDocument fields =
        new BsonDocument("source", new BsonString(source.toString()))
            .append("target", new BsonString(target.toString()))
            .append("missing", BsonBoolean.valueOf(onlyMissing))
            .append("exclude", array(excluded));
    undo.ifPresent(it ->
        fields
            .append("undo", new BsonString(it.id()))
            .append("collections", array(it.collections())));
    return fields.toJson();
  }

  /** Whether a collection of the source's database is selected. */
  public boolean selects(String collection) {
    return undo.map(it -> it.collections().contains(collection))
        .orElseGet(() -> matches(source, collection));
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
    if (other.undo.isPresent()) {
      return source.database().equals(other.source.database())
          && other.undo.get().collections().stream().allMatch(this::selects);
    }
    return source.equals(other.source)
        ? other.excluded.containsAll(excluded)
        : source.database().equals(other.source.database())
            && !other.source.isWildcard()
            && selects(other.source.collection());
  }
}

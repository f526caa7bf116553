package io.setkeeper.repository.collection;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The definition of a collection or view. Pure.
 *
 * @param entry its entry in {@code listCollections}
 * @param indexes all but the index on {@code _id}
 * @param sharding its entry in {@code config.collections}, if it is sharded
 */
public record CollectionInfo(
    CollectionName name,
    BsonDocument entry,
    List<BsonDocument> indexes,
    Optional<BsonDocument> sharding,
    boolean hasZones) {
  public static final String TTL = "expireAfterSeconds";
  public static final BsonInt32 LONGEST_TTL = new BsonInt32(Integer.MAX_VALUE);
  private static final String USE_AS = ". Choose another name with --as";

  public BsonDocument options() {
    return entry.getDocument("options", new BsonDocument());
  }

  /** The UUID, which a rename keeps. A view has none, so its definition identifies it. */
  public BsonValue identity() {
    return entry.getDocument("info", new BsonDocument()).get("uuid", options());
  }

  public boolean isView() {
    return entry.getString("type").getValue().equals("view");
  }

  public boolean isCapped() {
    return options().getBoolean("capped", BsonBoolean.FALSE).getValue();
  }

  public boolean expires() {
    return options().containsKey(TTL) || indexes.stream().anyMatch(it -> it.containsKey(TTL));
  }

  /**
   * The same collection, in which no document expires.
   *
   * @param keepsTtlIndexes whether they stay, with the longest TTL
   */
  public CollectionInfo withoutExpiry(boolean keepsTtlIndexes) {
    BsonDocument options = options().clone();
    options.remove(TTL);
    List<BsonDocument> plain = indexes.stream().map(BsonDocument::clone).toList();
    for (BsonDocument index : plain) {
      if (index.remove(TTL) != null && keepsTtlIndexes) {
        index.append(TTL, LONGEST_TTL);
      }
    }
    return new CollectionInfo(
        name, entry.clone().append("options", options), plain, sharding, hasZones);
  }

  /** The commands that give a collection of its database the TTLs of this one. */
  public List<BsonDocument> expiryCommands(CollectionName target) {
    BsonDocument collMod = new BsonDocument("collMod", new BsonString(target.collection()));
    List<BsonDocument> commands = new ArrayList<>();
    if (options().containsKey(TTL)) {
      commands.add(collMod.clone().append(TTL, options().get(TTL)));
    }
    for (BsonDocument index : indexes) {
      if (index.containsKey(TTL)) {
        BsonDocument change = new BsonDocument("name", index.get("name"));
        commands.add(collMod.clone().append("index", change.append(TTL, index.get(TTL))));
      }
    }
    return commands;
  }

  /** Why this can't be restored under a name; empty if it can. */
  public Optional<String> obstacle(
      CollectionName target, Optional<CollectionInfo> live, boolean onlyMissing) {
    return unsupported()
        .or(() ->
            live.isPresent() ? live.get().obstacleAsTarget(this, onlyMissing) : zones(target));
  }

  private Optional<String> unsupported() {
    return when(
            options().containsKey("timeseries"),
            "is a time series collection, which MongoDB can't rename. Copy it with mongodump and setkeeper at")
        .or(() ->
            when(
                options().containsKey("encryptedFields"),
                "uses Queryable Encryption, so only a client with its keys can write it. Read it with setkeeper at"))
        .or(() ->
            when(
                name.isInternal(),
                "is a system collection. Copy it with mongodump and setkeeper at"));
  }

  /** A new collection has no zones, so its documents could be stored in the wrong region. */
  private Optional<String> zones(CollectionName target) {
    return when(
        hasZones,
        "had zones. Create and shard %s with its zones, then use --missing".formatted(target));
  }

  private Optional<String> obstacleAsTarget(CollectionInfo source, boolean onlyMissing) {
    return obstacleAsTarget(onlyMissing)
        .or(() ->
            when(
                isView() != source.isView(),
                (isView() ? "is a view now" : "is no longer a view") + USE_AS));
  }

  /** Why nothing can be restored into this live collection, whatever the backup has. */
  public Optional<String> obstacleAsTarget(boolean onlyMissing) {
    return unsupported()
        .map(it ->
            name.isInternal()
                ? it
                : it + ". If the backup has an ordinary collection, choose another name with --as")
        .or(() ->
            when(!onlyMissing, "already exists. Use --missing, or choose another name with --as"))
        .or(() ->
            when(isCapped(), "is capped, so old documents would displace newer ones" + USE_AS));
  }

  /**
   * The limits of a capped collection that must be raised to hold its documents, with their new
   * values. MongoDB applies a lowered limit only at the next insert.
   *
   * @param usage the result of {@link CatalogReader#usage}
   */
  public BsonDocument exceededLimits(BsonDocument usage) {
    BsonDocument raised = new BsonDocument();
    for (String option : List.of("size", "max")) {
      long limit = options().getNumber(option, new BsonInt64(0)).longValue();
      long used = usage.getNumber(option, new BsonInt64(0)).longValue();
      if (limit > 0 && used > limit) {
        raised.append(option, new BsonInt64(used));
      }
    }
    return raised;
  }

  /** The fields that tell documents with the same {@code _id} apart. */
  public List<String> shardKeyWithoutId() {
    return sharding.stream()
        .flatMap(it -> it.getDocument("key").keySet().stream())
        .filter(it -> !it.equals("_id"))
        .toList();
  }

  /**
   * The other collection of its GridFS bucket, if it has the name and the index that drivers use.
   */
  public Optional<CollectionName> gridFsPartner() {
    return partner(".chunks", "files_id", ".files")
        .or(() -> partner(".files", "uploadDate", ".chunks"));
  }

  private Optional<CollectionName> partner(String suffix, String indexedField, String other) {
    return Optional.of(name.collection())
        .filter(it -> it.endsWith(suffix))
        .filter(
            _ -> indexes.stream().anyMatch(it -> it.getDocument("key").containsKey(indexedField)))
        .map(it -> name.sibling(it.substring(0, it.length() - suffix.length()) + other));
  }

  private Optional<String> when(boolean applies, String problem) {
    return applies ? Optional.of(name + " " + problem) : Optional.empty();
  }

  /** The names of the options that another collection does not share. */
  public List<String> differences(CollectionInfo other) {
    Set<String> names = new TreeSet<>(options().keySet());
    names.addAll(other.options().keySet());
    names.removeIf(it -> Objects.equals(options().get(it), other.options().get(it)));
    if (!shardKey().equals(other.shardKey())) {
      names.add("shard key");
    }
    return List.copyOf(names);
  }

  private Optional<String> shardKey() {
    return sharding.map(it -> it.getDocument("key").toJson());
  }

  /** The indexes that another collection has under no name. */
  public List<BsonDocument> indexesMissingIn(CollectionInfo other) {
    List<BsonDocument> present = other.indexes.stream().map(CollectionInfo::definition).toList();
    return indexes.stream().filter(it -> !present.contains(definition(it))).toList();
  }

  private static BsonDocument definition(BsonDocument index) {
    BsonDocument definition = index.clone();
    definition.keySet().removeAll(Set.of("name", "v", "ns", "background", "hidden"));
    // The order of a key's fields matters, and the type of a direction does not.
    BsonArray key = new BsonArray();
    index
        .getDocument("key")
        .forEach((field, kind) ->
            key.add(
                new BsonDocument(
                    field,
                    kind.isNumber() ? new BsonDouble(kind.asNumber().doubleValue()) : kind)));
    return definition.append("key", key);
  }
}

package io.setkeeper.backup.mongod;

import com.mongodb.client.MongoClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * A summary of all data of a mongod, except what members may differ in. {@code dbHash} covers the
 * documents, but neither options nor indexes (measured), so these are compared too.
 *
 * @param collections what each collection has, by its full name
 */
public record Fingerprint(SortedMap<String, String> collections) {
  /**
   * The database with mongod's own notes. Each member writes or removes some of them by itself:
   * pre-images of change streams, sessions, images for retries, and index builds. A restored mongod
   * also adds to them when it becomes primary.
   */
  private static final String NOTES = "config";

  /** The collections in that database in which config servers keep their cluster's metadata. */
  private static final List<String> METADATA =
      List.of("shards", "databases", "collections", "chunks", "tags", "settings", "version");

  /** The keys that sign cluster times. A new primary makes the next one at random, if it is due. */
  private static final String KEYS = "admin.system.keys";

  /** Reads all data of a mongod. It takes no writes meanwhile. */
  public static Fingerprint of(MongoClient mongod) {
    return of(mongod, Supervision.logging());
  }

  /** The same, with its progress. */
  public static Fingerprint of(MongoClient mongod, Supervision supervision) {
    SortedMap<String, String> collections = new TreeMap<>();
    for (String database : Collections.databases(mongod)) {
      supervision.tellSometimes(() -> "Hashing the database " + database);
      List<Collections.Collection> all = Collections.in(mongod, database);
      BsonDocument command = new BsonDocument("dbHash", new BsonInt32(1));
      if (database.equals(NOTES)) {
        if (all.stream().noneMatch(it -> it.name().equals("shards"))) {
          continue;
        }
        all = all.stream().filter(it -> METADATA.contains(it.name())).toList();
        command.append(
            "collections", new BsonArray(METADATA.stream().map(BsonString::new).toList()));
      }
      BsonDocument hashes =
          mongod
              .getDatabase(database)
              .runCommand(command, BsonDocument.class)
              .getDocument("collections");
      for (Collections.Collection each : all) {
        collections.put(
            each.toString(),
            "%s %s %s"
                .formatted(hashes.get(each.name()), each.info().toJson(), indexes(mongod, each)));
      }
    }
    // Each member has a profile of its own.
    collections.keySet().removeIf(name -> name.endsWith(".system.profile") || name.equals(KEYS));
    return new Fingerprint(collections);
  }

  /** Whether the data is that of config servers. */
  public boolean hasClusterMetadata() {
    return collections.containsKey(NOTES + ".shards");
  }

  private static String indexes(MongoClient mongod, Collections.Collection each) {
    if (!each.isStored()) {
      return "";
    }
    List<BsonDocument> indexes =
        mongod
            .getDatabase(each.database())
            .getCollection(each.name())
            .listIndexes(BsonDocument.class)
            .into(new ArrayList<>());
    return indexes.stream().map(Fingerprint::text).sorted().collect(Collectors.joining());
  }

  /** The order of an index's options means nothing. That of the fields of its key does. */
  private static String text(BsonDocument index) {
    BsonDocument sorted = new BsonDocument();
    sorted.putAll(new TreeMap<>(index));
    return sorted.toJson();
  }

  /** The names of the collections that differ, or that only one of the two has. */
  public SortedSet<String> differences(Fingerprint other) {
    SortedSet<String> all = new TreeSet<>(collections.keySet());
    all.addAll(other.collections.keySet());
    all.removeIf(name -> Objects.equals(collections.get(name), other.collections.get(name)));
    return all;
  }
}

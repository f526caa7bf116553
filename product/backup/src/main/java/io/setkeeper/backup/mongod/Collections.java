package io.setkeeper.backup.mongod;

import com.mongodb.client.MongoClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** The collections of a mongod that replication copies. */
public final class Collections {
  private static final String LOCAL = "local";

  private Collections() {}

  /**
   * A collection, a view, or a time-series collection.
   *
   * @param info its entry in listCollections
   */
  public record Collection(String database, BsonDocument info) {
    /** The name within the database. */
    public String name() {
      return info.getString("name").getValue();
    }

    /**
     * Whether it stores documents itself. Before 9.0, a time series is a view of another
     * collection, and has no UUID.
     */
    public boolean isStored() {
      return isPlain() || uuid().isPresent();
    }

    Optional<BsonValue> uuid() {
      return Optional.ofNullable(info.getDocument("info", new BsonDocument()).get("uuid"));
    }

    /** Whether it is neither a view nor a time series. */
    boolean isPlain() {
      return info.getString("type").getValue().equals("collection");
    }

    @Override
    public String toString() {
      return database + "." + name();
    }
  }

  /** The names of the databases. */
  public static List<String> databases(MongoClient mongod) {
    List<String> names = mongod.listDatabaseNames().into(new ArrayList<>());
    names.remove(LOCAL);
    return names;
  }

  /** Everything in a database. */
  public static List<Collection> in(MongoClient mongod, String database) {
    return mongod
        .getDatabase(database)
        .listCollections(BsonDocument.class)
        .map(info -> new Collection(database, info))
        .into(new ArrayList<>());
  }

  /** The collections of all databases that store documents themselves. */
  static List<Collection> stored(MongoClient mongod) {
    return databases(mongod).stream()
        .flatMap(database -> in(mongod, database).stream())
        .filter(Collection::isStored)
        .toList();
  }
}

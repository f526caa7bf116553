package io.setkeeper.repository.sharding;

import com.mongodb.ReadConcern;
import com.mongodb.client.FindIterable;
import com.mongodb.client.MongoClient;
import com.mongodb.client.model.Filters;
import io.setkeeper.mongodb.backup.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.conversions.Bson;

/** The reader of what config servers, or their restored files, say about their cluster. */
public record ClusterMetadata(MongoClient mongod, ReadConcern concern) {
  /** The change around the second in which the list of shards changes. */
  static final String MEMBERSHIP = "a shard was being added or removed";

  /**
   * The shards. Each counts from its {@code topologyTime}. That is the time of its addition, but a
   * removal also renews it in one of the shards that stay.
   */
  public List<Topology.Shard> shards() {
    return find("config", "shards", Filters.empty())
        .map(ClusterMetadata::shard)
        .into(new ArrayList<>());
  }

  private static Topology.Shard shard(BsonDocument shard) {
    String[] setAndPod = shard.getString("host").getValue().split("[/.:]", -1);
    return new Topology.Shard(
        setAndPod[0],
        setAndPod[1].replaceFirst("-[0-9]+$", ""),
        Integer.toUnsignedLong(shard.getTimestamp("topologyTime", new BsonTimestamp(0)).getTime()));
  }

  /**
   * The change in progress that a restored cluster could not finish; empty if there is none.
   *
   * <p>Resharding reads the donors' past data and oplog, which a base backup does not keep. A
   * change of the featureCompatibilityVersion leaves open which release each set needs.
   */
  public Optional<String> change() {
    if (has("config", "reshardingOperations", Filters.nin("state", "done", "quiesced"))) {
      return Optional.of("a collection was being moved or resharded");
    }

    return has("admin", "system.version", Filters.exists("targetVersion"))
        ? Optional.of("the feature compatibility version was changing")
        : Optional.empty();
  }

  /**
   * The same for restored files, which also show the records that not even root may read. A
   * recorded addition or removal of a shard would continue, with a set that is not restored.
   */
  public Optional<String> changeInFiles() {
    return has(
            "config",
            "system.sharding_ddl_coordinators",
            Filters.regex("_id.operationType", "^(add|remove)Shard"))
        ? Optional.of(MEMBERSHIP)
        : change();
  }

  private boolean has(String database, String collection, Bson filter) {
    return find(database, collection, filter).first() != null;
  }

  private FindIterable<BsonDocument> find(String database, String collection, Bson filter) {
    return mongod
        .getDatabase(database)
        .getCollection(collection, BsonDocument.class)
        .withReadConcern(concern)
        .find(filter);
  }
}

package io.setkeeper.backup.mongod;

import com.mongodb.ReadConcern;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.repository.RestoreFailure;
import io.setkeeper.repository.sharding.ClusterAddresses;
import io.setkeeper.repository.sharding.ClusterMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.conversions.Bson;

/**
 * The change of the addresses in the restored files of a shard or of config servers. {@link
 * ShardedData} says what the old ones would do.
 *
 * <p>Why this is safe: no mongod with a role opens the files before {@link #check} has passed. The
 * addresses change after the replay, because the oplog can have old ones, too. They change on a
 * primary, so these writes follow all old entries in the oplog. The check reads the last
 * checkpoint. If that has the new addresses, no later start applies an old entry again.
 *
 * <p>The records of transactions and migrations stay. They name shards, not hosts. All sets end at
 * the same cluster time, so none has an effect whose cause another one lacks, and MongoDB finishes
 * them as after a crash (measured).
 *
 * @param isFrozen whether the cluster is only to be read, so that no chunk has to move
 */
public record ClusterRewrite(ClusterAddresses to, boolean isFrozen, Consumer<String> out) {
  private static final String CONFIG = "config";
  private static final String CONFIG_SERVERS = "configsvrConnectionString";
  private static final String CONFIG_VERSION = "replSetConfigVersion";

  /**
   * The collections of {@code config} with the state of operations. The others have logs, or users'
   * values.
   */
  private static final Pattern WITH_ADDRESSES = Pattern.compile("shards|.*_coordinators");

  /**
   * Changes the addresses, on the recovered primary.
   *
   * @throws AbortedException if the data is not that of these sets, or of a second that can't be
   *     restored
   */
  void apply(CloneMongod primary) {
    ClusterMetadata metadata = new ClusterMetadata(primary.client(), ReadConcern.LOCAL);
    metadata
        .changeInFiles()
        .ifPresent(what -> {
          throw unsafe(what);
        });
    String set =
        primary.run("admin", BsonDocument.parse("{hello: 1}")).getString("setName").getValue();
    MongoCollection<BsonDocument> versions = collection(primary, "admin", "system.version");
    if (set.equals(ClusterAddresses.setOf(to.config()))) {
      checkShards(metadata);
      rewriteShards(collection(primary, CONFIG, "shards"));
      collection(primary, CONFIG, "mongos").deleteMany(Filters.empty());
      settleBalancer(collection(primary, CONFIG, "settings"));
    } else {
      checkIdentity(set, versions);
    }
    rewriteIdentity(versions);
  }

  /**
   * Changes only the addresses of shards and routers, on a standalone mongod with the files of a
   * further member. That member must not start with the old ones either. It later replicates the
   * writes of {@link #apply}, which set the same fields to the same values.
   */
  void applyAhead(CloneMongod alone, String set) {
    if (set.equals(ClusterAddresses.setOf(to.config()))) {
      checkShards(new ClusterMetadata(alone.client(), ReadConcern.LOCAL));
      rewriteShards(alone.collection(CONFIG, "shards"));
      // A config server aborts when it replicates the deletion of a router whose last ping is more
      // than a few minutes old (measured).
      alone.collection(CONFIG, "mongos").deleteMany(Filters.empty());
    }
    rewriteIdentity(alone.collection("admin", "system.version"));
  }

  private void rewriteIdentity(MongoCollection<BsonDocument> versions) {
    // mongod refuses an update of several documents that has the shard's identity among them.
    for (BsonDocument each :
        versions.find(Filters.exists(CONFIG_SERVERS)).into(new ArrayList<>())) {
      versions.updateOne(Filters.eq(each.get("_id")), Updates.set(CONFIG_SERVERS, to.config()));
    }
  }

  private void checkShards(ClusterMetadata metadata) {
    List<String> then = metadata.shards().stream().map(Topology.Shard::set).sorted().toList();
    List<String> restored = to.shards().stream().map(ClusterAddresses::setOf).sorted().toList();
    if (then.contains(ClusterAddresses.setOf(to.config()))) {
      throw unsafe("its config servers were a shard, too (an embedded config shard)");
    }
    if (!then.equals(restored)) {
      throw unsafe("its shards were %s, and not %s".formatted(then, restored));
    }
  }

  private void checkIdentity(String set, MongoCollection<BsonDocument> versions) {
    Optional<String> config =
        Optional.ofNullable(versions.find(Filters.eq("shardIdentity")).first())
            .flatMap(it -> to.insteadOf(it.getString(CONFIG_SERVERS).getValue()));
    if (!config.equals(Optional.of(to.config()))) {
      throw unsafe(set + " was not one of its shards");
    }
  }

  private void rewriteShards(MongoCollection<BsonDocument> shards) {
    for (BsonDocument shard : shards.find().into(new ArrayList<>())) {
      shard.put(
          "host", new BsonString(to.insteadOf(shard.getString("host").getValue()).orElseThrow()));
      // A shard reports its members only with a higher version, and has that of its base backup
      // again.
      shard.replace(CONFIG_VERSION, new BsonInt64(-1));
      if (BsonBoolean.TRUE.equals(shard.remove("draining"))) {
        out.accept(
            "The shard %s was being drained at the target time. It remains a shard of the restored cluster"
                .formatted(shard.getString("_id").getValue()));
      }
      shards.replaceOne(Filters.eq(shard.get("_id")), shard);
    }
  }

  private void settleBalancer(MongoCollection<BsonDocument> settings) {
    Bson balancer = Filters.eq("balancer");
    if (isFrozen) {
      settings.updateOne(
          balancer,
          Updates.combine(Updates.set("stopped", true), Updates.set("mode", "off")),
          new UpdateOptions().upsert(true));
    } else if (settings.find(Filters.and(balancer, Filters.eq("stopped", true))).first() != null) {
      out.accept(
          "The balancer was off at the target time, and stays off. To start it: sh.startBalancer()");
    }
  }

  /**
   * Checks the files, which a mongod that is in no set has open.
   *
   * @throws AbortedException if they have an address of another cluster
   */
  void check(CloneMongod alone) {
    List<MongoCollection<BsonDocument>> all =
        new ArrayList<>(List.of(collection(alone, "admin", "system.version")));
    Collections.in(alone.client(), CONFIG).stream()
        .map(Collections.Collection::name)
        .filter(WITH_ADDRESSES.asMatchPredicate())
        .forEach(name -> all.add(collection(alone, CONFIG, name)));
    for (MongoCollection<BsonDocument> each : all) {
      Optional<String> old =
          each.find().into(new ArrayList<>()).stream().flatMap(to::othersIn).findFirst();
      if (old.isPresent()) {
        throw unsafe("%s still has the address %s".formatted(each.getNamespace(), old.get()));
      }
    }
  }

  /** The cluster's defaults may count more members than the one that there is. */
  private static MongoCollection<BsonDocument> collection(
      CloneMongod mongod, String database, String name) {
    return mongod.collection(database, name).withWriteConcern(WriteConcern.MAJORITY);
  }

  private static AbortedException unsafe(String cause) {
    return new AbortedException(
        RestoreFailure.Code.UNSAFE_TIME.failure(
            "the cluster can't be restored to that second: " + cause, cause));
  }
}

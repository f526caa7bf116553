package io.setkeeper.backup.mongod;

import com.mongodb.client.model.Filters;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.RestoreFailure;
import org.bson.BsonDocument;
import org.bson.conversions.Bson;

/**
 * The check that a set which is restored alone is neither a shard nor config servers.
 *
 * <p>Such files have the addresses of their cluster. A mongod that opens them with its role joins
 * it: a restored shard writes its own address into the original's {@code config.shards}, and the
 * routers then write into the restored shard. A restored config server sends its routers' writes to
 * the original shards (both measured). The manifests may not show the role, so the data decides.
 */
public final class ShardedData {
  private ShardedData() {}

  /**
   * Checks the files that a mongod has open.
   *
   * @throws BackupFailure if they belong to a sharded cluster
   */
  static void refuse(CloneMongod mongod) {
    if (has(mongod, "admin", "system.version", Filters.eq("shardIdentity"))
        || has(mongod, "local", "system.replset", Filters.eq("configsvr", true))) {
      throw RestoreFailure.Code.SHARDED_DATA.failure(
          "the backup is of a shard or of config servers");
    }
  }

  private static boolean has(CloneMongod mongod, String database, String collection, Bson filter) {
    return mongod
            .client()
            .getDatabase(database)
            .getCollection(collection, BsonDocument.class)
            .find(filter)
            .first()
        != null;
  }
}

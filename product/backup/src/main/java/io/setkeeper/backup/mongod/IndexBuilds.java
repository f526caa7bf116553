package io.setkeeper.backup.mongod;

import com.mongodb.MongoCommandException;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The index builds that were in progress at the restored moment. The recovered mongod resumes them,
 * and until they have ended, nobody knows which indexes the data has.
 */
public final class IndexBuilds {
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final String BUILD = "buildUUID";

  private IndexBuilds() {}

  /**
   * Waits until each has succeeded or failed.
   *
   * @return false if one still runs after the timeout
   */
  public static boolean finish(CloneMongod mongod, Duration timeout, Supervision supervision)
      throws InterruptedException {
    Poll poll = Poll.of(PAUSE, timeout);
    for (Collections.Collection each : Collections.stored(mongod.client())) {
      for (var builds = of(mongod, each); !builds.isEmpty(); builds = of(mongod, each)) {
        builds.forEach(names -> lowerQuorum(mongod, each, names));
        supervision.tellSometimes(() -> "Building an index of " + each + mongod.log().indexBuild());
        if (!poll.pause()) {
          return false;
        }
      }
    }
    return true;
  }

  /** Whether any build is in progress. */
  static boolean exist(CloneMongod mongod) {
    return Collections.stored(mongod.client()).stream().anyMatch(it -> !of(mongod, it).isEmpty());
  }

  /** The names of the indexes of each build. */
  private static List<BsonArray> of(CloneMongod mongod, Collections.Collection collection) {
    BsonDocument list =
        new BsonDocument("listIndexes", new BsonString(collection.name()))
            .append("includeBuildUUIDs", BsonBoolean.TRUE);
    Map<BsonValue, BsonArray> builds = new HashMap<>();
    mongod.run(collection.database(), list).getDocument("cursor").getArray("firstBatch").stream()
        .map(BsonValue::asDocument)
        .filter(index -> index.containsKey(BUILD))
        .forEach(index ->
            builds
                .computeIfAbsent(index.getBinary(BUILD), _ -> new BsonArray())
                .add(index.getDocument("spec").getString("name")));
    return List.copyOf(builds.values());
  }

  /** A build may wait for more members than the only one. */
  private static void lowerQuorum(
      CloneMongod mongod, Collections.Collection collection, BsonArray names) {
    try {
      var _ =
          mongod.run(
              collection.database(),
              new BsonDocument("setIndexCommitQuorum", new BsonString(collection.name()))
                  .append("indexNames", names)
                  .append("commitQuorum", new BsonInt32(1))
                  .append("writeConcern", new BsonDocument("w", new BsonInt32(1))));
    } catch (MongoCommandException needless) {
      // It is ending, or waits for nobody.
    }
  }
}

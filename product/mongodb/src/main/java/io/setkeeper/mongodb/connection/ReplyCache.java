package io.setkeeper.mongodb.connection;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bson.BsonDocument;

/**
 * One mongod's replies that change only with its config or its process: the config itself, and the
 * release.
 *
 * <p>Each probe still asks for replSetGetStatus and hello. The first has the (term, version) of the
 * config. The second has the {@code topologyVersion}, which names the process and counts the
 * changes of its role and its config. A reply is used again only while all of them are the same.
 * They are read before the reply, so a reply is never older than the versions under which it is
 * kept.
 */
public final class ReplyCache {
  private Optional<Versions> versions = Optional.empty();
  private Map<Request, BsonDocument> replies = new ConcurrentHashMap<>();

  private record Versions(BsonDocument topology, long configTerm, long configVersion) {}

  private record Request(String database, BsonDocument command) {}

  /**
   * The commands of a mongod that has just given these replies, with each one sent only once. A
   * failure is not kept. Nothing is kept for a mongod that does not name its versions.
   */
  public synchronized Commands of(Commands mongod, BsonDocument status, BsonDocument hello) {
    Optional<Versions> now = versions(status, hello);
    if (now.isEmpty() || !now.equals(versions)) {
      versions = now;
      replies = new ConcurrentHashMap<>(); // a slower probe may still write to the former map
    }
    return new Cached(mongod, replies);
  }

  private static Optional<Versions> versions(BsonDocument status, BsonDocument hello) {
    return Replies.document(hello, "topologyVersion")
        .flatMap(topology ->
            Replies.self(status)
                .filter(self -> self.containsKey("configVersion"))
                .map(self ->
                    new Versions(
                        topology,
                        Replies.integer(self, "configTerm", -1),
                        Replies.integer(self, "configVersion", -1))));
  }

  private record Cached(Commands mongod, Map<Request, BsonDocument> replies) implements Commands {
    @Override
    public BsonDocument ask(String database, BsonDocument command) {
      Request request = new Request(database, command);
      BsonDocument reply = replies.get(request);
      if (reply == null) {
        reply = mongod.ask(database, command);
        replies.put(request, reply);
      }
      return reply;
    }

    @Override
    public BsonDocument execute(String database, BsonDocument command) {
      return mongod.execute(database, command);
    }
  }
}

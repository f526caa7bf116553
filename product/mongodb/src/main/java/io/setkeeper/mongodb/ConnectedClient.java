package io.setkeeper.mongodb;

import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.CurrentOperations;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * All connections to a mongod that have the same client address and name. The server groups them,
 * so that thousands of connections don't fill the sidecar's heap.
 *
 * @param host the client's address, without the port
 * @param name its {@code appName}, or else the name of its driver
 * @param monitors the number of {@code hello} commands that wait for a topology change. A current
 *     driver has one for each MongoClient; one that polls has none
 */
public record ConnectedClient(String host, String name, int monitors) {
  /** The path at which a sidecar lists the clients of the source member that the request names. */
  public static final String PATH = "/source-clients";

  /** A library may append "|NAME" to the driver's name after the first connections are open. */
  private static final String PIPELINE =
      """
      [{$currentOp: {allUsers: true, idleConnections: true, idleSessions: false, localOps: true}},
       {$project: {appName: 1, waits: {$cond: ["$command.maxAwaitTimeMS", 1, 0]},
         host: {$regexFind: {input: "$client", regex: "^.*(?=:)"}},
         driver: {$regexFind: {input: "$clientMetadata.driver.name", regex: "^[^|]*"}}}},
       {$group: {_id: {client: "$host.match", appName: "$appName", driver: "$driver.match"},
         monitors: {$sum: "$waits"}}}]
      """;

  /** The clients of a mongod, without other members and Setkeeper's own processes. */
  static List<ConnectedClient> read(Commands mongod) {
    return CurrentOperations.read(mongod, PIPELINE).stream()
        .<ConnectedClient>mapMulti((group, clients) -> {
          ClientConnection it = ClientConnection.of(group.getDocument("_id"));
          if (it.isClients() && !it.isSetkeepers()) {
            clients.accept(new ConnectedClient(host(group), it.name(), monitors(group)));
          }
        })
        .toList();
  }

  private static String host(BsonDocument group) {
    return Replies.text(group.getDocument("_id"), "client").orElse("").replaceAll("[\\[\\]]", "");
  }

  private static int monitors(BsonDocument document) {
    return (int) Replies.integer(document, "monitors", 0);
  }

  /** The sidecar's answer: a line of JSON for each client. */
  public static String text(List<ConnectedClient> clients) {
    return clients.stream()
        .map(it ->
            new BsonDocument("host", new BsonString(it.host))
                .append("name", new BsonString(it.name))
                .append("monitors", new BsonInt32(it.monitors))
                .toJson())
        .collect(Collectors.joining("\n"));
  }

  /** Reads the sidecar's answer. */
  public static List<ConnectedClient> parse(String text) {
    return text.strip()
        .lines()
        .map(BsonDocument::parse)
        .map(it ->
            new ConnectedClient(
                it.getString("host").getValue(), it.getString("name").getValue(), monitors(it)))
        .toList();
  }
}

package io.setkeeper.mongodb;

import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.CurrentOperations;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import java.util.Optional;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * A connection of a client to a mongod. The connections with which a driver monitors the mongod
 * never log in.
 *
 * @param host the client's address, without the port
 * @param application the name that it gives itself ({@code appName}); empty if it gives none
 * @param driver the name of its driver
 * @param user as whom it has logged in, as {@code NAME@DATABASE}; empty if it has not
 * @param inSession whether it runs a command of a session now, which no monitor does
 */
public record ClientConnection(
    String host, String application, String driver, Optional<String> user, boolean inSession) {
  private static final String PIPELINE =
      """
      [{$currentOp: {allUsers: true, idleConnections: true, idleSessions: false, localOps: true}},
       {$project: {client: 1, appName: 1, effectiveUsers: 1, session: "$lsid.id",
                   driver: "$clientMetadata.driver.name", router: "$clientMetadata.mongos", runBy: 1}}]
      """;

  /** The connections of a mongod or a mongos, without those of other members. */
  static List<ClientConnection> read(Commands mongod) {
    return CurrentOperations.read(mongod, PIPELINE).stream()
        .map(ClientConnection::of)
        .filter(ClientConnection::isClients)
        .toList();
  }

  /**
   * Those that bypass the routers. A command that a router passes on shows the application's name
   * and user, too.
   */
  static List<ClientConnection> readDirect(Commands mongod) {
    return CurrentOperations.read(mongod, PIPELINE).stream()
        .filter(it -> !it.containsKey("router") && !it.containsKey("runBy"))
        .map(ClientConnection::of)
        .filter(it ->
            it.isClients() && !it.host.isEmpty() && !it.driver.startsWith("NetworkInterfaceTL"))
        .toList();
  }

  static ClientConnection of(BsonDocument entry) {
    return new ClientConnection(
        Replies.text(entry, "client").orElse("").replaceFirst(":[0-9]+$", ""),
        Replies.text(entry, "appName").orElse(""),
        Replies.text(entry, "driver").orElse(""),
        entry.getArray("effectiveUsers", new BsonArray()).stream()
            .map(BsonValue::asDocument)
            .findFirst()
            .map(user -> AuthCommands.name(user, "user")),
        entry.containsKey("session"));
  }

  /** The shell {@code mongo} names the driver of the members, and very old drivers name none. */
  boolean isClients() {
    return CurrentOperations.isClientsDriver(driver)
        || application.equals("MongoDB Shell")
        || (!host.isEmpty() && user.filter(name -> !name.equals("__system@local")).isPresent());
  }

  /** Whether one of Setkeeper's programs has opened it. */
  public boolean isSetkeepers() {
    return application.equals("setkeeper") || application.startsWith("setkeeper-");
  }

  /** The client for a person, such as {@code 10.0.0.7 (shop)}. The client has chosen the name. */
  public String client() {
    return "%s (%s)".formatted(host, name());
  }

  String name() {
    return (application.isEmpty() ? driver : application).replaceAll("\\p{C}", "?");
  }
}

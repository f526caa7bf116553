package io.setkeeper.mongodb;

import static io.setkeeper.mongodb.connection.Replies.answer;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.json.JsonParseException;

/**
 * The commands that show how the clients of one mongod authenticate. A result is empty if the
 * mongod does not give it.
 */
public final class AuthCommands {
  private final Commands mongod;

  AuthCommands(Commands mongod) {
    this.mongod = mongod;
  }

  /** Whether it asks for authentication, by the options with which it runs. */
  public Optional<AuthMode> mode() {
    return answer(() -> mongod.ask("getCmdLineOpts"))
        .flatMap(reply -> Replies.document(reply, "parsed"))
        .map(options -> mode(options.getDocument("security", new BsonDocument())));
  }

  static AuthMode mode(BsonDocument security) {
    if (Replies.flag(security, "transitionToAuth")) {
      return AuthMode.TRANSITION;
    }
    return security.containsKey("keyFile") || security.containsKey("clusterAuthMode")
        ? AuthMode.REQUIRED
        : AuthMode.OFF;
  }

  /** The open connections of clients, also the idle ones. */
  public Optional<List<ClientConnection>> connections() {
    return answer(() -> ClientConnection.read(mongod));
  }

  /** The same connections, grouped by client. */
  public Optional<List<ConnectedClient>> clients() {
    return answer(() -> ConnectedClient.read(mongod));
  }

  /** The addresses from which each user has logged in within this time. */
  public Optional<Map<String, Set<String>>> recent(Duration time) {
    return answer(() -> RecentAuthentications.read(mongod, time));
  }

  /** The roles of each user. Both are written as {@code NAME@DATABASE}. */
  public Optional<Map<String, List<String>>> roles() {
    BsonDocument all = BsonDocument.parse("{usersInfo: {forAllDBs: true}}");
    return answer(() -> mongod.ask("admin", all)).map(AuthCommands::roles);
  }

  private static Map<String, List<String>> roles(BsonDocument reply) {
    Map<String, List<String>> roles = new HashMap<>();
    for (BsonDocument user : Replies.documents(reply, "users").toList()) {
      roles.put(
          name(user, "user"),
          Replies.documents(user, "roles").map(it -> name(it, "role")).toList());
    }
    return roles;
  }

  /** Whether it accepts the credentials of this connection. */
  public Optional<Boolean> isAccepted() {
    try {
      mongod.ask("ping");
      return Optional.of(!mongod.isGuest() && !mongod.isPeer());
    } catch (MongoException e) {
      return Failures.isAuthFailure(e) ? Optional.of(false) : Optional.empty();
    }
  }

  /** Creates the sidecars' user with the role root, on the writable primary. */
  public Outcome createRoot(Credentials user) {
    return Users.create(mongod, user);
  }

  static String name(BsonDocument entry, String field) {
    return Replies.text(entry, field).orElse("") + "@" + Replies.text(entry, "db").orElse("");
  }

  /**
   * The authentications in the last 1,024 lines of a mongod's log. They show clients whose
   * connections are short.
   */
  static final class RecentAuthentications {
    /** The ids of a successful authentication: that of current releases, and that of 5.0. */
    private static final Pattern AUTHENTICATED = Pattern.compile("\"id\":\\s*(5286306|20250),");

    /** The clients' addresses by user, within this time before now by the mongod's own clock. */
    static Map<String, Set<String>> read(Commands mongod, Duration time) {
      long since = mongod.ask("hello").getDateTime("localTime").getValue() - time.toMillis();
      Map<String, Set<String>> clients = new HashMap<>();
      mongod
          .ask("admin", new BsonDocument("getLog", new BsonString("global")))
          .getArray("log")
          .stream()
          .map(line -> line.asString().getValue())
          .filter(AUTHENTICATED.asPredicate())
          .flatMap(RecentAuthentications::parse)
          .filter(line -> line.getDateTime("t").getValue() >= since)
          .map(line -> line.getDocument("attr", new BsonDocument()))
          .forEach(authentication ->
              clients
                  .computeIfAbsent(
                      text(authentication, "user", "principalName")
                          + "@"
                          + text(authentication, "db", "authenticationDatabase"),
                      _ -> new HashSet<>())
                  .add(text(authentication, "client", "remote").replaceFirst(":[0-9]+$", "")));
      return clients;
    }

    private static Stream<BsonDocument> parse(String line) {
      try {
        return Stream.of(BsonDocument.parse(line));
      } catch (JsonParseException cutOff) {
        return Stream.empty();
      }
    }

    private static String text(BsonDocument authentication, String field, String formerField) {
      return Replies.text(authentication, field)
          .or(() -> Replies.text(authentication, formerField))
          .orElse("");
    }
  }
}

package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.event.ServerListener;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.mongodb.connection.ClientFactory;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.MongodAddress;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.mongodb.tls.TlsContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonString;

/**
 * The creation of the sidecar's own user. Authentication needs a user, and a user needs a primary.
 * The sidecar creates the primary under MongoDB's localhost exception, or with the set's key file.
 * The exception ends with the first user. From then on, {@link SidecarUserCommands} has the user.
 */
final class Users {
  private static final long MAJORITY_MILLIS = 5000;

  private Users() {}

  /** Creates the user if the mongod is the writable primary of a set without users. */
  static Outcome ensure(Commands mongod, Credentials credentials) {
    try {
      // This command makes the connection log in. Only then is it known whether the mongod accepts
      // the user.
      mongod.ask("replSetGetStatus");
      if (!mongod.isGuest() && !mongod.isPeer()) {
        return new Outcome.Done();
      }
      BsonDocument hello = mongod.ask("hello");
      if (!Replies.flag(hello, "isWritablePrimary")) {
        return new Outcome.Stale("it is not the writable primary yet, which a new user needs");
      }
      if (mongod.isPeer() && hasUsers(mongod)) {
        return new Outcome.Refused(
            "the set has users, but does not accept %s, so the key file is used instead: check"
                    .formatted(credentials)
                + " MONGODB_USERNAME, MONGODB_PASSWORD and the user's database, MONGODB_DATABASE",
            Outcome.Refused.Subject.CREDENTIALS);
      }
    } catch (MongoException e) {
      return new Outcome.Stale(Failures.words(e));
    }
    if (!credentials.canBeCreated()) {
      return new Outcome.Refused(
          "the set has no user, and the sidecar can't create %s: create it by hand under the"
                  .formatted(credentials)
              + " localhost exception, or set a user in admin with a password");
    }
    return create(mongod, credentials);
  }

  /**
   * Creates the user in a set that the sidecar was asked to join. An existing user is not changed.
   */
  static Outcome add(Commands primary, Credentials credentials) {
    if (!credentials.canBeCreated()) {
      return new Outcome.Refused(
          "the sidecar can't create %s: create it on the source".formatted(credentials));
    }
    return primary.attempt(
        command(credentials),
        e ->
            e.getCode() == ErrorCodes.USER_ALREADY_EXISTS
                ? new Outcome.Refused(
                    "the source already has %s with another password, so the key file is used instead: put that password or another username into the sidecar's Secret, and delete the pods"
                        .formatted(credentials),
                    Outcome.Refused.Subject.CREDENTIALS)
                : Failures.outcome(e));
  }

  /** Creates the user, with the role root. Stale if it exists. */
  static Outcome create(Commands mongod, Credentials credentials) {
    return mongod.attempt(
        command(credentials),
        e ->
            e.getCode() == ErrorCodes.USER_ALREADY_EXISTS
                ? new Outcome.Stale(Failures.words(e))
                : Failures.outcome(e));
  }

  /** Declared users do not count: a sidecar has made them before the set had authentication. */
  static boolean hasUsers(Commands mongod) {
    BsonDocument all = new BsonDocument("forAllDBs", BsonBoolean.TRUE);
    BsonDocument reply = mongod.ask("admin", new BsonDocument("usersInfo", all));
    return Replies.documents(reply, "users")
        .anyMatch(user -> UserDocuments.secretOfUser(user).isEmpty());
  }

  private static BsonDocument command(Credentials credentials) {
    BsonDocument root =
        new BsonDocument("role", new BsonString("root"))
            .append("db", new BsonString(Credentials.DEFAULT_SOURCE));
    return new BsonDocument("createUser", new BsonString(credentials.user()))
        .append("pwd", new BsonString(credentials.password()))
        .append("roles", new BsonArray(List.of(root)))
        .append("writeConcern", majority());
  }

  static BsonDocument majority() {
    return new BsonDocument("w", new BsonString("majority"))
        .append("wtimeout", new BsonInt64(MAJORITY_MILLIS));
  }

  /**
   * Everything that decides whether a mongod accepts credentials: its process, which reads the key
   * file only at its start, and the user's stored keys. Empty if it does not report them.
   */
  static Optional<BsonDocument> authenticationState(Commands mongod, Credentials credentials) {
    try {
      BsonDocument state = new BsonDocument();
      if (credentials.canBeCreated()) {
        BsonDocument command =
            new BsonDocument("usersInfo", new BsonString(credentials.user()))
                .append("showCredentials", BsonBoolean.TRUE);
        state.append("users", mongod.ask("admin", command).getArray("users", new BsonArray()));
      }
      return Replies.document(mongod.ask("hello"), "topologyVersion")
          .map(it -> it.get("processId"))
          .map(it -> state.append("process", it));
    } catch (MongoException _) {
      return Optional.empty();
    }
  }

  /** Authenticates on a new connection, and returns the failure. */
  static Optional<MongoException> authenticate(
      MongodAddress target, Timeouts timeouts, Credentials credentials, Optional<TlsContext> tls) {
    try (MongoClient client =
        ClientFactory.open(
            target, timeouts, Optional.of(credentials), tls, new ServerListener() {})) {
      client
          .getDatabase("admin")
          .withTimeout(timeouts.answer().toMillis(), TimeUnit.MILLISECONDS)
          .runCommand(new BsonDocument("ping", new BsonInt32(1)));
      return Optional.empty();
    } catch (MongoException e) {
      return Optional.of(e);
    }
  }
}

package io.setkeeper.backup.mongod;

import com.mongodb.MongoSecurityException;
import com.mongodb.client.MongoClient;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.SidecarUserCommands;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.MongodAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The sidecars' user in restored data. The data has the users of its second, and the restored pods
 * have the current credentials. Without these credentials the sidecars could add no member. No
 * other user is changed.
 *
 * @param recovered a primary that accepts the users in its files
 */
public record RestoredSidecarUser(CloneMongod recovered) {
  private static final String EXTERNAL = "$external";
  private static final String AS_THEN =
      "Users and passwords were restored as they were at the target time";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /**
   * Makes the mongod accept these credentials.
   *
   * @return what the user must know about credentials; empty if the set has none
   */
  public Optional<String> admit(Optional<Credentials> credentials) {
    boolean hasUsers =
        recovered.client().getDatabase("admin").getCollection("system.users").find().first()
            != null;
    if (credentials.isEmpty()) {
      return hasUsers ? Optional.of(AS_THEN) : Optional.empty();
    }
    Credentials user = credentials.get();
    String database = user.isCertificate() ? EXTERNAL : user.authSource();
    List<BsonValue> found =
        recovered
            .run(database, about("usersInfo", user).append("showPrivileges", BsonBoolean.TRUE))
            .getArray("users");
    List<String> changes = new ArrayList<>();
    if (found.isEmpty()) {
      BsonDocument create = about("createUser", user).append("roles", root());
      change(database, database.equals(EXTERNAL) ? create : withPassword(create, user));
      changes.add("was created with its current credentials and the role root");
    } else {
      if (!database.equals(EXTERNAL) && !accepts(user)) {
        change(database, withPassword(about("updateUser", user), user));
        changes.add("keeps its current password");
      }
      if (!SidecarUserCommands.managesReplicaSet(found.getFirst().asDocument())) {
        change(database, about("grantRolesToUser", user).append("roles", root()));
        changes.add("was granted the role root");
      }
    }
    String others = hasUsers ? AS_THEN : "The replica set had no users at the target time";
    return Optional.of(
        changes.isEmpty()
            ? others
            : "%s. Only the sidecars' user %s %s"
                .formatted(others, user.user(), String.join(", and ", changes)));
  }

  private boolean accepts(Credentials user) {
    HostPort address =
        HostPort.parse(
            recovered.run("admin", BsonDocument.parse("{hello: 1}")).getString("me").getValue());
    MongodAccess access = new MongodAccess(Optional.of(user), Optional.empty());
    try (MongoClient client = DirectClient.open(address, access, "setkeeper-restore", TIMEOUT)) {
      client.getDatabase("admin").runCommand(BsonDocument.parse("{ping: 1}"));
      return true;
    } catch (MongoSecurityException refused) {
      return false;
    }
  }

  /** The data's default write concern may count more members than the one that there is. */
  private void change(String database, BsonDocument command) {
    var _ =
        recovered.run(
            database, command.append("writeConcern", BsonDocument.parse("{w: 1, j: true}")));
  }

  private static BsonDocument about(String command, Credentials user) {
    return new BsonDocument(command, new BsonString(user.user()));
  }

  private static BsonDocument withPassword(BsonDocument command, Credentials user) {
    return command.append("pwd", new BsonString(user.password()));
  }

  private static BsonArray root() {
    return BsonArray.parse("[{role: 'root', db: 'admin'}]");
  }
}

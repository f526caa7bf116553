package io.setkeeper.mongodb;

import com.mongodb.client.MongoClient;
import io.setkeeper.core.users.Principal;
import io.setkeeper.mongodb.connection.Credentials;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * The passwords in a restored set that must not accept those of its original. The methods throw the
 * driver's exceptions.
 *
 * @param primary a client that may manage all users
 */
public record UserPasswords(MongoClient primary) {
  private static final String EXTERNAL = "$external";

  /**
   * Gives every user a password that nobody knows. Those whom another service authenticates, such
   * as LDAP, are dropped.
   *
   * @param kept the sidecars' user, whose credentials are new already
   * @return the number of changed users
   */
  public int replaceAll(Optional<Credentials> kept) {
    Optional<Principal> own =
        kept.map(it -> Principal.user(it.user(), it.isCertificate() ? EXTERNAL : it.authSource()));
    List<Principal> users =
        primary
            .getDatabase("admin")
            .runCommand(BsonDocument.parse("{usersInfo: {forAllDBs: true}}"), BsonDocument.class)
            .getArray("users")
            .stream()
            .map(it -> UserDocuments.principal(it.asDocument()))
            .filter(it -> !own.equals(Optional.of(it)))
            .toList();
    for (Principal user : users) {
      if (user.database().equals(EXTERNAL)) {
        send(user, UserDocuments.command("drop", user));
      } else {
        var _ = replace(user);
      }
    }
    return users.size();
  }

  /** Gives a user a random password, and returns it. */
  public String replace(Principal user) {
    String password = UUID.randomUUID().toString();
    send(user, UserDocuments.command("update", user).append("pwd", new BsonString(password)));
    return password;
  }

  private void send(Principal user, BsonDocument command) {
    command.append("writeConcern", BsonDocument.parse("{w: 'majority'}"));
    var _ = primary.getDatabase(user.database()).runCommand(command);
  }
}

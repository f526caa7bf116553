package io.setkeeper.mongodb;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import io.setkeeper.core.users.Principal;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The commands that give a set the users and roles of another one, and no others. They can be
 * repeated after any interruption.
 *
 * <p>Only a user's document has its password, so that is written as it is. The role root may not
 * write the documents of roles. A role can inherit only from one that exists, so all are created
 * before any is filled.
 *
 * @param spared the user that the target has for itself
 */
record PrincipalCopy(Commands target, SetGlobals wanted, Optional<Principal> spared) {
  private static final List<String> OF_A_ROLE =
      List.of("privileges", "roles", "authenticationRestrictions");

  void run() {
    SetGlobals present = new SetGlobals(target);
    present.missingIn(wanted).stream()
        .filter(this::isCopied)
        .forEach(it -> write(it.database(), UserDocuments.command("drop", it)));
    wanted.missingIn(present).stream()
        .filter(it -> !it.isUser())
        .forEach(it -> putRole("create", it, new BsonDocument()));
    wanted.principals.forEach((principal, document) -> {
      if (isCopied(principal) && !document.equals(present.principals.get(principal))) {
        if (principal.isUser()) {
          putUser(document);
        } else {
          putRole("update", principal, document);
        }
      }
    });
  }

  private boolean isCopied(Principal principal) {
    return !spared.equals(Optional.of(principal));
  }

  private void putRole(String commandName, Principal role, BsonDocument document) {
    BsonDocument command = UserDocuments.command(commandName, role);
    OF_A_ROLE.forEach(field -> command.append(field, document.getArray(field, new BsonArray())));
    write(role.database(), command);
  }

  private void putUser(BsonDocument user) {
    BsonDocument update =
        new BsonDocument("q", new BsonDocument("_id", user.getString("_id")))
            .append("u", user)
            .append("upsert", BsonBoolean.TRUE);
    write(
        "admin",
        new BsonDocument("update", new BsonString("system.users"))
            .append("updates", new BsonArray(List.of(update))));
  }

  /** mongod's message may quote the command with the credentials, so it is not passed on. */
  private void write(String database, BsonDocument command) {
    String what = command.getFirstKey() + " " + command.getString(command.getFirstKey()).getValue();
    command.append("writeConcern", BsonDocument.parse("{w: 'majority', wtimeout: 10000}"));
    OptionalLong code;
    try {
      BsonDocument reply = target.execute(database, command);
      code =
          Stream.concat(
                  reply.getArray("writeErrors", new BsonArray()).stream()
                      .map(BsonValue::asDocument),
                  Replies.document(reply, "writeConcernError").stream())
              .mapToLong(it -> Replies.integer(it, "code", 0))
              .findFirst();
    } catch (MongoCommandException e) {
      code = OptionalLong.of(e.getErrorCode());
    }
    if (code.isPresent()) {
      throw new MongoException(
          what + " failed: " + ErrorCodes.explain((int) code.getAsLong(), "", ""));
    }
  }
}

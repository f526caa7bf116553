package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.SidecarUserMemory;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonString;

/** The commands that read, repair and rotate the sidecars' user on one mongod. */
public final class SidecarUserCommands {
  /** The field of {@code customData} with the time of the last rotation. */
  private static final String ROTATED = "setkeeperRotated";

  private static final Principal ROOT = Principal.role("root", Credentials.DEFAULT_SOURCE);

  private final Commands mongod;
  private final Credentials user;

  SidecarUserCommands(Commands mongod, Credentials user) {
    this.mongod = mongod;
    this.user = user;
  }

  /**
   * Reads the user; empty if it does not exist.
   *
   * @throws IOException if the mongod does not tell
   */
  public Optional<SidecarUserMemory.Stored> read(PasswordCheck passwords) throws IOException {
    Declaration.User own =
        new Declaration.User(
            "",
            Principal.user(user.user(), user.authSource()),
            List.of(ROOT),
            user.password(),
            Optional.empty());
    try {
      return find("showCredentials")
          .map(it ->
              new SidecarUserMemory.Stored(
                  UserDocuments.stored(it).id(),
                  rotated(it),
                  passwords.matches(own, Replies.section(it, "credentials")),
                  isRoot(it),
                  mayReconfigure(it)));
    } catch (MongoException e) {
      throw new IOException(Failures.words(e), e);
    }
  }

  /** Whether the user is known to exist without the privileges to manage a replica set. */
  public boolean lacksRole() {
    return user.canBeCreated()
        && Replies.answer(
                () -> find("showCredentials").filter(it -> !mayReconfigure(it)).isPresent())
            .orElse(false);
  }

  /**
   * Makes a repair, on the writable primary.
   *
   * @param rotated the time of the rotation that has set this password
   */
  public Outcome repair(SidecarUserMemory.Repair repair, Instant rotated) {
    return send(
        switch (repair) {
          case CREATE ->
              withPassword("createUser", new BsonDocument(), rotated).append("roles", root());
          case SET_PASSWORD ->
              withPassword("updateUser", new BsonDocument(), rotated)
                  .append("roles", root())
                  .append("authenticationRestrictions", new BsonArray());
          case GRANT_ROOT -> about("grantRolesToUser").append("roles", root());
        });
  }

  /**
   * Gives the user this password, and creates it if it is missing. Open connections stay logged in.
   * The time of the rotation only grows, so that no sidecar takes the new password for an old one.
   */
  Outcome rotate(Instant now) {
    try {
      Optional<BsonDocument> stored = find("showCredentials");
      Instant next = stored.map(it -> rotated(it).plusMillis(1)).filter(now::isBefore).orElse(now);
      BsonDocument command =
          withPassword(
              stored.isPresent() ? "updateUser" : "createUser",
              stored
                  .map(it -> Replies.section(it, "customData").clone())
                  .orElseGet(BsonDocument::new),
              next);
      return send(
          stored.filter(this::mayReconfigure).isPresent()
              ? command
              : command.append("roles", root()));
    } catch (MongoException e) {
      return Failures.outcome(e);
    }
  }

  /**
   * mongod answers {@code ok} also if too few members have the change in time. Then a new primary
   * may not know it, so the outcome is unknown.
   */
  private Outcome send(BsonDocument command) {
    BsonDocument reply;
    try {
      reply = mongod.execute(user.authSource(), command.append("writeConcern", Users.majority()));
    } catch (MongoException e) {
      return e.getCode() == ErrorCodes.USER_ALREADY_EXISTS
          ? new Outcome.Stale(Failures.words(e))
          : Failures.outcome(e);
    }
    return Replies.document(reply, "writeConcernError")
        .<Outcome>map(error ->
            new Outcome.Unknown(
                "most members have not confirmed the change yet: "
                    + Replies.text(error, "errmsg").orElse("no reason")))
        .orElseGet(Outcome.Done::new);
  }

  private BsonDocument withPassword(String command, BsonDocument custom, Instant rotated) {
    return about(command)
        .append("pwd", new BsonString(user.password()))
        .append("customData", custom.append(ROTATED, new BsonDateTime(rotated.toEpochMilli())));
  }

  private static Instant rotated(BsonDocument stored) {
    return Replies.section(stored, "customData").get(ROTATED) instanceof BsonDateTime time
        ? Instant.ofEpochMilli(time.getValue())
        : Instant.EPOCH;
  }

  private static boolean isRoot(BsonDocument stored) {
    return UserDocuments.roles(stored).contains(ROOT);
  }

  private boolean mayReconfigure(BsonDocument stored) {
    return isRoot(stored)
        || find("showPrivileges").filter(SidecarUserCommands::managesReplicaSet).isPresent();
  }

  /** Whether a user, as {@code usersInfo} shows it with its privileges, may reconfigure a set. */
  public static boolean managesReplicaSet(BsonDocument user) {
    return Replies.documents(user, "inheritedPrivileges")
        .flatMap(it -> it.getArray("actions").stream())
        .map(it -> it.asString().getValue())
        .anyMatch(Set.of("replSetConfigure", "anyAction")::contains);
  }

  private Optional<BsonDocument> find(String detail) {
    BsonDocument command = about("usersInfo").append(detail, BsonBoolean.TRUE);
    return Replies.documents(mongod.ask(user.authSource(), command), "users").findFirst();
  }

  private BsonDocument about(String command) {
    return new BsonDocument(command, new BsonString(user.user()));
  }

  private static BsonArray root() {
    return UserDocuments.names(List.of(ROOT));
  }
}

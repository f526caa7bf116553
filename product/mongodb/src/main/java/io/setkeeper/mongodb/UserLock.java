package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.users.Principal;
import io.setkeeper.mongodb.connection.Replies;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The lock of users who must not authenticate. They keep their roles. The methods throw the
 * driver's exceptions.
 *
 * <p>MongoDB has no such lock. A user with a password gets constant keys, which no password yields,
 * so a new password ends the lock. Any other user may connect only to an address that no server
 * has. The user's whole document is replaced, so its oplog entry has the same result on a member
 * that was locked {@link Mode#AHEAD}, and on a base backup that was not.
 *
 * @param mongod sends a command to a database
 */
public record UserLock(BiFunction<String, BsonDocument, BsonDocument> mongod) {
  private static final String RESTRICTIONS = "authenticationRestrictions";
  private static final String CUSTOM = "customData";
  private static final String FORMER = "restrictionsBeforeLock";

  /** The state of the mongod that writes a lock. */
  public enum Mode {
    /** A primary that no client can reach. */
    CLOSED(0, "{w: 1, j: true}"),
    /** A primary with clients. A user who was not locked yet loses its open connections. */
    OPEN(0, "{w: 'majority', wtimeout: 2000}"),
    /**
     * A standalone mongod on a member's files. Its lock has other bytes, or else the primary's
     * would change nothing, and get no oplog entry.
     */
    AHEAD(1, "{w: 1, j: true}");

    private final int filling;
    private final String writeConcern;

    Mode(int filling, String writeConcern) {
      this.filling = filling;
      this.writeConcern = writeConcern;
    }

    private String filled(String base64) {
      byte[] bytes = Base64.getDecoder().decode(base64);
      Arrays.fill(bytes, (byte) filling);
      return Base64.getEncoder().encodeToString(bytes);
    }

    private BsonArray nowhere() {
      return BsonArray.parse("[{serverAddress: ['255.255.255.%d']}]".formatted(255 - filling));
    }
  }

  /** Reads the documents of all users. */
  public List<BsonDocument> users() {
    return documents("system.users");
  }

  /** Reads the documents of all user-defined roles. */
  public List<BsonDocument> roles() {
    return documents("system.roles");
  }

  /** Reads what the users and the roles are granted. */
  public Grants grants() {
    return Grants.of(users(), roles());
  }

  private List<BsonDocument> documents(String collection) {
    List<BsonDocument> all = new ArrayList<>();
    while (true) {
      BsonDocument find =
          BsonDocument.parse(
              "{find: '%s', sort: {_id: 1}, batchSize: 100000, singleBatch: true, readConcern: {level: 'local'}}"
                  .formatted(collection));
      if (!all.isEmpty()) {
        BsonDocument later = new BsonDocument("$gt", all.getLast().get("_id"));
        find.append("filter", new BsonDocument("_id", later));
      }
      BsonDocument cursor = mongod.apply("admin", find).getDocument("cursor");
      if (!all.addAll(Replies.documents(cursor, "firstBatch").toList())) {
        return all;
      }
    }
  }

  /** The document of a user that was locked. */
  public record Locked(BsonDocument user) {
    public String report() {
      return "Locked the revoked " + printable(UserDocuments.principal(user).described());
    }

    /** The report, with the way to admit the user again. */
    public String line() {
      return report() + ". " + howToAdmit(user);
    }
  }

  /** Locks some users. */
  public List<Locked> lock(Predicate<BsonDocument> isRevoked, Mode mode) {
    List<Locked> all = new ArrayList<>();
    for (BsonDocument user : users().stream().filter(isRevoked).toList()) {
      BsonDocument locked = locked(user, mode);
      BsonDocument update =
          new BsonDocument("q", new BsonDocument("_id", user.get("_id"))).append("u", locked);
      BsonDocument reply =
          mongod.apply(
              "admin",
              new BsonDocument("update", new BsonString("system.users"))
                  .append("updates", new BsonArray(List.of(update)))
                  .append("writeConcern", BsonDocument.parse(mode.writeConcern)));
      if (reply.containsKey("writeErrors") || reply.containsKey("writeConcernError")) {
        throw new MongoException(UserDocuments.principal(user).described() + " was not locked");
      }
      all.add(new Locked(locked));
    }
    return all;
  }

  /** Whether a user's document has a lock. */
  public static boolean isLocked(BsonDocument user) {
    return isLockedAhead(user) || hasLock(user, Mode.CLOSED);
  }

  /** Whether it has a lock that is in no oplog. */
  public static boolean isLockedAhead(BsonDocument user) {
    return hasLock(user, Mode.AHEAD);
  }

  private static boolean hasLock(BsonDocument user, Mode mode) {
    return mode.nowhere().equals(user.get(RESTRICTIONS))
        || mechanisms(user).stream()
            .flatMap(it -> Replies.text(it, "storedKey").stream())
            .anyMatch(key -> key.equals(mode.filled(key)));
  }

  private static List<BsonDocument> mechanisms(BsonDocument user) {
    return Replies.section(user, "credentials").values().stream()
        .filter(BsonValue::isDocument)
        .map(BsonValue::asDocument)
        .toList();
  }

  private static BsonDocument locked(BsonDocument user, Mode mode) {
    BsonDocument locked = user.clone();
    for (BsonDocument keys : mechanisms(locked)) {
      for (String field : List.of("salt", "storedKey", "serverKey")) {
        keys.put(field, new BsonString(mode.filled(keys.getString(field).getValue())));
      }
    }
    if (mechanisms(user).isEmpty()) {
      if (!isLocked(user)) {
        BsonDocument custom = locked.getDocument(CUSTOM, new BsonDocument());
        locked.put(CUSTOM, custom.append(FORMER, user.getArray(RESTRICTIONS, new BsonArray())));
      }
      locked.put(RESTRICTIONS, mode.nowhere());
    }
    if (mode == Mode.OPEN && !isLocked(user)) {
      locked.put("userId", new BsonBinary(UUID.randomUUID()));
    }
    return locked;
  }

  private static String howToAdmit(BsonDocument locked) {
    Principal user = UserDocuments.principal(locked);
    String call = "db.getSiblingDB(%s).".formatted(json(new BsonString(user.database())));
    String name = json(new BsonString(user.name()));
    String admit =
        mechanisms(locked).isEmpty()
            ? "updateUser(%s, {%s: %s})"
                .formatted(
                    name,
                    RESTRICTIONS,
                    json(Replies.section(locked, CUSTOM).getArray(FORMER, new BsonArray())))
            : "changeUserPassword(%s, passwordPrompt())".formatted(name);
    Optional<String> secret = UserDocuments.secretOfUser(locked);
    return "%s, run in mongosh: %s%s"
        .formatted(
            secret
                .map(it ->
                    "If Secret %s still declares it, it gets that password. To admit it otherwise, with its earlier roles"
                        .formatted(printable(it)))
                .orElse("To admit it again with its earlier roles"),
            call,
            admit);
  }

  private static String json(BsonValue value) {
    String text = new BsonDocument("v", value).toJson();
    return text.substring(text.indexOf(':') + 2, text.length() - 1);
  }

  private static String printable(String text) {
    return text.replaceAll("\\p{Cc}", "?");
  }
}

package io.setkeeper.mongodb;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * The users of a running replica set, as far as needed to see who has been dropped or has got
 * another password. It has no secret: a password is represented by a hash of its salt, which mongod
 * tells every client, and chooses again for each password.
 *
 * @param set the {@code replicaSetId}
 * @param at an entry that the member had applied
 * @param users by their {@link #key}
 */
public record UserSnapshot(String set, OpTime at, Map<String, User> users) {
  /** The password of a user with a {@link UserLock}. */
  public static final String LOCKED = "locked";

  /**
   * A user.
   *
   * @param password the first of its {@link #passwords}
   * @param isManaged whether a sidecar has created it for a Secret
   */
  public record User(String password, boolean isManaged) {
    public boolean isLocked() {
      return password.equals(LOCKED);
    }
  }

  static UserSnapshot read(Commands mongod) {
    BsonDocument config = mongod.ask("replSetGetConfig").getDocument("config");
    BsonDocument lastWrite = Replies.section(mongod.ask("hello"), "lastWrite");
    return of(
        config.getDocument("settings").getObjectId("replicaSetId").getValue().toHexString(),
        Replies.document(lastWrite, "opTime").map(Replies::opTime).orElse(OpTime.NONE),
        new UserLock(mongod::ask).users());
  }

  /** The snapshot of these documents of {@code admin.system.users}. */
  public static UserSnapshot of(String set, OpTime at, List<BsonDocument> documents) {
    Map<String, User> users = new TreeMap<>();
    for (BsonDocument user : documents) {
      String password = passwords(user).stream().findFirst().orElse("none");
      users.put(key(user), new User(password, isManaged(user)));
    }
    return new UserSnapshot(set, at, users);
  }

  /** See {@link User#isManaged}. */
  public static boolean isManaged(BsonDocument user) {
    return UserDocuments.secretOfUser(user).isPresent();
  }

  /** A hash of a user's database and name, from a document with its {@code _id}. */
  public static String key(BsonDocument user) {
    return hash(Replies.text(user, "_id").orElse(""));
  }

  /** The same for the user of these credentials. */
  public static String key(Credentials user) {
    return hash((user.isCertificate() ? "$external" : user.authSource()) + "." + user.user());
  }

  /**
   * What represents the password in a user's document or in an update of it, once for each
   * mechanism. For a user without a password, it is its ID. It is empty for an update that sets no
   * password.
   */
  public static List<String> passwords(BsonDocument user) {
    if (UserLock.isLocked(user)) {
      return List.of(LOCKED);
    }
    List<String> salts = new ArrayList<>();
    addSalts(user, salts);
    if (salts.isEmpty() && user.get("userId") instanceof BsonBinary id) {
      salts.add(Base64.getEncoder().encodeToString(id.getData()));
    }
    return salts.stream().map(UserSnapshot::hash).toList();
  }

  private static void addSalts(BsonDocument document, List<String> to) {
    document.forEach((name, value) -> {
      if (name.contains("customData")) {
        return;
      }
      if (value instanceof BsonDocument inner) {
        addSalts(inner, to);
      } else if (name.endsWith("salt") && value instanceof BsonString salt) {
        to.add(salt.getValue());
      }
    });
  }

  private static String hash(String text) {
    UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    return Long.toUnsignedString(hash.getLeastSignificantBits() & 0xFFFF_FFFF_FFFFL, 36);
  }

  /** The text that {@link #parse} reads. */
  public String text() {
    return "1 %s %d %d %d".formatted(set, at.term(), at.seconds(), at.increment())
        + users.entrySet().stream()
            .map(it ->
                " %s:%s%s"
                    .formatted(
                        it.getKey(),
                        it.getValue().password(),
                        it.getValue().isManaged() ? ":m" : ""))
            .collect(Collectors.joining());
  }

  /** Parses a snapshot; empty for a text of another format. */
  public static Optional<UserSnapshot> parse(String text) {
    String[] words = text.split(" ", -1);
    if (!words[0].equals("1")) {
      return Optional.empty();
    }
    Map<String, User> users = new TreeMap<>();
    Arrays.stream(words)
        .skip(5)
        .map(it -> it.split(":", -1))
        .forEach(it -> users.put(it[0], new User(it[1], it.length > 2)));
    OpTime at =
        new OpTime(Long.parseLong(words[2]), Long.parseLong(words[3]), Long.parseLong(words[4]));
    return Optional.of(new UserSnapshot(words[1], at, users));
  }
}

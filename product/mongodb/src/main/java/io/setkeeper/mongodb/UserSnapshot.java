package io.setkeeper.mongodb;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * The users of a running replica set, as far as needed to see who has been dropped, has got another
 * password, or has lost a role. It has no secret: a password is represented by a hash of its salt,
 * which mongod tells every client, and chooses again for each password.
 *
 * @param set the {@code replicaSetId}
 * @param at an entry that the member had applied
 * @param users by their {@link #key}
 */
public record UserSnapshot(String set, OpTime at, Map<String, User> users, Grants grants) {
  /** The password of a user with a {@link UserLock}. */
  public static final String LOCKED = "locked";

  private static final Pattern SEPARATOR = Pattern.compile("[:=,]");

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
    UserLock documents = new UserLock(mongod::ask);
    return of(
        config.getDocument("settings").getObjectId("replicaSetId").getValue().toHexString(),
        Replies.document(lastWrite, "opTime").map(Replies::opTime).orElse(OpTime.NONE),
        documents.users(),
        documents.roles());
  }

  /**
   * The snapshot of these documents of {@code admin.system.users} and {@code admin.system.roles}.
   */
  public static UserSnapshot of(
      String set, OpTime at, List<BsonDocument> documents, List<BsonDocument> roles) {
    Map<String, User> users = new TreeMap<>();
    for (BsonDocument user : documents) {
      String password = passwords(user).stream().findFirst().orElse("none");
      users.put(key(user), new User(password, isManaged(user)));
    }
    return new UserSnapshot(set, at, users, Grants.of(documents, roles));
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

  static String hash(String text) {
    UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    return Long.toUnsignedString(hash.getLeastSignificantBits() & 0xFFFF_FFFF_FFFFL, 36);
  }

  /** The text that {@link #parse} reads. */
  public String text() {
    StringJoiner words = new StringJoiner(" ");
    words.add("2 %s %d %d %d".formatted(set, at.term(), at.seconds(), at.increment()));
    users.forEach((key, it) -> words.add(key + ":" + it.password() + (it.isManaged() ? ":m" : "")));
    grants.lists().forEach((key, list) -> words.add(key + "=" + String.join(",", list)));
    return words.toString();
  }

  /** Parses a snapshot; empty for a text of another format. Format 1 has no grants. */
  public static Optional<UserSnapshot> parse(String text) {
    List<String> words = List.of(text.split(" ", -1));
    if (!List.of("1", "2").contains(words.getFirst())) {
      return Optional.empty();
    }
    Map<String, User> users = new TreeMap<>();
    Map<String, Set<String>> lists = new TreeMap<>();
    for (String word : words.subList(5, words.size())) {
      List<String> parts = SEPARATOR.splitAsStream(word).toList();
      if (word.contains("=")) {
        lists.put(parts.getFirst(), new TreeSet<>(parts.subList(1, parts.size())));
      } else {
        users.put(parts.getFirst(), new User(parts.get(1), parts.size() > 2));
      }
    }
    OpTime at =
        new OpTime(
            Long.parseLong(words.get(2)),
            Long.parseLong(words.get(3)),
            Long.parseLong(words.get(4)));
    return Optional.of(new UserSnapshot(words.get(1), at, users, new Grants(lists)));
  }
}

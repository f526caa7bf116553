package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * The users and roles of a primary that are declared or marked, as they were read at one moment,
 * and the commands that change them. Their keys do not leave this class.
 */
public final class StoredUsers {
  private static final String NO_RIGHT =
      "the sidecar's user may not manage users. Give it the role userAdminAnyDatabase";

  /** A change does not hold up the sidecar. {@link #isCommitted} shows when a majority has it. */
  private static final int MAJORITY_MILLIS = 500;

  /** BadValue, FailedToParse, and a password that can't be normalized. */
  private static final Set<Integer> BAD_CONTENT = Set.of(2, 9, 50692);

  private final Commands mongod;
  private final PasswordCheck passwords;
  private final Map<Principal, BsonDocument> documents = new LinkedHashMap<>();
  private final Set<Principal> existingRoles = new HashSet<>();
  private final Map<Principal, String> unmarked = new HashMap<>();
  private boolean hasUsers;

  private StoredUsers(Commands mongod, PasswordCheck passwords) {
    this.mongod = mongod;
    this.passwords = passwords;
  }

  static StoredUsers read(Commands mongod, List<Declaration> declared, PasswordCheck passwords)
      throws IOException {
    StoredUsers users = new StoredUsers(mongod, passwords);
    try {
      users.read(declared);
    } catch (MongoException e) {
      // The localhost exception allows no reading, but it shows that there is no user.
      if (!mongod.isGuest()) {
        throw new IOException(
            e.getCode() == ErrorCodes.UNAUTHORIZED ? NO_RIGHT : Failures.words(e), e);
      }
    }
    return users;
  }

  private void read(List<Declaration> declared) {
    BsonDocument named = withIds(declared.stream().map(Declaration::principal));
    read(
        "system.users",
        named,
        BsonDocument.parse("{'customData.%s': {$exists: true}}".formatted(UserDocuments.MARK)));
    hasUsers =
        !documents.isEmpty()
            || !batch(find("system.users", new BsonDocument()).append("limit", new BsonInt32(1)))
                .isEmpty();
    read(
        "system.roles",
        named,
        BsonDocument.parse(
            "{'privileges.resource.collection': /^%s/}".formatted(UserDocuments.MARK)));
    // mongod takes a dropped role from everybody, so a role that somebody has exists.
    documents.values().forEach(it -> existingRoles.addAll(UserDocuments.roles(it)));
    List<Principal> unseen =
        declared.stream().flatMap(it -> missingRoles(it).stream()).distinct().toList();
    if (!unseen.isEmpty()) {
      existingRoles.addAll(
          UserDocuments.roles(
              mongod.ask("admin", new BsonDocument("rolesInfo", UserDocuments.names(unseen)))));
    }
  }

  private void read(String collection, BsonDocument named, BsonDocument marked) {
    batch(find(collection, new BsonDocument("$or", new BsonArray(List.of(named, marked)))))
        .forEach(it -> documents.put(UserDocuments.principal(it), it));
  }

  /** Whether the set has any user, whoever has made it. */
  public boolean hasUsers() {
    return hasUsers;
  }

  /** Asks for all users who have a password, whoever has made them. */
  public List<UsersView.Stored> withPasswords() throws IOException {
    try {
      return batch(find("system.users", BsonDocument.parse("{db: {$ne: '$external'}}"))).stream()
          .map(UserDocuments::stored)
          .toList();
    } catch (MongoException e) {
      throw new IOException(Failures.words(e), e);
    }
  }

  public List<UsersView.Stored> all() {
    return documents.values().stream().map(this::stored).toList();
  }

  /**
   * Takes a principal without a mark for the sidecar's, if the Secret that declares it had it
   * before. {@code mongorestore --drop} replaces a principal with the dump's one of the same name.
   *
   * <p>A user with the same id was not replaced: a person has removed its mark, to take it over.
   *
   * @param before the result of this method in the previous reading
   * @param isPublished whether a sidecar has written a user's connection Secret. It does that only
   *     for its own users, so this tells a new primary what an earlier one had.
   * @return the principals as they last were with a mark
   */
  public List<UsersView.Stored> reclaim(
      List<Declaration> declared,
      List<UsersView.Stored> before,
      Predicate<Declaration.User> isPublished) {
    List<UsersView.Stored> marked = new ArrayList<>(all());
    marked.removeIf(it -> it.secret().isEmpty());
    for (Declaration wanted : declared) {
      BsonDocument document = documents.get(wanted.principal());
      if (document == null || UserDocuments.stored(document).secret().isPresent()) {
        continue;
      }
      Optional<UsersView.Stored> was =
          before.stream()
              .filter(it -> it.principal().equals(wanted.principal()))
              .filter(it -> it.secret().equals(Optional.of(wanted.secret())))
              .findFirst();
      was.ifPresent(marked::add);
      boolean isReplaced =
          was.isPresent()
              ? !was.get().id().equals(UserDocuments.stored(document).id())
              : wanted instanceof Declaration.User user && isPublished.test(user);
      if (isReplaced) {
        unmarked.put(wanted.principal(), wanted.secret());
      }
    }
    return marked;
  }

  private UsersView.Stored stored(BsonDocument document) {
    UsersView.Stored it = UserDocuments.stored(document);
    return new UsersView.Stored(
        it.principal(),
        it.id(),
        it.secret().or(() -> Optional.ofNullable(unmarked.get(it.principal()))));
  }

  /**
   * What a lost Secret has declared, according to the marks. During a password rotation two users
   * have its mark, and either one serves.
   *
   * @param password the new password for a user
   */
  public Optional<Declaration> declaredBy(Principal.Kind kind, String secret, String password) {
    for (BsonDocument document : documents.values()) {
      UsersView.Stored stored = UserDocuments.stored(document);
      if (stored.principal().kind() == kind && stored.secret().equals(Optional.of(secret))) {
        List<Principal> roles = List.copyOf(UserDocuments.roles(document));
        return Optional.of(
            stored.principal().isUser()
                ? new Declaration.User(
                    secret, stored.principal(), roles, password, Optional.empty())
                : new Declaration.Role(
                    secret, stored.principal(), roles, UserDocuments.privileges(document)));
      }
    }
    return Optional.empty();
  }

  /** The roles that a declaration names, and that do not exist. */
  public List<Principal> missingRoles(Declaration wanted) {
    return wanted.roles().stream().filter(it -> !existingRoles.contains(it)).toList();
  }

  /**
   * The keys of the Secret in which the stored principal differs. That of a person is not compared:
   * the result would tell whether a password was guessed.
   */
  public List<String> differences(Declaration wanted) {
    BsonDocument stored = documents.get(wanted.principal());
    List<String> keys = new ArrayList<>();
    if (stored == null || stored(stored).secret().isEmpty()) {
      return keys;
    }
    if (unmarked.containsKey(wanted.principal())) {
      keys.add(UsersView.Declared.OWNER);
    }
    if (wanted instanceof Declaration.User user
        && !passwords.matches(user, stored.getDocument("credentials", new BsonDocument()))) {
      keys.add("password");
    }
    if (wanted instanceof Declaration.Role role
        && !role.privileges().equals(UserDocuments.privileges(stored))) {
      keys.add("privileges");
    }
    if (!Set.copyOf(wanted.roles()).equals(UserDocuments.roles(stored))) {
      keys.add("roles");
    }
    return keys;
  }

  /** Asks whether a majority has the user as it was read. */
  public boolean isCommitted(Principal user) {
    BsonDocument stored = documents.get(user);
    try {
      return stored != null
          && batch(
                  find("system.users", withIds(Stream.of(user)))
                      .append("readConcern", new BsonDocument("level", new BsonString("majority"))))
              .contains(stored);
    } catch (MongoException e) {
      return e.getCode() == ErrorCodes.MAJORITY_READS_ARE_OFF; // such a mongod can never tell
    }
  }

  /** Creates or updates a principal. An equal password is not sent: it would get a new salt. */
  public Outcome put(Declaration wanted) {
    Optional<BsonDocument> stored = Optional.ofNullable(documents.get(wanted.principal()));
    BsonDocument command =
        UserDocuments.put(
            wanted, stored, stored.isEmpty() || differences(wanted).contains("password"));
    if (stored.isEmpty() && wanted.principal().isUser()) {
      // The next user of a rotation must not be able to log in from more places than the former.
      documents.values().stream()
          .filter(it -> UserDocuments.secretOfUser(it).equals(Optional.of(wanted.secret())))
          .forEach(former ->
              Stream.of("customData", "authenticationRestrictions")
                  .filter(former::containsKey)
                  .forEach(field -> command.put(field, former.get(field))));
    }
    return send(wanted.principal(), command, ". Correct Secret " + wanted.secret());
  }

  /** Whether mongod would refuse the same declaration again. */
  public static boolean isAboutContent(Outcome outcome) {
    return outcome instanceof Outcome.Refused it && it.subject() == Outcome.Refused.Subject.CONTENT;
  }

  /** Drops a principal, but no role that anybody has: that would change a person's users, too. */
  public Outcome drop(Principal principal) {
    try {
      List<String> holders = principal.isUser() ? List.of() : holders(principal);
      return holders.isEmpty()
          ? send(principal, UserDocuments.command("drop", principal), "")
          : new Outcome.Refused(
              "it is still granted to %s. Revoke it there, or remove the annotation that drops it"
                  .formatted(String.join(", ", holders)));
    } catch (MongoException e) {
      return new Outcome.Unknown(Failures.words(e));
    }
  }

  private List<String> holders(Principal role) {
    BsonDocument granted =
        new BsonDocument(
            "roles", new BsonDocument("$elemMatch", UserDocuments.names(List.of(role)).getFirst()));
    return Stream.of("system.users", "system.roles")
        .flatMap(it -> batch(find(it, granted)).stream())
        .map(it -> UserDocuments.principal(it).described())
        .toList();
  }

  private Outcome send(Principal principal, BsonDocument command, String remedy) {
    BsonDocument majority =
        new BsonDocument("w", new BsonString("majority"))
            .append("wtimeout", new BsonInt32(MAJORITY_MILLIS));
    try {
      mongod.execute(principal.database(), command.append("writeConcern", majority));
      return new Outcome.Done();
    } catch (MongoException e) {
      if (e.getCode() == ErrorCodes.UNAUTHORIZED) {
        return new Outcome.Refused(NO_RIGHT); // mongod's message quotes the command
      }
      Outcome outcome = Failures.outcome(e);
      boolean isBad = BAD_CONTENT.contains(e.getCode());
      return outcome instanceof Outcome.Refused(String why, _) && Failures.answered(e)
          ? new Outcome.Refused(
              "mongod answers " + why + (isBad ? remedy : ". The sidecar tries again"),
              isBad && !remedy.isEmpty()
                  ? Outcome.Refused.Subject.CONTENT
                  : Outcome.Refused.Subject.OTHER)
          : outcome;
    }
  }

  private static BsonDocument withIds(Stream<Principal> principals) {
    return new BsonDocument(
        "_id",
        new BsonDocument(
            "$in",
            new BsonArray(
                principals.map(it -> new BsonString(it.database() + "." + it.name())).toList())));
  }

  private static BsonDocument find(String collection, BsonDocument filter) {
    return new BsonDocument("find", new BsonString(collection))
        .append("filter", filter)
        .append("batchSize", new BsonInt32(100_000))
        .append("singleBatch", BsonBoolean.TRUE);
  }

  private List<BsonDocument> batch(BsonDocument find) {
    return Replies.documents(mongod.ask("admin", find).getDocument("cursor"), "firstBatch")
        .toList();
  }
}

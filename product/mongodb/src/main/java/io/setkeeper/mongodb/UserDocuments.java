package io.setkeeper.mongodb;

import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.Privilege;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.mongodb.connection.Replies;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * Users and roles as mongod stores and takes them, with the marks of those that a sidecar has made.
 *
 * <p>A user's mark is in its {@code customData}. A role can't have that, so its mark is the right
 * to read the size of a collection that does not exist: {@code setkeeper/ROLE/SECRET/ID}. It has
 * the role's name, so a role to which a person copies the privileges has no mark. Both marks are in
 * the data, so they go wherever a backup goes.
 */
final class UserDocuments {
  static final String MARK = "setkeeper";
  private static final int ID_LENGTH = 8;

  private UserDocuments() {}

  static Principal principal(BsonDocument document) {
    String database = document.getString("db").getValue();
    return Replies.text(document, "user")
        .map(name -> Principal.user(name, database))
        .orElseGet(() -> Principal.role(document.getString("role").getValue(), database));
  }

  static UsersView.Stored stored(BsonDocument document) {
    Principal principal = principal(document);
    if (principal.isUser()) {
      String id =
          document.get("userId") instanceof BsonBinary uuid
              ? HexFormat.of().formatHex(uuid.getData(), 0, ID_LENGTH / 2)
              : "0";
      return new UsersView.Stored(principal, id, secretOfUser(document));
    }
    return allPrivileges(document)
        .map(it -> mark(principal, it))
        .filter(Matcher::matches)
        .findFirst()
        .map(mark -> new UsersView.Stored(principal, mark.group(2), Optional.of(mark.group(1))))
        .orElse(new UsersView.Stored(principal, "0", Optional.empty()));
  }

  /** The Secret in a user's mark. */
  static Optional<String> secretOfUser(BsonDocument document) {
    return Replies.document(document, "customData")
        .flatMap(it -> Replies.document(it, MARK))
        .flatMap(it -> Replies.text(it, "secret"));
  }

  static Set<Principal> roles(BsonDocument document) {
    return Replies.documents(document, "roles")
        .map(UserDocuments::principal)
        .collect(Collectors.toSet());
  }

  /** A role's own privileges, without the mark. */
  static Set<Privilege> privileges(BsonDocument role) {
    return allPrivileges(role)
        .filter(it -> !mark(principal(role), it).matches())
        .collect(Collectors.toSet());
  }

  private static Matcher mark(Principal role, Privilege privilege) {
    return Pattern.compile(MARK + "/" + Pattern.quote(role.name()) + "/([^/]+)/(\\w+)")
        .matcher(privilege.resource().getOrDefault("collection", ""));
  }

  private static Stream<Privilege> allPrivileges(BsonDocument role) {
    return Replies.documents(role, "privileges")
        .flatMap(privilege -> {
          Map<String, String> resource = new HashMap<>();
          privilege
              .getDocument("resource")
              .forEach((key, value) ->
                  resource.put(key, value instanceof BsonString text ? text.getValue() : "true"));
          return privilege.getArray("actions").stream()
              .map(action -> new Privilege(resource, action.asString().getValue()));
        });
  }

  /** The command that creates a principal, or that updates the stored one. */
  static BsonDocument put(Declaration wanted, Optional<BsonDocument> stored, boolean withPassword) {
    BsonDocument command =
        command(stored.isPresent() ? "update" : "create", wanted.principal())
            .append("roles", names(wanted.roles()));
    switch (wanted) {
      case Declaration.User user -> {
        BsonDocument custom =
            stored
                .flatMap(it -> Replies.document(it, "customData"))
                .map(BsonDocument::clone)
                .orElseGet(BsonDocument::new);
        command.append(
            "customData",
            custom.append(MARK, new BsonDocument("secret", new BsonString(user.secret()))));
        if (withPassword) {
          command.append("pwd", new BsonString(user.password()));
        }
      }
      case Declaration.Role role -> {
        String id =
            stored
                .map(UserDocuments::stored)
                .filter(it -> it.secret().isPresent())
                .map(UsersView.Stored::id)
                .orElseGet(() -> UUID.randomUUID().toString().substring(0, ID_LENGTH));
        String collection = String.join("/", MARK, role.principal().name(), role.secret(), id);
        Privilege mark =
            new Privilege(
                Map.of("db", role.principal().database(), "collection", collection), "collStats");
        command.append(
            "privileges",
            new BsonArray(
                Stream.concat(role.privileges().stream(), Stream.of(mark))
                    .map(UserDocuments::document)
                    .toList()));
      }
    }
    return command;
  }

  /** The beginning of a command such as {@code dropUser}. */
  static BsonDocument command(String commandName, Principal principal) {
    return new BsonDocument(
        commandName + (principal.isUser() ? "User" : "Role"), new BsonString(principal.name()));
  }

  static BsonArray names(List<Principal> roles) {
    return new BsonArray(
        roles.stream()
            .map(it ->
                new BsonDocument("role", new BsonString(it.name()))
                    .append("db", new BsonString(it.database())))
            .toList());
  }

  private static BsonDocument document(Privilege privilege) {
    BsonDocument resource = new BsonDocument();
    privilege
        .resource()
        .forEach((key, value) ->
            resource.append(
                key, Privilege.FLAGS.contains(key) ? BsonBoolean.TRUE : new BsonString(value)));
    return new BsonDocument("resource", resource)
        .append("actions", new BsonArray(List.of(new BsonString(privilege.action()))));
  }
}

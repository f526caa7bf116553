package io.setkeeper.mongodb;

import io.setkeeper.mongodb.connection.Replies;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/**
 * The roles of users, and the roles and privileges of user-defined roles, as hashes. Pure.
 *
 * @param lists the roles by the key of their holder, and the privileges by that key with a suffix.
 *     A list that is missing is unknown.
 */
public record Grants(Map<String, Set<String>> lists) {
  public static final Grants UNKNOWN = new Grants(Map.of());

  private static final String PRIVILEGES = "+";

  /** The grants in these documents of {@code admin.system.users} and {@code admin.system.roles}. */
  public static Grants of(List<BsonDocument> users, List<BsonDocument> roles) {
    Map<String, Set<String>> lists = new TreeMap<>();
    users.forEach(it -> lists.putAll(in(UserSnapshot.key(it), it).lists()));
    roles.forEach(it -> lists.putAll(in(roleKey(it), it).lists()));
    return new Grants(lists);
  }

  /** The grants in all or some fields of a user's or a role's document. */
  public static Grants in(String holder, BsonDocument fields) {
    Map<String, Set<String>> lists = new TreeMap<>();
    if (fields.isArray("roles")) {
      lists.put(holder, sorted(Replies.documents(fields, "roles").map(Grants::referencedKey)));
    }
    if (fields.isArray("privileges")) {
      lists.put(
          holder + PRIVILEGES,
          sorted(Replies.documents(fields, "privileges").flatMap(Grants::actions)));
    }
    return new Grants(lists);
  }

  /** The key of a role, from a document with its {@code _id}. */
  public static String roleKey(BsonDocument role) {
    return roleKey(Replies.text(role, "_id").orElse(""));
  }

  private static String roleKey(String id) {
    return UserSnapshot.hash("role " + id);
  }

  private static String referencedKey(BsonDocument reference) {
    return roleKey(
        Replies.text(reference, "db").orElse("")
            + "."
            + Replies.text(reference, "role").orElse(""));
  }

  /** The mark of a declared role grants nothing, and changes with the name of its Secret. */
  private static Stream<String> actions(BsonDocument privilege) {
    BsonDocument resource = new BsonDocument();
    resource.putAll(new TreeMap<>(Replies.section(privilege, "resource")));
    if (Replies.text(resource, "collection").orElse("").startsWith(UserDocuments.MARK + "/")) {
      return Stream.empty();
    }
    return privilege.getArray("actions").stream()
        .map(it -> UserSnapshot.hash(resource.toJson() + it.asString().getValue()));
  }

  private static Set<String> sorted(Stream<String> hashes) {
    return hashes.collect(Collectors.toCollection(TreeSet::new));
  }

  /** Whether a user, or a role that it has or inherits here, lacks a role or a privilege later. */
  public boolean hasLost(String user, Grants later) {
    Set<String> seen = new HashSet<>();
    Deque<String> holders = new ArrayDeque<>(List.of(user));
    while (!holders.isEmpty()) {
      String holder = holders.pop();
      if (lacksAny(holder, later) || lacksAny(holder + PRIVILEGES, later)) {
        return true;
      }
      list(holder).stream().filter(seen::add).forEach(holders::add);
    }
    return false;
  }

  private boolean lacksAny(String key, Grants later) {
    return later.lists().containsKey(key) && !later.list(key).containsAll(list(key));
  }

  private Set<String> list(String key) {
    return lists.getOrDefault(key, Set.of());
  }
}

package io.setkeeper.backup.restore;

import io.setkeeper.mongodb.Grants;
import io.setkeeper.mongodb.UserLock;
import io.setkeeper.mongodb.UserSnapshot;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.repository.log.UserWrites;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/**
 * What has happened to the users after the target time. It only ever takes access away, because an
 * intruder may have made any later user or password. No I/O.
 *
 * <p>A user is revoked if it was dropped, also if it was created again, if it got another password,
 * or if it lost a role or a privilege. Writing the same password and roles again, as {@code
 * mongorestore --drop} does, revokes nothing.
 *
 * <p>Another replica set of the StatefulSet may have branched off before the user or its password
 * existed. So it counts only with what it did. That it lacks a user says nothing, unless its
 * sidecars would have created a user who is still declared. Neither does a lock that it has, which
 * may be for an older password.
 */
final class Revocations {
  private final String set;
  private final Optional<UserSnapshot> running;
  private final Set<String> dropped = new HashSet<>();
  private final Map<String, List<List<String>>> written = new HashMap<>();
  private final List<Grants> laterGrants = new ArrayList<>();

  /** The users who were written since the collection was last dropped or replaced, if it was. */
  private Optional<Set<String>> sinceReplacement = Optional.empty();

  /**
   * @param set the {@code replicaSetId} of the restored backups
   * @param running the users of the running set, from after the target time
   */
  Revocations(String set, Optional<UserSnapshot> running) {
    this.set = set;
    this.running = running;
    running
        .filter(it -> it.set().equals(set))
        .map(UserSnapshot::grants)
        .ifPresent(laterGrants::add);
  }

  /** Adds one of the {@link UserWrites} of a replica set. */
  void add(String ofSet, BsonDocument entry) {
    BsonDocument object = entry.getDocument("o");
    BsonDocument id = entry.getDocument("o2", object);
    if (Replies.text(entry, "ns").filter(UserWrites.ROLES::equals).isPresent()) {
      // mongod takes a dropped role from its holders with further writes.
      laterGrants.add(Grants.in(Grants.roleKey(id), fields(object)));
      return;
    }
    switch (entry.getString("op").getValue()) {
      case "d" -> dropped.add(UserSnapshot.key(id));
      case "i", "u" -> write(ofSet, UserSnapshot.key(id), object);
      case "c" -> {
        if (Stream.of("drop", "renameCollection", "to")
            .flatMap(it -> Replies.text(object, it).stream())
            .anyMatch(it -> it.equals(UserWrites.USERS) || it.equals("system.users"))) {
          sinceReplacement = Optional.of(new HashSet<>());
        }
      }
      default -> {}
    }
  }

  /** The fields that an insert or an update sets. */
  private static BsonDocument fields(BsonDocument change) {
    return Replies.document(change, "diff").map(it -> Replies.section(it, "u")).orElse(change);
  }

  private void write(String ofSet, String user, BsonDocument change) {
    if (!ofSet.equals(set) && UserLock.isLocked(change)) {
      return;
    }
    laterGrants.add(Grants.in(user, fields(change)));
    List<String> passwords = UserSnapshot.passwords(change);
    if (!passwords.isEmpty()) {
      written.computeIfAbsent(user, _ -> new ArrayList<>()).add(passwords);
      sinceReplacement.ifPresent(it -> it.add(user));
    }
  }

  /** Whether a user of the restored data, which has these grants, is revoked. */
  boolean isRevoked(BsonDocument user, Grants restored) {
    String key = UserSnapshot.key(user);
    return isDroppedOrHasAnotherPassword(user)
        || laterGrants.stream().anyMatch(it -> restored.hasLost(key, it));
  }

  private boolean isDroppedOrHasAnotherPassword(BsonDocument user) {
    String key = UserSnapshot.key(user);
    List<String> own = UserSnapshot.passwords(user);
    if (dropped.contains(key)
        || written.getOrDefault(key, List.of()).stream()
            .anyMatch(it -> Collections.disjoint(it, own))) {
      return true;
    }
    boolean isMissing = sinceReplacement.filter(it -> !it.contains(key)).isPresent();
    if (running.isEmpty()) {
      return isMissing;
    }
    boolean isSameSet = running.get().set().equals(set);
    UserSnapshot.User now = running.get().users().get(key);
    if (now == null) {
      return isMissing || isSameSet || UserSnapshot.isManaged(user);
    }
    if (now.isLocked()) {
      return isMissing || isSameSet;
    }
    return !own.isEmpty() && !own.contains(now.password());
  }
}

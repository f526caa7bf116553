package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.users.Principal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * What a replica set has for all its databases, and {@code addShard} does not take along: users,
 * roles, and the default read and write concern. It has the users' credentials, so it shows only
 * names.
 */
public final class SetGlobals {
  final Map<Principal, BsonDocument> principals = new HashMap<>();
  final BsonDocument concerns = new BsonDocument();

  /** A shard refuses {@code getDefaultRWConcern}, but still has the document. */
  SetGlobals(Commands mongod) {
    for (String collection : List.of("system.users", "system.roles")) {
      all(mongod, "admin", collection, "{}")
          .forEach(it -> principals.put(UserDocuments.principal(it), it));
    }
    all(mongod, "config", "settings", "{_id: 'ReadWriteConcernDefaults'}")
        .forEach(concerns::putAll);
    concerns.keySet().retainAll(Set.of("defaultReadConcern", "defaultWriteConcern"));
  }

  private static Stream<BsonDocument> all(
      Commands mongod, String database, String collection, String filter) {
    BsonDocument find =
        new BsonDocument("find", new BsonString(collection))
            .append("filter", BsonDocument.parse(filter))
            .append("batchSize", new BsonInt32(Integer.MAX_VALUE));
    BsonDocument cursor = mongod.ask(database, find).getDocument("cursor", new BsonDocument());
    if (Replies.integer(cursor, "id", -1) != 0) {
      throw new MongoException("%s.%s does not fit into one reply".formatted(database, collection));
    }
    return Replies.documents(cursor, "firstBatch");
  }

  /** Whether there is this user or role. */
  public boolean has(Principal principal) {
    return principals.containsKey(principal);
  }

  /** The users and roles that another set lacks. */
  public List<Principal> missingIn(SetGlobals other) {
    return principals.keySet().stream()
        .filter(it -> !other.has(it))
        .sorted(Comparator.comparing(Principal::described))
        .toList();
  }

  /** The default {@code w}, if it is the name of a mode in the set's config. */
  public Optional<String> customWriteMode() {
    return Replies.document(concerns, "defaultWriteConcern")
        .flatMap(it -> Replies.text(it, "w"))
        .filter(it -> !it.equals("majority"));
  }
}

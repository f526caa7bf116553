package io.setkeeper.backup.mongod;

import com.mongodb.ErrorCategory;
import com.mongodb.MongoWriteException;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.Grants;
import io.setkeeper.mongodb.PasswordCheck;
import io.setkeeper.mongodb.UserLock;
import io.setkeeper.mongodb.UserPasswords;
import io.setkeeper.mongodb.UserSnapshot;
import io.setkeeper.mongodb.connection.Credentials;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonTimestamp;

/**
 * The users and the signing keys of restored data, before any client can connect.
 *
 * <p>Whoever has a key of {@code admin.system.keys} can advance the cluster time of each set that
 * accepts it. So a set keeps the keys only if it takes the original's place, with its addresses and
 * its credentials. Its running drivers then still send times that were signed with them.
 *
 * @param sidecar the credentials that the set must accept
 * @param replacesPasswords whether it must accept no others
 * @param isInPlace whether the members and their Secrets are those of the original
 * @param isRevoked whether a user of the restored data, which has these grants, must be locked
 */
public record RestoredCredentials(
    Optional<Credentials> sidecar,
    boolean replacesPasswords,
    boolean isInPlace,
    BiPredicate<BsonDocument, Grants> isRevoked) {
  private static final Duration KEY_LIFETIME = Duration.ofDays(90);
  private static final int KEY_BYTES = 20;
  private static final SecureRandom RANDOM = new SecureRandom();

  /**
   * Changes the data of the first member. The others replicate that.
   *
   * @param original the config in the base backup
   */
  void apply(CloneMongod primary, BsonDocument original, RestoredSet set, Consumer<String> out) {
    if (deleteKeys(primary, original, set)) {
      addKey(primary);
    }
    Optional<String> note = new RestoredSidecarUser(primary).admit(sidecar);
    if (replacesPasswords) {
      var _ = new UserPasswords(primary.client()).replaceAll(sidecar);
      note.ifPresent(_ -> out.accept("Replaced the passwords of all users"));
      return;
    }
    note.ifPresent(out);
    UserLock users = new UserLock(primary::run);
    Grants grants = users.grants();
    users
        .lock(it -> !isSidecar(it) && isRevoked.test(it, grants), UserLock.Mode.CLOSED)
        // A read-only set has no primary, so nobody can admit them there.
        .forEach(
            it -> out.accept(set.use() == RestoredSet.Use.READ_ONLY ? it.report() : it.line()));
  }

  private boolean isSidecar(BsonDocument user) {
    return sidecar.map(UserSnapshot::key).equals(Optional.of(UserSnapshot.key(user)));
  }

  /**
   * Deletes the original's keys, unless they must stay, and returns whether it did. A further
   * member does so itself, and decides from the same data: mongod never forgets a key that it has
   * read.
   */
  boolean deleteKeys(CloneMongod mongod, BsonDocument original, RestoredSet set) {
    if (isInPlace || (hasAddress(original, set.hosts()) && hasSameCredentials(mongod))) {
      return false;
    }
    keys(mongod).deleteMany(Filters.empty());
    // A sharded cluster also accepts the keys that its shards had as replica sets.
    mongod.collection("config", "external_validation_keys").deleteMany(Filters.empty());
    return true;
  }

  private static boolean hasAddress(BsonDocument config, List<HostPort> hosts) {
    return config.getArray("members").stream()
        .map(it -> HostPort.parse(it.asDocument().getString("host").getValue()))
        .anyMatch(hosts::contains);
  }

  private boolean hasSameCredentials(CloneMongod mongod) {
    return !replacesPasswords
        && (sidecar.isEmpty()
            || new UserLock(mongod::run)
                .users().stream()
                    .anyMatch(it -> isSidecar(it) && PasswordCheck.accepts(it, sidecar.get())));
  }

  /** A primary would make one, but a read-only set never has a primary. */
  private static void addKey(CloneMongod primary) {
    byte[] key = new byte[KEY_BYTES];
    RANDOM.nextBytes(key);
    BsonTimestamp now =
        primary.run("admin", BsonDocument.parse("{hello: 1}")).getTimestamp("operationTime");
    long end = Instant.ofEpochSecond(now.getTime()).plus(KEY_LIFETIME).getEpochSecond();
    try {
      keys(primary)
          .insertOne(
              new BsonDocument("_id", new BsonInt64(now.getValue()))
                  .append("purpose", new BsonString("HMAC"))
                  .append("key", new BsonBinary(key))
                  .append("expiresAt", new BsonTimestamp((int) end, 0)));
    } catch (MongoWriteException e) {
      // The primary has missed the old keys, and made a new one at the same time.
      if (e.getError().getCategory() != ErrorCategory.DUPLICATE_KEY) {
        throw e;
      }
    }
  }

  private static MongoCollection<BsonDocument> keys(CloneMongod mongod) {
    return mongod.collection("admin", "system.keys");
  }
}

package io.setkeeper.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.Grants;
import io.setkeeper.mongodb.UserSnapshot;
import io.setkeeper.repository.log.UserWrites;
import java.util.List;
import java.util.Optional;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;

class RevocationsTest {
  private static final String LOCK = "AAAA";
  private static final BsonDocument APP = user("then");

  @Test
  void aReplacedCollectionRevokesAUserUnlessItComesBackWithItsPassword() {
    Revocations found = new Revocations("own", Optional.empty());
    found.add("own", BsonDocument.parse("{op: 'c', o: {drop: 'tempusers'}}"));
    assertThat(found.isRevoked(APP, Grants.UNKNOWN)).isFalse();

    found.add("own", BsonDocument.parse("{op: 'c', o: {drop: 'system.users'}}"));
    assertThat(found.isRevoked(APP, Grants.UNKNOWN)).isTrue();

    found.add("own", write("i", APP));
    assertThat(found.isRevoked(APP, Grants.UNKNOWN)).isFalse();

    found.add(
        "own",
        BsonDocument.parse(
            "{op: 'c', o: {renameCollection: 'admin.x', to: 'admin.system.users'}}"));
    assertThat(found.isRevoked(APP, Grants.UNKNOWN)).isTrue();
  }

  @Test
  void aLaterSetCountsWithItsPasswordsButNotWithItsLocks() {
    Revocations found = new Revocations("own", Optional.empty());
    found.add("later", write("u", user(LOCK)));
    assertThat(found.isRevoked(APP, Grants.UNKNOWN)).isFalse();

    found.add("later", write("u", user("next")));
    assertThat(found.isRevoked(APP, Grants.UNKNOWN)).isTrue();
  }

  @Test
  void theLockOfASwitchRevokesTheEarlierPasswordOfItsOwnSet() {
    Revocations found = new Revocations("own", Optional.empty());
    found.add("own", write("u", user(LOCK)));

    assertThat(found.isRevoked(APP, Grants.UNKNOWN)).isTrue();
    assertThat(running("own", user(LOCK)).isRevoked(APP, Grants.UNKNOWN)).isTrue();
    assertThat(running("later", user(LOCK)).isRevoked(APP, Grants.UNKNOWN)).isFalse();
  }

  @Test
  void anotherRunningSetMayNeverHaveHadAUserUnlessItWasDeclared() {
    BsonDocument declared =
        APP.clone().append("customData", BsonDocument.parse("{setkeeper: {secret: 'app'}}"));

    assertThat(running("own").isRevoked(APP, Grants.UNKNOWN)).isTrue();
    assertThat(running("later").isRevoked(APP, Grants.UNKNOWN)).isFalse();
    assertThat(running("later").isRevoked(declared, Grants.UNKNOWN)).isTrue();
    assertThat(running("later", APP).isRevoked(APP, Grants.UNKNOWN)).isFalse();
    assertThat(running("later", user("next")).isRevoked(APP, Grants.UNKNOWN)).isTrue();
  }

  @Test
  void onlyTheRestoredSetItselfShowsThatARoleIsMissing() {
    BsonDocument reader = withRoles("{role: 'read', db: 'shop'}");
    BsonDocument writer = withRoles("{role: 'read', db: 'shop'}, {role: 'readWrite', db: 'shop'}");

    assertThat(running("own", reader).isRevoked(writer, grants(writer))).isTrue();
    assertThat(running("own", withRoles("")).isRevoked(reader, grants(reader))).isTrue();
    assertThat(running("own", writer).isRevoked(reader, grants(reader))).isFalse();
    assertThat(running("later", reader).isRevoked(writer, grants(writer))).isFalse();
  }

  @Test
  void theLockOfALaterSetRevokesNoRole() {
    BsonDocument reader = withRoles("{role: 'read', db: 'shop'}");
    Revocations found = new Revocations("own", Optional.empty());

    found.add("later", write("u", user(LOCK).append("roles", new BsonArray())));

    assertThat(found.isRevoked(reader, grants(reader))).isFalse();
  }

  @Test
  void aDeclaredRoleLosesNothingWithTheNameOfItsSecret() {
    BsonDocument clerk = withRoles("{role: 'desk', db: 'shop'}");
    Grants restored = Grants.of(List.of(clerk), List.of(role("setkeeper/desk/old/1", "orders")));
    Revocations found = new Revocations("own", Optional.empty());
    BsonString roles = new BsonString(UserWrites.ROLES);

    found.add("own", write("u", role("setkeeper/desk/new/1", "orders")).append("ns", roles));
    assertThat(found.isRevoked(clerk, restored)).isFalse();

    found.add("own", write("u", role("setkeeper/desk/new/1", "carts")).append("ns", roles));
    assertThat(found.isRevoked(clerk, restored)).isTrue();
  }

  private static BsonDocument role(String mark, String collection) {
    return BsonDocument.parse(
        """
        {_id: 'shop.desk', privileges: [
          {resource: {db: 'shop', collection: '%s'}, actions: ['collStats']},
          {resource: {db: 'shop', collection: '%s'}, actions: ['find']}]}
        """
            .formatted(mark, collection));
  }

  private static BsonDocument withRoles(String roles) {
    return APP.clone().append("roles", BsonArray.parse("[" + roles + "]"));
  }

  private static Grants grants(BsonDocument user) {
    return Grants.of(List.of(user), List.of());
  }

  private static Revocations running(String set, BsonDocument... users) {
    String text = UserSnapshot.of(set, new OpTime(1, 2, 3), List.of(users), List.of()).text();
    return new Revocations("own", UserSnapshot.parse(text));
  }

  private static BsonDocument write(String operation, BsonDocument user) {
    return new BsonDocument("op", new BsonString(operation))
        .append("o", user)
        .append("o2", new BsonDocument("_id", user.get("_id")));
  }

  private static BsonDocument user(String key) {
    return BsonDocument.parse(
        "{_id: 'admin.app', credentials: {'SCRAM-SHA-256': {salt: '%s', storedKey: '%s'}}}"
            .formatted(key, key));
  }
}

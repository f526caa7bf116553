package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import com.mongodb.MongoSecurityException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.backup.restore.SwitchJob;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.UserLock;
import io.setkeeper.mongodb.UserSnapshot;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The users and the signing keys of restored volumes. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
@Timeout(300)
class RestoredCredentialsIT {
  private static final List<String> USERS =
      List.of("kept", "promoted", "dropped", "changed", "recreated", "rewritten", "unarchived");

  @TempDir private Path directory = Path.of("");
  private final int port;
  private final int secondPort;

  RestoredCredentialsIT() throws IOException {
    port = ClosedPort.free();
    secondPort = ClosedPort.free();
  }

  @Test
  void revokedUsersAreLockedAndBothMembersOfACopyHaveNewKeys() throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      USERS.forEach(it -> set.run("{createUser: '%s', pwd: 'then', roles: []}".formatted(it)));
      createUsersWithRoles(set);
      run(set, "crm", "{createUser: 'all', pwd: 'then', roles: []}");
      run(set, "$external", "{createUser: 'CN=kept', roles: []}");
      run(
          set,
          "$external",
          "{createUser: 'CN=gone', roles: [], authenticationRestrictions: [{clientSource: ['10.0.0.0/8']}]}");
      Path files = directory.resolve("copy");
      OpTime copied = set.copyTo(files);
      Files.writeString(Files.createDirectory(files.resolve("rollback")).resolve("removed"), "x");
      var _ = set.repository().save(files, BackedUpMongod.SET, copied, Optional.empty());
      OpTime target = endSecond(set);

      set.run("{grantRolesToUser: 'promoted', roles: ['root']}");
      set.run("{dropUser: 'dropped'}");
      set.run("{updateUser: 'changed', pwd: 'later'}");
      set.run("{dropUser: 'recreated'}");
      set.run("{createUser: 'recreated', pwd: 'later', roles: []}");
      set.run("{createUser: 'intruder', pwd: 'later', roles: ['root']}");
      run(set, "crm", "{dropAllUsersFromDatabase: 1}");
      run(set, "$external", "{dropUser: 'CN=gone'}");
      changeTheRoles(set);
      restoreAsMongorestoreDoes(set, "rewritten");
      set.archive(copied, OplogTail.newestHere(set.client()));

      set.restore(target, volume("127"), variables("127", Map.of()));

      assertThat(volume("127").resolve("rollback")).doesNotExist();
      assertThat(locked(set))
          .containsExactlyInAnyOrder(
              "dropped@admin",
              "changed@admin",
              "recreated@admin",
              "all@crm",
              "CN=gone@$external",
              "demoted@hr",
              "heir@hr",
              "temp@hr");
      assertThat(set.said())
          .anyMatch(it -> it.endsWith(".changeUserPassword(\"changed\", passwordPrompt())"))
          .anyMatch(it -> it.endsWith("Restrictions: [{\"clientSource\": [\"10.0.0.0/8\"]}]})"));
      try (BareServer first = start("127", port)) {
        first.awaitPrimary();
        set.restore(target, volume("localhost"), variables("localhost", Map.of()));
        try (CloneMongod alone = BackedUpMongod.open(volume("localhost"), ClosedPort.free())) {
          assertThat(keys(alone.client())).isEmpty();
          alone.stop();
        }
        try (BareServer second = start("localhost", secondPort)) {
          second.assertFollows(first);
        }
        assertThat(keys(first.client()))
            .isNotEmpty()
            .doesNotContainAnyElementsOf(keys(set.client()));
        assertThat(admitted("then")).containsExactly("kept", "promoted", "rewritten", "unarchived");
        assertThat(admitted("later")).isEmpty();

        first.run("{updateUser: 'changed', pwd: 'again'}");
        assertThat(admitted("again")).containsExactly("changed");
      }
    }
  }

  @Test
  void theRunningSetTellsWhatTheArchiveLacksAndARestoreInPlaceKeepsTheKeys() throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      USERS.forEach(it -> set.run("{createUser: '%s', pwd: 'then', roles: []}".formatted(it)));
      createUsersWithRoles(set);
      BaseBackup copy = set.saveCopy();
      OpTime target = endSecond(set);
      set.archive(copy.at(), target);
      set.run("{updateUser: 'unarchived', pwd: 'later'}");
      set.run("{dropUser: 'dropped'}");
      changeTheRoles(set);
      UserLock users =
          new UserLock((database, command) ->
              set.client().getDatabase(database).runCommand(command, BsonDocument.class));
      UserSnapshot running =
          UserSnapshot.of(
              BackedUpMongod.SET, OplogTail.newestHere(set.client()), users.users(), users.roles());

      set.restore(
          target,
          volume("127"),
          variables(
              "staging-127",
              Map.of(
                  RestoreProtocol.STAGING, "7,9", RestoreProtocol.RUNNING_USERS, running.text())));

      assertThat(locked(set))
          .containsExactlyInAnyOrder(
              "unarchived@admin", "dropped@admin", "demoted@hr", "heir@hr", "temp@hr");
      try (CloneMongod alone = BackedUpMongod.open(volume("127"), ClosedPort.free())) {
        assertThat(keys(alone.client())).isNotEmpty().containsAll(keys(set.client()));
        alone.stop();
      }

      // The set stops answering before the switch, so only its archive tells.
      set.run("{dropUser: 'recreated'}");
      set.archive(copy.at(), OplogTail.newestHere(set.client()));
      Map<String, String> variables = new HashMap<>(set.settings(volume("127")).environment());
      variables.put(
          RestoreProtocol.REVOKED_SINCE,
          "before:%d,%d".formatted(running.at().seconds(), running.at().increment() + 1));
      new SwitchJob(
              new BackupSettings(variables),
              Files.createDirectory(directory.resolve("lock")),
              _ -> {})
          .run();
      try (BareServer first = start("127", port)) {
        first.awaitPrimary();
        assertThat(admitted("then")).containsExactly("kept", "promoted", "changed", "rewritten");
      }
    }
  }

  private static void createUsersWithRoles(BackedUpMongod set) {
    for (String role : List.of("narrowed", "widened", "dropped")) {
      run(
          set,
          "hr",
          "{createRole: '%s', roles: [], privileges: %s}"
              .formatted(role, onStaff("'find', 'remove'")));
    }
    run(set, "hr", "{createRole: 'inheriting', roles: ['narrowed'], privileges: []}");
    Map.of("demoted", "readWrite", "heir", "inheriting", "temp", "dropped", "clerk", "widened")
        .forEach((user, role) ->
            run(
                set,
                "hr",
                "{createUser: '%s', pwd: 'then', roles: ['read', '%s']}".formatted(user, role)));
  }

  /** Only {@code clerk} loses nothing. */
  private static void changeTheRoles(BackedUpMongod set) {
    run(set, "hr", "{revokeRolesFromUser: 'demoted', roles: ['readWrite']}");
    run(
        set,
        "hr",
        "{revokePrivilegesFromRole: 'narrowed', privileges: %s}".formatted(onStaff("'remove'")));
    run(
        set,
        "hr",
        "{grantPrivilegesToRole: 'widened', privileges: %s}".formatted(onStaff("'insert'")));
    run(set, "hr", "{dropRole: 'dropped'}");
  }

  private static String onStaff(String actions) {
    return "[{resource: {collection: 'staff', db: 'hr'}, actions: [%s]}]".formatted(actions);
  }

  /** Writes a user's own document over it, with a change that is not its password. */
  private static void restoreAsMongorestoreDoes(BackedUpMongod set, String user) {
    MongoDatabase admin = set.client().getDatabase("admin");
    for (BsonDocument each : admin.getCollection("system.users", BsonDocument.class).find()) {
      if (each.getString("user").getValue().equals(user)) {
        each.put("customData", BsonDocument.parse("{dumped: true}"));
      }
      admin.getCollection("tempusers", BsonDocument.class).insertOne(each);
    }
    set.run(
        "{_mergeAuthzCollections: 1, tempUsersCollection: 'admin.tempusers', db: '', drop: true}");
    set.run("{drop: 'tempusers'}");
  }

  private static OpTime endSecond(BackedUpMongod set) {
    OpTime last = set.insert("shop", "orders", "{_id: 'last'}");
    Awaitility.await().until(() -> set.insert("shop", "ticks", "{}").seconds() > last.seconds());
    return last;
  }

  private static void run(BackedUpMongod set, String database, String command) {
    set.client().getDatabase(database).runCommand(BsonDocument.parse(command));
  }

  private static List<String> locked(BackedUpMongod set) {
    return set.said().stream()
        .filter(it -> it.startsWith("Locked"))
        .map(it -> it.replaceFirst("Locked the revoked user (\\S+)\\. .*", "$1"))
        .toList();
  }

  private static List<BsonDocument> keys(MongoClient client) {
    return client
        .getDatabase("admin")
        .getCollection("system.keys", BsonDocument.class)
        .find()
        .into(new ArrayList<>());
  }

  private List<String> admitted(String password) {
    return Stream.concat(USERS.stream(), Stream.of("intruder"))
        .filter(it -> accepts(it, password))
        .toList();
  }

  private boolean accepts(String user, String password) {
    MongoClientSettings settings =
        MongoClientSettings.builder()
            .applyConnectionString(new ConnectionString("mongodb://127.0.0.1:" + port))
            .credential(MongoCredential.createCredential(user, "admin", password.toCharArray()))
            .build();
    try (MongoClient client = MongoClients.create(settings)) {
      client.getDatabase("admin").runCommand(BsonDocument.parse("{ping: 1}"));
      return true;
    } catch (MongoSecurityException refused) {
      return false;
    }
  }

  private Map<String, String> variables(String pod, Map<String, String> more) {
    Map<String, String> variables = new HashMap<>(more);
    variables.put("HOSTNAME", pod);
    variables.put(RestoreProtocol.ID, "id");
    variables.put(RestoreProtocol.HOSTS, "127.0.0.1:%d,localhost:%d".formatted(port, secondPort));
    variables.put("SETKEEPER_RESTORE_ALL_MEMBERS_MB", "0");
    variables.put("MONGODB_USERNAME", "sidecar");
    variables.put("MONGODB_PASSWORD", "new");
    return variables;
  }

  private BareServer start(String pod, int at) throws IOException {
    return BareServer.mongod(Need.MONGOD.program(), volume(pod), at, "--quiet");
  }

  private Path volume(String pod) {
    return directory.resolve(pod).resolve("rs0");
  }
}

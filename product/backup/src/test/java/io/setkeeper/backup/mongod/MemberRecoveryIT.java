package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Indexes;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.awaitility.Awaitility;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two members restore their own volumes. Their pods are named after two names of the loopback
 * address.
 */
@Needs({Need.MONGOD, Need.RESTIC})
@Timeout(300)
class MemberRecoveryIT {
  private static final String FIRST = "127";
  private static final String SECOND = "localhost";
  private static final Map<String, String> SET_RUNS = Map.of(BackupSettings.RECORDED, "initiated");

  @TempDir private Path directory = Path.of("");
  private final int firstPort;
  private final int secondPort;

  MemberRecoveryIT() throws IOException {
    firstPort = ClosedPort.free();
    secondPort = ClosedPort.free();
  }

  @Test
  @Tag("long")
  void aFurtherMemberJoinsWithoutAnInitialSyncAlthoughTheOplogsWereTrimmed() throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      defineDefaultMode(set);
      BaseBackup copy = set.saveCopy();
      exceedOplogCap(set);
      OpTime target = set.insert("shop", "orders", "{_id: 'last'}");
      set.archive(copy.at(), target);

      restore(
          set,
          target,
          FIRST,
          Map.of("HOSTNAME", "staging-" + FIRST, RestoreProtocol.STAGING, "700,900"));
      try (BareServer first = start(FIRST, firstPort)) {
        first.awaitPrimary();
        restore(set, target, SECOND, SET_RUNS);
        assertThat(set.said())
            .noneMatch(it -> it.startsWith(RestoreProtocol.INITIAL_SYNC))
            .filteredOn("Trimming the oplog"::equals)
            .hasSize(2);
        try (BareServer second = start(SECOND, secondPort)) {
          second.assertFollows(first);
          assertThat(
                  second
                      .client()
                      .getDatabase("shop")
                      .getCollection("orders")
                      .estimatedDocumentCount())
              .isEqualTo(26);
          assertThat(second.ask("admin", "{usersInfo: 'sidecar'}").getArray("users")).hasSize(1);
        }
        BsonDocument config = first.ask("admin", "{replSetGetConfig: 1}").getDocument("config");
        assertThat(config.getNumber("term").longValue()).isGreaterThan(700);
        assertThat(config.getNumber("version").longValue()).isGreaterThan(900);
        assertWritesWithDefault(first, "tagged");
      }
    }
  }

  @Test
  @Tag("long")
  void afterTheOplogsAreRestartedTheMembersReplicateAndAnEarlierResumeTokenFails()
      throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      BaseBackup copy = set.saveCopy();
      OpTime target = set.insert("shop", "orders", "{_id: 'kept'}");
      set.archive(copy.at(), target);
      for (String pod : List.of(FIRST, SECOND)) {
        restore(set, target, pod, Map.of("HOSTNAME", "s-" + pod, RestoreProtocol.STAGING, "7,9"));
      }
      assertThat(set.said()).filteredOn(it -> it.startsWith(RestoreProtocol.OPLOG_END)).hasSize(2);
      restore(set, target, FIRST, Map.of("HOSTNAME", "s-" + FIRST, RestoreProtocol.STAGING, "7,9"));
      assertThat(set.said().getLast()).as("of a new pod").startsWith(RestoreProtocol.OPLOG_END);
      var _ = set.insert("shop", "orders", "{_id: 'lost'}");
      BsonDocument idle =
          set.client()
              .getDatabase("shop")
              .runCommand(watching("{}"), BsonDocument.class)
              .getDocument("cursor")
              .getDocument("postBatchResumeToken");

      // A switch that was reversed has reached only one member, and its container ran twice.
      long reversed = Instant.now().getEpochSecond() + 1;
      restart(FIRST, reversed);
      restart(FIRST, reversed);
      restart(FIRST, reversed + 1);
      restart(SECOND, reversed + 1);

      BsonDocument resume = watching(new BsonDocument("resumeAfter", idle).toJson());
      try (BareServer first = start(FIRST, firstPort);
          BareServer second = start(SECOND, secondPort)) {
        second.assertFollows(first);
        assertThat(second.ask("admin", "{usersInfo: 'sidecar'}").getArray("users")).hasSize(1);
        for (BareServer member : List.of(first, second)) {
          assertThatThrownBy(() -> member.ask("shop", resume.toJson()))
              .hasMessageContaining("ChangeStreamHistoryLost");
          assertThat(member.ask("shop", watching("{}").toJson())).containsKey("cursor");
        }
        first.run("{fsync: 1}");
      }
      assertThatThrownBy(() -> restart(FIRST, reversed + 3600))
          .hasMessageContaining("does not have the data that this restore has staged");
    }
  }

  private static BsonDocument watching(String options) {
    return BsonDocument.parse(
        "{aggregate: 'orders', pipeline: [{$changeStream: %s}], cursor: {}}".formatted(options));
  }

  private void restart(String pod, long second) throws InterruptedException {
    new OplogRestart(Need.MONGOD.program(), volume(pod), FileOptions.UNKNOWN, Supervision.logging())
        .run(second);
  }

  @Test
  @Tag("long")
  void aDefaultModeThatTheBaseBackupLacksIsReplacedAndAnotherTargetMeansAnInitialSync()
      throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      BaseBackup copy = set.saveCopy();
      defineDefaultMode(set);
      OpTime target = set.insert("shop", "orders", "{_id: 'one'}");
      Awaitility.await()
          .until(() -> set.insert("shop", "ticks", "{}").seconds() > target.seconds());
      set.archive(copy.at(), set.insert("shop", "orders", "{_id: 'later'}"));

      restore(set, target, FIRST, Map.of());
      try (BareServer first = start(FIRST, firstPort)) {
        first.awaitPrimary();
        assertWritesWithDefault(first, "majority");
        assertThat(set.said()).anyMatch(it -> it.contains("its default is now majority"));

        restore(set, target, SECOND, Map.of(RestoreProtocol.LATEST, "true"));
        assertLeftEmpty(set, "the first member was restored to another oplog entry");
      }
    }
  }

  @Test
  @Tag("long")
  void anIndexBuildAtTheTargetMeansAnInitialSync() throws Exception {
    try (BackedUpMongod set = new BackedUpMongod(directory)) {
      BaseBackup copy = set.saveCopy();
      var _ = set.insert("shop", "orders", "{_id: 'one'}");
      var _ =
          set.client()
              .getDatabase("shop")
              .getCollection("orders")
              .createIndex(Indexes.ascending("a"));
      OpTime commit =
          Entries.position(
              Objects.requireNonNull(
                  set.client()
                      .getDatabase("local")
                      .getCollection("oplog.rs", BsonDocument.class)
                      .find(Filters.eq("o.commitIndexBuild", "orders"))
                      .first()));
      set.archive(copy.at(), commit);

      restore(
          set,
          commit,
          SECOND,
          Map.of(
              BackupSettings.RESTORE_BEFORE,
              "before:" + commit.seconds() + "," + commit.increment()));

      assertLeftEmpty(set, "an index build was in progress at the target time");
    }
  }

  @Test
  @Tag("long")
  @Needs({Need.MONGOD, Need.RESTIC, Need.ROOT})
  void restoredFilesHaveTheOptionsOfTheMemberOrElseOfTheBackupAndBelongToItsUser()
      throws Exception {
    try (BackedUpMongod set =
        new BackedUpMongod(directory, 1, "--wiredTigerCollectionBlockCompressor=zstd")) {
      BaseBackup copy = set.saveCopy();
      OpTime target = set.insert("shop", "orders", "{_id: 'one'}");
      set.archive(copy.at(), target);

      restore(set, target, FIRST, Map.of(BackupSettings.DATA_OWNER, "nobody"));
      assertThat(BackedUpMongod.owners(volume(FIRST)))
          .as("all but the restore's own file")
          .containsOnlyOnce("root")
          .contains("nobody");
      try (BareServer first = start(FIRST, firstPort)) {
        first.awaitPrimary();
        assertThat(first.settings("shop", "orders")).contains("block_compressor=zstd");
        assertThat(first.oplogLimit()).isEqualTo(20);

        String options = "complete\n--wiredTigerCollectionBlockCompressor=zlib\n--oplogSize=995";
        restore(set, target, SECOND, Map.of(RestoreProtocol.FILE_OPTIONS, options));
        try (BareServer second = start(SECOND, secondPort)) {
          second.assertFollows(first);
          assertThat(second.settings("shop", "orders")).contains("block_compressor=zlib");
          assertThat(second.oplogLimit()).isEqualTo(995);
        }
      }
    }
  }

  private void assertLeftEmpty(BackedUpMongod set, String reason) {
    assertThat(set.said().getLast()).startsWith(RestoreProtocol.INITIAL_SYNC).endsWith(reason);
    assertThat(volume(SECOND).toFile().list()).containsExactly("setkeeper-restore-id");
  }

  private static void assertWritesWithDefault(BareServer primary, String mode) {
    assertThat(
            primary
                .ask("admin", "{getDefaultRWConcern: 1}")
                .getDocument("defaultWriteConcern")
                .getString("w")
                .getValue())
        .isEqualTo(mode);
    assertThat(primary.ask("shop", "{insert: 'ticks', documents: [{}]}"))
        .doesNotContainKeys("writeConcernError", "writeErrors");
  }

  private static void defineDefaultMode(BackedUpMongod set) {
    BsonDocument config =
        set.client()
            .getDatabase("admin")
            .runCommand(BsonDocument.parse("{replSetGetConfig: 1}"), BsonDocument.class)
            .getDocument("config");
    config.put("version", new BsonInt32(5));
    config
        .getArray("members")
        .getFirst()
        .asDocument()
        .put("tags", BsonDocument.parse("{rack: 'a'}"));
    config
        .getDocument("settings")
        .put("getLastErrorModes", BsonDocument.parse("{tagged: {rack: 1}}"));
    set.run(new BsonDocument("replSetReconfig", config).toJson());
    set.run("{setDefaultRWConcern: 1, defaultWriteConcern: {w: 'tagged'}}");
  }

  private static void exceedOplogCap(BackedUpMongod set) {
    byte[] megabyte = new byte[1 << 20];
    new Random(1).nextBytes(megabyte);
    for (int i = 0; i < 25; i++) {
      set.client()
          .getDatabase("shop")
          .getCollection("orders")
          .insertOne(new Document("picture", megabyte));
    }
  }

  private void restore(BackedUpMongod set, OpTime target, String pod, Map<String, String> more)
      throws Exception {
    Map<String, String> variables = new HashMap<>();
    variables.put("HOSTNAME", pod);
    variables.put(RestoreProtocol.ID, "id");
    variables.put(
        RestoreProtocol.HOSTS, "127.0.0.1:%d,localhost:%d".formatted(firstPort, secondPort));
    variables.put("SETKEEPER_RESTORE_ALL_MEMBERS_MB", "0");
    variables.put("MONGODB_USERNAME", "sidecar");
    variables.put("MONGODB_PASSWORD", "new");
    variables.putAll(more);
    set.restore(target, volume(pod), variables);
  }

  private BareServer start(String pod, int port) throws IOException {
    return BareServer.mongod(Need.MONGOD.program(), volume(pod), port, "--quiet");
  }

  private Path volume(String pod) {
    return directory.resolve(pod).resolve("rs0");
  }
}

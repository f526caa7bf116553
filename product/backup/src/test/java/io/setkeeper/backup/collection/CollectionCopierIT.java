package io.setkeeper.backup.collection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoCollection;
import io.setkeeper.backup.mongod.BackedUpMongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.collection.CatalogReader;
import io.setkeeper.repository.collection.CollectionInfo;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.repository.collection.LiveDeployment;
import io.setkeeper.repository.collection.WorkerProtocol;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One real mongod has both sides: a database with the past, and a live one for each test. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("releases")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CollectionCopierIT {
  private final List<String> log = new ArrayList<>();
  private BackedUpMongod mongod;
  private int tests;
  private String past = "";
  private String live = "";
  @TempDir private Path directory = Path.of("");

  @BeforeAll
  void start(@TempDir Path files) throws Exception {
    mongod = new BackedUpMongod(files);
    run("admin", "{createUser: 'sidecar', pwd: 'secret', roles: ['root']}");
  }

  @AfterAll
  void stop() {
    mongod.close();
  }

  @BeforeEach
  void chooseDatabases() {
    tests++;
    past = "past" + tests;
    live = "live" + tests;
    log.clear();
  }

  @Test
  void aDatabaseComesBackWithItsOptionsIndexesViewsAndOrder() throws Exception {
    run(
        past,
        "{create: 'orders', collation: {locale: 'de', strength: 2}, validator: {n: {$gt: 0}}}",
        "{insert: 'orders', documents: [{_id: 'a', n: 1}, {_id: 'invalid', n: 0}], bypassDocumentValidation: true}",
        """
        {createIndexes: 'orders', indexes: [
          {name: 'n', key: {n: -1}, unique: true, partialFilterExpression: {n: {$gt: 0}}},
          {name: 'text', key: {note: 'text'}, collation: {locale: 'simple'}},
          {name: 'ttl', key: {at: 1}, expireAfterSeconds: 60, hidden: true}]}\
        """,
        "{create: 'capped', capped: true, size: 4096, max: 3}",
        "{insert: 'capped', documents: [{_id: 3}, {_id: 1}, {_id: 2}]}",
        "{create: 'empty'}",
        "{create: 'all', viewOn: 'capped', pipeline: [{$match: {_id: 1}}]}");
    boolean hasClustered = isAtLeast6();
    if (hasClustered) {
      run(
          past,
          "{create: 'clustered', clusteredIndex: {key: {_id: 1}, unique: true}, expireAfterSeconds: 60}",
          "{insert: 'clustered', documents: [{_id: 1}]}");
    }

    assertThat(copy("*", false).inserted()).isEqualTo(hasClustered ? 6 : 5);

    assertThat(catalog().names(live)).isEqualTo(catalog().names(past));
    if (hasClustered) {
      assertThat(info(live, "orders").expires()).isFalse();
      assertThat(info(live, "clustered").expires()).isFalse();
    }
    String prefix = "db.getSiblingDB(\"%s\").runCommand(".formatted(live);
    List<String> notes = log.stream().filter(it -> it.contains(prefix)).toList();
    assertThat(notes).hasSize(hasClustered ? 2 : 1);
    for (String note : notes) {
      run(live, note.substring(note.indexOf(prefix) + prefix.length(), note.length() - 1));
    }
    for (String name :
        catalog().names(past).stream().filter(it -> !it.equals("system.views")).toList()) {
      assertThat(info(live, name).options()).isEqualTo(info(past, name).options());
      assertThat(info(live, name).indexes())
          .containsExactlyInAnyOrderElementsOf(info(past, name).indexes());
      assertThat(bytes(live, name)).isEqualTo(bytes(past, name));
    }
  }

  @Test
  @Tag("long")
  void aCollectionKeepsItsTtlUnderItsOwnName() throws Exception {
    run(
        past,
        "{createIndexes: 'orders', indexes: [{name: 't', key: {at: 1}, expireAfterSeconds: 9}]}");
    CollectionName name = new CollectionName(past, "orders");
    CollectionSelection selection = new CollectionSelection(name, name, false, List.of());
    try (BackedUpMongod other =
        new BackedUpMongod(Files.createDirectory(directory.resolve("other")))) {
      var _ =
          new CollectionCopier(
                  catalog(),
                  new LiveDeployment(other.client(), log::add),
                  selection,
                  WorkerProtocol.temporary(selection, "test"),
                  new Checkpoint(directory),
                  log::add)
              .run();

      assertThat(new CatalogReader(other.client()).find(name).orElseThrow().indexes())
          .isEqualTo(info(past, "orders").indexes());
    }
    assertThat(log).anyMatch(it -> it.startsWith("Warning: the TTL of " + name));
  }

  @Test
  void documentsKeepTheirBytesAcrossBatches() throws Exception {
    MongoCollection<RawBsonDocument> orders =
        catalog().documents(new CollectionName(past, "orders"));
    orders.insertMany(
        IntStream.range(2, 6000).mapToObj(i -> RawBsonDocument.parse("{_id: " + i + "}")).toList());
    // {_id: 1, a: null, a: null}
    orders.insertOne(
        new RawBsonDocument(HexFormat.of().parseHex("14000000105f696400010000000a61000a610000")));
    orders.insertOne(
        new RawBsonDocument(
            new BsonDocument("_id", new BsonInt32(0))
                .append("a", new BsonString("x".repeat((16 << 20) - 22))),
            new BsonDocumentCodec()));

    assertThat(copy("orders", false).inserted()).isEqualTo(6000);

    assertThat(bytes(live, "orders")).isEqualTo(bytes(past, "orders"));
  }

  @Test
  void everyObstacleIsNamedBeforeAnythingIsWritten() throws Exception {
    run(
        past,
        "{create: 'fine'}",
        "{create: 'metrics', timeseries: {timeField: 't'}}",
        "{create: 'taken'}");
    run(live, "{create: 'taken', capped: true, size: 4096}");

    assertThatThrownBy(() -> copy("*", false))
        .hasMessageContainingAll(
            past + ".metrics is a time series",
            live + ".taken already exists",
            "--exclude " + past + ".metrics");
    assertThatThrownBy(() -> copy("taken", true)).hasMessageContaining("taken is capped");
    assertThatThrownBy(() -> copy("typo", false))
        .hasMessageContaining("The database had: fine, metrics");
    assertThat(catalog().names(live)).containsExactly("taken");

    var _ = copy("*", false, log::add, "metrics", "taken");
    assertThat(catalog().names(live)).containsExactly("fine", "taken");
  }

  @Test
  void aRecreatedCollectionGetsWhatIsMissingAndKeepsLaterWrites() throws Exception {
    run(
        past,
        "{create: 'orders', validator: {mail: {$type: 'string'}}}",
        "{createIndexes: 'orders', indexes: [{name: 'mail', key: {mail: 1}, unique: true}, {name: 'n', key: {n: 1}}, {name: 'ttl', key: {at: 1}, expireAfterSeconds: 1}]}",
        "{insert: 'orders', documents: [{_id: 1, mail: 'old'}, {_id: 2, mail: 'secret'}, {_id: {a: 1, b: 2}, mail: 'gone'}]}");
    run(
        live,
        "{insert: 'orders', documents: [{_id: 1.0, mail: 'new'}, {_id: {b: 2, a: 1}, mail: 'secret'}]}");

    assertThat(copy("orders", true).summary())
        .isEqualTo("Finished with conflicts: restored 1 document");

    assertThat(documents(live, "orders"))
        .extracting(it -> it.getString("mail").getValue())
        .containsExactly("new", "secret", "gone");
    assertThat(info(live, "orders").indexes())
        .extracting(it -> it.getString("name").getValue())
        .containsExactly("mail", "n");
    assertThat(String.join("\n", log))
        .contains(
            "index mail of %s.orders rejected 1 document".formatted(live),
            "validator",
            "a TTL index could delete")
        .doesNotContain("secret");
  }

  @Test
  void documentsThatWereOverwrittenAreCounted() throws Exception {
    run(past, "{insert: 'orders', documents: [{_id: 1, n: 1}, {_id: 2}, {_id: 3}, {_id: 4}]}");
    run(live, "{insert: 'orders', documents: [{_id: 1, n: 0}, {_id: 2.0}, {_id: 3}, {_id: 5}]}");

    assertThat(copy("orders", true).summary()).isEqualTo("Finished: restored 1 document");

    assertThat(log.getLast()).contains("keeps 2 documents whose contents differ", "--as");
  }

  @Test
  void aDocumentWhoseIdIsTakenOnItsShardIsRejectedAndOneWithANewShardKeyDiffers() throws Exception {
    run(past, "{insert: 'orders', documents: [{_id: 7, tenant: 'a'}, {_id: 8, tenant: 'a'}]}");
    run(live, "{insert: 'orders', documents: [{_id: 7, tenant: 'b'}]}");
    CollectionInfo plain = info(past, "orders");
    CollectionInfo sharded =
        new CollectionInfo(
            plain.name(),
            plain.entry(),
            List.of(),
            Optional.of(BsonDocument.parse("{key: {tenant: 1}}")),
            false);
    CollectionName target = new CollectionName(live, "orders");

    assertThat(new DocumentCopy(catalog(), sharded, deployment(), target, false).run(log::add))
        .isEqualTo(new DocumentCopy.Counts(2, 1, 0, Map.of("_id_", 1L)));
    assertThat(new DocumentCopy(catalog(), sharded, deployment(), target, true).run(log::add))
        .isEqualTo(new DocumentCopy.Counts(2, 0, 1, Map.of()));
  }

  @Test
  void aCappedCollectionKeepsTheDocumentsBeyondItsLoweredLimits() throws Exception {
    run(
        past,
        "{create: 'events', capped: true, size: 65536}",
        "{insert: 'events', documents: [%s]}"
            .formatted("{a: '%s'},".formatted("x".repeat(1000)).repeat(9)));
    if (isAtLeast6()) {
      run(past, "{collMod: 'events', cappedMax: 2, cappedSize: 4096}");
    }

    var _ = copy("events", false);

    assertThat(bytes(live, "events")).hasSize(9).isEqualTo(bytes(past, "events"));
    assertThat(log.getLast().contains("has the higher limits")).isEqualTo(isAtLeast6());
  }

  @Test
  void theOtherCollectionOfAGridFsBucketIsNamed() throws Exception {
    run(past, "{createIndexes: 'fs.chunks', indexes: [{name: 'n', key: {files_id: 1, n: 1}}]}");

    assertThat(copy("fs.chunks", true).lines().getLast()).contains(past + ".fs.files");
  }

  @Test
  void theLiveDeploymentIsCheckedWithoutTheBackup() throws Exception {
    run(
        past,
        "{create: 'done', capped: true, size: 4096}",
        "{create: 'metrics', timeseries: {timeField: 't'}}");
    var _ = copy("done", true);
    checkTargets(live);
    assertThat(log.getLast()).contains("Warning", "--exclude " + past + ".metrics");

    run(
        live,
        "{create: 'events', capped: true, size: 4096}",
        "{create: 'metrics', timeseries: {timeField: 't'}}");
    log.clear();
    checkTargets(live);
    assertThat(String.join("\n", log))
        .contains("events is capped", "metrics is a time series", "--exclude " + past + ".events");
    assertThatThrownBy(() -> checkTargets("Live" + tests)).hasMessageContaining("only in case");
  }

  @Test
  void rootHasTheNeededPermissionsAndReadWriteDoesNot() {
    assertThat(deniedTo("root")).isEmpty();
    assertThat(deniedTo("readWriteAnyDatabase")).containsExactly("bypassDocumentValidation");
  }

  @Test
  void aDocumentThatANewIndexCannotHoldIsExplained() {
    run(past, "{insert: 'orders', documents: [{_id: 1, at: 'secret'}]}");
    run(live, "{createIndexes: 'orders', indexes: [{name: 'at', key: {at: '2dsphere'}}]}");

    assertThatThrownBy(() -> copy("orders", true))
        .hasMessageContainingAll("does not fit an index", "--as")
        .hasMessageNotContaining("secret");
  }

  @Test
  void aCollectionThatAppearsDuringTheCopyIsNotOverwritten() throws Exception {
    run(
        past,
        "{insert: 'orders', documents: [{_id: 1}]}",
        "{insert: 'carts', documents: [{_id: 1}]}");

    assertThatThrownBy(() ->
            copy(
                "orders",
                false,
                on("Copying", () -> run(live, "{insert: 'orders', documents: [{_id: 2}]}"))))
        .hasMessageContaining("already exists");
    var _ =
        copy(
            "carts",
            true,
            on("Copying", () -> run(live, "{insert: 'carts', documents: [{_id: 2}]}")));

    assertThat(ids("orders")).containsExactly(2);
    assertThat(ids("carts")).containsExactly(2, 1);
    assertThat(catalog().names(live)).containsExactly("carts", "orders");
  }

  @Test
  void aKilledCopyResumesAndAFinishedOneInsertsNothingAgain() throws Exception {
    run(
        past,
        "{createIndexes: 'orders', indexes: [{name: 'n', key: {n: 1}}]}",
        "{insert: 'orders', documents: [{_id: 1}, {_id: 2}]}");
    Runnable kill =
        () -> {
          throw new IllegalStateException("killed");
        };

    assertThatThrownBy(() -> copy("orders", true, on("building", kill))).hasMessage("killed");
    assertThat(catalog().names(live)).containsExactly("setkeeper_restore_test");
    CopyReport first = copy("orders", true);
    run(live, "{delete: 'orders', deletes: [{q: {_id: 1}, limit: 1}]}");

    assertThat(copy("orders", true)).isEqualTo(first);
    assertThat(ids("orders")).containsExactly(2);
    assertThat(catalog().names(live)).containsExactly("orders");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "failCommands: ['insert'], closeConnection: true",
        "failCommands: ['insert'], writeConcernError: {code: 64, errmsg: 'timed out'}",
        "failCommands: ['renameCollection'], writeConcernError: {code: 64, errmsg: 'timed out'}"
      })
  void aWriteWithAnUnknownOutcomeIsRepeated(String failure) throws Exception {
    run(past, "{insert: 'orders', documents: [{_id: 1}, {_id: 2}]}");
    run(
        "admin",
        "{configureFailPoint: 'failCommand', mode: {times: 1}, data: {%s}}".formatted(failure));

    assertThat(copy("orders", false).inserted()).isEqualTo(2);

    assertThat(ids("orders")).containsExactly(1, 2);
    assertThat(log).anyMatch(it -> it.startsWith("Waiting for MongoDB"));
  }

  @Test
  @Tag("long")
  void theWorkerRestoresTheBackupOnceForSeveralAttempts() throws Exception {
    BaseBackup backup = mongod.saveCopy();
    OpTime written = mongod.insert(live, "orders", "{_id: 1}");
    mongod.archive(backup.at(), written);
    run(live, "{drop: 'orders'}", "{create: 'orders', viewOn: 'other'}");

    work(written, false);
    assertThat(log)
        .singleElement()
        .asString()
        .startsWith("Stopped: " + live + ".orders already exists");
    work(written, true);
    assertThat(log.getLast()).startsWith("Stopped: " + live + ".orders is a view now");
    run(live, "{dropDatabase: 1}", "{insert: 'orders', documents: [{_id: 2}]}");
    work(written, true);
    assertThat(ids("orders")).containsExactly(2, 1);
    run(live, "{drop: 'orders'}");
    work(written, true);

    assertThat(catalog().names(live)).isEmpty();
    assertThat(log)
        .endsWith("Finished: restored 1 document")
        .filteredOn(it -> it.startsWith("Restored the data"))
        .hasSize(1);
  }

  @Test
  @Tag("long")
  void theWorkerRestoresTheBackupAgainForAnotherCollection() throws Exception {
    BaseBackup backup = mongod.saveCopy();
    OpTime written = mongod.insert(live, "orders", "{_id: 1}");
    mongod.archive(backup.at(), written);
    run(live, "{drop: 'orders'}");

    work(written, "misspelled", false);
    assertThat(log.getLast()).endsWith("The database had: orders");
    work(written, false);

    assertThat(ids("orders")).containsExactly(1);
  }

  private void work(OpTime to, boolean missing) throws InterruptedException {
    work(to, "orders", missing);
  }

  private void work(OpTime to, String name, boolean missing) throws InterruptedException {
    CollectionName orders = new CollectionName(live, name);
    Map<String, String> variables =
        new HashMap<>(mongod.settings(directory.resolve("volume")).environment());
    variables.put("MONGODB_USERNAME", "sidecar");
    variables.put("MONGODB_PASSWORD", "secret");
    variables.put(RestoreProtocol.ID, "test");
    variables.put(BackupSettings.RESTORE_TO, Long.toString(to.seconds()));
    variables.put(
        WorkerProtocol.SELECTION,
        new CollectionSelection(orders, orders, missing, List.of()).toJson());
    variables.put(
        WorkerProtocol.HOSTS,
        mongod
            .client()
            .getClusterDescription()
            .getClusterSettings()
            .getHosts()
            .getFirst()
            .toString());
    new CollectionRestoreJob(new BackupSettings(variables), directory.resolve("work"), log::add)
        .run();
  }

  private CopyReport copy(String name, boolean missing) throws InterruptedException {
    return copy(name, missing, log::add);
  }

  private CopyReport copy(String name, boolean missing, Consumer<String> out, String... excluded)
      throws InterruptedException {
    CollectionSelection selection =
        new CollectionSelection(
            new CollectionName(past, name),
            new CollectionName(live, name),
            missing,
            List.of(excluded));
    return new CollectionCopier(
            catalog(),
            new LiveDeployment(mongod.client(), out),
            selection,
            WorkerProtocol.temporary(selection, "test"),
            new Checkpoint(directory),
            out)
        .run();
  }

  private static Consumer<String> on(String word, Runnable action) {
    return line -> {
      if (line.contains(word)) {
        action.run();
      }
    };
  }

  private void run(String database, String... commands) {
    for (String command : commands) {
      assertThat(mongod.client().getDatabase(database).runCommand(BsonDocument.parse(command)))
          .doesNotContainKey("writeErrors");
    }
  }

  private void checkTargets(String database) throws InterruptedException {
    CollectionSelection all =
        new CollectionSelection(
            new CollectionName(past, "*"), new CollectionName(database, "*"), true, List.of());
    new TargetCheck(deployment(), all, new Checkpoint(directory), log::add).run();
  }

  private List<String> deniedTo(String role) {
    BsonDocument info =
        deployment()
            .send(
                "admin",
                BsonDocument.parse("{rolesInfo: '%s', showPrivileges: true}".formatted(role)))
            .getArray("roles")
            .getFirst()
            .asDocument();
    return TargetCheck.deniedActions(
        BsonDocument.parse("{authenticatedUsers: [{}]}")
            .append("authenticatedUserPrivileges", info.getArray("inheritedPrivileges")),
        live,
        true);
  }

  private boolean isAtLeast6() {
    return mongod
            .client()
            .getClusterDescription()
            .getServerDescriptions()
            .getFirst()
            .getMaxWireVersion()
        >= 17;
  }

  private LiveDeployment deployment() {
    return new LiveDeployment(mongod.client(), log::add);
  }

  private CatalogReader catalog() {
    return new CatalogReader(mongod.client());
  }

  private CollectionInfo info(String database, String name) {
    return catalog().find(new CollectionName(database, name)).orElseThrow();
  }

  private List<RawBsonDocument> documents(String database, String name) {
    return catalog().documents(new CollectionName(database, name)).find().into(new ArrayList<>());
  }

  private List<ByteBuffer> bytes(String database, String name) {
    return documents(database, name).stream().map(it -> it.getByteBuffer().asNIO()).toList();
  }

  private List<Integer> ids(String name) {
    return documents(live, name).stream().map(it -> it.getNumber("_id").intValue()).toList();
  }
}

package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A sandbox joins a mongod on loopback, and takes its place. */
@Needs(Need.MONGOD)
class MigrationRehearsalIT {
  private static final String KEY = "keyOfTheSource";

  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = set.cli();
  private final Path directory = set.directory();

  private final int port = ClosedPort.free();
  private final String source = "127.0.0.1:" + port;

  @Test
  void aWriterLosesNothingWhileThePrimaryMovesToTheSandboxAndBackAndAgain() throws IOException {
    Path key = Files.writeString(directory.resolve("key"), KEY);
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("r--------"));
    String members =
        "mongodb://__system:%s@%s/?authSource=local&directConnection=true".formatted(KEY, source);
    try (Background mongod =
        start(
            "--replSet=legacy",
            "--keyFile=" + key,
            "--oplogSize=1100",
            "--oplogMinRetentionHours=5")) {
      command(
          members,
          "{replSetInitiate: {_id: 'legacy', members: [{_id: 0, host: '%s', priority: 5, tags: {use: 'reports'}}]}}"
              .formatted(source));
      awaitLog(mongod, "Transition to primary complete");
      command(members, "{createUser: 'ann', pwd: 'secret', roles: ['readWriteAnyDatabase']}");

      try (Writer writer =
          Writer.start("mongodb://ann:secret@%s/?replicaSet=legacy".formatted(source), "numbers")) {
        setkeeper.up("--join=mongodb://" + source, "--join-key-from=" + key);
        assertThat(voters(members)).containsExactly(source);

        migrate(writer);
        assertThat(voters(members)).hasSize(3).doesNotContain(source);

        migrate(writer, "--back");
        assertThat(voters(members)).containsExactly(source);

        migrate(writer);
        List<Document> joined =
            members(members).stream().filter(it -> !it.getString("host").equals(source)).toList();
        assertThat(joined)
            .map(it -> it.get("tags"))
            .containsOnlyOnce(new Document("use", "reports"));
        List<String> uris =
            joined.stream().map(it -> members.replace(source, it.getString("host"))).toList();
        awaitOplogs(uris, 1100, 5);
        set.annotate(Annotations.OPLOG_SIZE, "1Gi");
        set.annotate(Annotations.OPLOG_RETENTION, "1d");
        awaitOplogs(uris, 1024, 24);

        migrate(writer, "--finish");
        Background.kill(mongod.process());

        assertNothingLost(writer);
        assertThat(setkeeper.ok("status", "--wait")).doesNotContain(source);
      }
    }
  }

  @Test
  void anAbortedMigrationLeavesTheSourceWithItsOwnMember() throws IOException {
    try (Background _ = startInitiated()) {
      String files = directory.resolve("shop").toString();
      setkeeper
          .bare()
          .ok("create", "shop", "--join=mongodb://" + source, "--replicas=1", "-o", files);
      setkeeper.up("-f", files);
      assertThat(members(direct())).hasSize(2);

      setkeeper.ok("migrate", "--abort", "--timeout=3m");

      assertThat(members(direct())).map(it -> it.getString("host")).containsExactly(source);
    }
  }

  @Test
  @Tag("long")
  @Needs({Need.MONGOD, Need.MONGOSH})
  void aStandaloneMovesAfterOneRestartAndThenGetsTlsAndSurvivesARestart() throws IOException {
    Shell shell = new Shell(setkeeper, directory);
    String uri = "mongodb://" + source;
    String create = "setkeeper create shop --replicas 1 --join " + uri;
    Run refusal;
    try (Background standalone = start()) {
      command(uri, "{insert: 'early', documents: [{_id: 1}]}");
      refusal = shell.run(create);
      assertThat(refusal.exitCode()).as("%s", refusal).isEqualTo(2);
      standalone.process().toHandle().destroy();
      assertThat(standalone.endsWithin(Run.SHORT)).isTrue();
    }
    try (Background mongod = start("--replSet=rs0")) {
      shell.ok(
          refusal.all().lines().filter(it -> it.contains("rs.initiate")).findFirst().orElseThrow());
      awaitLog(mongod, "Transition to primary complete");
      try (Writer writer = Writer.start(uri + "/?replicaSet=rs0", "numbers")) {
        shell.ok(create);
        setkeeper.up("-f", directory.resolve("shop").toString(), "--replicas=3");
        migrate(writer);
        migrate(writer, "--finish");
        assertNothingLost(writer);
      }
    }

    setkeeper.ok("tls", "on", "--timeout=3m");
    setkeeper.ok("down");
    setkeeper.up();

    assertThat(command(setkeeper.ok("uri"), "{count: 'early'}")).containsEntry("n", 1);
  }

  @Test
  @Tag("long")
  @Needs({Need.MONGOD, Need.RESTIC})
  void aHiddenMemberPassesARestoreTestAndStopsWithoutTheSource() throws IOException {
    try (Background _ = startInitiated()) {
      setkeeper.up(
          "--join=mongodb://" + source, "--replicas=1", "--backup=" + directory.resolve("backups"));
      await()
          .atMost(Run.SHORT)
          .until(() -> setkeeper.run("status").out().contains("can be restored"));

      assertThat(setkeeper.ok("backup", "now")).contains("found identical data");
      assertThat(setkeeper.bare().run("connect", "--kubeconfig=" + setkeeper.kubeconfig()).all())
          .contains("Connect to " + source);
      assertThat(setkeeper.ok("down")).contains("keeps running on its members outside");
      assertThat(command(direct(), "{insert: 'late', documents: [{_id: 1}]}"))
          .containsEntry("n", 1);
    }
  }

  private void migrate(Writer writer, String... options) {
    setkeeper
        .run(Stream.concat(Stream.of("migrate", "--timeout=3m"), Stream.of(options)).toList())
        .succeeded();
    writer.awaitMore(5);
  }

  private static void awaitOplogs(List<String> members, long mebibytes, double hours) {
    for (String uri : members) {
      try (MongoClient client = MongoClients.create(uri)) {
        MongoDatabase local = client.getDatabase("local");
        await()
            .atMost(Run.SHORT)
            .untilAsserted(() -> {
              assertThat(
                      local
                          .runCommand(new Document("collStats", "oplog.rs"))
                          .get("maxSize", Number.class)
                          .longValue())
                  .isEqualTo(mebibytes << 20);
              assertThat(
                      local
                          .runCommand(new Document("serverStatus", 1))
                          .get("oplogTruncation", Document.class))
                  .containsEntry("oplogMinRetentionHours", hours);
            });
      }
    }
  }

  private static void assertNothingLost(Writer writer) {
    writer.awaitMore(5);
    Writes.assertFlawless("a migration", writer);
  }

  private String direct() {
    return "mongodb://" + source + "/?directConnection=true";
  }

  /** Starts a source with one member and without authentication. */
  private Background startInitiated() throws IOException {
    Background mongod = start("--replSet=legacy");
    try {
      command(direct(), BareMongod.initiation("legacy", port));
      awaitLog(mongod, "Transition to primary complete");
      return mongod;
    } catch (RuntimeException | AssertionError e) {
      mongod.close();
      throw e;
    }
  }

  private Background start(String... options) throws IOException {
    Background mongod = BareMongod.start(directory.resolve("data"), port, options);
    awaitLog(mongod, "Waiting for connections");
    return mongod;
  }

  private static void awaitLog(Background mongod, String text) {
    await()
        .atMost(Run.SHORT)
        .until(() -> mongod.out().contains(text) || !mongod.process().isAlive());
    assertThat(mongod.out()).contains(text);
  }

  /** Asks the primary, because the source may learn of a config later. */
  private static List<Document> members(String direct) {
    return command(
            direct.replace("directConnection=true", "replicaSet=legacy"), "{replSetGetConfig: 1}")
        .get("config", Document.class)
        .getList("members", Document.class);
  }

  private static List<String> voters(String direct) {
    return members(direct).stream()
        .filter(it -> it.getInteger("votes") > 0)
        .map(it -> it.getString("host"))
        .toList();
  }

  private static Document command(String uri, String json) {
    try (MongoClient client = MongoClients.create(uri)) {
      return client.getDatabase("admin").runCommand(Document.parse(json));
    }
  }
}

package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.backup.oplog.SegmentFiles;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.bson.BsonDocument;
import org.bson.Document;

/** A real mongod or mongos with its role in a sharded cluster, and with a key file. */
public final class BareServer implements AutoCloseable {
  public static final String KEY = "thekeyofthecluster";

  private final Path files;
  private final int port;
  private final Process process;
  private final MongoClient client;

  private BareServer(Path program, Path files, int port, String credentials, List<String> options)
      throws IOException {
    Path key =
        Files.writeString(
            Files.createTempFile(Files.createDirectories(files).resolve(".."), "key", ""), KEY);
    ProcessBuilder builder =
        BareMongod.command(
            program,
            port,
            "--bind_ip=127.0.0.1",
            "--keyFile=" + key,
            "--setParameter=enableTestCommands=1");
    builder.command().addAll(options);
    this.files = files;
    this.port = port;
    this.process =
        builder.redirectErrorStream(true).redirectOutput(Path.of(files + ".log").toFile()).start();
    this.client =
        MongoClients.create(
            "mongodb://%s?directConnection=true&serverSelectionTimeoutMS=90000&heartbeatFrequencyMS=500"
                .formatted(credentials.replace("HOST", "127.0.0.1:" + port)));
  }

  /** Starts the only member of the set that is named like its directory. */
  public static BareServer mongod(Path program, Path files, int port, String... more)
      throws IOException {
    List<String> options = new ArrayList<>(List.of(more));
    options.addAll(
        List.of(
            "--dbpath=" + files,
            "--replSet=" + files.getFileName(),
            "--oplogSize=100",
            "--wiredTigerCacheSizeGB=0.25",
            "--setParameter=periodicNoopIntervalSecs=1",
            "--setParameter=shutdownTimeoutMillisForSignaledShutdown=0"));
    return new BareServer(program, files, port, "__system:" + KEY + "@HOST/local", options);
  }

  /** Starts the mongos that is beside a mongod. Its client is the user {@code admin}. */
  static BareServer router(Path mongod, BareServer config) throws IOException {
    return new BareServer(
        mongod.resolveSibling("mongos"),
        config.files.resolveSibling("router"),
        ClosedPort.free(),
        "admin:secret@HOST/admin",
        List.of("--configdb=" + config.address()));
  }

  String name() {
    return String.valueOf(files.getFileName());
  }

  String address() {
    return name() + "/127.0.0.1:" + port;
  }

  public MongoClient client() {
    return client;
  }

  public void run(String command) {
    client.getDatabase("admin").runCommand(BsonDocument.parse(command));
  }

  /** The documents of a collection of {@code config} that match a filter. */
  List<Document> notes(String collection, String filter) {
    return client
        .getDatabase("config")
        .getCollection(collection)
        .find(Document.parse(filter))
        .into(new ArrayList<>());
  }

  public void initiate() {
    run(BareMongod.initiation(name(), port));
    awaitPrimary();
  }

  public void awaitPrimary() {
    BareMongod.awaitPrimary(client, Duration.ofMinutes(1));
  }

  /**
   * Checks that this member catches up without an initial sync, and then has the primary's data.
   */
  public void assertFollows(BareServer primary) {
    primary.awaitPrimary();
    primary.run("{appendOplogNote: 1, data: {}, writeConcern: {w: 2, wtimeout: 90000}}");
    assertThat(
            ask("admin", "{serverStatus: 1}")
                .getDocument("metrics")
                .getDocument("repl")
                .getDocument("initialSync")
                .getNumber("completed")
                .intValue())
        .isZero();
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(hashes()).isEqualTo(primary.hashes()));
  }

  private List<BsonDocument> hashes() {
    return Collections.databases(client).stream()
        .map(database -> ask(database, "{dbHash: 1}"))
        .flatMap(it -> Stream.of(it.getDocument("collections"), it.getDocument("uuids")))
        .toList();
  }

  public BsonDocument ask(String database, String command) {
    return client.getDatabase(database).runCommand(BsonDocument.parse(command), BsonDocument.class);
  }

  /** The settings with which WiredTiger has created a collection. */
  public String settings(String database, String collection) {
    return ask(database, "{collStats: '%s'}".formatted(collection))
        .getDocument("wiredTiger")
        .getString("creationString")
        .getValue();
  }

  /** The oplog's size limit in MiB. */
  public long oplogLimit() {
    return ask("local", "{collStats: 'oplog.rs'}").getNumber("maxSize").longValue() >> 20;
  }

  public OpTime newest() {
    return OplogTail.newestHere(client);
  }

  /**
   * Copies the files of the locked secondary into a new directory, and returns their newest entry.
   */
  public OpTime copyTo(Path to) throws IOException {
    Files.createDirectories(to);
    run("{appendOplogNote: 1, data: {}, writeConcern: {w: 'majority'}}");
    run("{replSetStepDown: 600, force: true}");
    run("{fsync: 1}");
    run("{fsync: 1, lock: true}");
    try (Stream<Path> all = Files.list(files)) {
      for (Path file :
          all.filter(it -> Files.isRegularFile(it) && !it.endsWith("mongod.lock")).toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
      return newest();
    } finally {
      run("{fsyncUnlock: 1}");
      run("{replSetFreeze: 0}");
      awaitPrimary();
    }
  }

  /** Archives the oplog since an entry, until a second is complete. */
  void archive(Repository repository, OpTime from, long second)
      throws IOException, InterruptedException {
    archive(repository, name(), from, second);
  }

  /** The same under any {@code replicaSetId}. Returns the last archived entry. */
  public OpTime archive(Repository repository, String set, OpTime from, long second)
      throws IOException, InterruptedException {
    try (OplogTail tail = OplogTail.open(client, from);
        SegmentFiles segment =
            new SegmentFiles(Files.createTempDirectory(files.getParent(), "oplog"))) {
      while (segment.to().seconds() <= second) {
        tail.next().ifPresent(segment::add);
      }
      segment.cut();
      var _ = repository.save(segment.directory(), set, segment.from(), segment.to());
      return segment.to();
    }
  }

  /** Stops the mongod, and starts it as a shard. */
  BareServer asShard(Path program) throws IOException {
    client.close();
    process.destroy();
    process.onExit().join();
    return mongod(program, files, port, "--shardsvr");
  }

  @Override
  public void close() {
    client.close();
    process.destroyForcibly().onExit().join();
  }
}

package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.model.Filters;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.backup.oplog.RestoreScope;
import io.setkeeper.backup.oplog.SegmentFiles;
import io.setkeeper.backup.restore.RestoreJob;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.Document;

/**
 * A real replica set of one member, whose base backups and oplog a test saves in a real repository.
 */
public final class BackedUpMongod implements AutoCloseable {
  public static final String SET = "6b06ee4c1e690628ad44c896";
  static final String OF = "shop/mongo";

  private final Path directory;
  private final CloneMongod mongod;
  private final Repository repository;
  private final List<String> said = new ArrayList<>();

  public BackedUpMongod(Path directory) throws IOException, InterruptedException {
    this(directory, 1);
  }

  /** Starts a member that splits a transaction into oplog entries of this many operations. */
  BackedUpMongod(Path directory, int operationsPerEntry, String... more)
      throws IOException, InterruptedException {
    this.directory = directory;
    repository = new Repository(environment(), OF, directory.resolve("restic"));
    repository.create();
    int port = ClosedPort.free();
    Path files = Files.createDirectories(directory.resolve("member"));
    List<String> options = new ArrayList<>(List.of(more));
    options.addAll(
        List.of(
            "--replSet=rs0",
            "--oplogSize=20",
            "--oplogMinRetentionHours=1",
            "--setParameter=maxNumberOfTransactionOperationsInSingleOplogEntry="
                + operationsPerEntry,
            "--setParameter=enableTestCommands=1"));
    mongod =
        CloneMongod.launch(
            Need.MONGOD.program(),
            files,
            port,
            options,
            new CacheSize(2048),
            Supervision.logging(),
            ServerLauncher.Access.ALSO_STORED_USERS);
    boolean isPrimary = false;
    try {
      mongod.await(this::answers);
      run(BareMongod.initiation("rs0", port));
      mongod.awaitPrimary();
      isPrimary = true;
    } finally {
      if (!isPrimary) {
        mongod.close();
      }
    }
  }

  /** The environment in which restic finds the repository. */
  Map<String, String> environment() {
    return Map.of(
        "PATH", System.getenv().getOrDefault("PATH", ""),
        "RESTIC_REPOSITORY", directory.resolve("repository").toString(),
        "RESTIC_PASSWORD", "secret",
        "RESTIC_CACHE_DIR", directory.resolve("cache").toString());
  }

  public Repository repository() {
    return repository;
  }

  public MongoClient client() {
    return mongod.client();
  }

  private boolean answers() {
    try {
      run("{ping: 1}");
      return true;
    } catch (MongoException notYet) {
      return false;
    }
  }

  /** Prepares a transaction that inserts an order, and returns its commit. */
  public Runnable prepare(String order) {
    // It is the session of another user.
    BsonDocument id =
        new BsonDocument("id", new BsonBinary(UUID.randomUUID()))
            .append("uid", new BsonBinary(new byte[32]));
    String session = "txnNumber: {$numberLong: '1'}, autocommit: false";
    var _ =
        send(
            id,
            "shop",
            "{insert: 'orders', documents: [{_id: '%s'}], startTransaction: true, %s}"
                .formatted(order, session));
    String majority = session + ", writeConcern: {w: 'majority'}";
    BsonTimestamp at =
        send(id, "admin", "{prepareTransaction: 1, %s}".formatted(majority))
            .getTimestamp("prepareTimestamp");
    return () -> {
      var _ = insert("shop", "ticks", "{}");
      var _ =
          send(
              id,
              "admin",
              "{commitTransaction: 1, commitTimestamp: Timestamp(%d, %d), %s}"
                  .formatted(at.getTime(), at.getInc(), majority));
    };
  }

  private BsonDocument send(BsonDocument session, String database, String command) {
    return PreparedTransactions.runIn(session, mongod, database, BsonDocument.parse(command));
  }

  /** Starts a mongod with any options, which accepts the users in its files. */
  static CloneMongod open(Path files, int port, String... options) throws InterruptedException {
    return CloneMongod.launch(
            Need.MONGOD.program(),
            files,
            port,
            List.of(options),
            CacheSize.SMALLEST,
            Supervision.logging(),
            ServerLauncher.Access.ALSO_STORED_USERS)
        .answering();
  }

  /** Drops {@code shop.orders} in files that no mongod has open. The oplog gets no entry. */
  public static void dropOrders(Path files) throws InterruptedException {
    try (CloneMongod alone =
        CloneMongod.alone(Need.MONGOD.program(), files, Supervision.logging())) {
      alone.client().getDatabase("shop").getCollection("orders").drop();
      alone.stop();
    }
  }

  void run(String command) {
    var _ = mongod.run("admin", BsonDocument.parse(command));
  }

  /** Writes a document, and returns the newest entry of the oplog. */
  public OpTime insert(String database, String collection, String document) {
    mongod
        .client()
        .getDatabase(database)
        .getCollection(collection)
        .withWriteConcern(WriteConcern.MAJORITY)
        .insertOne(Document.parse(document));
    return OplogTail.newestHere(mongod.client());
  }

  /**
   * Copies the member's files into a new directory, and returns their newest entry. The member is a
   * locked secondary meanwhile: the files of a primary can't be restored.
   */
  public OpTime copyTo(Path to) throws IOException, InterruptedException {
    Files.createDirectories(to);
    run("{replSetStepDown: 600, force: true}");
    run("{fsync: 1}");
    run("{fsync: 1, lock: true}");
    try (Stream<Path> files = Files.list(directory.resolve("member"))) {
      for (Path file :
          files.filter(it -> Files.isRegularFile(it) && !it.endsWith("mongod.lock")).toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
      return OplogTail.newestHere(mongod.client());
    } finally {
      run("{fsyncUnlock: 1}");
      run("{replSetFreeze: 0}");
      mongod.awaitPrimary();
    }
  }

  public BaseBackup saveCopy() throws IOException, InterruptedException {
    Path files = Files.createTempDirectory(directory, "copy");
    return repository.save(files, SET, copyTo(files), Optional.empty());
  }

  /** Archives the oplog since an entry, until the second of another one is complete. */
  public void archive(OpTime from, OpTime last) throws IOException, InterruptedException {
    Awaitility.await().until(() -> insert("shop", "ticks", "{}").seconds() > last.seconds());
    try (OplogTail tail = OplogTail.open(mongod.client(), from);
        SegmentFiles files = new SegmentFiles(Files.createTempDirectory(directory, "oplog"))) {
      while (files.to().seconds() <= last.seconds()) {
        tail.next().ifPresent(files::add);
      }
      files.cut();
      var _ = repository.save(files.directory(), SET, files.from(), files.to());
    }
  }

  /** Restores the second of an entry into a volume, as the first pod of a restored set does. */
  public void restore(OpTime to, Path volume) throws IOException, InterruptedException {
    restore(to, volume, Map.of());
  }

  /** The same with further variables. */
  public void restore(OpTime to, Path volume, Map<String, String> more)
      throws IOException, InterruptedException {
    Map<String, String> variables = new HashMap<>(settings(volume).environment());
    variables.put("HOSTNAME", "mongo-0");
    variables.put(BackupSettings.RESTORE_AS, "mongo-0.localhost:27017");
    variables.put(BackupSettings.RESTORE_TO, Long.toString(to.seconds()));
    variables.putAll(more);
    new RestoreJob(
            new BackupSettings(variables), Files.createTempDirectory(directory, "work"), said::add)
        .run();
  }

  /** Restores the second of an entry into a new volume, as the worker of a collection restore. */
  Path restore(OpTime to, RestoreScope scope, Map<String, String> more)
      throws IOException, InterruptedException {
    Path volume = Files.createTempDirectory(directory, "volume");
    Map<String, String> variables = new HashMap<>(settings(volume).environment());
    variables.put(BackupSettings.RESTORE_TO, Long.toString(to.seconds()));
    variables.putAll(more);
    new RestoreJob(
            new BackupSettings(variables), Files.createTempDirectory(directory, "work"), said::add)
        .restoreAs(new HostPort(ServerLauncher.HOST, ClosedPort.free()), ReplayMode.FAST, scope);
    return volume;
  }

  /** Whether the oplog of files that no mongod has open begins before a time. */
  public static boolean hasEntryBefore(Path files, BsonTimestamp time) throws InterruptedException {
    try (CloneMongod alone =
        CloneMongod.alone(Need.MONGOD.program(), files, Supervision.logging())) {
      long count =
          alone
              .client()
              .getDatabase("local")
              .getCollection("oplog.rs")
              .countDocuments(Filters.lt("ts", time));
      alone.stop();
      return count > 0;
    }
  }

  /** The users who own the files in a directory. */
  public static List<String> owners(Path files) throws IOException {
    List<String> owners = new ArrayList<>();
    try (Stream<Path> all = Files.walk(files)) {
      for (Path file : all.skip(1).toList()) {
        owners.add(Files.getOwner(file).getName());
      }
    }
    return owners;
  }

  /** Makes the snapshots those of format 1, whose tags do not say their size. */
  public void forgetSizes(Collection<Long> sizes) throws IOException, InterruptedException {
    ProcessBuilder restic = new ProcessBuilder(Need.RESTIC.program().toString(), "tag", "--quiet");
    sizes.forEach(size -> restic.command().add("--remove=bytes=" + size));
    restic.environment().putAll(environment());
    assertThat(restic.inheritIO().redirectOutput(Redirect.DISCARD).start().waitFor()).isZero();
  }

  /** The settings of a process with a volume. */
  public BackupSettings settings(Path volume) {
    Map<String, String> variables = new HashMap<>(environment());
    variables.put(BackupSettings.OF, OF);
    variables.put(BackupSettings.PROGRAM, Need.MONGOD.program().toString());
    variables.put(BackupSettings.DATA, volume.toString());
    return new BackupSettings(variables);
  }

  /** What the restores have printed. */
  List<String> said() {
    return said;
  }

  /** The {@code _id} of each document in {@code shop.orders}, in files that no mongod has open. */
  public static List<String> orders(Path files, String... options)
      throws IOException, InterruptedException {
    try (CloneMongod alone = open(files, ClosedPort.free(), options)) {
      return alone
          .client()
          .getDatabase("shop")
          .getCollection("orders")
          .find()
          .map(order -> order.getString("_id"))
          .into(new ArrayList<>());
    }
  }

  @Override
  public void close() {
    mongod.close();
  }
}

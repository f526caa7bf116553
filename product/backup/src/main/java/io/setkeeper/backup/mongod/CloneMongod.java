package io.setkeeper.backup.mongod;

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import io.setkeeper.backup.mongod.ServerLauncher.Access;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.system.DurationText;
import io.setkeeper.system.Poll;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/**
 * A mongod on a copy of a member's files. Only this process can use it: see {@link ServerLauncher}.
 *
 * <p>Of the member's options, it gets only the {@link FileOptions}. Without a role, it does not
 * contact the cluster that the files of a shard or of a config server name.
 *
 * <p>A {@link Watchdog} limits every wait for it.
 */
public final class CloneMongod implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(1);

  private final Process process;
  private final RecoveryLog log;
  private final MongoClient client;
  private final Thread reader;

  private final Duration patience;
  private final Watchdog watchdog;

  private CloneMongod(Process process, MongoClient client, Path files, Duration patience) {
    RecoveryLog lines = new RecoveryLog();
    this.process = process;
    this.patience = patience;
    this.log = lines;
    this.reader = Thread.ofPlatform().daemon().name("mongod-log").start(() -> read(process, lines));
    this.client = client;
    this.watchdog = new Watchdog(process, log, client, files, patience);
  }

  /**
   * Starts a mongod that is in no set, and so applies no oplog, and waits until it answers.
   *
   * @param files the directory of its data
   * @throws BackupFailure if it ends instead
   */
  public static CloneMongod alone(Path program, Path files, Supervision supervision)
      throws InterruptedException {
    return alone(program, files, FileOptions.UNKNOWN, supervision);
  }

  /** The same for a mongod that may create collections or indexes for a member. */
  public static CloneMongod alone(Path program, Path files, FileOptions options, Supervision limits)
      throws InterruptedException {
    List<String> more = options.arguments();
    return launch(program, files, freePort(), more, CacheSize.SMALLEST, limits, Access.KEY_ONLY)
        .answering();
  }

  /** Starts the mongod, and does not wait. */
  static CloneMongod launch(
      Path program,
      Path files,
      int port,
      List<String> more,
      CacheSize cache,
      Supervision limits,
      Access access) {
    List<String> options = new ArrayList<>(more);
    options.add("--setParameter=skipShardingConfigurationChecks=true");
    options.add("--setParameter=shutdownTimeoutMillisForSignaledShutdown=0");
    ServerLauncher launcher = new ServerLauncher(access);
    try {
      Process process = launcher.mongod(program, files, port, cache, options);
      return new CloneMongod(
          process, launcher.client(port, CLIENT_TIMEOUT), files, limits.patience());
    } catch (IOException e) {
      throw new BackupFailure("mongod can't be started: " + e.getMessage(), e);
    }
  }

  /** Waits until the mongod answers, and closes it if it does not. */
  CloneMongod answering() throws InterruptedException {
    boolean answers = false;
    try {
      await(() -> isTrue("ping", "ok"));
      answers = true;
      return this;
    } finally {
      if (!answers) {
        close();
      }
    }
  }

  static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new BackupFailure("no port is free: " + e.getMessage(), e);
    }
  }

  /** Passes the output of a process to a log, until the process exits. */
  public static void read(Process process, RecoveryLog log) {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      lines.lines().forEach(log::accept);
    } catch (IOException | UncheckedIOException ended) {
      // It was killed.
    }
  }

  /** Waits until this one-member set has elected its member. */
  void awaitPrimary() throws InterruptedException {
    await(this::isPrimary);
  }

  boolean isPrimary() {
    return isTrue("hello", "isWritablePrimary");
  }

  boolean isSecondary() {
    return isTrue("hello", "secondary");
  }

  /** Waits for as long as the mongod runs and makes progress. */
  void await(BooleanSupplier condition) throws InterruptedException {
    var _ =
        Poll.of(PAUSE, Poll.FOREVER).until(() -> condition.getAsBoolean() || !process.isAlive());
    checkProgress();
    if (!process.isAlive()) {
      reader.join();
      throw new BackupFailure(
          "the temporary mongod stopped with exit code %d: %s"
              .formatted(process.exitValue(), log.fault()));
    }
  }

  private boolean isTrue(String command, String flag) {
    try {
      BsonDocument reply = run("admin", new BsonDocument(command, new BsonInt32(1)));
      return reply.getOrDefault(flag, BsonBoolean.FALSE).isNumber()
          || reply.getBoolean(flag, BsonBoolean.FALSE).getValue();
    } catch (MongoException notYet) {
      return false;
    }
  }

  /** A client of this mongod, which is closed with it. */
  public MongoClient client() {
    return client;
  }

  /** A collection that ignores the data's default concerns, which may need other members. */
  MongoCollection<BsonDocument> collection(String database, String name) {
    return client
        .getDatabase(database)
        .getCollection(name, BsonDocument.class)
        .withReadConcern(ReadConcern.LOCAL)
        .withWriteConcern(WriteConcern.W1);
  }

  /** Sends a command. */
  public BsonDocument run(String database, BsonDocument command) {
    return client.getDatabase(database).runCommand(command, BsonDocument.class);
  }

  /**
   * Says why a command has failed, if the watchdog is the reason.
   *
   * @throws AbortedException if it has killed the mongod
   */
  public void checkProgress() {
    if (watchdog.hasKilled()) {
      throw new AbortedException(
          "the temporary mongod has made no progress for %s. Check the disk and the memory limit of the container"
              .formatted(DurationText.exact(patience)));
    }
  }

  RecoveryLog log() {
    return log;
  }

  /**
   * Ends the mongod, which then has written everything into its files.
   *
   * @throws BackupFailure if it ended otherwise
   */
  public void stop() throws InterruptedException {
    client.close();
    process.toHandle().destroy();
    int code = process.waitFor();
    reader.join();
    checkProgress();
    if (code != 0) {
      throw new BackupFailure(
          "the temporary mongod did not shut down cleanly (exit code %d): %s"
              .formatted(code, log.fault()));
    }
  }

  /** Kills the mongod if it still runs. */
  @Override
  public void close() {
    watchdog.close();
    client.close();
    process.destroyForcibly();
    process.onExit().join();
  }
}

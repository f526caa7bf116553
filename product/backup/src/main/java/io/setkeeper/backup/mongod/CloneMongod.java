package io.setkeeper.backup.mongod;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.BackupFailure;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.DirectClient;
import io.setkeeper.mongodb.MongodAccess;
import io.setkeeper.system.Poll;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/**
 * A mongod on a copy of a member's files. Only this machine reaches it, and it requires no login.
 * It deletes no expired documents, which a comparison would miss.
 *
 * <p>It never gets the member's options. Without {@code --shardsvr}, it does not contact the
 * cluster that the files of a shard name.
 */
public final class CloneMongod implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(1);

  private final Process process;
  private final RecoveryLog log;
  private final MongoClient client;
  private final Thread reader;

  private CloneMongod(Process process, RecoveryLog log, MongoClient client, Thread reader) {
    this.process = process;
    this.log = log;
    this.client = client;
    this.reader = reader;
  }

  /**
   * Starts the mongod and waits until it answers. As a member of a set, it first applies its oplog.
   *
   * @param files the folder of its data
   * @param more further options
   * @throws BackupFailure if it ends instead
   */
  static CloneMongod start(Path program, Path files, int port, List<String> more)
      throws InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "--dbpath=" + files,
                "--port=" + port,
                "--bind_ip=127.0.0.1",
                "--nounixsocket",
                "--wiredTigerCacheSizeGB=0.25",
                "--setParameter=ttlMonitorEnabled=false",
                "--setParameter=disableLogicalSessionCacheRefresh=true",
                "--setParameter=diagnosticDataCollectionEnabled=false",
                "--setParameter=shutdownTimeoutMillisForSignaledShutdown=0"));
    command.addAll(more);
    RecoveryLog log = new RecoveryLog();
    Process process;
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
    } catch (IOException e) {
      throw new BackupFailure("mongod can't be started: " + e.getMessage(), e);
    }
    Thread reader = Thread.ofPlatform().daemon().name("mongod-log").start(() -> read(process, log));
    MongoClient client =
        DirectClient.open(
            new HostPort("127.0.0.1", port),
            MongodAccess.OPEN,
            "setkeeper-restore",
            CLIENT_TIMEOUT);
    CloneMongod clone = new CloneMongod(process, log, client, reader);
    boolean answers = false;
    try {
      clone.awaitAnswer("ping", "ok");
      answers = true;
      return clone;
    } finally {
      if (!answers) {
        clone.close();
      }
    }
  }

  private static void read(Process process, RecoveryLog log) {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      lines.lines().forEach(log::accept);
    } catch (IOException | UncheckedIOException ended) {
      // It was killed.
    }
  }

  /** Waits until this one-member set has elected its member. */
  void awaitPrimary() throws InterruptedException {
    awaitAnswer("hello", "isWritablePrimary");
  }

  private void awaitAnswer(String command, String flag) throws InterruptedException {
    var _ = Poll.of(PAUSE, Poll.FOREVER).until(() -> isTrue(command, flag) || !process.isAlive());
    if (!process.isAlive()) {
      reader.join();
      throw new BackupFailure(
          "the mongod on the copied files ended with exit code %d: %s"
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

  /** Sends a command. */
  public BsonDocument run(String database, BsonDocument command) {
    return client.getDatabase(database).runCommand(command, BsonDocument.class);
  }

  RecoveryLog log() {
    return log;
  }

  /**
   * Ends the mongod, which then has written everything into its files.
   *
   * @throws BackupFailure if it ended otherwise
   */
  void stop() throws InterruptedException {
    client.close();
    process.toHandle().destroy();
    int code = process.waitFor();
    reader.join();
    if (code != 0) {
      throw new BackupFailure(
          "the mongod on the copied files did not end well, but with exit code %d: %s"
              .formatted(code, log.fault()));
    }
  }

  /** Kills the mongod if it still runs. */
  @Override
  public void close() {
    client.close();
    process.destroyForcibly();
    process.onExit().join();
  }
}

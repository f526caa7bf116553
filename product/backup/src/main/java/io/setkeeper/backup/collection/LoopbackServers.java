package io.setkeeper.backup.collection;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.model.Filters;
import io.setkeeper.backup.mongod.CacheSize;
import io.setkeeper.backup.mongod.CloneMongod;
import io.setkeeper.backup.mongod.RecoveryLog;
import io.setkeeper.backup.mongod.ServerLauncher;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.collection.CatalogReader;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.system.DurationText;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.bson.Document;

/**
 * The mongods, and for a sharded cluster the router, that serve restored files to this process.
 * Only it can use them: see {@link ServerLauncher}. Closing kills them.
 */
final class LoopbackServers implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(10);

  private final ServerLauncher launcher = new ServerLauncher();
  private final List<Server> servers = new ArrayList<>();

  private record Server(Process process, MongoClient client, RecoveryLog log) {}

  /**
   * An unused address. Its port is below the ephemeral range, so no outgoing connection takes it.
   */
  static HostPort freeAddress() {
    int port =
        ThreadLocalRandom.current()
            .ints(1000, 10_000, 27_000)
            .filter(LoopbackServers::isFree)
            .findFirst()
            .orElseThrow(() -> new BackupFailure("no port is free"));
    return new HostPort("127.0.0.1", port);
  }

  private static boolean isFree(int port) {
    try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException inUse) {
      return false;
    }
  }

  /** Starts a mongod, and returns its client without waiting. */
  MongoClient mongod(Path program, Path files, HostPort address, String... options)
      throws IOException {
    checkFree(address);
    return add(
        launcher.mongod(program, files, address.port(), CacheSize.SMALLEST, List.of(options)),
        launcher.client(address.port(), CLIENT_TIMEOUT));
  }

  /** Starts the mongos that belongs to a mongod program. The first mongod is its config server. */
  MongoClient router(Path mongod, String configServers, HostPort address) throws IOException {
    Path mongos = mongod.resolveSibling("mongos");
    if (mongod.isAbsolute() && !Files.exists(mongos)) {
      mongos = mongod.toRealPath().resolveSibling("mongos");
    }
    checkFree(address);
    return add(
        launcher.router(mongos, configServers, servers.getFirst().client(), address.port()),
        launcher.routerClient(address.port(), CLIENT_TIMEOUT));
  }

  private static void checkFree(HostPort address) {
    if (!isFree(address.port())) {
      throw new BackupFailure("another process uses the port " + address.port());
    }
  }

  private MongoClient add(Process process, MongoClient client) {
    RecoveryLog log = new RecoveryLog();
    Thread.ofPlatform().daemon().name("mongod-log").start(() -> CloneMongod.read(process, log));
    servers.add(new Server(process, client, log));
    return client;
  }

  /** Waits until all servers accept writes. */
  void awaitPrimaries() throws InterruptedException {
    await(
        "has no primary",
        it ->
            it.getDatabase("admin")
                .runCommand(new Document("hello", 1))
                .getBoolean("isWritablePrimary", false));
  }

  /** A read ignores a prepared transaction, even if another shard has committed it. */
  void awaitTransactions() throws InterruptedException {
    CollectionName sessions = new CollectionName("config", "transactions");
    await(
        "has undecided transactions",
        it ->
            new CatalogReader(it).documents(sessions).find(Filters.eq("state", "prepared")).first()
                == null);
  }

  private void await(String problem, Predicate<MongoClient> condition) throws InterruptedException {
    for (Server server : servers) {
      if (!Poll.of(POLL_INTERVAL, TIMEOUT).until(() -> holds(condition, server))) {
        throw new BackupFailure(
            "the restored data still %s after %s".formatted(problem, DurationText.exact(TIMEOUT)));
      }
    }
  }

  private boolean holds(Predicate<MongoClient> condition, Server server) {
    checkRunning();
    try {
      return condition.test(server.client());
    } catch (MongoException starting) {
      return false;
    }
  }

  private void checkRunning() {
    for (Server server : servers) {
      if (!server.process().isAlive()) {
        throw new BackupFailure(
            "a temporary MongoDB process exited with code %d: %s"
                .formatted(server.process().exitValue(), server.log().fault()));
      }
    }
  }

  @Override
  public void close() {
    servers.forEach(it -> it.client().close());
    servers.forEach(it -> it.process().destroyForcibly().onExit().join());
  }
}

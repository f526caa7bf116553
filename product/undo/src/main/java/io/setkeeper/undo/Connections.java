package io.setkeeper.undo;

import com.mongodb.ConnectionString;
import com.mongodb.MongoException;
import com.mongodb.MongoSecurityException;
import com.mongodb.client.MongoClient;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.connect.BackgroundProxies;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.LiveDeployment;
import io.setkeeper.repository.undo.LiveOplog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The clients of a running deployment from this machine. They follow a failover. */
final class Connections implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final MongoDeployment deployment;
  private final Consumer<String> out;
  private final List<Runnable> closers = new ArrayList<>();
  private Optional<LiveDeployment> servers = Optional.empty();

  Connections(MongoDeployment deployment, Consumer<String> out) {
    this.deployment = deployment;
    this.out = out;
  }

  /** The primary, or the routers. */
  LiveDeployment servers() throws InterruptedException {
    if (servers.isEmpty()) {
      servers = Optional.of(open(deployment, deployment.users()));
    }
    return servers.get();
  }

  /** The oplog of the replica set, or of each shard. */
  List<LiveOplog> oplogs(List<CollectionName> collections) throws InterruptedException {
    if (!(deployment instanceof MongoDeployment.Sharded sharded)) {
      return List.of(new LiveOplog("", servers(), collections));
    }
    List<LiveOplog> oplogs = new ArrayList<>();
    for (MongoSet shard : sharded.cluster().shards()) {
      if (shard.replicas() > 0) {
        oplogs.add(
            new LiveOplog(shard.setName(), open(deployment.open(shard), shard), collections));
      }
    }
    return List.copyOf(oplogs);
  }

  private LiveDeployment open(MongoDeployment part, MongoSet withUsers)
      throws InterruptedException {
    MongodAccess access = deployment.open(withUsers).access();
    try {
      BackgroundProxies proxies = BackgroundProxies.open(part, access, TIMEOUT);
      closers.addFirst(proxies::close);
      List<HostPort> hosts =
          new ConnectionString(proxies.uri()).getHosts().stream().map(HostPort::parse).toList();
      // The proxies add TLS.
      MongodAccess plain =
          new MongodAccess(access.credentials(), Optional.empty(), access.keyFile());
      MongoClient client = DirectClient.openDeployment(hosts, plain, "setkeeper-undo", TIMEOUT);
      closers.addFirst(client::close);
      return new LiveDeployment(client, out);
    } catch (IllegalArgumentException e) {
      throw Access.unusable(e);
    }
  }

  /** Does the work, and turns its failures into messages for the user. */
  <T> T run(Work<T> work) throws InterruptedException {
    String again = "Run the same command again, which continues where this one has stopped";
    try {
      return work.run();
    } catch (BackupFailure e) {
      String message = String.valueOf(e.getMessage());
      throw new CommandException(
          "The undo is not possible: "
              + e.remedy()
                  .map(it -> message.substring(0, message.lastIndexOf(": ")))
                  .orElse(message),
          e.remedy().orElse(UndoRun.COMPARE));
    } catch (MongoSecurityException e) {
      throw new CommandException(
          deployment.ref() + " rejects the credentials",
          "Allow this command to read the set's Secret, or set MONGODB_USERNAME and MONGODB_PASSWORD");
    } catch (MongoException e) {
      throw new CommandException("The undo has stopped: " + FailureReason.of(e), again);
    } catch (IOException | UncheckedIOException e) {
      throw new CommandException(
          "The undo can't use a file on this machine: " + e.getMessage(),
          "Check the free space of the temporary directory. " + again);
    }
  }

  interface Work<T> {
    T run() throws IOException, InterruptedException;
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
  }
}

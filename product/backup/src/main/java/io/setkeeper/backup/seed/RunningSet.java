package io.setkeeper.backup.seed;

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.client.FindIterable;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.Sorts;
import io.setkeeper.backup.mongod.Collections;
import io.setkeeper.backup.mongod.InitialSyncNeeded;
import io.setkeeper.backup.mongod.SeededFiles;
import io.setkeeper.backup.mongod.StorageOptions;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.backup.SeedAnswer;
import io.setkeeper.core.backup.SeedSafety;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.SeedRequests;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.MongodAddress;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.bson.BsonDocument;
import org.bson.BsonString;

/** The replica set that an empty member will join, as its other members show it. */
final class RunningSet implements AutoCloseable {
  private static final Timeouts TIMEOUTS =
      new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(30));
  private static final int CONNECT_MILLIS = 2000;

  /** The time for an election, or for the removal of a vote. */
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private final List<HostPort> siblings;
  private final MongodAccess access;
  private final Mongods mongods;
  private final Map<HostPort, MongoClient> clients = new ConcurrentHashMap<>();
  private volatile String refusal = "";

  /**
   * Connects when it is used.
   *
   * @param siblings the addresses that other pods of the StatefulSet may have
   */
  RunningSet(List<HostPort> siblings, MongodAccess access) {
    this.siblings = List.copyOf(siblings);
    this.access = access;
    this.mongods = new Mongods(access, TIMEOUTS, HostPort::host, () -> {});
  }

  /**
   * Waits until any sibling accepts a connection. A new pod may get its network, or its place in a
   * NetworkPolicy, only seconds after its start. A sibling without data ends the wait too, so the
   * members of a new set start at once.
   */
  boolean awaitNetwork(Poll poll) throws InterruptedException {
    return poll.until(() -> siblings.stream().anyMatch(RunningSet::accepts));
  }

  /** The size of a member's files without the oplog. */
  long bytes() {
    HostPort any =
        siblings.stream()
            .filter(it -> isReadable(hello(it)))
            .findFirst()
            .orElseThrow(
                () -> new InitialSyncNeeded("no other member with data is reachable" + refusal));
    return Replies.documents(run(any, "{listDatabases: 1}"), "databases")
        .filter(it -> !it.getString("name").getValue().equals("local"))
        .mapToLong(it -> Replies.integer(it, "sizeOnDisk", 0))
        .sum();
  }

  /** Finds the primary; empty if there is none now. */
  Optional<Primary> primary() {
    Map<HostPort, HostPort> followers = new LinkedHashMap<>();
    for (HostPort sibling : siblings) {
      BsonDocument hello = hello(sibling);
      if (isPrimary(hello)) {
        return Optional.of(new Primary(sibling, sibling));
      }
      if (isReadable(hello)) {
        Replies.text(hello, "primary").ifPresent(it -> followers.put(sibling, HostPort.parse(it)));
      }
    }
    return followers.entrySet().stream()
        .filter(it -> isPrimary(hello(it.getValue())))
        .findFirst()
        .map(it -> new Primary(it.getValue(), it.getKey()));
  }

  /** Repeats a step with the primary of the moment, until it succeeds or the time is over. */
  <T> T retry(Duration patience, Function<Primary, T> step) throws InterruptedException {
    Poll poll = Poll.of(Duration.ofMillis(500), patience);
    while (true) {
      try {
        return step.apply(
            primary().orElseThrow(() -> new InitialSyncNeeded("the set has no primary")));
      } catch (InitialSyncNeeded | MongoException e) {
        if (!poll.pause()) {
          throw e;
        }
      }
    }
  }

  /** The primary at one moment. */
  final class Primary {
    private final HostPort address;
    private final HostPort sibling;

    /** The sibling is the primary itself, unless that is in another StatefulSet. */
    private Primary(HostPort address, HostPort sibling) {
      this.address = address;
      this.sibling = sibling;
    }

    /** The requests to a sidecar of this StatefulSet. */
    SeedRequests requests() {
      return new SeedRequests((database, command) ->
          client(sibling).getDatabase(database).runCommand(command, BsonDocument.class));
    }

    /** Makes or repeats this pod's request, and returns the latest answer. */
    Optional<SeedAnswer> request(BackupSettings settings) {
      requests().ask(settings.pod(), settings.required("SETKEEPER_SEED_UID"));
      return requests().answer(settings.pod());
    }

    /**
     * The options of this pod's mongod. The sidecar reads them from the pod. If it can't, as with a
     * config file, those of the running sibling stand in.
     */
    FileOptions fileOptions(BackupSettings settings) {
      if (request(settings).isEmpty()) {
        throw new InitialSyncNeeded("no sidecar has answered its request");
      }
      return requests()
          .options(settings.pod())
          .or(StorageOptions.files(StorageOptions.of(client(sibling))));
    }

    String replicaSetId() {
      return Replies.config(config(), Set.of()).replicaSetId().orElse("");
    }

    Optional<MongoVersion> features() {
      return Versions.features(client(address));
    }

    boolean buildsIndex() {
      return !run(
              address,
              "{currentOp: 1, desc: /^IndexBuildsCoordinator/, 'command.createIndexes': {$exists: true}}")
          .getArray("inprog")
          .isEmpty();
    }

    /** The reply of collStats; empty if it is refused. */
    BsonDocument stats(Collections.Collection of) {
      return Replies.answer(() -> stats(of.database(), of.name())).orElseGet(BsonDocument::new);
    }

    private BsonDocument stats(String database, String collection) {
      return client(address)
          .getDatabase(database)
          .runCommand(
              new BsonDocument("collStats", new BsonString(collection)), BsonDocument.class);
    }

    boolean has(OpTime entry) {
      return first(local("oplog.rs").find(Filters.gte("ts", Entries.timestamp(entry))))
          .equals(entry);
    }

    /** The seconds by which a member that ends with this entry lags. */
    long lag(OpTime entry) {
      return entry.secondsBehind(newest());
    }

    Duration oplogWindow() {
      return Duration.ofSeconds(margin(newest()));
    }

    private OpTime newest() {
      return first(local("oplog.rs").find().sort(Sorts.descending("$natural")));
    }

    /** About the seconds until the oplog overwrites this entry, at its recent rate of writes. */
    long margin(OpTime entry) {
      OpTime oldest = first(local("oplog.rs").find());
      if (oldest.compareTo(entry) > 0) {
        return 0;
      }
      BsonDocument stats = stats("local", "oplog.rs");
      long size = Math.max(1, Replies.integer(stats, "size", 0));
      long free = Math.max(0, Replies.integer(stats, "maxSize", 0) - size);
      return oldest.secondsBehind(entry) + Math.round((lag(oldest) + 1.0) * free / size);
    }

    /**
     * Applies {@link SeedSafety}, and returns what the files must store.
     *
     * @throws InitialSyncNeeded if the member must not start with them
     */
    SeededFiles.Identity admit(HostPort self, String set, OpTime last) {
      BsonDocument config = config();
      Mongod answer = mongods.ask(address);
      Optional<String> obstacle = SeedSafety.obstacle(answer, self, set, last, has(last));
      if (obstacle.isPresent()) {
        throw new InitialSyncNeeded(obstacle.get());
      }
      // Only a primary that a majority still follows can answer this.
      var _ =
          run(
              address,
              "{find: 'system.version', filter: {_id: 'featureCompatibilityVersion'}, readConcern: {level: 'linearizable'}, maxTimeMS: 20000}");
      Mongod.InSet primary = (Mongod.InSet) answer;
      if (!config.equals(config())
          || Replies.integer(run(address, "{replSetGetStatus: 1}"), "term", -1) != primary.term()) {
        throw new InitialSyncNeeded("the set's config keeps changing");
      }
      return new SeededFiles.Identity(
          config, primary.term(), primary.config().members().indexOf(primary.self().orElseThrow()));
    }

    private BsonDocument config() {
      return Objects.requireNonNull(local("system.replset").find().first());
    }

    private MongoCollection<BsonDocument> local(String name) {
      return client(address)
          .getDatabase("local")
          .getCollection(name, BsonDocument.class)
          .withReadConcern(ReadConcern.LOCAL);
    }
  }

  private static OpTime first(FindIterable<BsonDocument> entries) {
    BsonDocument entry = entries.projection(Projections.include("ts", "t")).first();
    return entry == null ? OpTime.NONE : Entries.position(entry);
  }

  private static boolean isPrimary(BsonDocument hello) {
    return Replies.flag(hello, "isWritablePrimary");
  }

  private static boolean isReadable(BsonDocument hello) {
    return isPrimary(hello) || Replies.flag(hello, "secondary");
  }

  /** Empty without an answer. The driver alone would wait for a pod that does not exist. */
  private BsonDocument hello(HostPort mongod) {
    try {
      return accepts(mongod) ? run(mongod, "{hello: 1}") : new BsonDocument();
    } catch (MongoException e) {
      refusal = ": " + Failures.words(e);
      return new BsonDocument();
    }
  }

  private static boolean accepts(HostPort mongod) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(mongod.host(), mongod.port()), CONNECT_MILLIS);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private BsonDocument run(HostPort mongod, String command) {
    return client(mongod)
        .getDatabase("admin")
        .runCommand(BsonDocument.parse(command), BsonDocument.class);
  }

  private MongoClient client(HostPort mongod) {
    return clients.computeIfAbsent(
        mongod,
        it ->
            DirectClient.openRemote(
                MongodAddress.of(it),
                access,
                "setkeeper-seed",
                Duration.ofSeconds(10),
                Duration.ofSeconds(30)));
  }

  @Override
  public void close() {
    clients.values().forEach(MongoClient::close);
    mongods.close();
  }
}

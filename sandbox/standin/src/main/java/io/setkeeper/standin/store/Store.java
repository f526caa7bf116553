package io.setkeeper.standin.store;

import de.bwaldvogel.mongo.bson.BsonTimestamp;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.exception.MongoServerError;
import de.bwaldvogel.mongo.exception.MongoServerException;
import io.netty.channel.Channel;
import io.setkeeper.standin.replset.DefaultConcerns;
import io.setkeeper.standin.replset.MongoError;
import io.setkeeper.standin.replset.OpTime;
import io.setkeeper.standin.replset.ReplicaSetConfig;
import io.setkeeper.standin.store.LogEntry.RetryKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data of one member, and its position in the log. Entries are applied one after the other.
 * Reads run in parallel with each other, but never while an entry is applied.
 */
public final class Store {
  private static final Logger LOG = LoggerFactory.getLogger(Store.class);

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private StoreBackend backend = new StoreBackend();
  private Statements statements = new Statements(backend);
  private final Outcomes outcomes = new Outcomes();
  private volatile Optional<ReplicaSetConfig> config = Optional.empty();
  private volatile DefaultConcerns defaults = DefaultConcerns.IMPLICIT;
  private volatile Applied applied = new Applied(OpTime.NONE, Instant.EPOCH);

  /** The position of the last applied entry, and the primary's clock when it wrote the entry. */
  public record Applied(OpTime opTime, Instant at) {}

  /** Applies the next entry of the log and returns the reply for the client. */
  public Document apply(LogEntry entry, long term) {
    lock.writeLock().lock();
    try {
      var reply =
          switch (entry) {
            case LogEntry.Write write -> applyWrite(write);
            case LogEntry.Config replicated ->
                applyConfig(ReplicaSetConfig.fromStored(replicated.config()));
            case LogEntry.Defaults(_, var concerns) -> {
              defaults = DefaultConcerns.fromStored(concerns);
              yield new Document("ok", 1.0);
            }
            case LogEntry.Noop _ -> new Document("ok", 1.0);
          };
      applied = new Applied(next(applied.opTime(), entry.at(), term), entry.at());
      return reply.append("operationTime", applied.opTime().ts());
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * The optime of the next entry. Timestamps always increase, even if a primary's clock is behind.
   */
  public static OpTime next(OpTime last, Instant at, long term) {
    int seconds = Math.max((int) at.getEpochSecond(), last.ts().getTime());
    int increment = seconds == last.ts().getTime() ? last.ts().getInc() + 1 : 1;
    return new OpTime(new BsonTimestamp(((long) seconds << 32) | increment), term);
  }

  /**
   * Installs a config from the log, unless a newer or equal one is installed already. Two reconfigs
   * may be based on the same config: a user's, and the primary's own one that gives a newly added
   * member its vote. mongod runs them one after the other. Here, the first one in the log takes
   * effect and the second one is refused.
   */
  private Document applyConfig(ReplicaSetConfig next) {
    if (config.filter(there -> there.version().compareTo(next.version()) >= 0).isPresent()) {
      return MongoError.CONFIGURATION_IN_PROGRESS.reply(
          "another reconfiguration came first: the config is now %s"
              .formatted(config.orElseThrow().version()));
    }
    config = Optional.of(next);
    return new Document("ok", 1.0);
  }

  private Document applyWrite(LogEntry.Write write) {
    try {
      var earlier = write.retry().flatMap(outcomes::find);
      if (earlier.isPresent()) {
        return earlier.get();
      }
      // Cloned, because a reply may contain documents that the next entry changes.
      var reply = statements.execute(write.database(), write.command(), write.ids()).cloneDeeply();
      write.retry().ifPresent(key -> outcomes.remember(key, reply));
      return reply;
    } catch (MongoServerException e) {
      return Failures.reply(e);
    } catch (RuntimeException e) {
      LOG.error("Cannot apply {}", write.command().keySet(), e);
      return Failures.reply(8, "UnknownError", "Unknown error: " + e);
    }
  }

  /**
   * Runs a read-only command.
   *
   * @throws MongoServerException if the command is refused
   */
  public Document read(Channel channel, String database, String name, Document command) {
    return reading(() -> backend.handleCommand(channel, database, name, command).cloneDeeply());
  }

  /** How far this member has applied the log. */
  public Applied applied() {
    return applied;
  }

  /** The config from the log or the snapshot. */
  public Optional<ReplicaSetConfig> config() {
    return config;
  }

  /** The defaults that setDefaultRWConcern last set. */
  public DefaultConcerns defaults() {
    return defaults;
  }

  /** Whether there is user data, that is, any database other than admin, config and local. */
  public boolean hasUserData() {
    return reading(() -> userDatabases().findAny().isPresent());
  }

  /** The number of user collections, that is, those outside admin, config and local. */
  public int userCollections() {
    return reading(() ->
        userDatabases().mapToInt(name -> SnapshotFile.collections(backend, name).size()).sum());
  }

  /** The databases that have collections, sorted. */
  public List<String> databaseNames() {
    return reading(() -> backend.databaseNames());
  }

  private Stream<String> userDatabases() {
    return backend.databaseNames().stream()
        .filter(name -> !List.of("admin", "config", "local").contains(name));
  }

  private <T> T reading(Supplier<T> read) {
    lock.readLock().lock();
    try {
      return read.get();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Writes everything to a file. */
  public void save(Path file) throws IOException {
    lock.readLock().lock();
    try {
      var head =
          new Document("ts", applied.opTime().ts())
              .append("t", applied.opTime().term())
              .append("at", applied.at());
      config.ifPresent(known -> head.append("config", known.toStoredDocument()));
      defaults.toStoredDocument().ifPresent(document -> head.append("defaults", document));
      SnapshotFile.write(file, head, outcomes.dump().toList(), backend);
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Replaces everything with the content of a file that {@link #save} wrote. */
  public void load(Path file) throws IOException {
    var fresh = new StoreBackend();
    var sessions = new ArrayList<Document>();
    var head = SnapshotFile.read(file, fresh, sessions);
    lock.writeLock().lock();
    try {
      backend = fresh;
      statements = new Statements(fresh);
      outcomes.restore(sessions);
      config = Fields.find(head, "config", Document.class).map(ReplicaSetConfig::fromStored);
      defaults =
          Fields.find(head, "defaults", Document.class)
              .map(DefaultConcerns::fromStored)
              .orElse(DefaultConcerns.IMPLICIT);
      var opTime =
          new OpTime(Fields.need(head, "ts", BsonTimestamp.class), Fields.number(head, "t"));
      applied = new Applied(opTime, Fields.need(head, "at", Instant.class));
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Removes everything, because the log is about to be applied from its beginning. */
  public void clear() {
    lock.writeLock().lock();
    try {
      backend = new StoreBackend();
      statements = new Statements(backend);
      outcomes.restore(List.of());
      config = Optional.empty();
      defaults = DefaultConcerns.IMPLICIT;
      applied = new Applied(OpTime.NONE, Instant.EPOCH);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * The replies to each session's latest retryable write. If a driver retries the write, it gets
   * the first attempt's reply. They are part of the replicated state. If there are too many
   * sessions, the one that was unused for longest is removed.
   */
  private static final class Outcomes {
    private static final int MOST_SESSIONS = 10_000;

    private record Session(long transaction, Map<Integer, byte[]> parts) {}

    private final LinkedHashMap<String, Session> sessions = new LinkedHashMap<>();

    /**
     * The reply to an earlier attempt of this write.
     *
     * @throws MongoServerError 225 if the session has already started a later write
     */
    Optional<Document> find(RetryKey key) {
      var session = sessions.get(key.session());
      if (session == null || session.transaction() < key.transaction()) {
        return Optional.empty();
      }
      if (session.transaction() > key.transaction()) {
        throw new MongoServerError(
            225,
            "TransactionTooOld",
            "Retryable write with txnNumber %d is prohibited on session %s because a newer retryable"
                    .formatted(key.transaction(), key.session())
                + " write with txnNumber %d has already started on this session."
                    .formatted(session.transaction()));
      }
      return Optional.ofNullable(session.parts().get(key.part())).map(Bson::decode);
    }

    void remember(RetryKey key, Document reply) {
      var session = sessions.remove(key.session());
      if (session == null || session.transaction() != key.transaction()) {
        session = new Session(key.transaction(), new HashMap<>());
      }
      session.parts().put(key.part(), Bson.encode(reply));
      sessions.put(key.session(), session);
      if (sessions.size() > MOST_SESSIONS) {
        sessions.pollFirstEntry();
      }
    }

    /**
     * One document for each stored reply, beginning with the session that was unused for longest.
     */
    Stream<Document> dump() {
      return sessions.entrySet().stream()
          .flatMap(session ->
              session.getValue().parts().entrySet().stream()
                  .map(part ->
                      new Document("lsid", session.getKey())
                          .append("txn", session.getValue().transaction())
                          .append("part", part.getKey())
                          .append("reply", Bson.decode(part.getValue()))));
    }

    void restore(List<Document> dump) {
      sessions.clear();
      for (var line : dump) {
        remember(
            new RetryKey(
                Fields.text(line, "lsid"),
                Fields.number(line, "txn"),
                (int) Fields.number(line, "part")),
            Fields.document(line, "reply"));
      }
    }
  }
}

package io.setkeeper.repository.collection;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoConnectionPoolClearedException;
import com.mongodb.MongoException;
import com.mongodb.MongoSocketException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.client.MongoClient;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bson.BsonArray;
import org.bson.BsonBinaryReader;
import org.bson.BsonBinaryWriter;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonDocumentReader;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.io.BasicOutputBuffer;
import org.bson.io.ByteBufferBsonInput;

/**
 * The running replica set or sharded cluster. A request is repeated until a primary answers it, so
 * each must be idempotent.
 */
public final class LiveDeployment {
  /** The errors of a failover, a restart or a busy lock (source: error_codes.yml). */
  private static final Set<Integer> TRANSIENT =
      Set.of(
          6, 7, 24, 46, 50, 63, 64, 82, 83, 89, 91, 117, 133, 134, 150, 189, 202, 262, 317, 358,
          384, 9001, 10107, 11600, 11602, 12586, 12587, 13388, 13435, 13436);

  private static final Duration RETRY_DELAY = Duration.ofMillis(500);
  private static final int WRITE_TIMEOUT_MILLIS = 10_000;
  private static final int WRITE_CONCERN_TIMEOUT = 64;

  /** A secondary that needs longer for one batch is stuck, and must not block the restore. */
  private static final Duration SECONDARY_TIMEOUT = Duration.ofMinutes(5);

  /** Without this option, an empty timestamp becomes the current time. Old versions lack it. */
  private static final String KEEP_TIMESTAMPS = "bypassEmptyTsReplacement";

  private final CatalogReader catalog;
  private final Consumer<String> out;
  private long maxAwaitedMembers = Long.MAX_VALUE;
  private boolean keepsTimestamps = true;

  public LiveDeployment(MongoClient client, Consumer<String> out) {
    this.catalog = new CatalogReader(client);
    this.out = out;
  }

  /** Repeats a request while it fails with a transient error. */
  public <T> T retry(Function<CatalogReader, T> request) throws InterruptedException {
    String reported = "";
    while (true) {
      try {
        return request.apply(catalog);
      } catch (MongoException e) {
        if (!isTransient(e)) {
          throw e;
        }
        String cause =
            e instanceof MongoTimeoutException
                ? "no primary or router answers. Check setkeeper status, and the NetworkPolicies"
                : FailureReason.of(e);
        if (!cause.equals(reported)) {
          out.accept("Waiting for MongoDB: " + cause);
          reported = cause;
        }
        Thread.sleep(RETRY_DELAY);
      }
    }
  }

  /** Whether an error is that of a failover, a restart or a busy lock. */
  public static boolean isTransient(MongoException e) {
    return e instanceof MongoSocketException
        || e instanceof MongoTimeoutException
        || e instanceof MongoConnectionPoolClearedException
        || TRANSIENT.contains(e.getCode())
        || (e.getCause() instanceof MongoException cause && isTransient(cause));
  }

  public Optional<CollectionInfo> find(CollectionName name) throws InterruptedException {
    return retry(it -> it.find(name));
  }

  /** Runs a command, and waits until a majority has its effect. */
  public void write(String database, BsonDocument command) throws InterruptedException {
    write(database, command, Set.of());
  }

  /** Does the same, and ignores errors that an earlier attempt of the command can cause. */
  public void write(String database, BsonDocument command, Set<Integer> ignored)
      throws InterruptedException {
    var _ =
        retry(_ -> {
          try {
            return send(database, command.clone().append("writeConcern", majority()));
          } catch (MongoCommandException e) {
            if (!ignored.contains(e.getCode())) {
              throw explained(command.getFirstKey(), e);
            }
            return acknowledged(e.getResponse());
          }
        });
  }

  /** Of the commands that define a collection, only an index build can quote a document. */
  private static MongoException explained(String command, MongoCommandException e) {
    return command.equals("createIndexes") || isTransient(e) || ErrorCodes.hasAdvice(e.getCode())
        ? e
        : new MongoException(
            e.getCode(),
            "MongoDB rejected the command %s with error %d: %s. Create the collection yourself, then use --missing"
                .formatted(command, e.getCode(), e.getErrorMessage()));
  }

  /** Builds indexes. The default commit quorum would wait for a member that is down. */
  public void buildIndexes(CollectionName name, List<BsonDocument> indexes)
      throws InterruptedException {
    BsonArray specifications = new BsonArray();
    for (BsonDocument index : indexes) {
      BsonDocument specification = index.clone();
      specification.keySet().removeAll(Set.of("ns", "v", "background"));
      // Otherwise the index would inherit the collection's collation.
      specification.putIfAbsent("collation", new BsonDocument("locale", new BsonString("simple")));
      specifications.add(specification);
    }
    write(
        name.database(),
        new BsonDocument("createIndexes", new BsonString(name.collection()))
            .append("indexes", specifications)
            .append("ignoreUnknownIndexOptions", BsonBoolean.TRUE)
            .append("commitQuorum", new BsonString("majority")));
    awaitSecondaries();
  }

  /** Sends a command once. An unmet write concern is an error. */
  public BsonDocument send(String database, BsonDocument command) {
    return acknowledged(
        catalog.client().getDatabase(database).runCommand(command, BsonDocument.class));
  }

  /**
   * Sends a command that writes documents once, in no particular order, and returns its errors.
   *
   * @param command {@code insert}, {@code update} or {@code delete}
   * @param items its documents or statements
   */
  public List<BsonDocument> writeAll(
      String command, CollectionName target, List<RawBsonDocument> items, boolean isValidated) {
    BsonDocument reply;
    try {
      reply = send(target.database(), encoded(command, target, items, isValidated));
    } catch (MongoCommandException e) {
      if (!keepsTimestamps || !e.getErrorMessage().contains(KEEP_TIMESTAMPS)) {
        throw e;
      }
      keepsTimestamps = false;
      return writeAll(command, target, items, isValidated);
    }
    List<BsonDocument> errors =
        reply.getArray("writeErrors", new BsonArray()).stream().map(BsonValue::asDocument).toList();
    for (BsonDocument error : errors) {
      if (isTransient(failure(error))) {
        throw failure(error);
      }
    }
    return errors;
  }

  /** The driver would decode documents that are nested in a command, and lose repeated fields. */
  private RawBsonDocument encoded(
      String command, CollectionName target, List<RawBsonDocument> items, boolean isValidated) {
    try (BasicOutputBuffer buffer = new BasicOutputBuffer();
        BsonBinaryWriter writer = new BsonBinaryWriter(buffer)) {
      writer.writeStartDocument();
      writer.writeString(command, target.collection());
      writer.writeBoolean("ordered", false);
      writer.writeBoolean("bypassDocumentValidation", !isValidated);
      if (keepsTimestamps && !command.equals("delete")) {
        writer.writeBoolean(KEEP_TIMESTAMPS, true);
      }
      writer.writeName("writeConcern");
      writer.pipe(new BsonDocumentReader(majority()));
      writer.writeStartArray(command.equals("insert") ? "documents" : command + "s");
      items.forEach(
          it -> writer.pipe(new BsonBinaryReader(new ByteBufferBsonInput(it.getByteBuffer()))));
      writer.writeEndArray();
      writer.writeEndDocument();
      return new RawBsonDocument(buffer.getInternalBuffer(), 0, buffer.getSize());
    }
  }

  private static BsonDocument acknowledged(BsonDocument reply) {
    if (reply.containsKey("writeConcernError")) {
      throw failure(reply.getDocument("writeConcernError"));
    }
    return reply;
  }

  /** An error in a reply, without its message, which can quote a document. */
  public static MongoException failure(BsonDocument error) {
    int code = error.getNumber("code").intValue();
    return new MongoException(code, FailureReason.of(error));
  }

  private static BsonDocument majority() {
    return writeConcern(new BsonString("majority"));
  }

  private static BsonDocument writeConcern(BsonValue members) {
    return new BsonDocument("w", members).append("wtimeout", new BsonInt32(WRITE_TIMEOUT_MILLIS));
  }

  /**
   * Waits until all available secondaries have the writes so far. A majority alone would let the
   * slowest one fall off the oplog. A router sends the no-op entry to every shard.
   */
  public void awaitSecondaries() throws InterruptedException {
    Poll deadline = Poll.of(Duration.ZERO, SECONDARY_TIMEOUT);
    while (!retry(_ -> secondariesAcknowledge(deadline))) {
      out.accept("Waiting for a secondary that is behind");
    }
  }

  private boolean secondariesAcknowledge(Poll deadline) {
    try {
      long members = Math.min(availableMembers(), maxAwaitedMembers);
      if (deadline.isOver()) {
        maxAwaitedMembers = members - 1;
        out.accept("Warning: a secondary makes no progress, so the restore no longer waits for it");
      } else if (members > 1) {
        var _ =
            send(
                "admin",
                BsonDocument.parse("{appendOplogNote: 1, data: {msg: 'setkeeper restore'}}")
                    .append("writeConcern", writeConcern(new BsonInt32((int) members))));
      }
    } catch (MongoException e) {
      if (e.getCode() == WRITE_CONCERN_TIMEOUT) {
        return false;
      }
      if (isTransient(e)) {
        throw e;
      }
      // The note fails rather than wait for a lock. The next batch makes up for it.
      if (e.getCode() == ErrorCodes.UNAUTHORIZED || e.getCode() == ErrorCodes.COMMAND_NOT_FOUND) {
        maxAwaitedMembers = 1;
        out.accept(
            "Warning: the restore waits only for a majority of the members: "
                + FailureReason.of(e));
      }
    }
    return true;
  }

  /** The primary and the secondaries that clients see; in a cluster, those of its smallest set. */
  private long availableMembers() {
    if (!catalog.isSharded() || maxAwaitedMembers == 1) {
      return catalog.client().getClusterDescription().getServerDescriptions().stream()
          .filter(it -> it.isPrimary() || it.isSecondary())
          .count();
    }
    return send("admin", BsonDocument.parse("{connPoolStats: 1}"))
        .getDocument("replicaSets", new BsonDocument())
        .values()
        .stream()
        .map(set -> set.asDocument().getArray("hosts", new BsonArray()))
        .mapToLong(hosts ->
            hosts.stream()
                .map(BsonValue::asDocument)
                .filter(it ->
                    BsonBoolean.TRUE.equals(it.get("ismaster"))
                        || BsonBoolean.TRUE.equals(it.get("secondary")))
                .count())
        .filter(members -> members > 0)
        .min()
        .orElse(1);
  }
}

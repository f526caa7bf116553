package io.setkeeper.repository.log;

import io.setkeeper.core.state.Sha256;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.log.OplogEvent.Delivery;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.log.OplogEvent.Origin;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.bson.BSONException;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.json.JsonParseException;

/**
 * The exchange between {@code backup log} and a backup process, over a forwarded port. The CLI
 * sends a line of JSON. The process answers with a line for each call of a {@link LogReceiver}, and
 * a last one with the outcome. Both can have different versions, so the names must not change.
 *
 * <p>The request has a token that is derived from the repository's password. So only somebody who
 * could decrypt the backups learns the names of collections, even if a proxy exposes the port.
 */
public final class LogProtocol {
  /** The port of the backup process, on its pod's loopback address. */
  public static final int PORT = 8428;

  /** The time between two signs of life of the process. */
  public static final Duration HEARTBEAT = Duration.ofSeconds(5);

  /** The failure for a request that the process does not know, or can't authenticate. */
  public static final String REFUSED =
      "the command does not have the pod's password for the repository";

  private static final String MESSAGE = "message";
  private static final String MINIMUM = "minimum";

  /** It replaces the minimum, so a process that can't find inserts refuses the request. */
  private static final String WITH_INSERTS = "minimumWithInserts";

  private LogProtocol() {}

  /** The line of a request. */
  public static String request(LogQuery query, String password) {
    return new BsonDocument("token", new BsonString(token(password)))
        .append("since", new BsonInt64(query.since().getEpochSecond()))
        .append(query.withInserts() ? WITH_INSERTS : MINIMUM, new BsonInt64(query.minimum()))
        .toJson();
  }

  /** The query of a request; empty unless it is valid, and has the token of this password. */
  public static Optional<LogQuery> query(String line, String password) {
    try {
      BsonDocument request = BsonDocument.parse(line);
      boolean withInserts = request.containsKey(WITH_INSERTS);
      return !password.isBlank()
              && MessageDigest.isEqual(bytes(token(password)), bytes(text(request, "token")))
          ? Optional.of(
              new LogQuery(
                  time(request, "since"),
                  Math.max(1, request.getNumber(withInserts ? WITH_INSERTS : MINIMUM).intValue()),
                  withInserts))
          : Optional.empty();
    } catch (JsonParseException | BSONException | IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  private static String token(String password) {
    return Sha256.of("setkeeper backup log:" + password.strip());
  }

  /** The writer of an answer. */
  public record Answer(Consumer<String> lines) implements LogReceiver {
    @Override
    public void restorable(Restorable period) {
      send(
          "restorable",
          new BsonDocument("from", new BsonInt64(period.from().getValue()))
              .append("to", new BsonInt64(period.to().getValue())));
    }

    @Override
    public void event(OplogEvent event) {
      send(
          "event",
          new BsonDocument("type", new BsonString(event.type().name()))
              .append("namespace", new BsonString(event.namespace()))
              .append("from", new BsonInt64(event.first().getValue()))
              .append("to", new BsonInt64(event.last().getValue()))
              .append("count", new BsonInt64(event.count()))
              .append("detail", new BsonString(event.detail()))
              .append("origin", new BsonString(event.origin().name()))
              .append("delivery", new BsonString(event.delivery().map(Delivery::name).orElse("")))
              .append(
                  "fields", new BsonArray(event.fields().stream().map(BsonString::new).toList())));
    }

    @Override
    public void searched(Instant from, Instant to) {
      send(
          "searched",
          new BsonDocument("from", new BsonInt64(from.getEpochSecond()))
              .append("to", new BsonInt64(to.getEpochSecond())));
    }

    @Override
    public void unreadable(String why) {
      send("unreadable", new BsonDocument("why", new BsonString(why)));
    }

    /** Says that the request is accepted, and that the process is still working on it. */
    public void heartbeat() {
      send("heartbeat", new BsonDocument());
    }

    public void done() {
      send("done", new BsonDocument());
    }

    public void failed(String why) {
      send("failed", new BsonDocument("why", new BsonString(why)));
    }

    private void send(String message, BsonDocument fields) {
      lines.accept(fields.append(MESSAGE, new BsonString(message)).toJson());
    }
  }

  /**
   * Passes a line of an answer to a receiver.
   *
   * @return whether more lines follow
   * @throws BackupFailure if the process reports a failure, or the line is invalid
   */
  public static boolean receive(String line, LogReceiver to) {
    try {
      BsonDocument it = BsonDocument.parse(line);
      switch (text(it, MESSAGE)) {
        case "restorable" ->
            to.restorable(new Restorable(timestamp(it, "from"), timestamp(it, "to")));
        case "event" ->
            to.event(
                new OplogEvent(
                    EventType.valueOf(text(it, "type")),
                    text(it, "namespace"),
                    timestamp(it, "from"),
                    timestamp(it, "to"),
                    it.getNumber("count").longValue(),
                    text(it, "detail"),
                    Origin.valueOf(text(it, "origin")),
                    Optional.of(it.getString("delivery", new BsonString("")).getValue())
                        .filter(name -> !name.isEmpty())
                        .map(Delivery::valueOf),
                    it.getArray("fields", new BsonArray()).stream()
                        .map(field -> field.asString().getValue())
                        .toList()));
        case "searched" -> to.searched(time(it, "from"), time(it, "to"));
        case "unreadable" -> to.unreadable(text(it, "why"));
        case "failed" -> throw new BackupFailure(text(it, "why"));
        default -> {}
      }
      return !text(it, MESSAGE).equals("done");
    } catch (JsonParseException | BSONException | IllegalArgumentException e) {
      throw new BackupFailure("its answer is incomplete, or is that of a newer version", e);
    }
  }

  /** Does the same for an answer that has only an outcome. */
  public static boolean receive(String line) {
    return receive(line, new Answer(_ -> {}));
  }

  private static BsonTimestamp timestamp(BsonDocument message, String field) {
    return new BsonTimestamp(message.getNumber(field).longValue());
  }

  private static Instant time(BsonDocument message, String field) {
    return Instant.ofEpochSecond(message.getNumber(field).longValue());
  }

  private static String text(BsonDocument message, String field) {
    return message.getString(field).getValue();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}

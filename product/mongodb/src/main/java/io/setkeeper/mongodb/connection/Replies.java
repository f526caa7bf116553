package io.setkeeper.mongodb.connection;

import com.mongodb.MongoException;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonBoolean;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonNumber;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;

/** The mapping from MongoDB's documents to core's values. */
public final class Replies {
  private Replies() {}

  /** A nested document; an empty one if it is missing. */
  public static BsonDocument section(BsonDocument reply, String field) {
    return document(reply, field).orElseGet(BsonDocument::new);
  }

  /**
   * The result of a request; empty if it fails, as a router's does while any shard is unavailable.
   */
  public static <T> Optional<T> answer(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (MongoException unanswered) {
      return Optional.empty();
    }
  }

  /**
   * The config in a document.
   *
   * @param newlyAdded the {@code _id}s that local.system.replset marks as such, because
   *     replSetGetConfig hides the mark
   */
  public static ReplicaSetConfig config(BsonDocument config, Set<Integer> newlyAdded) {
    return new ReplicaSetConfig(
        config.getString("_id").getValue(),
        new ConfigVersion(integer(config, "term", -1), integer(config, "version", 1)),
        documents(config, "members").map(m -> member(m, newlyAdded)).toList(),
        replicaSetId(config),
        document(config, "settings").map(Replies::failover).orElse(FailoverSettings.MONGODB));
  }

  private static FailoverSettings failover(BsonDocument settings) {
    FailoverSettings usual = FailoverSettings.MONGODB;
    return new FailoverSettings(
        Duration.ofMillis(
            integer(settings, "electionTimeoutMillis", usual.electionTimeout().toMillis())),
        Duration.ofMillis(
            integer(settings, "heartbeatIntervalMillis", usual.heartbeatInterval().toMillis())),
        Duration.ofSeconds(
            integer(settings, "heartbeatTimeoutSecs", usual.heartbeatTimeout().toSeconds())),
        Optional.of(integer(settings, "catchUpTimeoutMillis", -1))
            .filter(millis -> millis >= 0)
            .map(Duration::ofMillis));
  }

  static Optional<String> replicaSetId(BsonDocument config) {
    return document(config, "settings")
        .map(settings -> settings.get("replicaSetId"))
        .filter(BsonValue::isObjectId)
        .map(id -> id.asObjectId().getValue().toHexString());
  }

  /** The {@code _id}s of the members that a config marks as newlyAdded. */
  public static Set<Integer> newlyAdded(BsonDocument config) {
    return Set.copyOf(
        documents(config, "members")
            .filter(m -> flag(m, "newlyAdded"))
            .map(Replies::memberId)
            .toList());
  }

  private static Member member(BsonDocument member, Set<Integer> newlyAdded) {
    boolean arbiter = flag(member, "arbiterOnly");
    return new Member(
        memberId(member),
        HostPort.parse(member.getString("host").getValue()),
        (int) integer(member, "votes", 1),
        number(member, "priority").map(BsonNumber::doubleValue).orElse(arbiter ? 0.0 : 1.0),
        flag(member, "hidden"),
        // before 5.0, secondaryDelaySecs is slaveDelay
        integer(member, "secondaryDelaySecs", integer(member, "slaveDelay", 0)),
        arbiter,
        newlyAdded.contains(memberId(member)),
        tags(member),
        horizons(member));
  }

  public static Map<String, HostPort> horizons(BsonDocument member) {
    return member.getDocument("horizons", new BsonDocument()).entrySet().stream()
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, it -> HostPort.parse(it.getValue().asString().getValue())));
  }

  /** The state in which replSetGetStatus shows each member. */
  public static List<PeerView> peers(BsonDocument status) {
    return documents(status, "members")
        .map(m ->
            new PeerView(
                memberId(m),
                MemberState.of(m.getString("stateStr").getValue()),
                integer(m, "health", 0) == 1,
                document(m, "optime").map(Replies::opTime).orElse(OpTime.NONE),
                silence(status, m),
                since(status, m, "lastHeartbeatRecv")))
        .toList();
  }

  /**
   * The time since a member's last heartbeat. lastHeartbeat is when the last heartbeat to the
   * member ended, answered or not, so it is recent even for a dead member (recorded: failover 120).
   * For a member that is not healthy, the last heartbeat that it sent itself counts. If it never
   * sent one, the field has 1970, and the silence is as long.
   */
  private static Duration silence(BsonDocument status, BsonDocument member) {
    boolean healthy = integer(member, "health", 0) == 1;
    return since(status, member, healthy ? "lastHeartbeat" : "lastHeartbeatRecv");
  }

  /** The time since a moment in a member's status; zero if the status does not have it. */
  private static Duration since(BsonDocument status, BsonDocument member, String moment) {
    return member.get(moment) instanceof BsonDateTime last
            && status.get("date") instanceof BsonDateTime now
        ? Duration.ofMillis(Math.max(0, now.getValue() - last.getValue()))
        : Duration.ZERO;
  }

  /** The status of the member that answered. */
  static Optional<BsonDocument> self(BsonDocument status) {
    return documents(status, "members").filter(m -> flag(m, "self")).findFirst();
  }

  /** The {@code _id} of the member that answered. */
  public static Optional<Integer> selfId(BsonDocument status) {
    return self(status).map(Replies::memberId);
  }

  /** The {@code ts} and {@code t} of an optime, or of an entry in the oplog. */
  public static OpTime opTime(BsonDocument opTime) {
    BsonTimestamp ts = opTime.getTimestamp("ts", new BsonTimestamp(0));
    return new OpTime(
        integer(opTime, "t", -1),
        Integer.toUnsignedLong(ts.getTime()),
        Integer.toUnsignedLong(ts.getInc()));
  }

  private static Map<String, String> tags(BsonDocument member) {
    Map<String, String> tags = new HashMap<>();
    document(member, "tags")
        .ifPresent(t ->
            t.forEach((key, value) ->
                tags.put(key, value.isString() ? value.asString().getValue() : value.toString())));
    return tags;
  }

  public static int memberId(BsonDocument member) {
    return (int) integer(member, "_id", -1);
  }

  public static boolean flag(BsonDocument document, String field) {
    return document.getBoolean(field, BsonBoolean.FALSE).getValue();
  }

  public static long integer(BsonDocument document, String field, long otherwise) {
    return number(document, field).map(BsonNumber::longValue).orElse(otherwise);
  }

  public static Optional<String> text(BsonDocument document, String field) {
    return Optional.ofNullable(document.get(field))
        .filter(BsonValue::isString)
        .map(text -> text.asString().getValue());
  }

  public static Optional<BsonDocument> document(BsonDocument document, String field) {
    return Optional.ofNullable(document.get(field))
        .filter(BsonValue::isDocument)
        .map(BsonValue::asDocument);
  }

  private static Optional<BsonNumber> number(BsonDocument document, String field) {
    return Optional.ofNullable(document.get(field))
        .filter(BsonValue::isNumber)
        .map(BsonValue::asNumber);
  }

  public static Stream<BsonDocument> documents(BsonDocument document, String field) {
    return document.getArray(field).stream().map(BsonValue::asDocument);
  }
}

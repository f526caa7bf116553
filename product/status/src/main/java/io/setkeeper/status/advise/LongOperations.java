package io.setkeeper.status.advise;

import io.setkeeper.status.advise.RankedFinding.Rank;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The operations and transactions of one member that have run for long. It prints nothing of their
 * commands but the name. Pure.
 */
record LongOperations(ServerSample server) {
  private static final Duration LONG_OPERATION = Duration.ofSeconds(30);

  /** mongod aborts a transaction after a minute by default. */
  private static final Duration LONG_TRANSACTION = Duration.ofSeconds(10);

  List<RankedFinding> all() {
    List<JsonNode> transactions =
        server.operations().stream().filter(it -> isLong(open(it), LONG_TRANSACTION)).toList();
    Stream<JsonNode> operations =
        server.operations().stream()
            .filter(it -> isLong(running(it), LONG_OPERATION) && !it.has("transaction"))
            .filter(it -> transactions.isEmpty() || !waits(it));
    return Stream.concat(
            transactions.stream().map(this::transaction), operations.map(this::operation))
        .toList();
  }

  /** The name of a client in a sentence. */
  static String application(JsonNode name) {
    return name.isString() && !name.asString().isEmpty() ? name.toString() : "an unnamed client";
  }

  private RankedFinding transaction(JsonNode entry) {
    boolean isPrepared = entry.path("transaction").has("timePreparedMicros");
    long waiting =
        server.operations().stream().filter(it -> !it.equals(entry) && waits(it)).count();
    String kill =
        "db.adminCommand({killSessions: [{id: UUID(\"%s\"), uid: BinData(0, %s)}]})"
            .formatted(
                HexFormat.of()
                    .formatHex(
                        Base64.getDecoder()
                            .decode(entry.at("/lsid/id/$binary/base64").asString(""))),
                StringNode.valueOf(entry.at("/lsid/uid/$binary/base64").asString("")));
    boolean canKill = server.isPrimary() && !isPrepared;
    return (waiting > 0 || server.sustains(it -> it.conflicts() >= 1)
            ? Rank.BLOCKER
            : Rank.LONG_RUNNING)
        .of(
            (double) open(entry).toSeconds(),
            AdviceCode.TRANSACTION_LONG,
            "pod/" + server.pod(),
            "a transaction of %s has been open on %s for %s%s%s"
                .formatted(
                    client(entry),
                    server.pod(),
                    DurationText.rounded(open(entry)),
                    entry.path("active").asBoolean(false) ? "" : ", and is idle",
                    waiting > 0 ? "; operations that wait or retry: " + waiting : ""),
            isPrepared
                ? "It is prepared, so only its coordinator can finish it. Check that every shard has a primary"
                : "It blocks writes to its documents, and keeps old versions in the cache. Commit sooner in the application"
                    + (canKill ? ". This command aborts it" : ""),
            canKill ? List.of(server.commands().mongosh(kill)) : List.of());
  }

  private RankedFinding operation(JsonNode entry) {
    String name =
        entry.path("op").asString("").equals("command")
            ? entry.path("command").propertyNames().stream().findFirst().orElse("command")
            : entry.path("op").asString("").replace("query", "find");
    boolean blocks =
        !waits(entry)
            && entry.path("locks").valueStream().anyMatch(it -> it.asString("").matches("[WR]"))
            && server.operations().stream().anyMatch(LongOperations::waits);
    String remedy = "If it is not needed, stop it with this command";
    List<String> run = List.of();
    AdviceCommands commands = server.commands();
    if (name.equals("createIndexes")) {
      remedy = "This command shows the progress of the index build, and what it waits for";
      run = List.of(commands.setkeeper("status statefulset/" + commands.statefulSet()));
    } else if (server.isPrimary()) {
      String id = String.valueOf(entry.path("opid").asLong(0));
      String opid =
          commands.shard().isEmpty()
              ? id
              : StringNode.valueOf(commands.shard() + ":" + id).toString();
      run = List.of(commands.mongosh("db.killOp(%s)".formatted(opid)));
    } else {
      remedy = "If it is not needed, stop its client. Limit such reads with maxTimeMS";
    }
    return (blocks ? Rank.BLOCKER : Rank.LONG_RUNNING)
        .of(
            (double) running(entry).toSeconds(),
            AdviceCode.OPERATION_LONG,
            "pod/" + server.pod(),
            "%s on %s, of %s, has run on %s for %s%s"
                .formatted(
                    name,
                    entry.path("ns").asString(""),
                    client(entry),
                    server.pod(),
                    DurationText.rounded(running(entry)),
                    blocks ? ", and others wait for its lock" : waits(entry) ? ", and waits" : ""),
            remedy,
            run);
  }

  /** A write that conflicts with an open transaction retries until that has finished. */
  private static boolean waits(JsonNode entry) {
    return isLong(running(entry), Duration.ofMillis(500))
        && (entry.path("waitingForLock").asBoolean(false)
            || entry.path("writeConflicts").asLong(0) > 0
            || entry.path("prepareReadConflicts").asLong(0) > 0);
  }

  private static String client(JsonNode entry) {
    return application(entry.path("appName")) + " at " + entry.path("client").asString("?");
  }

  private static boolean isLong(Duration time, Duration threshold) {
    return time.compareTo(threshold) >= 0;
  }

  private static Duration open(JsonNode entry) {
    return Duration.of(entry.at("/transaction/timeOpenMicros").asLong(0), ChronoUnit.MICROS);
  }

  private static Duration running(JsonNode entry) {
    return Duration.of(entry.path("microsecs_running").asLong(0), ChronoUnit.MICROS);
  }
}

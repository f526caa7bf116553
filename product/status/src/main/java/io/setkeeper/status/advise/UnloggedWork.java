package io.setkeeper.status.advise;

import io.setkeeper.status.advise.RankedFinding.Rank;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What the counters of a set's members show, and their logs omit. Pure. */
record UnloggedWork(SetSample set) {
  /** Documents in each second. That is a few percent of a core. */
  private static final int MANY = 50_000;

  private static final int NOTICEABLE_SECONDS = 10;

  /** The level -1 leaves the profiler as it is. */
  private static final String LOG_MORE =
      "const {slowms} = db.adminCommand({profile: -1, slowms: 1});"
          + " try { sleep(20000) } finally { db.adminCommand({profile: -1, slowms}) }";

  /** The member whose queries examine the most, if they need little of it. */
  Optional<RankedFinding> scans() {
    return set.servers().stream()
        .filter(it -> !it.isRouter() && it.sustains(UnloggedWork::isScanning))
        // A query that takes this long will be logged.
        .filter(it ->
            it.operations().stream()
                .noneMatch(op -> op.has("planSummary") && op.path("secs_running").asLong(0) > 0))
        .max(Comparator.comparingDouble(it -> it.load().examined()))
        .map(UnloggedWork::finding);
  }

  /** A report may sum up many documents that its index selects, so that needs a higher ratio. */
  private static boolean isScanning(Load load) {
    int ratio = load.collectionScans() >= 1 ? 10 : 100;
    return load.examined() >= Math.max(MANY, ratio * load.results());
  }

  private static RankedFinding finding(ServerSample server) {
    Load load = server.load();
    // The command reaches a replica set's primary. Through a router, it would change the router.
    boolean isReached = server.isPrimary() && server.commands().shard().isEmpty();
    return Rank.UNLOGGED_SCANS.of(
        load.examined(),
        AdviceCode.SCANS_UNLOGGED,
        "pod/" + server.pod(),
        String.format(
            Locale.ROOT,
            "in each second, %s examines %,.0f documents to return %,.0f, with %,.0f collection scans",
            server.pod(),
            load.examined(),
            load.results(),
            load.collectionScans()),
        "Each query is too fast for the log. To find them, "
            + (isReached
                ? "log all that take over 1 ms for 20 seconds, and run advise again"
                : "run db.adminCommand({profile: -1, slowms: 1}) on that member, set slowms back after 20 seconds, and run advise again"),
        isReached ? List.of(server.commands().mongosh(LOG_MORE)) : List.of());
  }

  /** From 8.0, {@code slowms} applies to an operation's time without these waits. */
  Optional<String> waits() {
    return set.servers().stream()
        .filter(it -> !it.isRouter())
        .filter(it -> it.load().after().path("version").asString("").matches("([89]|\\d\\d)\\..*"))
        .max(Comparator.comparingDouble(it -> it.load().everQueued()))
        .map(it ->
            "the logs omit operations that only waited for locks, tickets or flow control"
                + (it.load().everQueued() < NOTICEABLE_SECONDS
                    ? ""
                    : ". On %s, such waits add up to %s since mongod started"
                        .formatted(
                            it.pod(),
                            AdviceText.time(Duration.ofSeconds((long) it.load().everQueued())))));
  }
}

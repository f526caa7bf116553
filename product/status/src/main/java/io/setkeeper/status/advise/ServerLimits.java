package io.setkeeper.status.advise;

import static io.setkeeper.status.advise.Load.ratio;

import io.setkeeper.core.state.SizeText;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.status.advise.RankedFinding.Rank;
import io.setkeeper.status.advise.query.SlowTotals.Measure;
import io.setkeeper.system.DurationText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resources of one server that are at their limit. The counters show what happens now, and the
 * slow operations in its log what has happened. A busy resource counts only if the server's own
 * work waits for it, so that other processes on the node cause no finding. Pure.
 */
record ServerLimits(ServerSample server, LoggedWaits logged) {
  private static final long GIB = 1L << 30;
  private static final double SATURATED = 0.8;
  private static final double SLOW_SYNC_SECONDS = 0.05;
  private static final double SLOW_PAGE_SECONDS = 0.02;
  private static final double SLOW_ACKNOWLEDGEMENT_SECONDS = 0.25;
  private static final double RECONNECTS_PER_SECOND = 30;

  /** The share of the cache that is read again each second. */
  private static final double FAST_TURNOVER = 0.05;

  /** An idle primary writes every 10 s, so a secondary can seem that far behind. */
  private static final Duration LAGGING = Duration.ofSeconds(15);

  private static final String IN_MANIFESTS =
      " in your manifests (docs/operate/scale.md#give-mongodb-more-memory-or-cpu)";

  List<RankedFinding> all() {
    return Stream.of(
            conflicts(),
            connections().or(this::reconnects),
            cacheMisses().or(this::eviction),
            disk(),
            replication().or(this::lag),
            throttling().or(this::cpu))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<RankedFinding> conflicts() {
    Load load = server.load();
    boolean isNow =
        server.isPrimary()
            && server.sustains(it -> it.conflicts() >= Math.max(10, it.writes() / 10));
    long conflicts = logged.conflicting().get(Measure.WRITE_CONFLICTS);
    if (!isNow && !(conflicts >= 100 && logged.explains(logged.conflicting().time(), 0.5))) {
      return Optional.empty();
    }
    String evidence =
        isNow
            ? text("has %.0f write conflicts/s, at %.0f writes/s", load.conflicts(), load.writes())
            : text("had %,d write conflicts in its slow operations", conflicts);
    return finding(
        Rank.CONFLICTS,
        load.conflicts(),
        AdviceCode.LIMIT_WRITE_CONFLICTS,
        evidence + logged.contended().map(", mostly in "::concat).orElse(""),
        "Clients change the same documents at once. Spread a counter over several documents, combine updates in the application, and keep transactions short. Neither more members nor more CPU will help",
        List.of());
  }

  private Optional<RankedFinding> connections() {
    Load load = server.load();
    double used = ratio((double) load.connections(), (double) load.maxConnections());
    if (used < SATURATED && load.rejectedConnections() == 0 && !server.refusesClients()) {
      return Optional.empty();
    }
    String clients =
        server.clients().stream()
            .map(it -> it.path("count") + " of " + LongOperations.application(it.path("_id")))
            .collect(Collectors.joining(", "));
    return finding(
        Rank.CONNECTIONS,
        used,
        AdviceCode.LIMIT_CONNECTIONS,
        used == 0
            ? "has no connections left, and refuses new clients"
            : text("uses %,d of its %,d connections", load.connections(), load.maxConnections())
                + (clients.isEmpty() ? "" : ": " + clients),
        "Lower the clients' maxPoolSize, or restart the client that leaks connections. Otherwise raise --maxConns or the limit of open files. "
            + (server.isRouter()
                ? "More routers won't help, because a driver connects to each"
                : "More members won't help, because every client connects to the primary"),
        List.of());
  }

  private Optional<RankedFinding> reconnects() {
    double rate = server.load().newConnections();
    return server.sustains(it -> it.newConnections() >= RECONNECTS_PER_SECOND)
        ? finding(
            Rank.CONNECTIONS,
            0,
            AdviceCode.LIMIT_CONNECTIONS,
            text("accepts %.0f new connections/s, each with its own handshake", rate),
            "Create one MongoClient for each process and reuse it, and check its maxIdleTimeMS. More members won't help",
            List.of())
        : Optional.empty();
  }

  /** A cache that has never been full reads pages only because it is warming up. */
  private Optional<RankedFinding> cacheMisses() {
    Load load = server.load();
    long cache = load.cacheBytes();
    boolean isReading =
        server.sustains(it ->
            it.bytesRead()
                >= (double) cache * (it.awaitingPages() >= 0.25 ? 0.002 : FAST_TURNOVER));
    double turnover = ratio((double) bytesRead(), (double) (cache * logged.period().toSeconds()));
    boolean wasBefore =
        bytesRead() >= 2 * cache && (turnover >= FAST_TURNOVER || logged.explains(reading(), 0.2));
    boolean isNow = isReading && (load.cacheUsed() >= 0.7 || load.bytesEverRead() >= 2 * cache);
    if (cache == 0 || !(isNow || wasBefore)) {
      return Optional.empty();
    }
    return cache(
        Rank.CACHE_MISSES,
        isNow
            ? "reads %s/s into it".formatted(SizeText.of((long) load.bytesRead()))
            : "its slow operations read %s into it".formatted(SizeText.of(bytesRead())));
  }

  private Optional<RankedFinding> eviction() {
    Load load = server.load();
    return server.sustains(it -> it.awaitingEviction() >= 0.25)
        ? cache(
            Rank.EVICTION,
            text(
                "%.0f%% of it is dirty; on average, %.1f operations wait for eviction",
                100 * load.cacheDirty(), load.awaitingEviction()))
        : Optional.empty();
  }

  /** By default, the cache is half of the memory limit less 1 GiB. The proposal doubles it. */
  private Optional<RankedFinding> cache(Rank rank, String evidence) {
    long cache = server.load().cacheBytes();
    long limit = (long) resource("limits", "memory");
    long gibibytes = Math.ceilDiv(Math.max(4 * cache + GIB, limit), GIB);
    String memory = gibibytes + "Gi";
    // No node has all its memory left for one pod, which would stay Pending.
    boolean fits =
        1024.0 * (double) gibibytes < 0.9 * server.host().path("memSizeMB").asDouble(1e12);
    String resources = "--requests=memory=%1$s --limits=memory=%1$s".formatted(memory);
    boolean isFixed = server.hasFixedCache() || server.commands().isSandbox();
    String change =
        isFixed
            ? text(
                "Set --wiredTigerCacheSizeGB to %.1f in your manifests, with %s of memory (docs/operate/scale.md#change-mongods-options)",
                2.0 * (double) cache / (double) GIB, memory)
            : "Double the cache with %s of memory, also".formatted(memory) + IN_MANIFESTS;
    return finding(
        rank,
        server.load().bytesRead(),
        AdviceCode.LIMIT_CACHE,
        "has a cache of %s, and %s".formatted(SizeText.of(cache), evidence),
        (fits ? "" : "Move to nodes with more memory first. ")
            + change
            + ". More members won't help, because each holds all the data",
        isFixed || !fits ? List.of() : server.commands().resources(resources));
  }

  private Optional<RankedFinding> disk() {
    Load load = server.load();
    String evidence;
    if (server.sustains(it -> it.secondsPerSync() >= SLOW_SYNC_SECONDS && it.syncing() >= 0.5)) {
      evidence =
          text(
              "takes %.0f ms for each journal sync, and syncs %.0f%% of the time",
              1000 * load.secondsPerSync(), Math.min(100, 100 * load.syncing()));
    } else if (server.sustains(
        it -> it.secondsPerPage() >= SLOW_PAGE_SECONDS && it.awaitingPages() >= 0.5)) {
      evidence = text("takes %.0f ms to read a page from its disk", 1000 * load.secondsPerPage());
    } else if (logged.explains(reading(), 0.5)
        && bytesRead() < reading().toSeconds() * (10L << 20)) {
      evidence =
          "waited %s in its slow operations to read %s from its disk"
              .formatted(DurationText.rounded(reading()), SizeText.of(bytesRead()));
    } else {
      return Optional.empty();
    }
    AdviceCommands commands = server.commands();
    return finding(
        Rank.DISK,
        load.syncing() + load.awaitingPages(),
        AdviceCode.LIMIT_DISK,
        evidence,
        "Raise the volumes' IOPS and throughput, or move to faster ones (docs/operate/storage.md#move-to-new-volumes). More members won't help, because each writes everything",
        commands.isSandbox()
            ? List.of()
            : List.of(
                commands.setkeeper(
                    "resize statefulset/%s --new-volumes --storage-class \"${FASTER_CLASS:?}\""
                        .formatted(commands.statefulSet()))));
  }

  private Optional<RankedFinding> replication() {
    Load load = server.load();
    Duration waited = logged.awaitingSecondaries();
    String evidence;
    if (server.sustains(it -> it.awaitingFlowControl() >= 0.25)) {
      evidence = "delays writes by flow control, because a majority lags";
    } else if (server.sustains(
        it -> it.secondsPerAcknowledgement() >= SLOW_ACKNOWLEDGEMENT_SECONDS)) {
      evidence =
          text(
              "waits %.0f ms for the secondaries to acknowledge a write",
              1000 * load.secondsPerAcknowledgement());
    } else if (logged.explains(waited, 0.5)) {
      evidence =
          "waited %s in its slow writes for write concern and flow control"
              .formatted(DurationText.rounded(waited));
    } else {
      return Optional.empty();
    }
    return secondaries(waited.toSeconds(), evidence);
  }

  private Optional<RankedFinding> lag() {
    return server.lag().compareTo(LAGGING) >= 0
        ? secondaries(
            Integer.MAX_VALUE + server.lag().toSeconds(),
            "is %s behind the primary".formatted(DurationText.rounded(server.lag())))
        : Optional.empty();
  }

  private Optional<RankedFinding> secondaries(long weight, String evidence) {
    AdviceCommands commands = server.commands();
    return finding(
        Rank.REPLICATION,
        (double) weight,
        AdviceCode.LIMIT_REPLICATION,
        evidence,
        "Give the secondaries the primary's CPU and disks, check their network, or slow down bulk writes. More members won't help, because each applies every write. Look for a member that is locked, stalled or down",
        List.of(commands.setkeeper("status statefulset/" + commands.statefulSet())));
  }

  /**
   * Neither mongod nor the API server reports throttling, but the kernel throttles a container that
   * uses its whole quota. A use far above the limit shows that nothing enforces it.
   */
  private Optional<RankedFinding> throttling() {
    double limit = resource("limits", "cpu");
    double used = usedCores(limit);
    if (limit == 0 || limit >= nodeCores() || used < SATURATED * limit || used > 1.25 * limit) {
      return Optional.empty();
    }
    long millis = Math.round(1000 * limit);
    String resources = "--requests=cpu=%dm --limits=cpu=%dm".formatted(millis, 2 * millis);
    return finding(
        Rank.THROTTLING,
        used,
        AdviceCode.LIMIT_CPU_THROTTLED,
        text("uses %.2f cores at a CPU limit of %.2f, so the kernel throttles it", used, limit),
        "Double the CPU limit or remove it, also" + IN_MANIFESTS + ". " + moreMembers(),
        server.commands().resources(resources));
  }

  private Optional<RankedFinding> cpu() {
    double cores =
        Math.min(nodeCores(), server.host().path("numCoresAvailableToProcess").asDouble(1e6));
    double used = usedCores(cores);
    boolean isStarved =
        server.sustains(
            it -> it.nodePressure() >= 0.5 && it.cores() >= cores / 4 && it.working() >= cores);
    if (cores <= 0 || (used < SATURATED * cores && !isStarved)) {
      return Optional.empty();
    }
    used = Math.max(used, server.load().cores());
    double request = resource("requests", "cpu");
    long wanted = (long) Math.ceil(1.5 * used);
    boolean fits = wanted > request && (double) wanted < cores && resource("limits", "cpu") == 0;
    String resources = "--requests=cpu=" + wanted;
    return finding(
        Rank.CPU,
        used,
        AdviceCode.LIMIT_CPU,
        text("uses %.1f of %.0f cores", used, cores)
            + (isStarved
                ? text(", and %.0f operations compete for them", server.load().working())
                : ""),
        (fits ? "Reserve more CPU, also" : "Use nodes with more cores, and raise the CPU request")
            + IN_MANIFESTS
            + ". "
            + moreMembers(),
        fits ? server.commands().resources(resources) : List.of());
  }

  /** The cores in use now if they saturate these; otherwise those of the logged operations. */
  private double usedCores(double available) {
    return server.sustains(it -> it.cores() >= SATURATED * available)
        ? server.load().cores()
        : ratio(
            (double) logged.all().time(Measure.CPU_MICROS).toMillis(),
            (double) logged.period().toMillis());
  }

  private String moreMembers() {
    if (server.isRouter()) {
      return "More routers help too";
    }
    return server.load().reading() > server.load().writing()
        ? "More members help only with reads that may go to a secondary"
        : "More members won't help, because each applies every write; more shards would";
  }

  private long bytesRead() {
    return logged.all().get(Measure.BYTES_READ);
  }

  private Duration reading() {
    return logged.all().time(Measure.READ_MICROS);
  }

  private double nodeCores() {
    return server.host().path("numCores").asDouble(0);
  }

  private double resource(String kind, String name) {
    return Quantity.exact(server.resources().path(kind).path(name).asString(""))
        .map(BigDecimal::doubleValue)
        .orElse(0.0);
  }

  private Optional<RankedFinding> finding(
      Rank rank, double weight, AdviceCode code, String cause, String remedy, List<String> run) {
    return Optional.of(
        rank.of(weight, code, "pod/" + server.pod(), server.pod() + " " + cause, remedy, run));
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  private static String text(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }
}

package io.setkeeper.manifests.template;

import io.setkeeper.core.state.MongoVersion;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The options with which newer releases of mongod refuse to start. Each was tried with MongoDB 8.0.
 */
public final class RemovedOptions {
  private static final String MMAP = "it belonged to the MMAPv1 storage engine";
  private static final String HTTP = "it belonged to the HTTP interface";
  private static final String JOURNAL = "journaling is always enabled";
  private static final String INDEX = "index builds resume by themselves";
  private static final String MASTER = "it belonged to master/slave replication";
  private static final String MONITORING = "it belonged to free monitoring";

  /**
   * A removed option.
   *
   * @param since the first release that refuses it
   * @param values the values that are refused; empty if all are
   * @param why why nobody needs it any more
   */
  public record Removed(MongoVersion since, Set<String> values, String why) {
    /** The release and the reason, in one sentence. */
    public String reason() {
      return "MongoDB %s refuses it: %s".formatted(since, why);
    }
  }

  private static final Map<String, Removed> FLAGS =
      Map.ofEntries(
          entry("--smallfiles", 4, 2, MMAP),
          entry("--noprealloc", 4, 2, MMAP),
          entry("--nssize", 4, 2, MMAP),
          entry("--quota", 4, 2, MMAP),
          entry("--quotaFiles", 4, 2, MMAP),
          entry("--journalOptions", 4, 2, MMAP),
          entry("--durOptions", 4, 2, MMAP),
          entry("--repairpath", 4, 2, MMAP),
          entry("--replIndexPrefetch", 4, 2, MMAP),
          entry("--pretouch", 4, 2, MMAP),
          value("--storageEngine", 4, 2, "mmapv1", "WiredTiger is the storage engine now"),
          entry("--httpinterface", 3, 6, HTTP),
          entry("--nohttpinterface", 3, 6, HTTP),
          entry("--rest", 3, 6, HTTP),
          entry("--jsonp", 3, 6, HTTP),
          entry("--diaglog", 3, 6, "mongoreplay and the profiler replaced it"),
          entry("--journal", 6, 1, JOURNAL),
          entry("--nojournal", 6, 1, JOURNAL),
          entry("--dur", 6, 1, JOURNAL),
          entry("--nodur", 6, 1, JOURNAL),
          entry("--noIndexBuildRetry", 4, 4, INDEX),
          entry("--master", 4, 0, MASTER),
          entry("--slave", 4, 0, MASTER),
          entry("--source", 4, 0, MASTER),
          entry("--slavedelay", 4, 0, MASTER),
          entry("--autoresync", 4, 0, MASTER),
          entry("--fastsync", 4, 0, MASTER),
          entry("--serviceExecutor", 5, 0, "mongod chooses how it serves connections"),
          value("--enableMajorityReadConcern", 5, 0, "false", "it is always on"),
          value("--timeStampFormat", 4, 4, "ctime", "the log has ISO 8601 times"),
          entry("--enableFreeMonitoring", 7, 0, MONITORING),
          entry("--freeMonitoringTag", 7, 0, MONITORING),
          entry("--moveParanoia", 5, 0, "chunks that move leave no files any more"),
          entry("--noMoveParanoia", 5, 0, "chunks that move leave no files any more"));

  /** The names for {@code --setParameter}. */
  private static final Map<String, Removed> PARAMETERS =
      Map.ofEntries(
          entry("failIndexKeyTooLong", 4, 4, "index keys have no limit of length any more"),
          entry("textSearchEnabled", 3, 0, "text search is always on"),
          entry("newCollectionsUsePowerOf2Sizes", 4, 2, MMAP),
          entry(
              "internalQueryExecMaxBlockingSortBytes",
              4,
              4,
              "internalQueryMaxBlockingSortMemoryUsageBytes replaced it"),
          entry(
              "targetSnapshotHistoryWindowInSeconds",
              5,
              0,
              "minSnapshotHistoryWindowInSeconds replaced it"));

  private RemovedOptions() {}

  private static Map.Entry<String, Removed> entry(String name, int major, int minor, String why) {
    return Map.entry(name, new Removed(new MongoVersion(major, minor), Set.of(), why));
  }

  private static Map.Entry<String, Removed> value(
      String name, int major, int minor, String value, String why) {
    return Map.entry(name, new Removed(new MongoVersion(major, minor), Set.of(value), why));
  }

  /**
   * The entry for an option that some release refuses.
   *
   * @param flag its name on the command line
   */
  public static Optional<Removed> of(String flag, String value) {
    Removed removed =
        flag.equals("--setParameter")
            ? PARAMETERS.get(value.replaceFirst("(?s)=.*$", ""))
            : FLAGS.get(flag);
    return Optional.ofNullable(removed)
        .filter(r -> r.values().isEmpty() || r.values().contains(value));
  }

  /** Whether a release refuses the option. An unknown release counts as the newest. */
  public static boolean isRefused(MongodOption option, Optional<MongoVersion> by) {
    return of(option.flag(), option.value())
        .filter(r -> by.map(v -> v.compareTo(r.since()) >= 0).orElse(true))
        .isPresent();
  }
}

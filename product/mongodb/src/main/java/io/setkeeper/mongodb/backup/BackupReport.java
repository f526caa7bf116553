package io.setkeeper.mongodb.backup;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonInvalidOperationException;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.json.JsonParseException;

/**
 * The state of a replica set's backups, as the process that makes them reports it.
 *
 * <p>The process sends it to the sidecar of its pod, which writes it on the pod. The process of
 * another pod may have made the backups before, so the newest report counts.
 *
 * @param at when it was reported
 * @param windows the seconds that can be restored, in order
 * @param copied the time of the newest base backup
 * @param restoreTest the last restore test
 * @param trouble what keeps the next base backup from being made; empty if nothing does
 * @param earlier the earlier replica sets that can be restored, in order. A sidecar that does not
 *     know this field drops it.
 * @param snapshotFault why the last base backup could not be taken from a VolumeSnapshot; empty if
 *     it could, or if none is wanted
 * @param period the time of which every second is kept; empty if the process or its sidecar does
 *     not say it
 * @param progress how far the present base backup has come
 * @param topology that of the sharded cluster, if the set is its config servers
 * @param maintenanceFaults why old backups can't be deleted, or the list of shards can't be saved
 * @param recovery empty without a restorable base backup of a known size
 * @param integrity empty for a shard, whose config servers check the shared repository
 * @param second empty without a second repository
 * @param loss empty if there is none, or if it is acknowledged
 * @param seen when the repository was last seen to have these backups; empty if it is not known
 * @param isRestoreTestDisabled whether the user has turned the test off; there is no result then
 * @param unclear the seconds that can be restored only with the ID of a replica set
 * @param heldRetentions the shorter retentions that nobody has acknowledged
 * @param isUnreachable whether the last attempt to find the repository has failed
 */
@RecordBuilder
public record BackupReport(
    Instant at,
    List<Window> windows,
    Optional<Instant> copied,
    Optional<RestoreTestResult> restoreTest,
    String trouble,
    List<EarlierSet> earlier,
    String snapshotFault,
    Optional<Duration> period,
    BaseBackupProgress progress,
    Optional<Topology> topology,
    List<String> maintenanceFaults,
    Optional<RecoveryTime> recovery,
    Optional<Integrity> integrity,
    Optional<SecondReport> second,
    Optional<BackupLoss> loss,
    Optional<Instant> seen,
    boolean isRestoreTestDisabled,
    List<UnclearTime> unclear,
    List<HeldRetention> heldRetentions,
    boolean isUnreachable)
    implements BackupReportBuilder.With {
  /** The most windows, and the most earlier sets, in a report: an annotation can't be large. */
  public static final int MOST = 50;

  /** The path at which the sidecar takes reports. */
  public static final String PATH = "/backup";

  /** The prefix of a {@link #trouble} that only delays a base backup. */
  public static final String POSTPONED = "the backup was postponed, because ";

  /** The trouble of a set in which no member can be copied. The reader knows the remedy. */
  public static final String NO_SPARE_MEMBER =
      "a base backup needs a healthy secondary that the replica set does not need for its majority";

  /** What is known before any process has reported. */
  public static final BackupReport NONE =
      new BackupReport(Instant.EPOCH, List.of(), Optional.empty(), Optional.empty(), "");

  /** Keeps the last {@link #MOST} of each list. */
  public BackupReport {
    windows = last(windows);
    earlier = last(earlier);
    unclear = last(unclear);
    heldRetentions = List.copyOf(heldRetentions);
    maintenanceFaults = List.copyOf(maintenanceFaults);
  }

  /** The report on a StatefulSet that has had only one replica set. */
  public BackupReport(
      Instant at,
      List<Window> windows,
      Optional<Instant> copied,
      Optional<RestoreTestResult> restoreTest,
      String trouble) {
    this(
        at,
        windows,
        copied,
        restoreTest,
        trouble,
        List.of(),
        "",
        Optional.empty(),
        BaseBackupProgress.NONE,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        List.of(),
        List.of(),
        false);
  }

  static <T> List<T> last(List<T> all) {
    return List.copyOf(all.subList(Math.max(0, all.size() - MOST), all.size()));
  }

  /**
   * Whether the windows decide if a second can be restored. Without any, the repository may be
   * unread. With as many as fit, it may have older ones.
   */
  public boolean decides(long second) {
    return !windows.isEmpty() && (windows.size() < MOST || second >= windows.getFirst().from());
  }

  /** The seconds that a restore finds in either repository. */
  public List<Window> windowsOfBoth() {
    return second.isEmpty()
        ? windows
        : last(
            Window.merged(
                Stream.concat(
                        windows.stream(), second.stream().flatMap(it -> it.windows().stream()))
                    .toList()));
  }

  /** The latest seconds that can be restored. */
  public Optional<Window> window() {
    return windows.isEmpty() ? Optional.empty() : Optional.of(windows.getLast());
  }

  /**
   * Whether the latest window has the whole period. What is missing before it was not to be kept,
   * so it is no gap.
   */
  public boolean hasWholePeriod(Instant now) {
    return period
        .flatMap(kept -> window().filter(it -> it.from() <= now.minus(kept).getEpochSecond()))
        .isPresent();
  }

  /** Whether no process has reported yet. */
  public boolean isNone() {
    return equals(NONE);
  }

  /** The newest of several reports; {@link #NONE} if there is none that can be read. */
  public static BackupReport newest(Stream<String> texts) {
    return texts
        .flatMap(text -> parse(text).stream())
        .max(Comparator.comparing(BackupReport::at))
        .orElse(NONE);
  }

  /** Reads a report; empty if the text is none. */
  public static Optional<BackupReport> parse(String text) {
    try {
      BsonDocument json = BsonDocument.parse(text);
      return Optional.of(
          new BackupReport(
              time(json, "at"),
              readWindows(json, "windows"),
              json.containsKey("copied") ? Optional.of(time(json, "copied")) : Optional.empty(),
              part(json, "proof")
                  .map(p ->
                      new RestoreTestResult(
                          time(p, "ended"),
                          Duration.ofSeconds(number(p, "seconds")),
                          p.getString("fault").getValue())),
              json.getString("trouble").getValue(),
              parts(json, "earlier")
                  .map(set -> new EarlierSet(set.getString("id").getValue(), readWindow(set)))
                  .toList(),
              json.getString("snapshotFault", new BsonString("")).getValue(),
              json.containsKey("period")
                  ? Optional.of(Duration.ofSeconds(number(json, "period")))
                  : Optional.empty(),
              part(json, "progress").map(BaseBackupProgress::read).orElse(BaseBackupProgress.NONE),
              part(json, "topology").map(Topology::read),
              json.getArray("maintenanceFaults", new BsonArray()).stream()
                  .map(it -> it.asString().getValue())
                  .toList(),
              part(json, "recovery").map(RecoveryTime::read),
              part(json, "integrity").map(Integrity::read),
              part(json, "second").map(SecondReport::read),
              part(json, "loss").map(BackupLoss::read),
              json.containsKey("seen") ? Optional.of(time(json, "seen")) : Optional.empty(),
              json.getBoolean("proofDisabled", BsonBoolean.FALSE).getValue(),
              parts(json, "unclear").map(UnclearTime::read).toList(),
              parts(json, "heldRetentions").map(HeldRetention::read).toList(),
              json.getBoolean("unreachable", BsonBoolean.FALSE).getValue()));
    } catch (JsonParseException | BsonInvalidOperationException | DateTimeException none) {
      return Optional.empty();
    }
  }

  static List<Window> readWindows(BsonDocument json, String field) {
    return json.getArray(field).stream().map(it -> readWindow(it.asDocument())).toList();
  }

  static BsonArray array(List<Window> all) {
    return new BsonArray(all.stream().map(BackupReport::document).toList());
  }

  static Window readWindow(BsonDocument json) {
    return new Window(number(json, "from"), number(json, "to"));
  }

  static Optional<BsonDocument> part(BsonDocument json, String field) {
    return json.containsKey(field) ? Optional.of(json.getDocument(field)) : Optional.empty();
  }

  private static Stream<BsonDocument> parts(BsonDocument json, String field) {
    return json.getArray(field, new BsonArray()).stream().map(BsonValue::asDocument);
  }

  private static long number(BsonDocument json, String field) {
    return json.getNumber(field).longValue();
  }

  static Instant time(BsonDocument json, String field) {
    return Instant.ofEpochSecond(number(json, field));
  }

  /** The report as JSON. Times are seconds since 1970. */
  public String json() {
    BsonDocument json = new BsonDocument("at", seconds(at)).append("windows", array(windows));
    copied.ifPresent(time -> json.append("copied", seconds(time)));
    restoreTest.ifPresent(p ->
        json.append(
            "proof",
            new BsonDocument("ended", seconds(p.ended()))
                .append("seconds", new BsonInt64(p.took().toSeconds()))
                .append("fault", new BsonString(p.fault()))));
    if (isRestoreTestDisabled) {
      json.append("proofDisabled", BsonBoolean.TRUE);
    }
    if (isUnreachable) {
      json.append("unreachable", BsonBoolean.TRUE);
    }
    if (!earlier.isEmpty()) {
      BsonArray sets = new BsonArray();
      earlier.forEach(
          set -> sets.add(document(set.seconds()).append("id", new BsonString(set.id()))));
      json.append("earlier", sets);
    }
    if (!unclear.isEmpty()) {
      json.append("unclear", new BsonArray(unclear.stream().map(UnclearTime::document).toList()));
    }
    if (!heldRetentions.isEmpty()) {
      json.append(
          "heldRetentions",
          new BsonArray(heldRetentions.stream().map(HeldRetention::document).toList()));
    }
    if (!snapshotFault.isEmpty()) {
      json.append("snapshotFault", new BsonString(snapshotFault));
    }
    if (!progress.equals(BaseBackupProgress.NONE)) {
      json.append("progress", progress.document());
    }
    if (!maintenanceFaults.isEmpty()) {
      json.append(
          "maintenanceFaults",
          new BsonArray(maintenanceFaults.stream().map(BsonString::new).toList()));
    }
    recovery.ifPresent(it -> json.append("recovery", it.document()));
    second.ifPresent(it -> json.append("second", it.document()));
    loss.ifPresent(it -> json.append("loss", it.document()));
    seen.ifPresent(time -> json.append("seen", seconds(time)));
    integrity.ifPresent(it -> json.append("integrity", it.document()));
    topology.ifPresent(it -> json.append("topology", it.document()));
    period.ifPresent(kept -> json.append("period", new BsonInt64(kept.toSeconds())));
    return json.append("trouble", new BsonString(trouble)).toJson();
  }

  static BsonDocument document(Window window) {
    return new BsonDocument("from", new BsonInt64(window.from()))
        .append("to", new BsonInt64(window.to()));
  }

  private static BsonInt64 seconds(Instant time) {
    return new BsonInt64(time.getEpochSecond());
  }
}

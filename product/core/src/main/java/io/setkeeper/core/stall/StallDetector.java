package io.setkeeper.core.stall;

import io.setkeeper.core.stall.MemberCondition.Kind;
import io.setkeeper.core.stall.ProgressSample.Activity;
import io.setkeeper.core.stall.ProgressSample.Answered;
import io.setkeeper.core.stall.ProgressSample.Device;
import io.setkeeper.core.stall.ProgressSample.Io;
import io.setkeeper.core.stall.ProgressSample.Space;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The detector of one mongod's {@link MemberCondition}, from a series of samples. Heartbeats and
 * {@code hello} never touch the disk, so it reads WiredTiger's counters instead. It writes nothing:
 * an idle primary writes a no-op every 10 seconds, which every member must make durable.
 *
 * <p>A disk has stalled if no journal sync completes for the {@link StallTimeout}, and in all that
 * time mongod itself reports that it waits for the file system:
 *
 * <pre>
 *   calls are in progress, and none returns          a frozen file system, a lost network mount
 *   an fsync is in progress, and the journal grew    a block device that hangs behind the page cache
 * </pre>
 *
 * <p>So these are no stall:
 *
 * <ul>
 *   <li><b>Overload.</b> Operations that wait for locks, tickets, the cache or the processor don't
 *       wait for the file system, and the journal is still synced.
 *   <li><b>A saturated disk.</b> While a journal sync waits behind the fsync of a checkpoint,
 *       mongod's counters stand still exactly as in a stall (measured). Only the kernel's counters
 *       of the {@link VolumeDevice} move. So there is no stall while that device has written 512
 *       KiB, or another fsync has returned, within the timeout. A disk that stops does neither, so
 *       this does not delay its stall. A sync that takes five minutes is a stall in any case.
 *   <li><b>A long checkpoint.</b> A journal sync may wait behind the checkpoint's data. The timeout
 *       grows by the time that a slow disk needs for that data.
 *   <li><b>An index build.</b> Its temporary files are not counted, so it adds a fixed time.
 *   <li><b>A lock.</b> Snapshot tools freeze the file system after {@code fsyncLock}. No stall is
 *       declared before mongod has said that it is not locked.
 *   <li><b>Startup recovery, an initial sync, a rollback.</b> mongod does not listen during the
 *       first, and is neither PRIMARY nor SECONDARY during the others.
 *   <li><b>A pause of the sidecar.</b> The counters show what mongod did meanwhile.
 * </ul>
 *
 * <p>Not thread-safe.
 */
public final class StallDetector {
  /** The time between two samples. */
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  /** How long a mongod must be silent to count as hung. MongoDB has failed over long before. */
  public static final Duration HUNG_AFTER = Duration.ofSeconds(30);

  private static final Duration INTERVAL_WHILE_WAITING = Duration.ofMillis(250);

  /** Longer than the 15 s for which mongod rejects commands after SIGTERM. */
  private static final Duration QUIESCING = Duration.ofSeconds(20);

  /** Longer than the pause between two no-ops. Only a lock keeps an idle member from syncing. */
  private static final Duration QUIET = Duration.ofSeconds(12);

  private static final long SLOW_BYTES_PER_SECOND = 10L << 20;
  private static final Duration LONGEST_CHECKPOINT = Duration.ofMinutes(2);
  private static final Duration INDEX_BUILD = Duration.ofMinutes(1);
  private static final long FULL_BELOW_BYTES = 16L << 20;

  /** Less than the time after which maintenance expands a full volume a second time. */
  private static final Duration FULL_LASTS = Duration.ofMinutes(30);

  /** A mongod at its limit has a free connection whenever a client leaves. */
  private static final Duration REFUSAL_LASTS = Duration.ofSeconds(10);

  private static final Duration WINDOW = Duration.ofSeconds(15);
  private static final Duration SLOW_SYNC = Duration.ofMillis(100);
  private static final Duration SLOW_AFTER = Duration.ofMinutes(1);

  /** A disk that does more than one of these is busy, and would be under any other primary. */
  private static final long BUSY_CALLS_PER_SECOND = 200;

  private static final long BUSY_BYTES_PER_SECOND = 1L << 20;

  /** Less than the 100 IOPS of the smallest cloud volumes. */
  private static final long BUSY_REQUESTS_PER_SECOND = 80;

  /** A third of what such a volume writes in the default timeout, in its smallest blocks. */
  private static final long PROGRESS_BYTES = 512L << 10;

  private static final Duration LONGEST_SYNC = Duration.ofMinutes(5);

  /** Longer than the pause between two checkpoints. */
  private static final Duration SATURATION_LASTS = Duration.ofMinutes(2);

  private record Reading(Io io, Map<String, Device> devices, Instant at) {}

  /** The conditions that apply. Their order is that of their kinds. */
  private final Map<Kind, MemberCondition> conditions = new EnumMap<>(Kind.class);

  private Optional<Reading> last = Optional.empty();
  private Optional<Reading> lastSync = Optional.empty();
  private Optional<Reading> windowStart = Optional.empty();
  private Optional<Reading> slowStart = Optional.empty();
  private Optional<Reading> lastProgress = Optional.empty();
  private Optional<Instant> workedAt = Optional.empty();
  private Optional<Instant> saturatedAt = Optional.empty();
  private Optional<Instant> blockedSince = Optional.empty();
  private Optional<Instant> unsyncedSince = Optional.empty();
  private Optional<Instant> silentSince = Optional.empty();
  private Optional<Instant> failingSince = Optional.empty();
  private Optional<Instant> slowSince = Optional.empty();
  private Optional<Instant> refusedAt = Optional.empty();
  private Optional<Instant> fullAt = Optional.empty();
  private Optional<Instant> committedAt = Optional.empty();
  private OptionalLong commitPoint = OptionalLong.empty();
  private Activity activity = Activity.NONE;
  private VolumeDevice device = new VolumeDevice();
  private boolean isSyncing;
  private long flushedBytes;

  /** The mongod's condition; empty while nothing is known against it. */
  public Optional<MemberCondition> condition() {
    return conditions.values().stream().findFirst();
  }

  /** The delay before the next sample. It is shorter while the timeout runs. */
  public Duration interval() {
    return isSuspected() && condition().filter(it -> it.kind() != Kind.DISK_SATURATED).isEmpty()
        ? INTERVAL_WHILE_WAITING
        : INTERVAL;
  }

  /** Whether the next sample needs {@link Answered#activity}, which takes another command. */
  public boolean needsActivity(Instant now) {
    return isSuspected()
        || activity != Activity.NONE
        || slowSince.isPresent()
        || lastSync.filter(it -> hasLasted(it.at(), QUIET, now)).isPresent();
  }

  /** Whether the last sample showed no file system call in progress, so another would not block. */
  public boolean isDiskIdle() {
    return silentSince.isEmpty() && last.filter(it -> !it.io().isWaiting()).isPresent();
  }

  /** When this mongod last learned of a new majority-committed write; empty if it never did. */
  public Optional<Instant> committedAt() {
    return committedAt;
  }

  /**
   * Adds a sample.
   *
   * @param now by a monotonic clock
   * @param timeOfDay the same moment, for {@link MemberCondition#since}
   */
  public void add(ProgressSample sample, Duration timeout, Instant now, Instant timeOfDay) {
    Moment moment = new Moment(now, timeOfDay);
    failingSince =
        Optional.of(failingSince.orElse(now)).filter(_ -> sample instanceof ProgressSample.Failed);
    switch (sample) {
      case ProgressSample.NotListening _ -> forget();
      case ProgressSample.Failed _ -> fail(now);
      case ProgressSample.TimedOut _ -> silentSince = silentSince.or(() -> Optional.of(now));
      case Answered answer -> add(answer, timeout, moment);
    }
    Duration hung = timeout.compareTo(HUNG_AFTER) > 0 ? timeout : HUNG_AFTER;
    // A locked mongod may be unable to authenticate a new connection.
    set(
        Kind.NOT_RESPONDING,
        silentSince.filter(it -> hasLasted(it, hung, now) && !isSyncing && !isLocked()),
        moment);
    set(Kind.DISK_FULL, fullAt.filter(it -> !hasLasted(it, FULL_LASTS, now)), moment);
    set(Kind.NO_CONNECTIONS, refusedAt.filter(it -> !hasLasted(it, REFUSAL_LASTS, now)), moment);
    set(
        Kind.DISK_SATURATED,
        saturatedAt.filter(it -> !hasLasted(it, SATURATION_LASTS, now)),
        moment);
  }

  private void add(Answered answer, Duration timeout, Moment moment) {
    Instant now = moment.steady();
    silentSince = Optional.empty();
    isSyncing = !answer.replicates();
    activity = answer.activity().orElse(activity);
    if (!answer.acceptsConnections()) {
      refusedAt = Optional.of(now);
    }
    if (answer.commitPoint().isPresent() && !answer.commitPoint().equals(commitPoint)) {
      commitPoint = answer.commitPoint();
      committedAt = Optional.of(now);
    }
    if (answer.space().orElse(null) instanceof Space(long total, long free)) {
      fullAt = Optional.of(now).filter(_ -> free < FULL_BELOW_BYTES);
      device.setFileSystemBytes(total);
    }
    set(Kind.LOCKED, Optional.of(now).filter(_ -> activity == Activity.USER_LOCK), moment);
    answer
        .io()
        .ifPresent(io -> add(new Reading(io, answer.devices(), now), answer, timeout, moment));
  }

  private void add(Reading reading, Answered answer, Duration timeout, Moment moment) {
    device.add(reading.io(), reading.devices());
    track(reading, answer.replicates());
    trackProgress(reading);
    Optional<Instant> waiting =
        Stream.concat(blockedSince.stream(), unsyncedSince.stream()).min(Instant::compareTo);
    boolean works = workedAt.filter(it -> !hasLasted(it, timeout, reading.at())).isPresent();
    Duration allowed = timeout.plus(works ? LONGEST_SYNC : allowance(reading.io()));
    boolean isStalled =
        conditions.containsKey(Kind.DISK_STALLED)
            || (answer.activity().isPresent()
                && waiting.filter(it -> hasLasted(it, allowed, reading.at())).isPresent());
    set(Kind.DISK_STALLED, waiting.filter(_ -> isStalled), moment);
    if (isStalled) {
      saturatedAt = Optional.empty();
    } else if (works && waiting.filter(it -> hasLasted(it, timeout, reading.at())).isPresent()) {
      saturate(reading.at());
    }
    measureLatency(reading, answer.replicates());
    Instant measuredAt = windowStart.orElseThrow().at();
    set(Kind.DISK_SLOW, slowSince.filter(it -> hasLasted(it, SLOW_AFTER, measuredAt)), moment);
    last = Optional.of(reading);
  }

  /**
   * Starts and stops the two clocks of a stall. Once started, they run in any state: a stalled
   * primary that tries to step down is neither PRIMARY nor SECONDARY.
   */
  private void track(Reading reading, boolean replicates) {
    Io io = reading.io();
    if (last.isEmpty() || last.get().io().journalSyncs() != io.journalSyncs()) {
      flushedBytes = io.checkpointRuns() && last.isPresent() ? flushedBytes : io.dataBytes();
      lastSync = Optional.of(reading);
      blockedSince = Optional.empty();
      unsyncedSince = Optional.empty();
      return;
    }
    Reading before = last.get();
    boolean counts = (replicates || isSuspected()) && !isLocked();
    boolean hasUnsyncedWrites = io.journalBytes() > lastSync.orElseThrow().io().journalBytes();
    Instant firstBlocked = before.io().isWaiting() ? before.at() : reading.at();
    blockedSince =
        Optional.of(blockedSince.orElse(firstBlocked))
            .filter(_ -> counts && io.isBlockedSince(before.io()));
    unsyncedSince =
        Optional.of(unsyncedSince.orElse(reading.at()))
            .filter(_ -> counts && hasUnsyncedWrites && io.fsyncs().active() > 0);
  }

  /**
   * Notes when the disk last did work without completing a journal sync. That is dated back to the
   * sample before, so that it does not lie after the start of a stall, unless samples are missing.
   */
  private void trackProgress(Reading reading) {
    if (lastSync.orElseThrow().at().equals(reading.at())) {
      lastProgress = Optional.of(reading);
      return;
    }
    Reading mark = lastProgress.orElseThrow();
    if (reading.io().fsyncs().completed() > mark.io().fsyncs().completed()
        || device.growth(mark.devices(), reading.devices(), Device::writtenBytes)
            >= PROGRESS_BYTES) {
      Instant before = last.orElseThrow().at();
      boolean isGap = hasLasted(before, INTERVAL.multipliedBy(2), reading.at());
      workedAt = Optional.of(isGap ? reading.at().minus(INTERVAL) : before);
      lastProgress = Optional.of(reading);
    }
  }

  /** The time that a working disk may need for what mongod has recently written. */
  private Duration allowance(Io io) {
    long seconds = (io.dataBytes() - flushedBytes) / SLOW_BYTES_PER_SECOND;
    return Duration.ofSeconds(Math.clamp(seconds, 0, LONGEST_CHECKPOINT.toSeconds()))
        .plus(activity == Activity.INDEX_BUILD ? INDEX_BUILD : Duration.ZERO);
  }

  /** A window ends with the first sync after its time. */
  private void measureLatency(Reading reading, boolean replicates) {
    Reading start = windowStart.orElse(reading);
    windowStart = Optional.of(start);
    Optional<Duration> latency = reading.io().syncLatencySince(start.io());
    if (latency.isEmpty() || !hasLasted(start.at(), WINDOW, reading.at())) {
      return;
    }
    boolean isSlow =
        latency.get().compareTo(SLOW_SYNC) >= 0 && replicates && activity == Activity.NONE;
    slowStart = Optional.of(slowStart.orElse(start)).filter(_ -> isSlow);
    // A window that a stall has stretched counts no more than any other.
    slowSince = Optional.of(slowSince.orElse(reading.at().minus(WINDOW))).filter(_ -> isSlow);
    windowStart = Optional.of(reading);
    // A whole minute has a checkpoint, and the time between two of them.
    if (slowSince.filter(it -> hasLasted(it, SLOW_AFTER, reading.at())).isPresent()
        && isBusy(slowStart.orElseThrow(), reading)) {
      saturate(reading.at());
    }
  }

  private boolean isBusy(Reading from, Reading to) {
    long seconds = Duration.between(from.at(), to.at()).toSeconds();
    return to.io().completedCalls() - from.io().completedCalls() >= BUSY_CALLS_PER_SECOND * seconds
        || to.io().dataBytes() - from.io().dataBytes() >= BUSY_BYTES_PER_SECOND * seconds
        || device.growth(from.devices(), to.devices(), it -> it.reads() + it.writes())
            >= BUSY_REQUESTS_PER_SECOND * seconds;
  }

  /** The load explains the slow syncs so far. */
  private void saturate(Instant now) {
    saturatedAt = Optional.of(now);
    slowSince = Optional.empty();
    slowStart = Optional.empty();
  }

  /** A stalled mongod that is being restarted rejects commands, and is still stalled. */
  private void fail(Instant now) {
    if (!conditions.containsKey(Kind.DISK_STALLED)
        || hasLasted(failingSince.orElseThrow(), QUIESCING, now)) {
      forget();
    }
  }

  /**
   * Forgets what was known of the process. A full volume may be why it has exited, so that is kept
   * for a while.
   */
  private void forget() {
    conditions.keySet().removeIf(kind -> kind != Kind.DISK_FULL);
    last = Optional.empty();
    lastSync = Optional.empty();
    windowStart = Optional.empty();
    blockedSince = Optional.empty();
    unsyncedSince = Optional.empty();
    silentSince = Optional.empty();
    slowSince = Optional.empty();
    slowStart = Optional.empty();
    saturatedAt = Optional.empty();
    device = new VolumeDevice();
    activity = Activity.NONE;
    isSyncing = false;
  }

  private boolean isSuspected() {
    return blockedSince.isPresent() || unsyncedSince.isPresent();
  }

  private boolean isLocked() {
    return activity == Activity.BACKUP_LOCK || activity == Activity.USER_LOCK;
  }

  /** A condition keeps its first start for as long as it applies. */
  private void set(Kind kind, Optional<Instant> since, Moment now) {
    since.ifPresentOrElse(
        it -> conditions.putIfAbsent(kind, new MemberCondition(kind, now.timeOfDayOf(it))),
        () -> conditions.remove(kind));
  }

  private static boolean hasLasted(Instant since, Duration time, Instant now) {
    return !now.isBefore(since.plus(time));
  }

  private record Moment(Instant steady, Instant timeOfDay) {
    Instant timeOfDayOf(Instant earlier) {
      return timeOfDay.minus(Duration.between(earlier, steady));
    }
  }
}

package io.setkeeper.keeper.metrics;

import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.vitals.DiskTrend;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.kubernetes.DiskGrowth;
import io.setkeeper.manifests.version.PatchVersion;
import io.setkeeper.mongodb.tls.Validity;
import io.setkeeper.mongodb.vitals.SyncProgress;
import io.setkeeper.mongodb.vitals.VitalsProbe;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The reader of the vital signs of this pod's mongod. It reads them for each scrape. Without
 * scrapes, it only samples the disk use every ten minutes. The control loop never waits for it.
 */
public final class VitalsMonitor implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(VitalsMonitor.class);

  /** Scrapes within this time share a reading, so no caller can put load on mongod. */
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

  /** The oplog window and the CA change slowly. */
  private static final Duration SLOW_INTERVAL = Duration.ofMinutes(5);

  /** After this time, a scrape gets the previous values instead of timing out. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

  /** What the monitor reads and writes. Only {@link #publishGrowth} calls the API server. */
  public interface Access {
    VitalsProbe mongod();

    Optional<Validity> authority();

    /** The version that mongod reports; empty if it does not, or if no other host can reach it. */
    Optional<String> exposedVersion();

    Optional<? extends JsonNode> statefulSet();

    /** The value of the pod's {@link DiskGrowth} annotation. */
    OptionalLong publishedGrowth();

    void publishGrowth(OptionalLong bytesPerDay);
  }

  private final Access access;
  private final VitalMetrics metrics;
  private final InstantSource clock;
  private final InstantSource steady;
  private final ReentrantLock scraping = new ReentrantLock();
  private volatile MemberState state = MemberState.UNKNOWN;
  private volatile long bytesPerDay;
  private Optional<PatchVersion> version = Optional.empty();
  private DiskTrend trend = DiskTrend.EMPTY;
  private Instant nextReading = Instant.MIN;
  private Instant nextSlowReading = Instant.MIN;

  /**
   * @param steady a monotonic clock
   */
  VitalsMonitor(Access access, VitalMetrics metrics, InstantSource clock, InstantSource steady) {
    this.access = access;
    this.metrics = metrics;
    this.clock = clock;
    this.steady = steady;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    state =
        step.snapshot().ownMongod() instanceof Mongod.InSet in ? in.state() : MemberState.UNKNOWN;
  }

  /** Updates the metrics before a scrape. */
  void awaitReading() throws InterruptedException {
    var _ = Thread.ofVirtual().name("vitals").start(this::readIfDue).join(LONGEST_WAIT);
  }

  void readIfDue() {
    if (!scraping.tryLock()) {
      return;
    }
    try {
      Instant now = steady.instant();
      if (!now.isBefore(nextReading)) {
        nextReading = now.plus(MIN_INTERVAL);
        read(state, now);
      }
    } catch (RuntimeException e) {
      log.error("Unexpected error while reading the vital signs", e);
    } finally {
      scraping.unlock();
    }
  }

  private void read(MemberState member, Instant now) {
    access.statefulSet().ifPresent(it -> metrics.showMaintenance(it, clock.instant()));
    readVersion(member);
    Optional<VitalsProbe> mongod =
        member == MemberState.UNKNOWN ? Optional.empty() : Optional.of(access.mongod());
    mongod.flatMap(VitalsProbe::disk).ifPresent(it -> metrics.showDisk(it, bytesPerDay));
    metrics.showLoad(mongod.flatMap(VitalsProbe::load));
    metrics.showInitialSync(
        member == MemberState.STARTUP2
            ? mongod.flatMap(VitalsProbe::initialSync).map(SyncProgress::fraction)
            : Optional.of(1.0).filter(_ -> hasData(member)));
    if (!hasData(member)) {
      metrics.showOplog(Optional.empty());
      nextSlowReading = now;
    } else if (!now.isBefore(nextSlowReading)) {
      Optional<OplogWindow> oplog = mongod.flatMap(VitalsProbe::oplog);
      metrics.showOplog(oplog);
      metrics.showAuthority(access.authority());
      nextSlowReading = oplog.isPresent() ? now.plus(SLOW_INTERVAL) : now;
    }
  }

  /** The last known version stays while mongod is silent, so that its alert does not start over. */
  private void readVersion(MemberState member) {
    if (member != MemberState.UNKNOWN) {
      version = access.exposedVersion().flatMap(PatchVersion::parse).or(() -> version);
    }
    version.ifPresent(known ->
        access.statefulSet().ifPresent(it -> metrics.showAdvisories(known, it, clock.instant())));
  }

  /** Starts the thread that samples the disk use. It runs until it is interrupted. */
  public Thread start() {
    return Thread.ofVirtual().name("disk-trend").start(this::keepSampling);
  }

  private void keepSampling() {
    try {
      while (true) {
        Thread.sleep(DiskTrend.INTERVAL);
        sampleDisk();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** What an initial sync writes is no growth of the data. */
  void sampleDisk() {
    try {
      if (hasData(state)) {
        access.mongod().disk().ifPresent(this::addSample);
      }
    } catch (RuntimeException e) {
      log.error("Unexpected error while sampling the disk use", e);
    }
  }

  private void addSample(DiskUse disk) {
    trend = trend.with(steady.instant(), disk.usedBytes());
    OptionalLong published = access.publishedGrowth();
    // After a restart of the sidecar, the published value stands in until there is a new one.
    bytesPerDay = trend.bytesPerDay().orElse(published.orElse(0));
    OptionalLong next = DiskGrowth.next(published, disk, bytesPerDay);
    if (!next.equals(published)) {
      access.publishGrowth(next);
    }
  }

  private static boolean hasData(MemberState member) {
    return member == MemberState.PRIMARY || member == MemberState.SECONDARY;
  }
}

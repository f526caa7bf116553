package io.setkeeper.keeper.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.MaintenanceDeadline;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.version.ImagePublisher;
import io.setkeeper.manifests.version.PatchVersion;
import io.setkeeper.manifests.version.VersionAssessment;
import io.setkeeper.manifests.version.VersionAssessment.Servers;
import io.setkeeper.manifests.version.VersionTable;
import io.setkeeper.mongodb.tls.Validity;
import io.setkeeper.mongodb.vitals.ServerLoad;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * The metrics of mongod's vital signs and version, of its CA, and of the set's scheduled
 * maintenance.
 */
final class VitalMetrics {
  private final OptionalSeries disk;
  private final OptionalSeries oplog;
  private final OptionalSeries load;
  private final OptionalSeries sync;
  private final OptionalSeries authority;
  private final OptionalSeries maintenance;
  private final MultiGauge advisories;
  private Optional<VersionAssessment> shownAssessment = Optional.empty();
  private Optional<Instant> scheduledSince = Optional.empty();

  /** Metrics that do not exist yet. */
  VitalMetrics(MeterRegistry registry) {
    disk = new OptionalSeries(registry);
    oplog = new OptionalSeries(registry);
    load = new OptionalSeries(registry);
    sync = new OptionalSeries(registry);
    authority = new OptionalSeries(registry);
    maintenance = new OptionalSeries(registry);
    advisories =
        MultiGauge.builder("setkeeper.version.advisory")
            .description("1 for a vulnerability or the end of support of mongod; 0 if acknowledged")
            .register(registry);
  }

  /** These series are never removed, so their alert outlasts a crash on a full volume. */
  void showDisk(DiskUse use, long bytesPerDay) {
    disk.gauge("disk.used.bytes", use.usedBytes(), "Used space on the data volume");
    disk.gauge("disk.size.bytes", use.totalBytes(), "Size of the data volume's file system");
    disk.gauge(
        "disk.until.full.seconds",
        use.untilFull(bytesPerDay)
            .map(it -> (double) it.toSeconds())
            .orElse(Double.POSITIVE_INFINITY),
        "Time until the data volume is full; +Inf without sustained growth");
  }

  void showOplog(Optional<OplogWindow> reading) {
    oplog.update(
        reading,
        it -> {
          oplog.gauge(
              "oplog.window.seconds", it.span().toSeconds(), "Period that the oplog covers");
          oplog.gauge("oplog.full", it.isFull() ? 1 : 0, "1 once the oplog has reached its size");
        });
  }

  void showLoad(Optional<ServerLoad> reading) {
    load.update(
        reading,
        it -> {
          load.gauge("connections", it.connections(), "Open incoming connections");
          load.gauge("connections.available", it.availableConnections(), "Unused connections");
          it.operations()
              .forEach((type, count) -> load.counter("operations", type, count, "Operations"));
          it.latencies().forEach(this::showLatency);
          it.cache().ifPresent(this::showCache);
        });
  }

  private void showLatency(String type, ServerLoad.Latency total) {
    load.counter("requests", type, total.operations(), "Completed requests");
    load.counter(
        "request.duration.seconds", type, total.micros() / 1e6, "Total time of the requests");
  }

  private void showCache(ServerLoad.Cache cache) {
    load.gauge("cache.used.bytes", cache.usedBytes(), "Data in the WiredTiger cache");
    load.gauge("cache.dirty.bytes", cache.dirtyBytes(), "Modified data in the WiredTiger cache");
    load.gauge("cache.size.bytes", cache.maxBytes(), "Size of the WiredTiger cache");
  }

  void showInitialSync(Optional<Double> fraction) {
    sync.update(
        fraction,
        it -> sync.gauge("initial.sync.progress.ratio", it, "Share of the data that is copied"));
  }

  void showAuthority(Optional<Validity> reading) {
    authority.update(
        reading,
        it -> {
          authority.gauge(
              "ca.expiry.timestamp.seconds", it.until().getEpochSecond(), "When the CA expires");
          authority.gauge("ca.lifetime.seconds", it.lifetime().toSeconds(), "Lifetime of the CA");
        });
  }

  /** The labels have all that the alert needs for its {@code upgrade} command. */
  void showAdvisories(PatchVersion version, JsonNode statefulSet, Instant now) {
    VersionAssessment found =
        VersionAssessment.of(VersionTable.today(now), List.of(Servers.of(version, statefulSet)));
    if (shownAssessment.equals(Optional.of(found))) {
      return;
    }
    shownAssessment = Optional.of(found);
    Tags common =
        Tags.of("version", version.toString())
            .and(
                "upgrade_to",
                found
                    .upgradeTarget()
                    .filter(_ -> PodTemplate.of(statefulSet).publisher() == ImagePublisher.MONGODB)
                    .map(PatchVersion::toString)
                    .orElse("VERSION"))
            .and("upgrade_object", new StatefulSetObject(statefulSet).deployment())
            .and("table_date", found.table().date().toString());
    advisories.register(
        found.advisories().stream()
            .<MultiGauge.Row<?>>map(id ->
                MultiGauge.Row.of(common.and("advisory", id), found.isAcknowledged(id) ? 0 : 1))
            .toList(),
        true);
  }

  /** The first run is expected from the moment at which this sidecar first sees the schedule. */
  void showMaintenance(JsonNode statefulSet, Instant now) {
    scheduledSince =
        MaintenanceAnnotations.isScheduled(statefulSet)
            ? Optional.of(scheduledSince.orElse(now))
            : Optional.empty();
    maintenance.update(scheduledSince, since -> showRuns(statefulSet, since));
  }

  private void showRuns(JsonNode statefulSet, Instant since) {
    Optional<Instant> last = MaintenanceAnnotations.lastRun(statefulSet);
    String schedule = Meta.annotation(statefulSet, MaintenanceAnnotations.SCHEDULE);
    maintenance.gauge(
        "maintenance.last.run.timestamp.seconds",
        last.orElse(Instant.EPOCH).getEpochSecond(),
        "When maintenance last ran; 0 before the first run");
    maintenance.gauge(
        "maintenance.deadline.timestamp.seconds",
        MaintenanceDeadline.of(schedule, last.orElse(since)).getEpochSecond(),
        "When the next maintenance run is overdue");
    maintenance.gauge(
        "maintenance.failed",
        MaintenanceAnnotations.failure(statefulSet).isPresent() ? 1 : 0,
        "1 if the last maintenance run failed");
    maintenance.gauge(
        "maintenance.certificate.lifetime.seconds",
        MaintenanceAnnotations.policy(statefulSet).certificateLifetime().toSeconds(),
        "Lifetime of the certificates that maintenance issues");
  }

  /**
   * A group of series that exist only while their values are known. One thread updates it at a
   * time.
   */
  private static final class OptionalSeries {
    private record Key(String name, Tags tags) {}

    private final MeterRegistry registry;
    private final Map<Key, Meter> meters = new HashMap<>();
    private final Map<Key, Double> values = new ConcurrentHashMap<>();

    OptionalSeries(MeterRegistry registry) {
      this.registry = registry;
    }

    /** Lets {@code show} set the series of a reading, or removes all if there is none. */
    <T> void update(Optional<T> reading, Consumer<T> show) {
      reading.ifPresentOrElse(
          show,
          () -> {
            meters.values().forEach(registry::remove);
            meters.clear();
          });
    }

    void gauge(String name, Number value, String description) {
      set(
          new Key("setkeeper." + name, Tags.empty()),
          value,
          key ->
              Gauge.builder(key.name(), key, this::value)
                  .description(description)
                  .register(registry));
    }

    void counter(String name, String type, Number value, String description) {
      set(
          new Key("setkeeper." + name, Tags.of("type", type)),
          value,
          key ->
              FunctionCounter.builder(key.name(), key, this::value)
                  .tags(key.tags())
                  .description(description)
                  .register(registry));
    }

    private void set(Key key, Number value, Function<Key, Meter> register) {
      values.put(key, value.doubleValue());
      meters.computeIfAbsent(key, register);
    }

    private double value(Key key) {
      return values.getOrDefault(key, Double.NaN);
    }
  }
}

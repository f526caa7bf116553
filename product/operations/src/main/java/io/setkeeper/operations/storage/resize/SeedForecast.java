package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.RestoreRates;
import io.setkeeper.repository.history.Verification;
import io.setkeeper.status.backup.SetBackups;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Whether empty members are expected to be seeded, by the last backup report. Each pod decides for
 * itself, from the repository and the primary. Pure.
 *
 * @param time for one member; empty if it makes an initial sync
 * @param obstacle why it does, although its pod has the container that seeds
 */
public record SeedForecast(Optional<Duration> time, Optional<StepReason> obstacle) {
  public static final SeedForecast NONE = new SeedForecast(Optional.empty(), Optional.empty());

  /** The report of a working archive can be this much behind. */
  private static final Duration REPORT_DELAY = Duration.ofMinutes(10);

  /** The forecast for the members with these ordinals. */
  public static SeedForecast of(
      JsonNode statefulSet,
      List<JsonNode> pods,
      IntStream ordinals,
      Optional<StoredData> data,
      Instant now) {
    Optional<Container> seed =
        PodTemplate.of(statefulSet).initContainers().stream()
            .filter(it -> it.name().equals(SeedReport.CONTAINER))
            .findFirst();
    if (seed.isEmpty()) {
      return NONE;
    }
    if (ordinals.anyMatch(it -> new SeedExclusion(statefulSet, it).isListed())) {
      return not(VolumeReason.SEED_EXCLUDED.with());
    }
    String megabytes =
        seed.get()
            .variable(BackupSettings.ALL_MEMBERS_FROM)
            .filter(it -> it.matches("[0-9]{1,12}"))
            .orElse(BackupSettings.USUAL_ALL_MEMBERS_FROM);
    if (data.isPresent() && data.get().bytes() < Long.parseLong(megabytes) * 1_000_000) {
      return not(VolumeReason.SEED_TOO_SMALL.with(megabytes));
    }
    BackupReport report = SetBackups.report(pods.stream());
    Duration oplog = data.map(StoredData::oplogWindow).orElse(Duration.ZERO);
    long oldest = oplog.isPositive() ? now.minus(oplog).minus(REPORT_DELAY).getEpochSecond() : 0;
    if (report.recovery().isEmpty() || report.window().filter(it -> it.to() >= oldest).isEmpty()) {
      return not(VolumeReason.SEED_NO_BACKUP.with());
    }
    if (report.restoreTest().filter(it -> !Verification.isSound(it)).isPresent()) {
      return not(VolumeReason.SEED_TEST_FAILED.with());
    }
    RecoveryTime restore = report.recovery().get();
    Duration files =
        restore
            .withoutOplog()
            .dividedBy(report.restoreTest().isPresent() ? RestoreRates.DOWNLOADS : 1);
    return new SeedForecast(Optional.of(files.plus(restore.replay())), Optional.empty());
  }

  private static SeedForecast not(StepReason why) {
    return new SeedForecast(Optional.empty(), Optional.of(why));
  }

  /** The step that deletes a member's volume, if that member will be seeded. */
  public Optional<StepReason> renewal(String pod) {
    return time.map(it -> VolumeReason.RENEW_BY_SEED.with(pod, it));
  }

  /** The method, with its time or its reason; empty for a set that seeds no member. */
  public Optional<StepReason> note() {
    return time.map(VolumeReason.SEED_ESTIMATE::with).or(() -> obstacle);
  }
}

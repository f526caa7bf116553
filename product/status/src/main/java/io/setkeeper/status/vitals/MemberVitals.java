package io.setkeeper.status.vitals;

import io.setkeeper.core.state.SizeText;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.vitals.SyncProgress;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The vital signs of one member. Each is empty if its mongod does not report it.
 *
 * @param untilFull empty unless the sidecar reports that the volume is filling up
 * @param volume empty if the data is on no PVC
 */
public record MemberVitals(
    String pod,
    Optional<DiskUse> disk,
    Optional<Duration> untilFull,
    Optional<Volume> volume,
    Optional<OplogWindow> oplog,
    Optional<SyncProgress> initialSync) {

  /** The PVC with the data, by the name of its volume claim template. */
  public record Volume(String claimTemplate, long capacityBytes) {}

  /** The disk use for a table, such as {@code 41% of 10 GiB}. */
  public String diskText() {
    return disk.map(it -> share(it.fraction(), it.totalBytes())).orElse("");
  }

  /** The oplog window for a table, or the progress of the initial sync that precedes it. */
  public String oplogText() {
    return initialSync
        .map(it -> "initial sync: " + share(it.fraction(), it.totalBytes()))
        .or(() -> oplog.map(it -> text(it.span()) + (it.isFull() ? "" : " (growing)")))
        .orElse("");
  }

  static String text(Duration duration) {
    return DurationText.age(Instant.EPOCH, Instant.EPOCH.plus(duration));
  }

  private static String share(double fraction, long totalBytes) {
    return "%d%% of %s".formatted(Math.round(fraction * 100), SizeText.of(totalBytes));
  }

  ObjectNode json() {
    return Json.object()
        .put("pod", pod)
        .put("diskUsedBytes", disk.map(DiskUse::usedBytes).orElse(null))
        .put("diskSizeBytes", disk.map(DiskUse::totalBytes).orElse(null))
        .put("secondsUntilFull", untilFull.map(Duration::toSeconds).orElse(null))
        .put("oplogWindowSeconds", oplog.map(it -> it.span().toSeconds()).orElse(null))
        .put("oplogFull", oplog.map(OplogWindow::isFull).orElse(null))
        .put("initialSyncProgress", initialSync.map(SyncProgress::fraction).orElse(null));
  }
}

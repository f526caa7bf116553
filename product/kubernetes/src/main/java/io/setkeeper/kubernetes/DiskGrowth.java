package io.setkeeper.kubernetes;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.manifests.json.Json;
import java.time.Duration;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/**
 * The growth of a member's volume in bytes per day, as its sidecar reports it on the pod. The
 * annotation exists only while the volume is filling up, so an idle sidecar writes nothing.
 */
public final class DiskGrowth {

  private static final Duration REPORTED_WITHIN = Duration.ofDays(30);
  private static final Duration KEPT_WITHIN = Duration.ofDays(45);

  private DiskGrowth() {}

  /**
   * The value that the annotation should have. A change of up to a quarter is not worth a write.
   */
  public static OptionalLong next(OptionalLong reported, DiskUse disk, long bytesPerDay) {
    Duration horizon = reported.isPresent() ? KEPT_WITHIN : REPORTED_WITHIN;
    if (disk.untilFull(bytesPerDay).filter(left -> left.compareTo(horizon) < 0).isEmpty()) {
      return OptionalLong.empty();
    }
    return reported.stream().anyMatch(old -> Math.abs(bytesPerDay - old) <= old / 4)
        ? reported
        : OptionalLong.of(bytesPerDay);
  }

  /** The growth; empty if it is slow or unknown. */
  public static OptionalLong of(JsonNode pod) {
    String text = Json.text(pod, "metadata", "annotations", Annotations.DISK_GROWTH);
    return text.matches("[0-9]{1,18}")
        ? OptionalLong.of(Long.parseLong(text))
        : OptionalLong.empty();
  }
}

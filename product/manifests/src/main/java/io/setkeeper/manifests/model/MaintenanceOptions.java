package io.setkeeper.manifests.model;

import java.util.Map;
import java.util.Optional;

/**
 * What a user asks of a set's maintenance.
 *
 * @param cronJob whether the set has the CronJob; empty to leave that as it is
 * @param annotations the {@link MaintenanceAnnotations} to set
 */
public record MaintenanceOptions(Optional<Boolean> cronJob, Map<String, String> annotations) {
  public static final String DEFAULT_SCHEDULE = "*/10 * * * *";

  public static final MaintenanceOptions UNCHANGED =
      new MaintenanceOptions(Optional.empty(), Map.of());

  public MaintenanceOptions {
    annotations = Map.copyOf(annotations);
  }
}

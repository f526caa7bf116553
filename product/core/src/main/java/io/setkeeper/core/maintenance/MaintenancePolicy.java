package io.setkeeper.core.maintenance;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/**
 * What the owner of a set allows {@code setkeeper maintain} to do.
 *
 * @param maxStorage the bytes to which a volume may grow; empty if volumes keep their size
 * @param expansionInterval the shortest time between two expansions of one volume
 * @param rebuild whether the volume of a stale or damaged member may be deleted
 * @param spread whether members may be moved off a node or zone that has a majority
 * @param certificateLifetime how long a renewed certificate is valid
 */
public record MaintenancePolicy(
    OptionalLong maxStorage,
    Duration expansionInterval,
    boolean rebuild,
    boolean spread,
    Duration certificateLifetime) {
  /** The policy of a set without annotations, which only renews its certificate. */
  public static final MaintenancePolicy DEFAULT =
      new MaintenancePolicy(
          OptionalLong.empty(), Duration.ofHours(6), false, false, Duration.ofDays(730));

  /**
   * When a third of a certificate's life is left. Certificates are backdated, so a short one seems
   * to have a longer life than the policy gave it.
   */
  public Instant renewalTime(Instant from, Instant until) {
    Duration life = Collections.min(List.of(certificateLifetime, Duration.between(from, until)));
    return until.minus(life.dividedBy(3));
  }
}

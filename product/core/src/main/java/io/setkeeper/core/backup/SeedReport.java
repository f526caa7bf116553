package io.setkeeper.core.backup;

import java.util.Optional;

/**
 * A line of the init container that seeds an empty member from the backups. Its log has one for
 * each step, and the last one is also its termination message. The CLI and the sidecars read them,
 * and can have another version, so the prefixes must not change.
 */
public record SeedReport(Phase phase, String detail) {
  /** The name of the container. */
  public static final String CONTAINER = "seed";

  /** How far the container is, and what the detail says then. */
  public enum Phase {
    /** The step and the time left: {@code fetching the base backup, about 3 min left}. */
    RUNNING("Seeding from the backup: "),
    /** The size and the duration: {@code 5.2 GB in 95 s}. */
    SEEDED("Seeded from the backup: "),
    /** Why the volume stays empty: {@code the set has less than 256 MB of data}. */
    INITIAL_SYNC("This member makes an initial sync, because ");

    private final String prefix;

    Phase(String prefix) {
      this.prefix = prefix;
    }
  }

  public String line() {
    return phase.prefix + detail;
  }

  /** The last report in a log or in a termination message. */
  public static Optional<SeedReport> lastIn(String text) {
    for (String line : text.lines().toList().reversed()) {
      for (Phase phase : Phase.values()) {
        if (line.startsWith(phase.prefix)) {
          return Optional.of(new SeedReport(phase, line.substring(phase.prefix.length())));
        }
      }
    }
    return Optional.empty();
  }
}

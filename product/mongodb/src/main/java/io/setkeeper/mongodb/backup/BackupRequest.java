package io.setkeeper.mongodb.backup;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The request to make a base backup of a time or later. It is an annotation of the StatefulSet, and
 * such a base backup fulfils it. So nobody has to remove it, and it outlasts the process that makes
 * the backups.
 */
public final class BackupRequest {

  private BackupRequest() {}

  /** The second in the annotation, such as {@code 2026-12-17T14:03:07Z}; empty for other text. */
  public static Optional<Instant> parse(String text) {
    try {
      return Optional.of(
          OffsetDateTime.parse(text.strip()).toInstant().truncatedTo(ChronoUnit.SECONDS));
    } catch (DateTimeParseException none) {
      return Optional.empty();
    }
  }
}

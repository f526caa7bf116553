package io.setkeeper.mongodb.backup;

import java.time.Duration;
import java.util.Optional;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt64;

/**
 * The estimated duration of a restore to the latest archived time.
 *
 * @param withoutOplog the part of the estimate that a new base backup would not remove
 * @param target empty if the user has disabled it
 * @param isMeasured whether most of the estimate is based on rates that a restore test has measured
 */
public record RecoveryTime(
    Duration estimate, Duration withoutOplog, Optional<Duration> target, boolean isMeasured) {
  /** The time for the oplog since the base backup. */
  public Duration replay() {
    return estimate.minus(withoutOplog);
  }

  /** The target, if the estimate exceeds it. */
  public Optional<Duration> missedTarget() {
    return target.filter(it -> estimate.compareTo(it) > 0);
  }

  static RecoveryTime read(BsonDocument json) {
    return new RecoveryTime(
        duration(json, "seconds"),
        duration(json, "withoutOplog"),
        json.containsKey("target") ? Optional.of(duration(json, "target")) : Optional.empty(),
        json.getBoolean("measured").getValue());
  }

  private static Duration duration(BsonDocument json, String field) {
    return Duration.ofSeconds(json.getNumber(field).longValue());
  }

  BsonDocument document() {
    BsonDocument json =
        new BsonDocument("seconds", new BsonInt64(estimate.toSeconds()))
            .append("withoutOplog", new BsonInt64(withoutOplog.toSeconds()))
            .append("measured", BsonBoolean.valueOf(isMeasured));
    target.ifPresent(it -> json.append("target", new BsonInt64(it.toSeconds())));
    return json;
  }
}

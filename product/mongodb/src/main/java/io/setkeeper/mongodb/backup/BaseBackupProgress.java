package io.setkeeper.mongodb.backup;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;

/**
 * The part of a {@link BackupReport} that says how far the present base backup has come.
 *
 * @param step what the process is doing for it; empty if no base backup is in progress
 * @param lock the present lock of the member, or else the last one of this process
 * @param failure the last failure of a base backup that a {@link BackupRequest} has asked for
 * @param pause for how long the locks of the last base backup have paused the set's writes, in
 *     total; empty if none has
 * @param neededWorkGi the size for a new work volume, in GiB; 0 while the work directory has ample
 *     room
 * @param fallback what has replaced the direct upload in the last base backup, and why; empty if
 *     nothing has
 * @param awaited the restore test that a CronJob has still to run; empty if none is due
 */
@RecordBuilder
public record BaseBackupProgress(
    String step,
    Optional<Lock> lock,
    Optional<Failure> failure,
    Optional<Duration> pause,
    long neededWorkGi,
    String fallback,
    Optional<AwaitedTest> awaited)
    implements BaseBackupProgressBuilder.With {
  /** No base backup is in progress, and nothing is known of an earlier one. */
  public static final BaseBackupProgress NONE =
      new BaseBackupProgress(
          "", Optional.empty(), Optional.empty(), Optional.empty(), 0, "", Optional.empty());

  /**
   * A lock of a member.
   *
   * @param to its end. While it is held, this is renewed twice a minute.
   * @param builds the collections whose index builds wait for the member; empty if none does
   */
  public record Lock(String pod, Instant from, Instant to, boolean held, String builds) {
    /** A process that was killed renews nothing, and its sidecar ends the lock. */
    private static final Duration RENEWED_WITHIN = Duration.ofMinutes(2);

    public Duration duration() {
      return Duration.between(from, to);
    }

    /** Whether the member is still locked. */
    public boolean holds(Instant now) {
      return held && now.isBefore(to.plus(RENEWED_WITHIN));
    }
  }

  /**
   * A restore test that is due.
   *
   * @param tested the time of the newest base backup that has a result
   * @param state what the test's pod is doing, or why there is none
   */
  public record AwaitedTest(Instant tested, String state) {}

  /** Why the base backup of a request was not made. */
  public record Failure(Instant order, String why) {}

  public BaseBackupProgress with(Lock next) {
    return withLock(Optional.of(next));
  }

  public BaseBackupProgress plusPause(Duration another) {
    return withPause(Optional.of(pause.orElse(Duration.ZERO).plus(another)));
  }

  static BaseBackupProgress read(BsonDocument json) {
    return new BaseBackupProgress(
        json.getString("step", new BsonString("")).getValue(),
        BackupReport.part(json, "lock")
            .map(it ->
                new Lock(
                    it.getString("pod").getValue(),
                    BackupReport.time(it, "from"),
                    BackupReport.time(it, "to"),
                    it.getBoolean("held").getValue(),
                    it.getString("builds").getValue())),
        BackupReport.part(json, "failure")
            .map(it -> new Failure(BackupReport.time(it, "order"), it.getString("why").getValue())),
        Optional.ofNullable(json.get("pauseMillis"))
            .map(it -> Duration.ofMillis(it.asNumber().longValue())),
        json.getNumber("neededWorkGi", new BsonInt64(0)).longValue(),
        json.getString("fallback", new BsonString("")).getValue(),
        BackupReport.part(json, "awaited")
            .map(it ->
                new AwaitedTest(
                    BackupReport.time(it, "tested"), it.getString("state").getValue())));
  }

  BsonDocument document() {
    BsonDocument json = new BsonDocument("step", new BsonString(step));
    lock.ifPresent(it ->
        json.append(
            "lock",
            new BsonDocument("pod", new BsonString(it.pod()))
                .append("from", new BsonInt64(it.from().getEpochSecond()))
                .append("to", new BsonInt64(it.to().getEpochSecond()))
                .append("held", BsonBoolean.valueOf(it.held()))
                .append("builds", new BsonString(it.builds()))));
    failure.ifPresent(it ->
        json.append(
            "failure",
            new BsonDocument("order", new BsonInt64(it.order().getEpochSecond()))
                .append("why", new BsonString(it.why()))));
    pause.ifPresent(it -> json.append("pauseMillis", new BsonInt64(it.toMillis())));
    awaited.ifPresent(it ->
        json.append(
            "awaited",
            new BsonDocument("tested", new BsonInt64(it.tested().getEpochSecond()))
                .append("state", new BsonString(it.state()))));
    if (!fallback.isEmpty()) {
      json.append("fallback", new BsonString(fallback));
    }
    return neededWorkGi == 0 ? json : json.append("neededWorkGi", new BsonInt64(neededWorkGi));
  }
}

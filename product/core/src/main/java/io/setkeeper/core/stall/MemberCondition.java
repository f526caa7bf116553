package io.setkeeper.core.stall;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * A fault of a running mongod that its state and its heartbeats don't show. The member's own
 * sidecar detects it ({@link StallDetector}), and publishes it on its pod.
 *
 * @param since when it began, in whole seconds, by the clock of that sidecar
 */
public record MemberCondition(Kind kind, Instant since) {

  private static final String SINCE = " since ";

  /** The kinds of condition. If several apply, a member has the first. */
  public enum Kind {
    LOCKED(
        "Locked by fsyncLock",
        "it is locked by fsyncLock, so it applies no writes",
        "If no backup tool needs the lock, run db.fsyncUnlock() on this member until lockCount is 0"),
    DISK_STALLED(
        "Disk stalled",
        "its disk has stalled, so no write becomes durable",
        "Check its volume, its node and the storage system. The member rejoins when the disk responds"),
    NOT_RESPONDING(
        "Not responding",
        "its mongod runs, but does not respond",
        "Check its node for a lack of memory or processor time, and its volume"),
    DISK_FULL(
        "Disk full", "its volume has no free space left", "Expand the volumes: setkeeper resize"),
    NO_CONNECTIONS(
        "No connections left",
        "it has reached its limit of connections, and refuses new clients",
        "Restart the client that leaks connections or lower its maxPoolSize, or else raise mongod's --maxConns or its limit of open files"),
    DISK_SLOW(
        "Disk slow",
        "its disk takes more than 100 ms for each journal sync",
        "Check its volume, its node and the storage system. If all members are slow, check whether the volumes have reached their limit of IOPS"),
    DISK_SATURATED(
        "Disk saturated",
        "its disk works, but can't keep up with the load, so writes wait",
        "Give the volumes more IOPS and throughput (a faster class, or a larger size if that sets the limit), or write less. A failover would only move the load");

    private final String title;
    private final String cause;
    private final String remedy;

    Kind(String title, String cause, String remedy) {
      this.title = title;
      this.cause = cause;
      this.remedy = remedy;
    }

    /** The name in the annotation, in Events and in metrics: {@code disk-stalled}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A heading for the history. */
    public String title() {
      return title;
    }

    /** What is wrong, without the member's name. */
    public String cause() {
      return cause;
    }

    /** What a person can do, in one sentence or two. */
    public String remedy() {
      return remedy;
    }
  }

  public MemberCondition {
    since = since.truncatedTo(ChronoUnit.SECONDS);
  }

  /**
   * Whether the member is <em>stalled</em>: it makes no write durable. It then neither acknowledges
   * a majority write nor votes, because a vote is a write too.
   */
  public boolean isStall() {
    return switch (kind) {
      case LOCKED, DISK_STALLED, NOT_RESPONDING -> true;
      case DISK_FULL, NO_CONNECTIONS, DISK_SLOW, DISK_SATURATED -> false;
    };
  }

  /** The value of the annotation. */
  public String text() {
    return kind.label() + SINCE + since;
  }

  /** Reads the annotation. Empty for any other text, such as a kind of a later version. */
  public static Optional<MemberCondition> parse(String text) {
    try {
      return Arrays.stream(Kind.values())
          .filter(kind -> text.startsWith(kind.label() + SINCE))
          .findFirst()
          .map(kind ->
              new MemberCondition(
                  kind, Instant.parse(text.substring((kind.label() + SINCE).length()))));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}

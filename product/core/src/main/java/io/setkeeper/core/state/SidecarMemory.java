package io.setkeeper.core.state;

import io.setkeeper.core.stall.StallMemory;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a sidecar remembers from its earlier snapshots. A restart of the sidecar loses it, so no
 * rule depends on it for safety. It shows when there is no need to wait for MongoDB's time-outs,
 * what need not be read or done again, and how long a wait has lasted.
 *
 * @param ranInTerm the last term in which this sidecar asked its mongod to run for election; it
 *     asks once per term
 * @param lastPrimary the last primary that this sidecar's mongod saw
 * @param vacancy the latest term, while this sidecar's mongod sees no primary; empty while it sees
 *     one
 * @param ordersKnown whether this sidecar knows every recovery order that can exist. It does if the
 *     set has had a majority ever since a primary was seen or the state ConfigMap was read. Without
 *     a majority, a person may have ordered the set to continue without this member.
 * @param frozenUntil the time until which this sidecar's mongod does not run for election, because
 *     the sidecar froze it
 * @param unreadSince the time since which the StatefulSet can't be read; empty while it can
 * @param terminatingSince the time since which the sidecar sees its own pod terminate; empty while
 *     it does not
 * @param stalls what it remembers of its own member's stalls
 */
@RecordBuilder
public record SidecarMemory(
    OptionalLong ranInTerm,
    Optional<SeenPrimary> lastPrimary,
    Optional<Vacancy> vacancy,
    boolean ordersKnown,
    Optional<Instant> frozenUntil,
    Optional<Instant> unreadSince,
    Optional<Instant> terminatingSince,
    StallMemory stalls)
    implements SidecarMemoryBuilder.With {
  /** The memory of a sidecar that has just started. */
  public static final SidecarMemory NONE =
      new SidecarMemory(
          OptionalLong.empty(),
          Optional.empty(),
          Optional.empty(),
          false,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          StallMemory.NONE);

  /**
   * A primary that was seen.
   *
   * @param id the member's {@code _id}
   * @param term the election term in which it was primary
   */
  public record SeenPrimary(int id, long term) {}

  /**
   * A term without a known primary: nobody won the election, the winner is not known yet, or the
   * primary is gone again.
   *
   * @param term the election term
   * @param since when the sidecar first saw no primary in that term, by its own clock
   */
  public record Vacancy(long term, Instant since) {}

  /**
   * Whether the sidecar has seen its own pod terminate for less than this time. A clock that is set
   * back ends that time.
   */
  public boolean terminatesForLessThan(Duration time, Instant now) {
    return terminatingSince
        .filter(it -> !now.isBefore(it) && now.isBefore(it.plus(time)))
        .isPresent();
  }

  /** The memory after this snapshot, which was taken at that moment. */
  public SidecarMemory having(Snapshot snapshot, Instant now) {
    SidecarMemory read = withStartTimes(snapshot, now);
    return snapshot.ownMongod() instanceof Mongod.InSet own
        ? read.having(own, snapshot.latestTerm(own), now).withOrdersKnown(snapshot, own)
        : read.withFrozenUntil(Optional.empty());
  }

  private SidecarMemory withStartTimes(Snapshot snapshot, Instant now) {
    Optional<Instant> unread =
        snapshot.statefulSet() instanceof StatefulSetView.Unknown
            ? unreadSince.or(() -> Optional.of(now))
            : Optional.empty();
    Optional<Instant> terminating =
        snapshot.selfPod().filter(Pod::terminating).map(_ -> terminatingSince.orElse(now));
    return with().unreadSince(unread).terminatingSince(terminating).build();
  }

  private SidecarMemory withOrdersKnown(Snapshot snapshot, Mongod.InSet own) {
    boolean isUpToDate =
        switch (snapshot.statefulSet()) {
          case StatefulSetView.Known set -> set.fresh();
          case StatefulSetView.Absent absent -> true;
          case StatefulSetView.Unknown unknown -> false;
        };
    boolean wasRead = isUpToDate && !(snapshot.record() instanceof PersistedState.Unknown);
    boolean known = own.seesMajority() && (ordersKnown || wasRead || own.primary().isPresent());
    return known == ordersKnown ? this : withOrdersKnown(known);
  }

  /**
   * The memory after this sidecar's mongod has answered.
   *
   * @param latest the latest election term that any member of the set reports
   */
  SidecarMemory having(Mongod.InSet own, long latest, Instant now) {
    Optional<SeenPrimary> seen = own.primary().map(p -> seen(p.id(), own));
    return seen.isPresent()
        ? with().lastPrimary(seen).vacancy(Optional.empty()).build()
        : withVacancy(
            vacancy
                .filter(known -> known.term() == latest)
                .or(() -> Optional.of(new Vacancy(latest, now))));
  }

  /**
   * The primary with its term. For a heartbeat or two, a mongod still lists a primary that is gone,
   * while it already has the next term from a candidate. The listed primary belongs to that term
   * only if it has a config of that term: every new primary writes one.
   */
  private SeenPrimary seen(int id, Mongod.InSet own) {
    boolean isNews = vacancy.isPresent() || own.config().version().term() >= own.term();
    return lastPrimary
        .filter(last -> last.id() == id && last.term() <= own.term() && !isNews)
        .orElse(new SeenPrimary(id, own.term()));
  }

  /** The memory after this sidecar asked its mongod to run for election. */
  public SidecarMemory havingRun(long term) {
    return withRanInTerm(OptionalLong.of(term));
  }

  /** The memory after this sidecar froze its mongod. */
  public SidecarMemory havingFrozen(Instant until) {
    return withFrozenUntil(Optional.of(until));
  }
}

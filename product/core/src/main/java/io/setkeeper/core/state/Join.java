package io.setkeeper.core.state;

import io.setkeeper.core.keys.Annotations;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The recorded state of pods that join a running replica set, the source, for a migration or as a
 * site of it.
 *
 * @param seeds addresses of the source's members
 * @param voters the source's voters before the take-over; empty while there is nothing to restore
 * @param added the ordinals of the pods that were last seen in a committed config
 * @param removals how often somebody else has removed such pods from the config
 * @param standby whether the source is the other site. Only {@code Situation} interprets it.
 */
@RecordBuilder
public record Join(
    Phase phase,
    List<HostPort> seeds,
    List<Voter> voters,
    Set<Integer> added,
    int removals,
    boolean standby)
    implements JoinBuilder.With {

  public Join {
    seeds = List.copyOf(seeds);
    voters = List.copyOf(voters);
    added = Set.copyOf(added);
  }

  /** A migration whose members nobody else has removed. */
  public Join(Phase phase, List<HostPort> seeds, List<Voter> voters, Set<Integer> added) {
    this(phase, seeds, voters, added, 0, false);
  }

  /** Whether the pods only replicate, so that the source does not depend on them. */
  public boolean isPassive() {
    return (phase == Phase.FOLLOW || phase == Phase.ANNOUNCE) && voters.isEmpty();
  }

  /**
   * Whether the pods may have votes, so that the source's members could lose their primary with
   * them.
   */
  public boolean needsPods() {
    return phase.takesOver() || !voters.isEmpty();
  }

  /** The state that the sidecars work towards. */
  public enum Phase {
    /** The source has its original votes. The pods are hidden members without votes. */
    FOLLOW,
    /** As {@link #FOLLOW}, but clients discover the pods that have caught up. */
    ANNOUNCE,
    /** The pods have the primary and all votes. The source's data-bearing members stay. */
    TAKE_OVER,
    /** The source's members are being removed. There is no way back. */
    FINISH,
    /** The set is like any other. This phase can't be requested. */
    FINISHED,
    /** The source has its original votes, and the pods are not members. */
    LEAVE;

    /** The name in the annotation and in the state ConfigMap. */
    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Phase> parse(String text) {
      return Stream.of(values()).filter(it -> it.text().equals(text)).findFirst();
    }

    /** Whether the votes belong to the pods. */
    public boolean takesOver() {
      return this == TAKE_OVER || this == FINISH || this == FINISHED;
    }
  }

  /** A voting member of the source. */
  public record Voter(HostPort host, double priority, boolean arbiter) {}

  /** The values of {@link Annotations#JOIN_SEEDS} and its related annotations. */
  @RecordBuilder
  public record Request(
      List<HostPort> seeds,
      Optional<String> replicaSetId,
      Optional<Phase> phase,
      OptionalInt retry,
      boolean standby,
      Optional<SiteRequest> site,
      boolean relay)
      implements JoinRequestBuilder.With {

    public static final Request NONE =
        new Request(List.of(), Optional.empty(), Optional.empty(), OptionalInt.empty());

    public Request {
      seeds = List.copyOf(seeds);
    }

    /** The request of a migration. */
    public Request(
        List<HostPort> seeds,
        Optional<String> replicaSetId,
        Optional<Phase> phase,
        OptionalInt retry) {
      this(seeds, replicaSetId, phase, retry, false, Optional.empty(), false);
    }

    /** Whether the pods are meant to join a running set. */
    boolean namesSource() {
      return !seeds.isEmpty() || replicaSetId.isPresent() || standby;
    }

    /** The state in a phase, before anything is recorded. */
    public Join inPhase(Phase first) {
      return new Join(first, seeds, List.of(), Set.of(), 0, standby);
    }
  }
}

package io.setkeeper.core.join;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import java.util.List;
import java.util.Optional;

/**
 * With whom a StatefulSet shares its replica set, as the state ConfigMap records it. A migration
 * and a standby are both stored as a {@link Join}, and both call the members that are not pods the
 * source. But a migration finishes, while two sites stay, and can exchange their roles. The methods
 * here answer what follows from that.
 *
 * <p>A site's recorded role follows the config with a delay. {@link Sites} has the role in a
 * config.
 */
public sealed interface Situation {
  /** The StatefulSet has the replica set for itself. */
  record Alone() implements Situation {}

  /** The pods replace the members of a running replica set. */
  record Migrating(Join state) implements Situation {}

  /**
   * The site that has the votes, or is taking them over.
   *
   * @param takeOver present until the other site is recorded to have no vote
   */
  record ActiveSite(Optional<Join> takeOver) implements Situation {}

  /** The site that replicates without votes, or is giving them up. It may be fenced or removed. */
  record StandbySite(Join state) implements Situation {}

  /** Before there is a state ConfigMap, the annotations count. */
  static Situation of(Snapshot snapshot) {
    return snapshot.join().map(Situation::of).orElseGet(() -> of(snapshot.record()));
  }

  static Situation of(PersistedState state) {
    if (!(state instanceof PersistedState.Initiated record)) {
      return new Alone();
    }
    Optional<Join> join = record.unfinishedJoin();
    if (join.isPresent()) {
      return of(join.get());
    }
    return record.hasSites() ? new ActiveSite(Optional.empty()) : new Alone();
  }

  static Situation of(Join join) {
    if (!join.standby()) {
      return new Migrating(join);
    }
    return join.phase().takesOver() ? new ActiveSite(Optional.of(join)) : new StandbySite(join);
  }

  /** The stored state; empty if the pods depend on no source. */
  default Optional<Join> join() {
    return switch (this) {
      case Alone _ -> Optional.empty();
      case Migrating(Join join) -> Optional.of(join);
      case ActiveSite(Optional<Join> takeOver) -> takeOver;
      case StandbySite(Join join) -> Optional.of(join);
    };
  }

  /** The state of an unfinished migration. */
  default Optional<Join> migration() {
    return this instanceof Migrating(Join join) ? Optional.of(join) : Optional.empty();
  }

  /** The role of a site; empty if the set has no standby. */
  default Optional<SiteRole> role() {
    return switch (this) {
      case Alone _, Migrating _ -> Optional.empty();
      case ActiveSite _ -> Optional.of(SiteRole.ACTIVE);
      case StandbySite _ -> Optional.of(SiteRole.STANDBY);
    };
  }

  /** The stored state, if the StatefulSet has this role and depends on the other site. */
  default Optional<Join> joinAs(SiteRole wanted) {
    return role().equals(Optional.of(wanted)) ? join() : Optional.empty();
  }

  /**
   * Whether a config has two sites. The active site learns of its standby from the members' tags. A
   * new standby knows it before any member has one.
   */
  default boolean hasSitesIn(ReplicaSetConfig config) {
    return join().isPresent() ? joinsOtherSite() : SiteRole.isUsedIn(config);
  }

  /** The members of the source; empty if the pods depend on none. */
  default List<Member> sourceMembers(Snapshot snapshot, ReplicaSetConfig config) {
    if (joinsOtherSite()) {
      return Sites.of(snapshot, config).map(Sites::other).orElse(List.of());
    }
    return join().isPresent() ? SourceMembers.of(snapshot, config) : List.of();
  }

  /**
   * The recorded addresses to ask beside the annotated seeds. In a migration, the annotation
   * replaces them. A site records the other site's members, which change over the years.
   */
  default List<HostPort> furtherSeeds(List<HostPort> annotated) {
    return annotated.isEmpty() || joinsOtherSite()
        ? join().map(Join::seeds).orElse(List.of())
        : List.of();
  }

  /** Whether the phase follows the config. In a migration, {@code migrate} requests it. */
  default boolean derivesPhase() {
    return joinsOtherSite();
  }

  /** Whether the source's members are known to run in pods. A migration's may run anywhere. */
  default boolean hasSourceInPods() {
    return joinsOtherSite();
  }

  /**
   * Whether the pods may have the last writes when they lose the source. That site may be lost, or
   * may have been promoted.
   */
  default boolean mayHaveLastWrites() {
    return joinsOtherSite();
  }

  /** Whether a forced recovery would be a {@link StandbyPromotion}, which needs its own checks. */
  default boolean recoversByPromotion() {
    return joinsOtherSite();
  }

  /**
   * Whether the sidecars may change users and roles. On a standby, an outdated declaration would
   * bring back a user that the active site has dropped.
   */
  default boolean changesUsers() {
    return !(this instanceof StandbySite);
  }

  /** What messages call the source. */
  default String sourceName() {
    return joinsOtherSite() ? "the other site" : "the source";
  }

  /** For how long the pods get no votes, in words; empty if they get them. */
  default Optional<String> timeWithoutVotes() {
    return whileFollowing("until the take-over", "on the standby");
  }

  /** Where the primary is, in words; empty if it belongs in a pod. */
  default Optional<String> placeOfPrimary() {
    return whileFollowing(
        "the primary is still in the source of the migration",
        "this is the standby, and the primary is in the active site");
  }

  /** The command that removes the pods from the source's config, once they are gone. */
  default String removalCommand() {
    return joinsOtherSite() ? "setkeeper standby remove" : "rs.remove()";
  }

  private Optional<String> whileFollowing(String inMigration, String onStandby) {
    return switch (this) {
      case Migrating(Join join) when !join.phase().takesOver() -> Optional.of(inMigration);
      case StandbySite _ -> Optional.of(onStandby);
      case Alone _, Migrating _, ActiveSite _ -> Optional.empty();
    };
  }

  private boolean joinsOtherSite() {
    return switch (this) {
      case Alone _, Migrating _ -> false;
      case ActiveSite(Optional<Join> takeOver) -> takeOver.isPresent();
      case StandbySite _ -> true;
    };
  }
}

package io.setkeeper.core.join;

import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members of a replica set with a standby, divided into its two sites.
 *
 * @param role the role of this StatefulSet
 * @param own its members; empty before a standby has joined, and after the other site was promoted
 * @param other the other site's members; empty if the standby is missing since a promotion
 */
public record Sites(SiteRole role, List<Member> own, List<Member> other) {
  public Sites {
    own = List.copyOf(own);
    other = List.copyOf(other);
  }

  /** The sites in a config. Empty if the set has no standby, or this sidecar's pod is unknown. */
  public static Optional<Sites> of(Snapshot snapshot, ReplicaSetConfig config) {
    if (!Situation.of(snapshot).hasSitesIn(config)
        || !(snapshot.statefulSet() instanceof StatefulSetView.Known set)
        || snapshot.selfPod().isEmpty()) {
      return Optional.empty();
    }
    List<Member> own = config.members().stream().filter(it -> isPod(snapshot, set, it)).toList();
    List<Member> foreign = config.without(own::contains).members();
    // The active site's members have no tags until its sidecar has noticed a new standby.
    boolean isActive =
        own.stream().anyMatch(SiteRole.ACTIVE::includes)
            || (own.stream().noneMatch(SiteRole.STANDBY::includes)
                && own.stream().anyMatch(it -> it.voting() && !it.arbiterOnly()));
    return Optional.of(
        isActive
            ? new Sites(
                SiteRole.ACTIVE,
                own,
                foreign.stream()
                    .filter(it ->
                        SiteRole.STANDBY.includes(it)
                            || (it.arbiterOnly() && snapshot.join().isPresent()))
                    .toList())
            : new Sites(SiteRole.STANDBY, own, foreign));
  }

  /** The answers of the pods that are members of the recorded replica set. */
  public static Stream<Mongod.InSet> members(Snapshot snapshot) {
    return snapshot.pods().stream()
        .flatMap(pod ->
            snapshot.mongod(pod.name()) instanceof Mongod.InSet in ? Stream.of(in) : Stream.empty())
        .filter(in ->
            !(snapshot.record() instanceof PersistedState.Initiated record)
                || record.isOf(in.config()));
  }

  /** The member with this site's newest config. Among equals, it is the closest to the primary. */
  public static Optional<Mongod.InSet> newestMember(Snapshot snapshot) {
    return members(snapshot)
        .max(
            Comparator.comparingLong((Mongod.InSet it) -> it.config().version().version())
                .thenComparing(Mongod.InSet::writable)
                .thenComparing(it -> it.primary().isPresent())
                .thenComparing(snapshot.ownMongod()::equals));
  }

  /** Compares hosts, because the sites may assign the same {@code _id} after a promotion. */
  private static boolean isPod(Snapshot snapshot, StatefulSetView.Known set, Member member) {
    return MemberNames.ordinal(snapshot, set, member.host()).isPresent()
        || snapshot.mongods().values().stream()
            .anyMatch(it ->
                it instanceof Mongod.InSet in
                    && in.self().filter(self -> self.host().equals(member.host())).isPresent());
  }

  public List<Member> standby() {
    return role == SiteRole.STANDBY ? own : other;
  }

  /** Whether the standby still has votes. */
  public boolean isSwitching() {
    return standby().stream().anyMatch(it -> it.votes() > 0);
  }

  /**
   * Whether a running member of the standby is announced to clients. It is only during a switch:
   * from its first step, and until the new standby has hidden its members.
   */
  public boolean hasVisibleStandby(Mongod.InSet observer) {
    return standby().stream()
        .filter(it -> isAnnounced(it) && !it.arbiterOnly())
        .flatMap(it -> observer.peer(it.id()).stream())
        .anyMatch(PeerView::healthy);
  }

  /** Whether a standby's member is visible for a switch, and not only to relay the oplog. */
  public static boolean isAnnounced(Member member) {
    return !member.hidden() && !AnnotatedSettings.isMarkedHidden(member);
  }

  /** Whether this site is active, and does not depend on the other one. */
  public boolean isIndependent() {
    return role == SiteRole.ACTIVE && !isSwitching();
  }

  /** The highest {@code _id} that either site has used up to this config. */
  public static int highestId(ReplicaSetConfig config) {
    int highest = config.highestId();
    for (Member member : config.members()) {
      String tag = member.tags().get(SiteRole.HIGHEST_ID_TAG);
      if (tag != null && tag.matches("[0-9]{1,9}")) {
        highest = Math.max(highest, Integer.parseInt(tag));
      }
    }
    return highest;
  }

  /**
   * The next config, with what the other site must learn from it: the role of new members, and the
   * {@code _id}s of removed ones, which its state ConfigMap may never have seen.
   */
  public ReplicaSetConfig tagged(ReplicaSetConfig from, ReplicaSetConfig to) {
    OpTime promotedAt = StandbyPromotion.promotedAt(from);
    boolean losesId = SiteRole.isUsedIn(to) && highestId(to) < highestId(from);
    return to.changeAll(it ->
            from.member(it.id()).isEmpty()
                ? StandbyPromotion.withPromotedAt(role.assign(it), promotedAt)
                : it)
        .changeAll(it ->
            losesId && !it.arbiterOnly()
                ? it.withTag(SiteRole.HIGHEST_ID_TAG, Integer.toString(highestId(from)))
                : it);
  }
}

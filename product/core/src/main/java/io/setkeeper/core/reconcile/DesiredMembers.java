package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The end state: the config that the rules lead to when every wanted pod exists and is healthy,
 * with a reason for each member.
 *
 * @param members in the config's order; members that are still missing come last
 */
public record DesiredMembers(List<Wanted> members) {
  /**
   * A member in the end state.
   *
   * @param why the reason why it is a member, and why it votes or not
   * @param isUnmanaged whether it is no pod of the set, or was configured manually
   */
  public record Wanted(Member member, String why, boolean isUnmanaged) {}

  public DesiredMembers {
    members = List.copyOf(members);
  }

  /** The end state, as seen from a member of the set. */
  public static DesiredMembers of(
      Snapshot snapshot, StatefulSetView.Known set, Mongod.InSet own, Policy policy) {
    ReplicaSetConfig config =
        new HorizonPlan(
                snapshot, set, withEverybodyWanted(new PrimaryView(snapshot, set, own, policy)))
            .desired();
    // The same set, as if it had all these members already. The rules decide the rest.
    PrimaryView end = new PrimaryView(snapshot, set, own.withConfig(config), policy);
    List<Member> holders = VoteAssignment.holders(end, VoteAssignment.managed(end));
    return new DesiredMembers(
        config.members().stream().map(m -> wanted(end, holders.contains(m), m)).toList());
  }

  /**
   * The config that the rules lead to, if the StatefulSet were as given.
   *
   * @param own the primary; it may have a config that the set has not reached yet
   */
  public static ReplicaSetConfig config(
      Snapshot snapshot, StatefulSetView.Known set, Mongod.InSet own) {
    DesiredMembers end = of(snapshot, set, own, Policy.of(own.config().setName()));
    return own.config().withMembers(end.members().stream().map(Wanted::member).toList());
  }

  private static Wanted wanted(PrimaryView end, boolean votes, Member member) {
    if (end.isOfOtherSite(member)) {
      return new Wanted(member, "kept: it belongs to the other site", true);
    }
    if (end.ordinal(member).isEmpty()) {
      return new Wanted(
          member, "kept: it is not a pod of this StatefulSet, and no annotation removes it", true);
    }
    Optional<String> withoutVotes = end.situation().timeWithoutVotes();
    if (withoutVotes.isPresent()) {
      return new Wanted(member.with(0, 0), "wanted, without a vote " + withoutVotes.get(), false);
    }
    if (member.arbiterOnly()) {
      return new Wanted(member, "an arbiter, kept as it is", false);
    }
    if (!VoteAssignment.isManaged(end, member)) {
      return new Wanted(member, "kept as it is: it was configured manually", true);
    }
    double priority = votes ? MemberAttributes.priority(end, member.with(1, member.priority())) : 0;
    Member desired = MemberAttributes.desired(end, member.with(votes ? 1 : 0, priority));
    return new Wanted(
        desired,
        votes ? "wanted, with a vote" : "wanted, without a vote: " + why(end, member),
        false);
  }

  private static String why(PrimaryView end, Member member) {
    if (VoteAssignment.mayVote(end, member)) {
      return odd(end);
    }
    return VoteAssignment.settings(end, member).votes().isPresent()
        ? "its annotation says so"
        : "it is delayed";
  }

  private static String odd(PrimaryView end) {
    int members = end.config().without(end::isOfOtherSite).members().size();
    return "%s have %s"
        .formatted(Plural.of(members, "member"), Plural.of(VoteAssignment.wanted(members), "vote"));
  }

  private static ReplicaSetConfig withEverybodyWanted(PrimaryView view) {
    StatefulSetView.Known set = view.wanted();
    ReplicaSetConfig config = MemberRenaming.allOf(view);
    if (!set.definesMembers()) {
      return config;
    }
    config = config.without(m -> view.isRemovalOrdered(m) || view.isScaledDown(m));
    List<Member> missing = new ArrayList<>();
    int highest = view.highestId();
    for (int o = set.firstOrdinal(); o < set.firstOrdinal() + set.size(); o++) {
      Optional<HostPort> host = host(view.snapshot(), set, o);
      if (host.isPresent() && config.member(host.get()).isEmpty()) {
        highest = Math.max(highest + 1, o);
        missing.add(
            set.annotations().member(o).arbiter()
                ? Member.arbiter(highest, host.get())
                : Member.newcomer(highest, host.get()));
      }
    }
    return config.plus(missing);
  }

  /**
   * The host of a pod. If the pod does not exist yet, it is derived from the host of another pod.
   */
  private static Optional<HostPort> host(
      Snapshot snapshot, StatefulSetView.Known set, int ordinal) {
    String name = set.name() + "-" + ordinal;
    return snapshot
        .pod(ordinal)
        .map(Pod::host)
        .or(() -> set.annotations().memberNames().flatMap(it -> it.address(ordinal)))
        .or(() ->
            snapshot.pods().stream()
                .findFirst()
                .map(Pod::clusterHost)
                .map(h -> new HostPort(name + domain(h.host()), h.port())));
  }

  private static String domain(String host) {
    int dot = host.indexOf('.');
    return dot < 0 ? "" : host.substring(dot);
  }
}

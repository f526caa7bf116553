package io.setkeeper.standin.member;

import io.setkeeper.standin.raft.RaftSettings.Membership;
import io.setkeeper.standin.raft.RaftSettings.Peer;
import io.setkeeper.standin.replset.MemberConfig;
import io.setkeeper.standin.replset.ReplicaSetConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The Raft membership that a config requires, computed by a pure function.
 *
 * <p>A config names hosts, but a Raft group names copies of data. A member whose disk was wiped is
 * therefore a new peer. It first joins as a listener and copies the data. Its former peer stays a
 * voter, but nobody casts that vote. Once the new peer has caught up, it replaces the former one. A
 * wiped member thus can't help to elect a primary that lacks majority-acknowledged writes.
 */
final class Grouping {
  /** The primary's current knowledge of the members' data. */
  interface Knowledge {
    /** The id of the data at this host, if the member is up and its Raft listener is ready. */
    Optional<String> invited(String host);

    /** Whether this peer has all committed entries. */
    boolean caughtUp(String id);
  }

  private final ReplicaSetConfig config;
  private final Membership now;
  private final Knowledge knowledge;
  private final List<Peer> voters = new ArrayList<>();
  private final List<Peer> listeners = new ArrayList<>();

  private Grouping(ReplicaSetConfig config, Membership now, Knowledge knowledge) {
    this.config = config;
    this.now = now;
    this.knowledge = knowledge;
  }

  /** Returns the membership to request. It equals the current one if nothing has to change. */
  static Membership wanted(ReplicaSetConfig config, Membership now, Knowledge knowledge) {
    var grouping = new Grouping(config, now, knowledge);
    config.members().forEach(grouping::place);
    return new Membership(sorted(grouping.voters), sorted(grouping.listeners));
  }

  private static List<Peer> sorted(List<Peer> peers) {
    return peers.stream().sorted(Comparator.comparing(Peer::id)).toList();
  }

  /** Whether two memberships are equal, regardless of order. */
  static boolean same(Membership one, Membership other) {
    return sorted(one.voters()).equals(sorted(other.voters()))
        && sorted(one.listeners()).equals(sorted(other.listeners()));
  }

  /**
   * Returns the membership to request from Ratis in order to reach {@code wanted}.
   *
   * <p>Ratis ignores a change that affects only addresses. A peer that has only moved therefore
   * also gets another priority for one step. The leader gets a higher one, because Ratis prefers
   * the peer with the highest priority as leader. Any other peer gets a lower one, or 1 if its
   * priority is 0.
   */
  static Membership asking(Membership now, Membership wanted, String leader) {
    boolean onlyMoved =
        same(wanted, now, peer -> new Peer(peer.id(), "", peer.priority())) && !same(now, wanted);
    return onlyMoved
        ? new Membership(
            asking(now.voters(), wanted.voters(), leader),
            asking(now.listeners(), wanted.listeners(), leader))
        : wanted;
  }

  private static List<Peer> asking(List<Peer> now, List<Peer> wanted, String leader) {
    return wanted.stream()
        .map(peer -> {
          boolean higher = peer.id().equals(leader) || peer.priority() == 0;
          int other = higher ? peer.priority() + 1 : peer.priority() - 1;
          return now.contains(peer) ? peer : new Peer(peer.id(), peer.address(), other);
        })
        .toList();
  }

  private static boolean same(Membership one, Membership other, UnaryOperator<Peer> as) {
    return same(
        new Membership(
            one.voters().stream().map(as).toList(), one.listeners().stream().map(as).toList()),
        new Membership(
            other.voters().stream().map(as).toList(), other.listeners().stream().map(as).toList()));
  }

  /** Whether the group's voters are exactly the members that vote in the config. */
  static boolean votesAgree(ReplicaSetConfig config, Membership now) {
    var wanted = new HashSet<String>();
    config.members().stream()
        .filter(MemberConfig::votesNow)
        .forEach(member -> wanted.add(HostPort.raftAddress(member.host())));
    var actual = new HashSet<String>();
    now.voters().forEach(peer -> actual.add(peer.address()));
    return wanted.equals(actual);
  }

  /** The peers that a new set starts with. */
  static List<Peer> founders(ReplicaSetConfig config, Map<String, String> nodes) {
    var founders = new ArrayList<Peer>();
    for (var member : config.members()) {
      var node = nodes.get(member.host());
      if (node != null && member.votesNow()) {
        founders.add(peer(config, member, node));
      }
    }
    return founders;
  }

  /** The only peer that a forced config starts with. */
  static Peer founder(ReplicaSetConfig config, Predicate<String> isSelf, String node) {
    var self = config.members().stream().filter(m -> isSelf.test(m.host())).findFirst();
    return peer(config, self.orElseThrow(), node);
  }

  private void place(MemberConfig member) {
    var address = HostPort.raftAddress(member.host());
    var present = knowledge.invited(member.host());
    var formerVoter = at(now.voters(), address, present);
    var formerListener = at(now.listeners(), address, present);
    if (present.isEmpty()) {
      placeUnheard(member, formerVoter.or(() -> formerListener).or(() -> renamed(member)));
      return;
    }
    var peer = peer(config, member, present.get());
    var listener = listener(member, present.get());
    boolean votes = has(now.voters(), peer.id());
    boolean copies = has(now.listeners(), peer.id());
    if (!member.votesNow()) {
      listeners.add(listener);
    } else if (votes || (copies && knowledge.caughtUp(peer.id()))) {
      voters.add(peer);
    } else {
      listeners.add(listener);
      formerVoter.ifPresent(former -> voters.add(peer(config, member, former.id())));
    }
  }

  /**
   * Places a member that can't be reached. Its peer keeps its place, or gets the role that the
   * config now gives it.
   */
  private void placeUnheard(MemberConfig member, Optional<Peer> former) {
    former.ifPresent(peer -> {
      if (member.votesNow()) {
        voters.add(peer(config, member, peer.id()));
      } else {
        listeners.add(listener(member, peer.id()));
      }
    });
  }

  /**
   * Finds the peer of a renamed member that has not been heard from under its new name. If exactly
   * one peer matches no member of the config, and this member is the only one without a peer, they
   * belong together. Without this match the peer would leave the group and have to join again.
   */
  private Optional<Peer> renamed(MemberConfig member) {
    var peers = new ArrayList<>(now.voters());
    peers.addAll(now.listeners());
    var homeless =
        peers.stream().filter(peer -> config.members().stream().noneMatch(m -> is(m, peer)));
    var strangers =
        config.members().stream().filter(m -> peers.stream().noneMatch(peer -> is(m, peer)));
    var one = homeless.toList();
    return one.size() == 1 && strangers.toList().equals(List.of(member))
        ? Optional.of(one.getFirst())
        : Optional.empty();
  }

  private boolean is(MemberConfig member, Peer peer) {
    return peer.address().equals(HostPort.raftAddress(member.host()))
        || knowledge.invited(member.host()).filter(peer.id()::equals).isPresent();
  }

  private static Optional<Peer> at(List<Peer> peers, String address, Optional<String> except) {
    return peers.stream()
        .filter(peer -> peer.address().equals(address))
        .filter(peer -> except.filter(peer.id()::equals).isEmpty())
        .findFirst();
  }

  private static boolean has(List<Peer> peers, String id) {
    return peers.stream().anyMatch(peer -> peer.id().equals(id));
  }

  private static Peer peer(ReplicaSetConfig config, MemberConfig member, String node) {
    return new Peer(node, HostPort.raftAddress(member.host()), rank(config, member));
  }

  private static Peer listener(MemberConfig member, String node) {
    return new Peer(node, HostPort.raftAddress(member.host()), 0);
  }

  /**
   * The member's priority in Raft, where priorities are whole numbers: its rank among the config's
   * priorities, or 0 if it is not electable.
   */
  private static int rank(ReplicaSetConfig config, MemberConfig member) {
    return (int)
        config.members().stream()
            .filter(MemberConfig::votesNow)
            .mapToDouble(MemberConfig::priority)
            .filter(priority -> priority > 0 && priority <= member.priority())
            .distinct()
            .count();
  }
}

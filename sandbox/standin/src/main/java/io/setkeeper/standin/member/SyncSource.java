package io.setkeeper.standin.member;

import io.setkeeper.standin.raft.RaftNode;
import io.setkeeper.standin.raft.RaftSettings.Peer;
import io.setkeeper.standin.replset.MemberConfig;
import io.setkeeper.standin.replset.MemberState;
import io.setkeeper.standin.replset.PeerView;
import io.setkeeper.standin.replset.ReplicaSetConfig;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The member that this one follows, as a "name:port". Finding it sends no requests, because every
 * reply contains this information.
 */
record SyncSource(Member member, Peers peers) {

  /**
   * The member that this one reports as primary. Like mongod, it only reports a member that calls
   * itself primary. A primary that was killed and restarted at once does not, although Raft still
   * considers it the leader until the election timeout.
   */
  Optional<String> primary(ReplicaSetConfig config) {
    return leader(config).filter(host -> member.isOwn(host) || saysPrimary(host));
  }

  /** The member whose log this one follows, if heartbeats reach it. */
  Optional<String> leader(ReplicaSetConfig config) {
    return member
        .raft()
        .flatMap(RaftNode::leader)
        .flatMap(this::address)
        .flatMap(address ->
            config.members().stream()
                .map(MemberConfig::host)
                .filter(host -> HostPort.raftAddress(host).equals(address))
                .findFirst())
        .filter(host -> peers.at(host).health() != PeerView.Health.DOWN)
        .filter(host -> !member.isOwn(host) || member.leadership().isPresent());
  }

  /** Whether the member is up and its last answer says that it is primary. */
  boolean saysPrimary(String host) {
    return peers.at(host).current().map(Report::state).equals(Optional.of(MemberState.PRIMARY));
  }

  private Optional<String> address(String peer) {
    var membership = member.raft().orElseThrow().membership();
    return Stream.concat(membership.voters().stream(), membership.listeners().stream())
        .filter(known -> known.id().equals(peer))
        .map(Peer::address)
        .findFirst();
  }
}

package io.setkeeper.standin.raft;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * The settings that a member needs to start its Raft node.
 *
 * @param directory the directory for the log and the snapshots
 * @param address the address to listen on
 * @param port the port to listen on
 * @param self this member's id in the group
 * @param group the group's id; the node does not communicate with members of other groups
 * @param founders all voters, if the group starts with them; empty if the member will be invited
 *     into a group, or if the log on disk has the membership
 * @param electionTimeout the shortest time without a leader after which a follower runs for
 *     election on its own
 */
public record RaftSettings(
    Path directory,
    String address,
    int port,
    String self,
    UUID group,
    List<Peer> founders,
    Duration electionTimeout) {

  /**
   * A member of the group.
   *
   * @param id the id of its copy of the data. A member whose disk was wiped is a new peer, as Raft
   *     requires.
   * @param address the "host:port" of its Raft listener
   * @param priority its priority as leader; a leader transfers leadership to a peer with a higher
   *     priority that has caught up
   */
  public record Peer(String id, String address, int priority) {}

  /**
   * The membership of a group.
   *
   * @param voters the members that vote
   * @param listeners the members that only copy the log
   */
  public record Membership(List<Peer> voters, List<Peer> listeners) {}
}

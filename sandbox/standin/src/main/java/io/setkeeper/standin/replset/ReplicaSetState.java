package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.BsonTimestamp;
import java.util.List;
import java.util.Optional;

/**
 * The state of a replica set at one moment, as one process knows it. It contains everything that
 * {@link Replies} need.
 */
public sealed interface ReplicaSetState {

  /** The process itself. */
  Node node();

  /** A process that has never received a config. */
  record Uninitiated(Node node) implements ReplicaSetState {}

  /** A process that has a config but is not a member of it. */
  record Removed(Node node, ReplicaSetConfig config) implements ReplicaSetState {}

  /**
   * A member of the set.
   *
   * @param config the config that it runs
   * @param selfId its own {@code _id} in the config
   * @param role its role in the set
   * @param term the election term that it knows
   * @param progress its own position in the oplog and that of the set
   * @param configCommitted whether a majority runs the config, and the last write of the previous
   *     config's term is committed in it
   * @param peers the other members, in any order; a member that is missing here has not been heard
   *     from
   * @param elections what it remembers about elections
   */
  record Member(
      Node node,
      ReplicaSetConfig config,
      int selfId,
      Role role,
      long term,
      Progress progress,
      boolean configCommitted,
      List<PeerView> peers,
      Elections elections)
      implements ReplicaSetState {

    /** Its own entry in the config. */
    public MemberConfig self() {
      return config.member(selfId).orElseThrow();
    }

    /** What this member knows about another one. */
    public PeerView peer(int memberId) {
      return peers.stream()
          .filter(p -> p.memberId() == memberId)
          .findFirst()
          .orElseGet(() -> PeerView.unheard(memberId));
    }
  }

  /**
   * A member's role in the set.
   *
   * @param state its state
   * @param writable whether it is a primary that accepts writes; a primary that was just elected
   *     does not yet, and hello reports it as a secondary
   * @param primaryHost the "name:port" of the primary, if it knows one
   * @param electionTime when it was elected, if it is primary
   * @param syncSourceHost the member that it syncs from, or empty
   * @param infoMessage its last message about the search for a sync source, or empty
   * @param initialSync its initial sync, while it is in STARTUP2
   */
  record Role(
      MemberState state,
      boolean writable,
      Optional<String> primaryHost,
      Optional<BsonTimestamp> electionTime,
      String syncSourceHost,
      String infoMessage,
      Optional<InitialSync> initialSync) {

    /** A role that consists only of a state and the known primary. */
    public static Role of(MemberState state, Optional<String> primaryHost) {
      return new Role(state, false, primaryHost, Optional.empty(), "", "", Optional.empty());
    }
  }
}

package io.setkeeper.core.state;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** What a pod's mongod answered. No answer is a case of its own: {@link Unknown}. */
public sealed interface Mongod {
  /**
   * The mongod did not answer. No rule may treat it as empty, dead or gone.
   *
   * @param why what happened when it was asked
   * @param refused whether its address refused the connection. Then the process does not run, but
   *     the content of its volume is still unknown.
   */
  record Unknown(String why, boolean refused, AccessFailure access) implements Mongod {
    public Unknown(String why, boolean refused) {
      this(why, refused, AccessFailure.NONE);
    }
  }

  /**
   * The mongod runs without a replica-set config: replSetGetStatus answers 94 NotYetInitialized.
   *
   * @param contents what its volume holds. {@code hello} alone does not distinguish an empty mongod
   *     from a removed member.
   * @param setName the name in its {@code --replSet}; empty if it does not report one
   */
  record Uninitiated(Contents contents, Optional<String> setName) implements Mongod {
    /** A mongod whose volume could be checked. */
    public Uninitiated(boolean empty, Optional<String> setName) {
      this(empty ? Contents.NOTHING : Contents.DATA, setName);
    }

    /** Whether the volume is known to be empty. */
    public boolean empty() {
      return contents == Contents.NOTHING;
    }
  }

  /** What the volume of a mongod without a config holds. */
  enum Contents {
    /** No databases except admin, config and local, and no config. */
    NOTHING,
    /** Other databases. */
    DATA,
    /**
     * Not known: the mongod has no user yet, so nobody may list its databases. It has none, or some
     * that were written before authentication was required.
     */
    UNSEEN
  }

  /**
   * The mongod has a config that does not contain it (REMOVED, 93 InvalidReplicaSetConfig). Either
   * it was removed, or the config does not have its address.
   *
   * @param config its config, from {@code local.system.replset}; empty if it can't be read
   * @param written the last entry of its oplog; {@link OpTime#NONE} if it can't be read
   */
  record Removed(Optional<ReplicaSetConfig> config, OpTime written) implements Mongod {
    /** The identity of the set that it belongs to, or belonged to. */
    public Optional<String> replicaSetId() {
      return config.flatMap(ReplicaSetConfig::replicaSetId);
    }
  }

  /**
   * The mongod is a member of a set.
   *
   * @param selfId its own {@code _id}
   * @param writable {@code isWritablePrimary} of {@code hello}
   * @param term the latest election term that it knows
   * @param committed whether its config is committed. Only a primary can report that; for all
   *     others it is false.
   * @param peers how it sees each member, itself included
   * @param heartbeatInterval {@code settings.heartbeatIntervalMillis} of the config, 2 s by default
   * @param defaultWriteConcern what decides the default write concern, as a primary reports it
   * @param compatibility the release and the FCV of a primary, a delayed member or a standby's
   *     secondary
   */
  @RecordBuilder
  record InSet(
      int selfId,
      MemberState state,
      boolean writable,
      long term,
      ReplicaSetConfig config,
      boolean committed,
      List<PeerView> peers,
      Duration heartbeatInterval,
      DefaultWriteConcern defaultWriteConcern,
      Optional<Compatibility> compatibility)
      implements Mongod, MongodInSetBuilder.With {

    /** MongoDB's default of {@code heartbeatIntervalMillis}. */
    public static final Duration DEFAULT_HEARTBEAT_INTERVAL = Duration.ofSeconds(2);

    public InSet {
      peers = List.copyOf(peers);
    }

    /**
     * A member of a set from 5.0 on that is no shard.
     *
     * @param writeConcernSet whether {@code setDefaultRWConcern} has set the default write concern
     */
    public InSet(
        int selfId,
        MemberState state,
        boolean writable,
        long term,
        ReplicaSetConfig config,
        boolean committed,
        List<PeerView> peers,
        Duration heartbeatInterval,
        boolean writeConcernSet) {
      this(
          selfId,
          state,
          writable,
          term,
          config,
          committed,
          peers,
          heartbeatInterval,
          DefaultWriteConcern.of(
              writeConcernSet
                  ? DefaultWriteConcern.Source.FIXED
                  : DefaultWriteConcern.Source.CONFIG),
          Optional.empty());
    }

    /** The same answer with a committed config. */
    public InSet withCommittedConfig() {
      return withCommitted(true);
    }

    /** The same answer with another release and FCV. */
    public InSet with(Compatibility other) {
      return withCompatibility(Optional.of(other));
    }

    /** The same answer, in which these members are {@linkplain PeerView#stalled stalled}. */
    public InSet withStalled(Predicate<Member> isStalled) {
      List<PeerView> marked =
          peers.stream()
              .map(it -> config.member(it.id()).filter(isStalled).isPresent() ? it.asStalled() : it)
              .toList();
      return withPeers(marked);
    }

    /** How it sees a member; empty if its status does not list the member. */
    public Optional<PeerView> peer(int id) {
      for (PeerView peer : peers) {
        if (peer.id() == id) {
          return Optional.of(peer);
        }
      }
      return Optional.empty();
    }

    /** The last operation that it has applied. */
    public OpTime applied() {
      return peer(selfId).map(PeerView::applied).orElse(OpTime.NONE);
    }

    /** The number of seconds that it lags behind the primary; empty if it sees none. */
    public OptionalLong secondsBehindPrimary() {
      return primary().flatMap(member -> peer(member.id())).stream()
          .mapToLong(seen -> applied().secondsBehind(seen.applied()))
          .findFirst();
    }

    /** Its entry in its own config; empty only while config and status disagree. */
    public Optional<Member> self() {
      return config.member(selfId);
    }

    /** Whether it sees enough voters, itself included, to elect a primary. */
    public boolean seesMajority() {
      List<Member> voters = config.voters();
      long seen =
          voters.stream()
              .filter(v -> peer(v.id()).filter(p -> p.healthy() && p.state().votes()).isPresent())
              .count();
      return seen >= config.majority();
    }

    /**
     * The member that it sees as primary. A stalled primary can't step down, so it counts only
     * until it has a successor.
     */
    public Optional<Member> primary() {
      Optional<Member> stalled = Optional.empty();
      for (PeerView peer : peers) {
        if (peer.healthy() && peer.state() == MemberState.PRIMARY) {
          if (!peer.stalled()) {
            return config.member(peer.id());
          }
          stalled = config.member(peer.id());
        }
      }
      return stalled;
    }
  }
}

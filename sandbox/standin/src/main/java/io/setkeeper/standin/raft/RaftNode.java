package io.setkeeper.standin.raft;

import de.bwaldvogel.mongo.bson.Document;
import io.setkeeper.standin.raft.RaftSettings.Membership;
import io.setkeeper.standin.raft.RaftSettings.Peer;
import io.setkeeper.standin.store.LogEntry;
import io.setkeeper.standin.store.Store;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.storage.RaftStorage;

/** This member's node in the Raft group. */
public final class RaftNode implements AutoCloseable {
  /** A member's role in its group. */
  public enum Role {
    /** It decides what is in the log. */
    LEADER,
    /** It asks for votes. */
    CANDIDATE,
    /** It copies the log and votes. */
    FOLLOWER,
    /** It copies the log without a vote. */
    LISTENER,
    /** It is not in the group: not yet, or no longer. */
    OUTSIDE
  }

  private static final int MOST_RECENT = 100;
  private static final Duration REPLAY_STEP = Duration.ofMillis(5);

  private final RaftServer server;
  private final RaftServer.Division division;
  private final RaftTransport.Appenders appenders;
  private final long committedAtStart;
  private final RaftRequests requests;
  private final Set<LogAppender> settled = Collections.newSetFromMap(new WeakHashMap<>());
  private final Map<RaftPeerId, String> addresses = new ConcurrentHashMap<>();

  private RaftNode(
      RaftServer server, RaftGroupId group, RaftTransport.Appenders appenders, long committedBefore)
      throws IOException {
    this.server = server;
    this.requests = new RaftRequests(server, group);
    this.division = server.getDivision(group);
    this.appenders = appenders;
    division.getRaftLog().updateCommitIndex(committedBefore, term(), false);
    this.committedAtStart = division.getRaftLog().getLastCommittedIndex();
    followMoves(division.getRaftConf());
  }

  /**
   * Starts the node with the state on its disk, or as a new one.
   *
   * @param changed called after each change that is visible from outside. It runs on Raft's threads
   *     and must not block.
   * @param logFailed called when the log could not be written
   * @throws IOException if the disk or the port can't be used
   */
  public static RaftNode start(
      RaftSettings settings, Store store, Runnable changed, Consumer<Throwable> logFailed)
      throws IOException {
    var group = RaftGroupId.valueOf(settings.group());
    var appenders = new RaftTransport.Appenders();
    var data = new DataStateMachine(store, changed, logFailed);
    var server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(settings.self()))
            .setGroup(
                RaftGroup.valueOf(
                    group, RaftRequests.peers(settings.founders(), RaftPeerRole.FOLLOWER)))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setStateMachine(data)
            .setProperties(RaftRules.properties(settings))
            .setParameters(RaftTransport.parameters(appenders))
            .build();
    try {
      RatisInternals.separateConnections(server);
      server.start();
      return new RaftNode(server, group, appenders, data.committedBefore());
    } catch (IOException e) {
      server.close();
      throw e;
    }
  }

  /**
   * Appends an entry. The result is complete when a majority has the entry on disk and this member
   * has applied it. Fails with {@link RaftInterrupted} if this member is not the leader, or loses
   * the leadership.
   */
  public CompletableFuture<Document> submit(LogEntry entry) {
    return requests.submit(entry);
  }

  /**
   * Changes the group's membership by joint consensus: each step needs a majority of the old
   * membership and of the new one. New peers first catch up.
   */
  public CompletableFuture<RaftClientReply> setMembership(Membership membership) {
    return requests.setMembership(membership);
  }

  /** Whether a membership change was refused because another one is still in progress. */
  public static boolean isRefusedForAnother(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ReconfigurationInProgressException) {
        return true;
      }
    }
    return false;
  }

  /** The group's membership, as far as this member's log shows it. */
  public Membership membership() {
    var conf = division.getRaftConf();
    return new Membership(
        fromRatis(conf.getCurrentPeers(RaftPeerRole.FOLLOWER)),
        fromRatis(conf.getCurrentPeers(RaftPeerRole.LISTENER)));
  }

  /**
   * Whether a membership change is in progress. Until it is committed, a majority of the former
   * voters is needed as well, although {@link #membership} no longer lists them.
   */
  public boolean isRegrouping() {
    return !division.getRaftConf().getPreviousPeers(RaftPeerRole.FOLLOWER).isEmpty();
  }

  private static List<Peer> fromRatis(Collection<RaftPeer> peers) {
    return peers.stream()
        .map(peer -> new Peer(peer.getId().toString(), peer.getAddress(), peer.getPriority()))
        .toList();
  }

  /** This member's id in the group. */
  public String self() {
    return server.getId().toString();
  }

  /** This member's current role. */
  public Role role() {
    if (!division.getInfo().isAlive()) {
      return Role.OUTSIDE;
    }
    var conf = division.getRaftConf();
    if (conf.getPeer(server.getId(), RaftPeerRole.LISTENER) != null) {
      return Role.LISTENER; // Ratis may still report it as a follower
    }
    if (conf.getPeer(server.getId(), RaftPeerRole.FOLLOWER) == null) {
      return Role.OUTSIDE;
    }
    return switch (division.getInfo().getCurrentRole()) {
      case LEADER -> Role.LEADER;
      case CANDIDATE -> Role.CANDIDATE;
      case LISTENER -> Role.LISTENER;
      default -> Role.FOLLOWER;
    };
  }

  /** Whether this member is the leader and has applied everything that was committed before. */
  public boolean leads() {
    return division.getInfo().isAlive() && division.getInfo().isLeaderReady();
  }

  /** Whether this node was shut down because the member was removed from the group. */
  public boolean isClosed() {
    return !division.getInfo().isAlive();
  }

  /** The current term. */
  public long term() {
    return division.getInfo().getCurrentTerm();
  }

  /** The id of the leader, which may be this member. */
  public Optional<String> leader() {
    return Optional.ofNullable(division.getInfo().getLeaderId()).map(RaftPeerId::toString);
  }

  /** The time since the last message from the leader; empty if it is not known. */
  public Optional<Duration> sinceLeader() {
    var role = division.getInfo().getRoleInfoProto();
    return role.hasFollowerInfo()
        ? Optional.of(
            Duration.ofMillis(role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()))
        : Optional.empty();
  }

  /** The index of the log's last entry, committed or not; -1 if there is none. */
  public long lastIndex() {
    return LogTail.end(division.getRaftLog()).index();
  }

  /** The end of the log, or of the snapshot if the log has nothing after it. */
  public LogEnd logEnd() {
    var end = LogTail.end(division.getRaftLog());
    var snapshot = division.getStateMachine().getLatestSnapshot();
    return snapshot == null || snapshot.getIndex() < end.index()
        ? end
        : new LogEnd(snapshot.getTerm(), snapshot.getIndex());
  }

  /**
   * Whether this member has applied everything that its disk showed as committed when the node
   * started.
   */
  public boolean isRecovered() {
    return appliedIndex() >= committedAtStart;
  }

  /** Waits until {@link #isRecovered} is true. Returns whether it is. */
  public boolean awaitRecovery(Duration most) {
    try {
      return Poll.of(REPLAY_STEP, most).until(this::isRecovered);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return isRecovered();
    }
  }

  /** The log entries that this member has not applied yet. */
  public List<LogTail.Placed> tail() {
    return LogTail.from(division.getRaftLog(), appliedIndex() + 1);
  }

  /** The last of these entries, at most 100. */
  public List<LogTail.Placed> recentTail() {
    return LogTail.from(
        division.getRaftLog(), Math.max(appliedIndex() + 1, lastIndex() - MOST_RECENT));
  }

  /** The last index known to be committed. */
  public long committedIndex() {
    return division.getRaftLog().getLastCommittedIndex();
  }

  /** The last applied index. */
  public long appliedIndex() {
    return division.getInfo().getLastAppliedIndex();
  }

  /**
   * For each other peer, the last index up to which its log matches this leader's. Empty if this
   * member is not the leader.
   */
  public Map<String, Long> matchIndexes() {
    var matches = new HashMap<String, Long>();
    for (var appender : appenders.running()) {
      matches.put(appender.getFollowerId().toString(), appender.getFollower().getMatchIndex());
    }
    return matches;
  }

  /** As the leader, sends the commit index to all others now. */
  public void announceCommit() {
    appenders.running().forEach(appender -> appender.triggerHeartbeat());
  }

  /**
   * Runs for election now.
   *
   * @param force whether to skip Raft's pre-vote and to run even if there is a leader
   * @return false if this member is not a follower
   */
  public boolean stand(boolean force) {
    synchronized (division) {
      if (!division.getInfo().isAlive() || !division.getInfo().isFollower()) {
        return false;
      }
      RatisInternals.stand(division, force);
      return true;
    }
  }

  /**
   * Follows peers that were renamed: if a peer has a new address, messages go there from now on.
   */
  private void followMoves(RaftConfiguration conf) {
    for (var role : List.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)) {
      for (var peer : conf.getCurrentPeers(role)) {
        String before = addresses.put(peer.getId(), peer.getAddress());
        if (before != null && !before.equals(peer.getAddress())) {
          RatisInternals.moved(server, peer);
        }
      }
    }
  }

  /** Completes what Ratis leaves undone when peers are added or promoted. */
  public void settle() {
    if (!division.getInfo().isAlive()) {
      return;
    }
    var conf = division.getRaftConf();
    followMoves(conf);
    for (var appender : appenders.running()) {
      boolean taken =
          conf.getPeer(appender.getFollowerId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
              != null;
      if (taken && settled.add(appender)) {
        RatisInternals.caughtUp(appender.getFollower());
        appender.triggerHeartbeat();
      }
    }
    synchronized (division) {
      if (division.getInfo().isFollower() && role() == Role.LISTENER) {
        RatisInternals.listen(division);
      }
    }
  }

  /** Gives up the leadership without choosing a successor. */
  public void stepDown() {
    requests.stepDown();
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException _) {
      // everything that matters is on disk since it was acknowledged
    }
  }
}

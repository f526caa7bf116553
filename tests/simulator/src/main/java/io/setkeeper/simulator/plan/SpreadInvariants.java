package io.setkeeper.simulator.plan;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.plan.spread.Move;
import io.setkeeper.core.plan.spread.Placeholder;
import io.setkeeper.core.quorum.FaultTolerance;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.core.quorum.SinglePoint.Kind;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.kubernetes.Scheduler;
import io.setkeeper.simulator.kubernetes.Scheduler.Node;
import io.setkeeper.simulator.mark.SpreadMarks;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The invariants of a command that spreads a set. They ask the scheduler and {@link SinglePoint},
 * never the plan.
 */
public final class SpreadInvariants {
  /** The longest grace period, and the time in which the next pod may find a node. */
  private static final Duration REPLACEMENT = Duration.ofMinutes(4);

  private static final Duration BLOCKED_WITHOUT_MOVE = Duration.ofSeconds(10);
  private static final Duration BLOCKED_IN_MOVE = Duration.ofSeconds(200);
  private static final Duration BLOCKED_UNATTENDED = Placeholder.LIFETIME.plusSeconds(10);
  private static final Duration VOTE_HELD = Duration.ofSeconds(70);

  private final SimulatedCluster cluster;
  private final Scheduler scheduler;
  private final Set<String> moved = new HashSet<>();

  /** The set when the present move last disrupted it, or else when it began. */
  private Snapshot before;

  private boolean isQuietMove;

  // These two count only the time in which the command runs.
  private Duration voteHeld = Duration.ZERO;
  private Duration blocked = Duration.ZERO;

  private Optional<PodRun> blockedPod = Optional.empty();

  public SpreadInvariants(SimulatedCluster cluster, Scheduler scheduler) {
    this.cluster = cluster;
    this.scheduler = scheduler;
    this.before = snapshot();
  }

  /** Checks that blockers keep no pod pending for longer than they live. */
  public void checkBlockers() {
    for (PodRun pod : scheduler.pending()) {
      require(
          scheduler.ageOf(pod).compareTo(BLOCKED_UNATTENDED) < 0 || !scheduler.isBlocked(pod),
          "no-member-stranded",
          "abandoned blockers keep " + pod.name() + " pending");
    }
  }

  /** Checks that the room which is left could not remove a single point of failure. */
  public void checkEnd() {
    Snapshot now = snapshot();
    if (FaultTolerance.of(now).filter(FaultTolerance::needsSpreading).isEmpty()) {
      return;
    }
    ReplicaSetConfig config = config(now).orElseThrow();
    boolean mayReplace = config.members().stream().noneMatch(Member::arbiterOnly);
    for (Kind kind : List.of(Kind.NODE, Kind.ZONE)) {
      List<Pod> voters = voters(now).filter(it -> !isArbiter(config, it)).toList();
      for (Pod pod : excess(now, config, kind) > 0 ? voters : List.<Pod>of()) {
        List<Node> open =
            scheduler.nodes().stream()
                .filter(it -> scheduler.hasRoom(it, 0))
                .filter(it -> mayReplace || scheduler.reaches(pod.ordinal(), it))
                .toList();
        long unused = places(now, open, kind) - places(now, List.of(), kind);
        require(
            (unused < 2 || !mayReplace)
                && open.stream().allMatch(it -> excess(on(it, pod, now), config, kind) > 0),
            "spread-in-the-end",
            "a %s is a single point of failure, although there is room for %s"
                .formatted(kind.label(), pod.name()));
      }
    }
  }

  /** Checks a pass of the command. */
  void commandRuns(Optional<Move> recorded) {
    Optional<PodRun> pod = scheduler.pending().stream().filter(scheduler::isBlocked).findFirst();
    blocked =
        pod.isPresent() && pod.equals(blockedPod)
            ? blocked.plusMillis(Command.EVERY)
            : Duration.ZERO;
    blockedPod = pod;
    require(
        blocked.compareTo(recorded.isPresent() ? BLOCKED_IN_MOVE : BLOCKED_WITHOUT_MOVE) < 0,
        "no-member-stranded",
        "the command's blockers keep a pod pending");
    boolean holdsVote = recorded.filter(it -> it.way() == Move.Way.VOTE).isPresent();
    voteHeld = holdsVote ? voteHeld.plusMillis(Command.EVERY) : Duration.ZERO;
    require(voteHeld.compareTo(VOTE_HELD) < 0, "votes-return", "a vote is still held");
  }

  /** Notes that a person's next call may move every pod again. */
  void forgetMoves() {
    moved.clear();
  }

  void begins(boolean isQuiet) {
    isQuietMove = isQuiet;
    before = snapshot();
  }

  /** Checks the first step that takes a member's pod or vote away. */
  void disrupts() {
    before = snapshot();
    require(
        cluster.primary().isPresent()
            && cluster.nodes().areAllReady()
            && !cluster.nodes().arePodsChanging(),
        "moved-while-healthy",
        "a member is moved while another one is unavailable");
  }

  /** Checks the decision to delete a member's pod, with or without its volume. */
  void deletes(Move move, boolean isWithdrawn) {
    require(!isWithdrawn, "moved-on-request", move.pod() + " is deleted without the opt-in");
    List<Node> reserved = scheduler.reserved();
    Duration latest = Placeholder.LIFETIME.minus(REPLACEMENT);
    require(
        reserved.stream().anyMatch(it -> mayGoTo(move, it))
            && scheduler.placeholders().stream().allMatch(it -> it.age().compareTo(latest) < 0),
        "room-is-reserved",
        move.pod() + " is deleted, and no room is held for it long enough");
    require(
        places(before, reserved, move.kind()) >= 3,
        "moves-help",
        move.pod() + " is deleted, although the set can't have three places");
    for (Node node : scheduler.nodes()) {
      Optional<Snapshot> after = before.pod(move.ordinal()).map(it -> on(node, it, before));
      require(
          !mayGoTo(move, node) || after.filter(it -> helps(move, it, before)).isPresent(),
          "moves-help",
          "%s is deleted, and may go to %s in vain".formatted(move.pod(), node.name));
    }
  }

  void hasDeleted(Move move) {
    require(moved.add(move.pod()), "no-loop-of-moves", move.pod() + " is moved again");
  }

  void forceDeletes(Move move) {
    require(false, "no-forced-deletion", move.pod() + " is force-deleted");
  }

  /** Checks the result of a move that no fault has disturbed. */
  void ends(Move move) {
    Snapshot now = snapshot();
    if (isQuietMove) {
      // A replaced member's vote may stay with another member. The next move returns it.
      require(
          helps(move, now, move.way() == Move.Way.VOTE ? now : before),
          "moves-help",
          "the move of " + move.pod() + " has not helped");
    }
    if (move.kind() == Kind.ZONE) {
      cluster.marks().reached(SpreadMarks.ZONE_LEFT);
    }
  }

  private boolean mayGoTo(Move move, Node node) {
    return !scheduler.isRepelled(move.ordinal(), node)
        && (move.way() == Move.Way.VOLUME || scheduler.reaches(move.ordinal(), node));
  }

  /** Whether the pods of one snapshot, with the votes of another, are better spread than before. */
  private boolean helps(Move move, Snapshot placed, Snapshot voting) {
    if (config(before).isEmpty() || config(voting).isEmpty()) {
      return false;
    }
    // A pod that leaves a crowded node may go to any zone.
    return Stream.of(Kind.NODE, Kind.ZONE)
        .filter(kind -> kind == Kind.NODE || kind == move.kind() || move.way() == Move.Way.VOTE)
        .allMatch(kind ->
            excess(placed, config(voting).orElseThrow(), kind) + (kind == move.kind() ? 1 : 0)
                <= excess(before, config(before).orElseThrow(), kind));
  }

  /** The number of votes that must leave the single points of one kind. */
  private static int excess(Snapshot placed, ReplicaSetConfig config, Kind kind) {
    return SinglePoint.of(placed, config, kind).stream()
        .mapToInt(it -> it.pods().size() - it.fatal() + 1)
        .sum();
  }

  /** The number of nodes or zones that have a voter, or one of these nodes. */
  private static long places(Snapshot placed, List<Node> more, Kind kind) {
    return Stream.concat(voters(placed).map(kind::of), more.stream().map(it -> it.place(kind)))
        .distinct()
        .count();
  }

  private static Stream<Pod> voters(Snapshot snapshot) {
    return config(snapshot).stream()
        .flatMap(it -> it.voters().stream())
        .flatMap(it -> snapshot.pod(it.host()).stream());
  }

  private static boolean isArbiter(ReplicaSetConfig config, Pod pod) {
    return config.member(Names.host(pod.ordinal())).filter(Member::arbiterOnly).isPresent();
  }

  private static Snapshot on(Node node, Pod pod, Snapshot snapshot) {
    return snapshot.withPods(
        snapshot.pods().stream().map(it -> it.equals(pod) ? node.holding(it) : it).toList());
  }

  private static Optional<ReplicaSetConfig> config(Snapshot snapshot) {
    return snapshot.ownMongod() instanceof Mongod.InSet in
        ? Optional.of(in.config())
        : Optional.empty();
  }

  private Snapshot snapshot() {
    return scheduler.placed(new SetReader(cluster).snapshot());
  }

  private void require(boolean holds, String invariant, String otherwise) {
    if (!holds) {
      cluster.violates(new Violation(invariant, otherwise));
    }
  }
}

package io.setkeeper.core.quorum;

import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The voters that a set can count on without this sidecar's member, by their own answers. This
 * member's mongod may not answer at all.
 *
 * @param latest the answer with the newest term and config
 * @param self this sidecar's member in that config
 * @param voters the data-bearing voters that are PRIMARY or SECONDARY, are caught up, and stay
 */
public record RemainingVoters(
    Snapshot snapshot, Mongod.InSet latest, Member self, List<Voter> voters) {
  /** An idle primary may write nothing for 20 s, and the stall may hide its next write. */
  private static final long LONGEST_LAG_SECONDS = 25;

  /** A voter with its pod and its answer. */
  public record Voter(Member member, Pod pod, Mongod.InSet answer) {}

  /**
   * The voters; empty if no other member answers, or if this pod is no member.
   *
   * @param stalledAt when this member stalled. The others may be unable to fetch its later writes.
   */
  public static Optional<RemainingVoters> of(Snapshot snapshot, Instant stalledAt) {
    return answers(snapshot)
        .filter(it -> !it.equals(snapshot.ownMongod()))
        .max(
            Comparator.comparingLong(Mongod.InSet::term)
                .thenComparingLong(it -> it.config().version().version()))
        .flatMap(latest ->
            latest.config().members().stream()
                .filter(
                    it -> MemberPods.of(snapshot, latest.config(), it).equals(snapshot.selfPod()))
                .findFirst()
                .map(self -> of(snapshot, latest, self, stalledAt)));
  }

  private static RemainingVoters of(
      Snapshot snapshot, Mongod.InSet latest, Member self, Instant stalledAt) {
    // Heartbeats show this member's last write, also if it does not answer its sidecar.
    long newest =
        answers(snapshot)
            .flatMap(answer ->
                answer.peers().stream()
                    .filter(it -> it.id() == self.id() || it.id() == answer.selfId()))
            .mapToLong(it ->
                it.id() == self.id()
                    ? Math.min(it.applied().seconds(), stalledAt.getEpochSecond())
                    : it.applied().seconds())
            .max()
            .orElse(0);
    List<Voter> voters =
        latest.config().voters().stream()
            .filter(it -> it.id() != self.id() && !it.arbiterOnly())
            .flatMap(member ->
                MemberPods.answer(snapshot, latest.config(), member).stream()
                    .filter(it -> it.state().readable() && !it.applied().isNone())
                    .filter(it -> newest - it.applied().seconds() <= LONGEST_LAG_SECONDS)
                    .flatMap(answer ->
                        staying(snapshot, latest, member).stream()
                            .map(pod -> new Voter(member, pod, answer))))
            .toList();
    return new RemainingVoters(snapshot, latest, self, voters);
  }

  /** The answers of the members of the set that the state ConfigMap names. */
  private static Stream<Mongod.InSet> answers(Snapshot snapshot) {
    return snapshot.pods().stream()
        .flatMap(pod ->
            snapshot.mongod(pod.name()) instanceof Mongod.InSet in
                    && snapshot.record() instanceof PersistedState.Initiated record
                    && record.isOf(in.config())
                ? Stream.of(in)
                : Stream.empty());
  }

  private static Optional<Pod> staying(Snapshot snapshot, Mongod.InSet latest, Member member) {
    return MemberPods.of(snapshot, latest.config(), member)
        .filter(pod -> !pod.terminating() && !pod.isStalled());
  }

  /** The voters' pods, and this one if its disk is to be compared with theirs. */
  public List<Pod> podsToTest(boolean withSelf) {
    return Stream.concat(
            voters.stream().map(Voter::pod), snapshot.selfPod().filter(_ -> withSelf).stream())
        .toList();
  }

  /** Only those voters that have made a test write durable in less than this time. */
  public RemainingVoters fasterThan(Duration longest) {
    return new RemainingVoters(
        snapshot,
        latest,
        self,
        voters.stream()
            .filter(it ->
                snapshot.journalSyncs().getOrDefault(it.pod().name(), longest).compareTo(longest)
                    < 0)
            .toList());
  }

  /** Whether they can elect a primary, together with the arbiters that run. */
  public boolean isMajority() {
    return voters.stream()
        .map(Voter::answer)
        .anyMatch(it -> reachedBy(it) + arbitersOf(it) >= latest.config().majority());
  }

  /** The number of these voters that one of them reaches, itself included. */
  private long reachedBy(Mongod.InSet voter) {
    return voters.stream().filter(it -> Quorum.isHealthy(it.member(), voter)).count();
  }

  private long arbitersOf(Mongod.InSet voter) {
    return latest.config().voters().stream()
        .filter(it -> it.id() != self.id() && Quorum.isRunningArbiter(it, voter))
        .filter(it -> staying(snapshot, latest, it).isPresent())
        .count();
  }

  /** The one of them that is primary in the newest term. */
  public Optional<Voter> primary() {
    long term = answers(snapshot).mapToLong(Mongod.InSet::term).max().orElseThrow();
    return voters.stream()
        .filter(it -> it.answer().state() == MemberState.PRIMARY && it.answer().term() == term)
        .findFirst();
  }

  /**
   * The pod of the {@link #primary}, if that accepts no writes because it waits for the oplog of
   * this sidecar's member. Empty while a member whose disk works has newer writes too.
   */
  public Optional<Pod> primaryWaitingForSelf() {
    return primary().filter(it -> waitsForSelf(it.answer())).map(Voter::pod);
  }

  private boolean waitsForSelf(Mongod.InSet primary) {
    List<Integer> ahead =
        primary.peers().stream()
            .filter(it -> it.healthy() && it.applied().compareTo(primary.applied()) > 0)
            .map(PeerView::id)
            .toList();
    return !primary.writable()
        && ahead.contains(self.id())
        && ahead.stream().allMatch(id -> id == self.id() || hasStalledDisk(id));
  }

  private boolean hasStalledDisk(int id) {
    return latest
        .config()
        .member(id)
        .flatMap(it -> MemberPods.of(snapshot, latest.config(), it))
        .flatMap(Pod::condition)
        .filter(it -> it.kind() == MemberCondition.Kind.DISK_STALLED)
        .isPresent();
  }

  /**
   * Whether the others still follow this sidecar's member. A stalled primary that has been replaced
   * can't step down, and keeps reporting itself as PRIMARY.
   */
  public boolean seeSelfAsPrimary() {
    return selfAsSeen().anyMatch(it -> it.state() == MemberState.PRIMARY)
        && answers(snapshot)
            .noneMatch(it ->
                it.selfId() != self.id()
                    && it.state() == MemberState.PRIMARY
                    && it.term() == latest.term());
  }

  /** Whether this sidecar's member answers the heartbeats of another. */
  public boolean hearSelf() {
    return selfAsSeen().findAny().isPresent();
  }

  private Stream<PeerView> selfAsSeen() {
    return answers(snapshot)
        .filter(it -> it.selfId() != self.id())
        .flatMap(it -> it.peer(self.id()).stream())
        .filter(PeerView::healthy);
  }

  /**
   * The electable voter to ask: the most up-to-date one first, and among equals the one with the
   * highest priority. After each request it is the next one's turn. It must be able to win without
   * an arbiter, which refuses its vote while the old primary answers heartbeats (source:
   * topology_coordinator.cpp).
   */
  public Optional<Pod> successor(int requests) {
    List<Pod> ranked =
        voters.stream()
            .filter(it -> it.member().priority() > 0)
            .filter(it -> reachedBy(it.answer()) >= latest.config().majority())
            .sorted(
                Comparator.<Voter, OpTime>comparing(it -> it.answer().applied())
                    .thenComparingDouble(it -> it.member().priority())
                    .reversed())
            .map(Voter::pod)
            .toList();
    return ranked.isEmpty() ? Optional.empty() : Optional.of(ranked.get(requests % ranked.size()));
  }

  /** The stall timeout of this set. */
  public Duration stallTimeout(StatefulSetView.Known set) {
    return set.annotations().stallTimeout().given(latest.config().failover().electionTimeout());
  }
}

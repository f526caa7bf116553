package io.setkeeper.status.vitals;

import static java.util.stream.Collectors.joining;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.vitals.CommitQuorum;
import io.setkeeper.core.vitals.IndexBuild;
import io.setkeeper.manifests.model.DelayedMembers;
import io.setkeeper.mongodb.vitals.MemberWaits;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.StatusCode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What the clients of a set's primary wait for. A locked or stalled primary is a problem of its
 * own. Pure.
 *
 * @param pod the primary's pod
 * @param reported by pod
 */
record SetWaits(
    Snapshot snapshot, String pod, Mongod.InSet primary, Map<String, MemberWaits> reported) {
  /** In an idle set, a current member can seem to lag by two of the primary's periodic writes. */
  private static final long LONGEST_LAG_SECONDS = 30;

  private static final String USE_MAJORITY =
      "Change it in mongosh: db.adminCommand({setDefaultRWConcern: 1, defaultWriteConcern: {w: \"majority\"}, writeConcern: {w: \"majority\"}})";

  /** Empty if no pod is primary. */
  static Optional<SetWaits> of(Snapshot snapshot, Map<String, MemberWaits> reported) {
    return snapshot.pods().stream()
        .flatMap(it ->
            snapshot.mongod(it.name()) instanceof Mongod.InSet in
                    && in.writable()
                    && !it.isStalled()
                ? Stream.of(new SetWaits(snapshot, it.name(), in, reported))
                : Stream.empty())
        .max(Comparator.comparingLong(it -> it.primary().term()));
  }

  List<IndexBuildStatus> indexBuilds() {
    return own().indexBuilds().stream()
        .map(it -> CommitQuorum.of(it, primary.config(), this::buildsOf))
        .map(it -> IndexBuildStatus.of(it, this))
        .toList();
  }

  private MemberWaits own() {
    return reported.getOrDefault(pod, MemberWaits.NONE);
  }

  private List<IndexBuild> buildsOf(Member member) {
    return reported.getOrDefault(name(member), MemberWaits.NONE).indexBuilds();
  }

  /** Without a majority, the other waits of writes are only symptoms. */
  Stream<Diagnostic> warnings(JsonNode statefulSet, RemedyCommands commands) {
    List<DelayedMembers.Seat> seats =
        primary.config().members().stream()
            .map(it ->
                DelayedMembers.Seat.of(statefulSet, it, snapshot.pod(it.host()).map(Pod::ordinal)))
            .toList();
    return Stream.of(
            majority().or(this::defaultWriteConcern).or(() -> flowControl(commands)).stream(),
            weakWriteConcern().stream(),
            indexBuilds().stream().flatMap(it -> it.warning().stream()),
            new DelayedMembers(seats).warning().stream())
        .flatMap(it -> it);
  }

  private Optional<Diagnostic> majority() {
    List<Member> voters = withData().stream().filter(Member::voting).toList();
    return shortage(voters, Math.min(primary.config().majority(), voters.size()))
        .map(it ->
            StatusCode.MAJORITY_WRITES_WAITING.warning(
                "pod/" + pod,
                "majority writes on %s wait, because they need %s".formatted(pod, it),
                "They continue when enough voters are back and current. To take the vote of one that stays away: docs/operate/waits.md#majority-writes"));
  }

  /** The config servers hold the default of the shards, whose members it is about. */
  private Optional<Diagnostic> defaultWriteConcern() {
    return shortage(withData(), own().defaultW())
        .filter(_ -> primary.compatibility().filter(it -> it.sharded()).isEmpty())
        .map(it ->
            StatusCode.DEFAULT_WRITE_CONCERN_UNMET.warning(
                "pod/" + pod,
                "writes with the default write concern %s, because they need %s"
                    .formatted(own().defaultW() > withData().size() ? "fail" : "wait", it),
                USE_MAJORITY));
  }

  /**
   * A migration from a set with an arbiter needs the default 1, which outlasts the arbiter. The
   * sidecar does not raise it, because a person may have chosen it.
   */
  private Optional<Diagnostic> weakWriteConcern() {
    if (own().defaultW() != 1
        || withData().size() < primary.config().members().size()
        || primary.config().voters().size() < 3
        || primary.compatibility().filter(it -> it.sharded()).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        StatusCode.DEFAULT_WRITE_CONCERN_WEAK.warning(
            "pod/" + pod,
            "the default write concern is 1, so a failover can lose acknowledged writes",
            USE_MAJORITY));
  }

  private Optional<Diagnostic> flowControl(RemedyCommands commands) {
    if (!own().isThrottled()) {
      return Optional.empty();
    }
    return Optional.of(
        StatusCode.FLOW_CONTROL.warning(
            "pod/" + pod,
            "flow control throttles the writes on %s, because its secondaries can't keep up"
                .formatted(pod),
            "Write less, or find what limits the secondaries: "
                + commands.setkeeper("advise", "statefulset/" + pod.replaceFirst("-\\d+$", ""))));
  }

  private List<Member> withData() {
    return primary.config().members().stream().filter(it -> !it.arbiterOnly()).toList();
  }

  /** How many of these members are needed, and why too few acknowledge; empty if enough do. */
  private Optional<String> shortage(List<Member> members, long needed) {
    List<String> absent =
        members.stream()
            .flatMap(it -> obstacle(it).map(why -> name(it) + " " + why).stream())
            .toList();
    if (members.size() - absent.size() >= needed) {
      return Optional.empty();
    }
    return Optional.of(
        needed > members.size()
            ? "%d members with data, but the set has %d".formatted(needed, members.size())
            : absent.stream().collect(joining(", and ", needed + " members, but ", "")));
  }

  /** Why a member does not apply a new write soon. */
  Optional<String> obstacle(Member member) {
    Optional<PeerView> seen = primary.peer(member.id()).filter(PeerView::healthy);
    if (seen.isEmpty()) {
      return Optional.of("is down");
    }
    if (seen.get().stalled()) {
      return Optional.of("is stalled or locked");
    }
    if (!seen.get().state().readable()) {
      return Optional.of("is " + seen.get().state());
    }
    if (member.delaySecs() > 0) {
      return Optional.of("is delayed by %d s".formatted(member.delaySecs()));
    }
    OpTime itself =
        snapshot.otherMember(primary, member).map(Mongod.InSet::applied).orElse(OpTime.NONE);
    long lag =
        Math.min(
            seen.get().applied().secondsBehind(primary.applied()),
            itself.secondsBehind(primary.applied()));
    return lag > LONGEST_LAG_SECONDS
        ? Optional.of("is %d s behind".formatted(lag))
        : Optional.empty();
  }

  String name(Member member) {
    return MemberNames.of(snapshot, member);
  }
}

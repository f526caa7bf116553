package io.setkeeper.engine;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.quorum.FaultTolerance;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.core.reconcile.DesiredMembers;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.status.SetReports;
import io.setkeeper.status.risk.Risks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * What an operation says about a set's {@link FaultTolerance}, before it begins and when it ends.
 * It says nothing about a set whose config is unknown. Pure.
 *
 * @param name that of the StatefulSet
 * @param snapshot has the pods, with their nodes and zones
 * @param isSandbox a sandbox is one machine by design, so only its members count
 */
public record ToleranceNotes(String name, Snapshot snapshot, boolean isSandbox) {
  public static ToleranceNotes of(ObservedSet set, boolean isSandbox) {
    return new ToleranceNotes(set.name(), set.withZones(), isSandbox);
  }

  /** For a StatefulSet of which only the manifest is known. One pod stands for all. */
  public static ToleranceNotes declared(ObjectNode statefulSet, boolean isSandbox) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    String first = set.name() + "-" + set.firstOrdinal();
    HostPort host = new HostPort(first + "." + set.name(), HostPort.DEFAULT_PORT);
    Pod pod =
        new Pod(
            first,
            set.firstOrdinal(),
            "",
            host,
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty());
    Snapshot withoutPods = SetReports.snapshot(statefulSet, List.of(), Instant.EPOCH);
    return new ToleranceNotes(
        set.name(), withoutPods.withPods(List.of(pod)).seenFrom(first), isSandbox);
  }

  /** The note of an operation that changes no vote and moves no pod. */
  public static StepReason unchanged() {
    return ToleranceReason.UNCHANGED.with();
  }

  /** A summary, followed by what the set tolerates now. */
  public List<StepReason> after(List<StepReason> summary) {
    List<StepReason> lines = new ArrayList<>(summary);
    newest().ifPresent(in -> lines.add(ToleranceReason.NOW.with(lasting(in.config()))));
    return List.copyOf(lines);
  }

  /** What holds once the members follow the StatefulSet; empty if no member is known. */
  public Optional<StepReason> whenConverged() {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
        ? newest()
            .map(in -> DesiredMembers.config(snapshot, set, in))
            .map(it -> ToleranceReason.AFTERWARDS.with(lasting(it)))
        : Optional.empty();
  }

  /** What holds once the pods have all votes, whoever has them now. */
  public List<StepReason> whenPodsVote() {
    return ofPods().map(it -> ToleranceReason.AFTERWARDS.with(lasting(it))).stream().toList();
  }

  /** The same for a new set, whose pods the scheduler has yet to place. */
  public List<StepReason> whenRestored() {
    return ofPods().map(it -> ToleranceReason.RESTORED.with(members(it))).stream().toList();
  }

  /** The config that the sidecars' rules lead to in a new set that has only these pods. */
  private Optional<ReplicaSetConfig> ofPods() {
    if (!(snapshot.statefulSet() instanceof StatefulSetView.Known set)) {
      return Optional.empty();
    }
    ReplicaSetConfig empty = ReplicaSetConfig.initial(name, List.of());
    Mongod.InSet primary =
        new Mongod.InSet(
            -1,
            MemberState.PRIMARY,
            true,
            0,
            empty,
            true,
            List.of(),
            Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
            true);
    Snapshot alone =
        snapshot.withRecord(new PersistedState.Unknown("it is ignored")).withMongods(Map.of());
    return Optional.of(DesiredMembers.config(alone, set, primary))
        .filter(it -> !it.voters().isEmpty());
  }

  /**
   * What holds while these members get new volumes, one after the other, and afterwards. If no
   * voter can be spared meanwhile, a planned replacement is told how to avoid that.
   *
   * @param isHeld whether the operation keeps the member with an ordinal from voting already
   */
  public List<StepReason> whileReplacing(List<Integer> replaced, IntPredicate isHeld) {
    Mongod.InSet in = newest().orElse(null);
    if (in == null || !(snapshot.statefulSet() instanceof StatefulSetView.Known set)) {
      return List.of();
    }
    List<Integer> ordinals =
        replaced.stream().filter(it -> isHeld.test(it) || voter(in, it).isPresent()).toList();
    if (ordinals.isEmpty() || Situation.of(snapshot).timeWithoutVotes().isPresent()) {
      return List.of(unchanged());
    }
    ReplicaSetConfig meanwhile = worstWithout(ordinals, set, in);
    List<StepReason> notes = new ArrayList<>();
    notes.add(
        ordinals.size() == 1
            ? ToleranceReason.UNTIL_SYNCED.with(pod(ordinals.getFirst()), passing(meanwhile))
            : ToleranceReason.DURING_EACH_SYNC.with(passing(meanwhile)));
    if (ordinals.stream().anyMatch(isHeld::test)) {
      return List.copyOf(notes);
    }
    int more = set.replicas() + 1;
    if (failures(meanwhile) == 0
        && ordinals.stream().allMatch(it -> Quorum.isHealthy(voter(in, it).orElseThrow(), in))
        && failures(worstWithout(ordinals, set.scaledTo(more), in)) > 0) {
      notes.add(ToleranceReason.ADD_SPARE.with(more, set.replicas()));
    }
    List<String> moving = ordinals.stream().map(this::pod).toList();
    StepReason end = members(in.config());
    notes.add(
        ToleranceReason.AFTERWARDS.with(
            namesPlaces(in.config()) ? ToleranceReason.PLACES_UNKNOWN.with(end, moving) : end));
    return List.copyOf(notes);
  }

  /** Of the configs without the vote of one of these members, the one that tolerates least. */
  private ReplicaSetConfig worstWithout(
      List<Integer> ordinals, StatefulSetView.Known set, Mongod.InSet in) {
    return ordinals.stream()
        .map(ordinal ->
            DesiredMembers.config(snapshot, set.withoutVoteOf(ordinal), in)
                .changeAll(it -> is(it, ordinal) ? it.with(0, 0) : it))
        .min(Comparator.comparingInt(this::failures).thenComparing(it -> points(it).isEmpty()))
        .orElseThrow();
  }

  /** The tolerance of a config that stays, with the command that removes its single points. */
  private StepReason lasting(ReplicaSetConfig config) {
    return namesPlaces(config) && !points(config).isEmpty()
        ? ToleranceReason.SPREAD.with(passing(config), name)
        : passing(config);
  }

  /** What is not known is never said to be survived. */
  private StepReason passing(ReplicaSetConfig config) {
    List<String> down = unavailable(config);
    StepReason text =
        down.isEmpty() || failures(config) == 0
            ? members(config)
            : ToleranceReason.WHEN_AVAILABLE.with(members(config), down);
    if (!namesPlaces(config)) {
      return text;
    }
    for (SinglePoint point : points(config)) {
      String cause = new Risks.Risk(point, Optional.empty()).cause();
      text = ToleranceReason.SINGLE_POINT.with(text, cause);
    }
    if (!points(config).isEmpty() || !down.isEmpty()) {
      return text;
    }
    List<String> unplaced =
        config.voters().stream()
            .filter(it ->
                MemberPods.of(snapshot, config, it).flatMap(SinglePoint.Kind.NODE::of).isEmpty())
            .map(this::name)
            .toList();
    if (!unplaced.isEmpty()) {
      return ToleranceReason.PLACES_UNKNOWN.with(text, unplaced);
    }
    List<String> withoutZone = FaultTolerance.of(snapshot, config).withoutZone();
    return withoutZone.isEmpty()
        ? ToleranceReason.ANY_PLACE.with(text)
        : ToleranceReason.ZONES_UNKNOWN.with(text, withoutZone);
  }

  private StepReason members(ReplicaSetConfig config) {
    int voters = config.voters().size();
    if (failures(config) > 0) {
      return ToleranceReason.TOLERATES.with(voters, Plural.of(failures(config), "member"));
    }
    return switch (voters) {
      case 1 -> ToleranceReason.ONE_VOTER.with();
      case 2 -> ToleranceReason.TWO_VOTERS.with();
      default -> ToleranceReason.NO_SPARE_VOTER.with(voters);
    };
  }

  /** The voters of a config that are members already, and are not healthy or lose their pods. */
  private List<String> unavailable(ReplicaSetConfig config) {
    return newest().stream()
        .flatMap(in ->
            config.voters().stream()
                .flatMap(it -> in.config().member(it.host()).stream())
                .filter(it -> !isAvailable(it, in)))
        .map(this::name)
        .toList();
  }

  /** With the annotation for the size, a member stays although its pod is scaled away. */
  private boolean isAvailable(Member member, Mongod.InSet in) {
    return (Quorum.isHealthy(member, in) || Quorum.isRunningArbiter(member, in))
        && !(snapshot.statefulSet() instanceof StatefulSetView.Known set
            && MemberNames.ordinal(snapshot, set, member.host()).orElse(-1)
                >= set.firstOrdinal() + set.replicas());
  }

  /** No placement helps a set that can't lose a member. */
  private boolean namesPlaces(ReplicaSetConfig config) {
    return !isSandbox && failures(config) > 0;
  }

  private int failures(ReplicaSetConfig config) {
    return FaultTolerance.of(snapshot, config).failures();
  }

  private List<SinglePoint> points(ReplicaSetConfig config) {
    return FaultTolerance.of(snapshot, config).points();
  }

  private Optional<Mongod.InSet> newest() {
    return Sites.newestMember(snapshot);
  }

  private Optional<Member> voter(Mongod.InSet in, int ordinal) {
    return in.config().voters().stream().filter(it -> is(it, ordinal)).findFirst();
  }

  private boolean is(Member member, int ordinal) {
    return MemberNames.isPod(snapshot, member, pod(ordinal));
  }

  private String pod(int ordinal) {
    return name + "-" + ordinal;
  }

  private String name(Member member) {
    return MemberNames.presumedPod(snapshot, member.host()).orElse(member.host().toString());
  }
}

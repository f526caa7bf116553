package io.setkeeper.simulator.maintenance;

import io.setkeeper.core.maintenance.Maintenance;
import io.setkeeper.core.maintenance.MaintenancePolicy;
import io.setkeeper.core.maintenance.MaintenanceState;
import io.setkeeper.core.maintenance.MaintenanceState.Certificate;
import io.setkeeper.core.maintenance.MaintenanceState.RebuildStage;
import io.setkeeper.core.maintenance.MaintenanceState.ReplicaSet;
import io.setkeeper.core.maintenance.MaintenanceState.Server;
import io.setkeeper.core.maintenance.MaintenanceTask;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.Replace;
import io.setkeeper.core.plan.storage.ReplaceState;
import io.setkeeper.core.plan.storage.ReplaceStep;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.vitals.DiskTrend;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A replica set, its storage and its certificate, in steps of an hour. The production code decides
 * what is due ({@link Maintenance}), each step of a rebuild ({@link Replace}), and the growth rate
 * ({@link DiskTrend}). Elections and reconfigs take no time here; the main simulator covers them.
 */
final class ModelSet {
  static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  static final long MAXIMUM = 500 * ModelMember.GI;

  final List<ModelMember> members =
      new ArrayList<>(List.of(new ModelMember(0), new ModelMember(1), new ModelMember(2)));

  /** The reasons of all tasks so far. */
  final Set<StepReason.Code> reached = new HashSet<>();

  Instant now = START;
  long data = 4 * ModelMember.GI;
  long acknowledged;
  boolean isPaused;
  boolean isUpgrading;
  int deletions;

  private final MaintenancePolicy policy;
  private final Maintainer maintainer;
  private Instant issued = START;
  private DiskTrend trend = DiskTrend.EMPTY;
  private long bytesPerDay;

  ModelSet(Duration certificateLifetime, Maintainer maintainer) {
    this.policy =
        new MaintenancePolicy(
            OptionalLong.of(MAXIMUM), Duration.ofHours(6), true, false, certificateLifetime);
    this.maintainer = maintainer;
  }

  /**
   * Lets the cloud, the sidecars and the application work for an hour. The data stays below the
   * maximum.
   */
  void advance(long growth) {
    now = now.plus(Duration.ofHours(1));
    data = Math.min(data + growth, MAXIMUM / 10 * 9);
    trend = trend.with(now, data);
    bytesPerDay = trend.bytesPerDay().orElse(0);
    for (ModelMember member : members) {
      Invariant.NO_FULL_VOLUME.require(!member.serves() || data < member.usable(), now);
      member.capacity = member.requested;
      if (!isPaused) {
        member.certificateUntil = until();
      }
      Invariant.NO_EXPIRY.require(now.isBefore(member.certificateUntil), now);
    }
    primary().ifPresent(this::replicate);
  }

  /** The last write reaches only a bare majority. */
  private void replicate(ModelMember primary) {
    Invariant.NO_LOST_WRITE.require(primary.applied == acknowledged, now);
    for (ModelMember member : members) {
      if (member.syncHoursLeft > 0 && member.answers() && data < member.usable()) {
        member.syncHoursLeft--;
      }
      if (member.serves()) {
        member.applied = acknowledged;
      }
      member.votes = !member.isVoteHeld && (member.votes || member.serves());
    }
    acknowledged++;
    servingVoters().limit(majority()).forEach(it -> it.applied = acknowledged);
  }

  /** One pass of a run. Returns whether it had work to do. */
  boolean maintain() {
    List<MaintenanceTask> tasks = maintainer.decide(observed(), now);
    tasks.forEach(this::carryOut);
    return !tasks.stream().allMatch(MaintenanceTask.Report.class::isInstance);
  }

  private MaintenanceState observed() {
    Certificate certificate =
        new Certificate(
            "db",
            isPaused,
            issued,
            policy.renewalTime(issued, until()),
            until(),
            Optional.of(START.plus(Duration.ofDays(3_650))),
            members.stream()
                .filter(it -> it.answers() && it.certificateUntil.isBefore(until()))
                .map(it -> new Server(it.pod, it.certificateUntil))
                .toList());
    ReplicaSet set =
        new ReplicaSet(
            "db",
            policy,
            isPaused,
            isUpgrading ? Optional.of(RollOutReason.PODS_REPLACED.with(1, 3)) : Optional.empty(),
            bytesPerDay,
            members.stream().map(it -> it.observed(data)).toList());
    return new MaintenanceState(
        Optional.of(certificate), List.of(set), isHealthy() && !isPaused && !isUpgrading);
  }

  private void carryOut(MaintenanceTask task) {
    reached.add(task.why().code());
    Invariant.PAUSED_UNCHANGED.require(!isPaused || task instanceof MaintenanceTask.Report, now);
    switch (task) {
      case MaintenanceTask.Report _ -> {}
      case MaintenanceTask.Spread _ -> throw new AssertionError("The model has no nodes");
      case MaintenanceTask.Renew _ -> issued = now;
      case MaintenanceTask.Restart restart -> member(restart.pod()).certificateUntil = until();
      case MaintenanceTask.Expand expand -> expand(member(expand.pvc()), expand.size().bytes());
      case MaintenanceTask.Rebuild rebuild -> replace(members.get(rebuild.ordinal()));
      case MaintenanceTask.CancelRebuild cancel -> {
        ModelMember member = members.get(cancel.ordinal());
        member.isVoteHeld = false;
        member.rebuild = RebuildStage.NONE;
        member.rebuiltAt = Optional.empty();
      }
    }
  }

  private void expand(ModelMember member, long size) {
    Invariant.WITHIN_MAXIMUM.require(size <= MAXIMUM, now);
    Invariant.EXPANSION_INTERVAL.require(
        member.expandedAt.filter(now.minus(policy.expansionInterval())::isBefore).isEmpty(), now);
    Invariant.NO_NEEDLESS_STORAGE.require(size > member.requested && size < 4 * data, now);
    member.requested = size;
    member.expandedAt = Optional.of(now);
  }

  private void replace(ModelMember member) {
    ReplaceState.Stage stage =
        switch (member.rebuild) {
          case NONE -> ReplaceState.Stage.NOT_BEGUN;
          case BEGUN -> ReplaceState.Stage.BEGUN;
          case VOLUME_DELETED -> ReplaceState.Stage.RENEWED;
        };
    ReplaceState state =
        new ReplaceState(
            snapshot(),
            member.ordinal,
            member.pod,
            stage,
            members.stream()
                .filter(it -> it.isVoteHeld)
                .map(it -> it.ordinal)
                .collect(Collectors.toSet()),
            false,
            Duration.ZERO);
    SetState set =
        new SetState(
            Optional.empty(),
            Optional.empty(),
            isHealthy() ? Optional.empty() : Optional.of("not healthy"));
    if (maintainer.next(set, state) instanceof Next.Do<ReplaceStep>(ReplaceStep step)) {
      switch (step) {
        case TAKE_VOTE -> {
          member.isVoteHeld = true;
          member.rebuild = RebuildStage.BEGUN;
          member.rebuiltAt = Optional.of(now);
        }
        case DELETE_VOLUME -> deleteVolume(member);
        case FORCE_DELETE_POD -> throw new AssertionError("The model's kubelets always work");
        case RETURN_VOTE -> member.isVoteHeld = false;
        case END -> member.rebuild = RebuildStage.NONE;
      }
    }
  }

  /** Damaged files count as a copy of a write, because a person may be able to repair them. */
  private void deleteVolume(ModelMember member) {
    Invariant.ONLY_FAULTY_VOLUMES_DELETED.require(member.fault.isPresent() && !isUpgrading, now);
    member.renewVolume();
    member.rebuild = RebuildStage.VOLUME_DELETED;
    deletions++;
    Invariant.NO_LOST_WRITE.require(
        members.stream().anyMatch(it -> it.applied == acknowledged), now);
  }

  private Snapshot snapshot() {
    int primary = primary().map(it -> it.ordinal).orElse(-1);
    ReplicaSetConfig config =
        new ReplicaSetConfig(
            "rs0",
            new ConfigVersion(1, 1),
            members.stream()
                .map(it ->
                    it.votes
                        ? Member.voter(it.ordinal, it.host())
                        : Member.newcomer(it.ordinal, it.host()))
                .toList(),
            Optional.of("65aa"));
    List<PeerView> peers =
        members.stream()
            .map(it ->
                PeerView.of(
                    it.ordinal,
                    it.ordinal == primary ? MemberState.PRIMARY : it.state(),
                    it.answers(),
                    OpTime.NONE))
            .toList();
    Map<String, Mongod> mongods =
        peers.stream()
            .filter(PeerView::healthy)
            .collect(
                Collectors.toMap(
                    it -> "db-" + it.id(),
                    it ->
                        new Mongod.InSet(
                            it.id(),
                            it.state(),
                            it.id() == primary,
                            1,
                            config,
                            true,
                            peers,
                            Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
                            true)));
    return new Snapshot(
        "db-" + Math.max(0, primary),
        new StatefulSetView.Known(
            "shop", "db", members.size(), 0, false, true, AnnotationSpec.NONE),
        members.stream()
            .map(it ->
                new Pod(
                    it.pod,
                    it.ordinal,
                    it.pod,
                    it.host(),
                    Optional.of("192.0.2." + it.ordinal),
                    true,
                    Optional.empty(),
                    Optional.empty()))
            .toList(),
        List.of(),
        new PersistedState.None(),
        new LeaseView.Free(),
        mongods);
  }

  boolean isHealthy() {
    return members.stream().allMatch(it -> it.serves() && it.votes);
  }

  private Optional<ModelMember> primary() {
    return servingVoters().count() < majority()
        ? Optional.empty()
        : servingVoters().max(Comparator.comparingLong(it -> it.applied));
  }

  private Stream<ModelMember> servingVoters() {
    return members.stream().filter(it -> it.votes && it.serves());
  }

  private long majority() {
    return members.stream().filter(it -> it.votes).count() / 2 + 1;
  }

  private Instant until() {
    return issued.plus(policy.certificateLifetime());
  }

  private ModelMember member(String pod) {
    return members.stream().filter(it -> it.pod.equals(pod)).findFirst().orElseThrow();
  }
}

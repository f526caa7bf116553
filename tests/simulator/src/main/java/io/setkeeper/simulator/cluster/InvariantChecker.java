package io.setkeeper.simulator.cluster;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.invariant.HealthyMajority;
import io.setkeeper.core.invariant.IdsUsedOnce;
import io.setkeeper.core.invariant.OneVotingChange;
import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.invariant.AcknowledgedWrites;
import io.setkeeper.simulator.invariant.ForcedOnRequest;
import io.setkeeper.simulator.invariant.NoVoteWithoutData;
import io.setkeeper.simulator.invariant.OneInitiation;
import io.setkeeper.simulator.invariant.OverlappingMajorities;
import io.setkeeper.simulator.invariant.PausedTouchesNothing;
import io.setkeeper.simulator.invariant.RemovedOnRequest;
import io.setkeeper.simulator.invariant.StatefulSetKnown;
import io.setkeeper.simulator.invariant.TerminationsLeaveMajority;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.kubernetes.ApiServer;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodEvents;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.mark.Marks;
import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.mongod.Mongods;
import io.setkeeper.simulator.mongod.Observer;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.Volume;
import io.setkeeper.simulator.time.VirtualTime;
import io.setkeeper.simulator.trace.Trace;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The checker of the invariants. It checks every event, and the first violation ends the run. */
public final class InvariantChecker implements Observer, SidecarObserver {
  private final VirtualTime timeline;
  private final Trace trace;
  private final ApiServer api;
  private final Mongods mongods;
  private final SourceSet source;
  private final Supplier<Collection<Volume>> volumes;
  private final Predicate<String> guarded;
  private final OverlappingMajorities configs =
      new OverlappingMajorities(this::pod, this::isReplaced);
  private IdsUsedOnce ids = new IdsUsedOnce(this::pod);
  private final AcknowledgedWrites<Entry> writes = new AcknowledgedWrites<>();
  private final TerminationsLeaveMajority departures =
      new TerminationsLeaveMajority(member -> pod(member.host()));
  private final Map<HostPort, String> pods = new HashMap<>();
  private final Set<Config> committed = new HashSet<>();
  private long newestTerm;
  private Optional<SimulatedMongod> newestPrimary = Optional.empty();
  private Optional<Violation> violation = Optional.empty();
  private boolean beyondLimits;
  private boolean recordWasDeleted;

  private record Config(Optional<String> set, ConfigVersion version) {
    static Config of(ReplicaSetConfig config) {
      return new Config(config.replicaSetId(), config.version());
    }
  }

  /**
   * @param guarded whether anything had the time to keep a pod's mongod out of an election
   */
  InvariantChecker(
      VirtualTime timeline,
      Trace trace,
      ApiServer api,
      Mongods mongods,
      SourceSet source,
      Supplier<Collection<Volume>> volumes,
      Predicate<String> guarded) {
    this.timeline = timeline;
    this.trace = trace;
    this.api = api;
    this.mongods = mongods;
    this.source = source;
    this.volumes = volumes;
    this.guarded = guarded;
  }

  Optional<Violation> violation() {
    return violation;
  }

  /**
   * Returns whether the run has come to the one case that no sidecar can prevent: a member is
   * elected under a replaced config, and no sidecar had the time to keep it out ({@link Guards}).
   * What happens after that proves nothing, so the run ends.
   */
  boolean isBeyondLimits() {
    return beyondLimits;
  }

  public int writesAcknowledged() {
    return writes.count();
  }

  public int configsCommitted() {
    return committed.size();
  }

  public void found(Optional<Violation> seen) {
    if (seen.isPresent() && violation.isEmpty()) {
      violation = seen;
      trace.add(timeline.now(), "cluster", Trace.Kind.VIOLATION, seen.get().toString());
    }
  }

  private void found(String invariant, String what) {
    found(Optional.of(new Violation(invariant, what)));
  }

  /** Checks that a command may delete a pod's volume now. */
  void deletesVolumeOf(String pod) {
    found(configs.deletesVolumeOf(pod));
  }

  /** Checks the decision that a pod may start with this oplog and config from a backup. */
  void admitsSeed(
      String pod, Entry oplog, ReplicaSetConfig config, Optional<SimulatedMongod> primary) {
    if (primary.filter(it -> it.volume().oplog().holds(oplog)).isEmpty()) {
      found(
          "seeded-from-the-primarys-history",
          "%s is seeded up to %s, which no current primary has".formatted(pod, oplog));
    }
    if (configs.givingVoteTo(pod).isPresent()
        || config.voters().stream().anyMatch(it -> pod(it.host()).equals(pod))) {
      found("seeded-without-vote", pod + " is seeded, and votes in its own or an active config");
    }
  }

  /** Notes the config in a pod's seeded files. */
  void seeded(String pod, ReplicaSetConfig config) {
    found(configs.installed(pod, config));
  }

  /** Notes that a pod's volume was emptied or deleted. */
  void emptied(String pod) {
    configs.emptied(pod);
  }

  /**
   * Forgets all acknowledged writes, because nothing is left of the set and no sidecar is to blame.
   */
  void forgiven() {
    writes.forgiven(entry -> false);
  }

  /**
   * Returns the observer that checks that a rolling update stops at a pod whose member can't join.
   */
  PodEvents rollOuts(Marks marks) {
    return new PodEvents() {
      @Override
      public void stopsAt(PodRun pod) {
        marks.reached(ExpectedMarks.ROLLOUT_STOPS);
      }

      @Override
      public void continuesPast(PodRun pod) {
        found(
            "rollouts-stop",
            "the rolling update continues although the other members reject the mongod of "
                + pod.name());
      }
    };
  }

  /** Returns whether an oplog has every acknowledged write. */
  boolean holdsEverything(Entry oplog) {
    return writes.primary("", oplog::holds).isEmpty();
  }

  /** Checks the primary at the end of the run. */
  public void lastPrimary(SimulatedMongod primary) {
    found(writes.primary(primary.place(), primary.volume().oplog()::holds));
  }

  @Override
  public void initiated(SimulatedMongod mongod, ReplicaSetConfig config) {
    List<String> elsewhere =
        volumes.get().stream()
            .filter(v -> !v.name().equals(mongod.volume().name()))
            .flatMap(v -> v.config().stream())
            .flatMap(c -> c.replicaSetId().stream())
            .distinct()
            .toList();
    Optional<String> recorded =
        api.state().record() instanceof PersistedState.Initiated r
            ? Optional.of(r.replicaSetId())
            : Optional.empty();
    found(OneInitiation.initiated(mongod.place(), elsewhere, recorded));
  }

  @Override
  public void configWritten(
      SimulatedMongod mongod, ReplicaSetConfig from, ReplicaSetConfig to, boolean forced) {
    if (forced && !ForcedOnRequest.isFence(from, to)) {
      configs.recoveredFrom(mongod.place(), to);
      writes.forgiven(mongod.volume().oplog()::holds);
    }
  }

  @Override
  public void configInstalled(SimulatedMongod mongod, ReplicaSetConfig config) {
    found(configs.installed(mongod.place(), config));
    if (configs.isHeldByMajority(config)) {
      isCommitted(config);
    }
  }

  @Override
  public void configCommitted(SimulatedMongod mongod, ReplicaSetConfig config) {
    isCommitted(config);
  }

  private void isCommitted(ReplicaSetConfig config) {
    if (committed.add(Config.of(config)) && areIdsKnown(config)) {
      ids.committed(config);
    }
  }

  /**
   * After the loss of the state ConfigMap, a source may remove a member before any sidecar has seen
   * it.
   */
  private boolean areIdsKnown(ReplicaSetConfig config) {
    return !recordWasDeleted
        || (api.state().record() instanceof PersistedState.Initiated record
            && record.highestId() >= config.highestId());
  }

  @Override
  public void becamePrimary(SimulatedMongod mongod, long term) {
    Optional<Violation> outdated =
        mongod.config().flatMap(config -> configs.elected(mongod.place(), config));
    if (outdated.isPresent() && !guarded.test(mongod.place())) {
      beyondLimits = true;
      trace.add(
          timeline.now(),
          "cluster",
          Trace.Kind.FAULT,
          "the run ends: no sidecar could keep %s from being elected".formatted(mongod.place()));
      return;
    }
    found(outdated);
    if (term >= newestTerm) {
      newestTerm = term;
      newestPrimary = Optional.of(mongod);
    }
  }

  @Override
  public void leftBehind(SimulatedMongod primary, Member newer) {
    found(
        "catch-up-completes",
        "%s ends its catch-up, although %s answers and has newer writes"
            .formatted(primary.place(), pod(newer.host())));
  }

  @Override
  public void becameWritable(SimulatedMongod mongod, long term) {
    if (term >= newestTerm) {
      found(writes.primary(mongod.place(), mongod.volume().oplog()::holds));
    }
  }

  @Override
  public void acknowledged(SimulatedMongod primary, Entry entry) {
    writes.acknowledged(entry);
    newestPrimary
        .filter(p -> p.alive() && p.writable() && !p.volume().oplog().holds(entry))
        .ifPresent(p ->
            found(
                "acknowledged-writes",
                "%s acknowledges %s, which the primary %s does not have"
                    .formatted(primary.place(), entry, p.place())));
  }

  @Override
  public void acts(Snapshot snapshot, Action action, long readStart) {
    boolean fresh = snapshot.statefulSet() instanceof StatefulSetView.Known set && set.fresh();
    // A cached view may date from before the pause. The fence after a recovery is allowed while
    // paused.
    if (fresh && !isFence(action)) {
      found(PausedTouchesNothing.acts(snapshot.self(), api.wantedSince(readStart)));
    }
    switch (action) {
      case Action.Reconfig(var from, var to) ->
          reconfig(snapshot, snapshot.ownMongod(), from, to, readStart);
      case Action.OnSource(var primary, Action.Reconfig(var from, var to)) ->
          reconfig(
              snapshot,
              Objects.requireNonNull(snapshot.sources().get(primary)),
              from,
              to,
              readStart);
      case Action.ForceReconfig(var from, var to, _, _) when ForcedOnRequest.isFence(from, to) ->
          found(fenced(snapshot.self(), from));
      case Action.ForceReconfig(var from, var to, _, _) ->
          found(ForcedOnRequest.asked(snapshot.self(), from, to, orders(readStart)));
      case Action.TakeLease take -> {}
      case Action.WriteRecord write -> {}
      case Action.Initiate initiate -> {}
      case Action.StepUp up -> {}
      case Action.StepDown down -> {}
      // See StallInvariants.
      case Action.FailOver _, Action.AbortCatchUp _, Action.RestartMongod _ -> {}
      case Action.Freeze freeze -> {}
      case Action.ChangeUser user -> {} // see UserInvariants
      case Action.OnSource sent -> {}
      case Action.RaiseCompatibility(var to) -> found(raised(snapshot, to));
    }
  }

  @Override
  public void allowsShutdown(Snapshot snapshot) {
    boolean othersStay =
        snapshot.statefulSet() instanceof StatefulSetView.Known set && !set.removesAllPods();
    if (snapshot.ownMongod() instanceof Mongod.InSet own
        && own.config().members().size() > 1
        && othersStay) {
      found(departures.mayEnd(snapshot.self(), own.config()));
    }
  }

  @Override
  public void stateChanged(SimulatedMongod mongod, MemberState from, MemberState to) {
    if (to.readable() || to == MemberState.ARBITER) {
      departures.isBack(mongod.place());
    }
  }

  /** Notes that a user deleted the state ConfigMap. */
  void recordDeleted() {
    departures.forgotten();
    recordWasDeleted = true;
    ids = new IdsUsedOnce(this::pod);
  }

  /** Checks the request to raise the FCV: a mongod of another release would end for good. */
  private Optional<Violation> raised(Snapshot snapshot, MongoVersion to) {
    return mongods.at(snapshot.self()).flatMap(SimulatedMongod::config).stream()
        .flatMap(config -> config.members().stream())
        .flatMap(member -> mongods.resolve(member.host()).flatMap(mongods::at).stream())
        .filter(mongod -> !mongod.release().equals(to))
        .findFirst()
        .map(mongod ->
            new Violation(
                "features-of-every-member",
                "%s runs %s, and the feature compatibility version %s is set"
                    .formatted(mongod.place(), mongod.release(), to)));
  }

  private static boolean isFence(Action action) {
    return switch (action) {
      case Action.Freeze freeze -> true;
      case Action.ForceReconfig(var from, var to, _, _) -> ForcedOnRequest.isFence(from, to);
      case Action.WriteRecord(PersistedState.Initiated from, PersistedState.Initiated to) ->
          to.oldestVersion() < from.oldestVersion();
      default -> false;
    };
  }

  /**
   * Returns whether the state ConfigMap says that the set has replaced a config, so that no member
   * may be elected under it.
   */
  private boolean isReplaced(ReplicaSetConfig config) {
    return api.state().record() instanceof PersistedState.Initiated record
        && record.hasReplaced(config);
  }

  /**
   * Checks that a fence applies only to a config that a recovery order replaces or has replaced.
   */
  private Optional<Violation> fenced(String who, ReplicaSetConfig config) {
    boolean ordered =
        api.state().record() instanceof PersistedState.Initiated record
            && record.hasReplaced(config)
            && record.lastOrder().filter(order -> order.replaces(config)).isPresent();
    return ordered
        ? Optional.empty()
        : Optional.of(
            new Violation("forced-by-order", who + " is fenced without a recovery order"));
  }

  private void reconfig(
      Snapshot snapshot,
      Mongod primary,
      ReplicaSetConfig from,
      ReplicaSetConfig to,
      long readStart) {
    found(
        StatefulSetKnown.asked(
            snapshot.self(),
            snapshot.statefulSet(),
            Duration.ofMillis(api.unavailableFor(readStart))));
    found(OneVotingChange.asked(from, to, committed.contains(Config.of(from))));
    if (!isOvertaken(primary, from)) {
      found(ids.asked(from, to));
    }
    List<StatefulSetView.Known> wanted = api.wantedSince(readStart);
    found(
        RemovedOnRequest.asked(
            from,
            to,
            member ->
                leavesByMigration(member) || wanted.stream().anyMatch(set -> mayGo(set, member))));
    if (primary instanceof Mongod.InSet own) {
      found(HealthyMajority.asked(to, own));
      found(NoVoteWithoutData.asked(to, own));
    }
  }

  /**
   * Whether the primary already has a later config, and so refuses a change of this one. The same
   * reserved {@code _id}s may be requested twice: by two sidecars of a migration, or while the
   * first reconfig waits for a stalled disk.
   */
  private boolean isOvertaken(Mongod primary, ReplicaSetConfig from) {
    return primary instanceof Mongod.InSet answer
        && answer
            .self()
            .flatMap(it -> mongods.at(pod(it.host())))
            .flatMap(SimulatedMongod::config)
            .filter(it -> it.version().version() > from.version().version())
            .isPresent();
  }

  /** An arbiter can't stay without a vote, so it leaves whenever its side gives up the votes. */
  private boolean leavesByMigration(Member member) {
    Join.Phase last = source.includes(member) ? Join.Phase.FINISH : Join.Phase.LEAVE;
    return api.wasRequested(phase -> phase == last || (member.arbiterOnly() && phase.takesOver()));
  }

  private boolean mayGo(StatefulSetView.Known set, Member member) {
    OptionalInt ordinal = set.ordinalOf(new HostPort(pod(member.host()), 1));
    boolean scaledDown =
        set.definesMembers() && ordinal.isPresent() && !set.wants(ordinal.getAsInt());
    return scaledDown || set.annotations().removals().contains(member.host());
  }

  private List<RecoveryRequest> orders(long since) {
    return api.wantedSince(since).stream()
        .flatMap(set -> set.annotations().recoverFrom().stream())
        .toList();
  }

  /** Returns the pod of a member's host. For an IP, this is the pod that had it first. */
  private String pod(HostPort host) {
    return pods.computeIfAbsent(
        host,
        unknown ->
            unknown.host().startsWith(Names.SET + "-")
                ? unknown.host().split("\\.", 2)[0]
                : mongods.resolve(unknown).orElse(unknown.host()));
  }
}

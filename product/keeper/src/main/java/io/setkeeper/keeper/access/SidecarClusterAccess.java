package io.setkeeper.keeper.access;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.loop.ClusterAccess;
import io.setkeeper.core.loop.PrimaryConnection;
import io.setkeeper.core.loop.ProbeTargets;
import io.setkeeper.core.loop.SourceTargets;
import io.setkeeper.core.reconcile.Horizons;
import io.setkeeper.core.reconcile.SeedAdmission;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Protection;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.keeper.stall.RestartRequests;
import io.setkeeper.keeper.stall.StallMonitor;
import io.setkeeper.keeper.users.UserWorker;
import io.setkeeper.kubernetes.ClusterView;
import io.setkeeper.kubernetes.InformerCache;
import io.setkeeper.kubernetes.StateWriter;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.observe.AddressResolver;
import io.setkeeper.observe.ExitedMongods;
import io.setkeeper.observe.ParallelProbes;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The sidecar's access to the cluster from inside its pod. */
public final class SidecarClusterAccess implements ClusterAccess {
  private final Own self;
  private final InformerCache cluster;
  private final StateWriter writes;
  private final Mongods mongods;
  private final UserWorker users;
  private final MemberHostnames names;
  private final PrimaryConnection primaryConnection;
  private final UnaryOperator<List<Pod>> ending;
  private final UnaryOperator<Outcome> initiated;
  private final Switchover switchover;
  private final StallMonitor stalls;
  private final RestartRequests restarts;
  private Optional<Snapshot> last = Optional.empty();
  private StatefulSetView lastStatefulSet = new StatefulSetView.Unknown("it has not been read yet");

  /**
   * The sidecar's pod.
   *
   * @param pod its name
   * @param mongod the address of its mongod
   * @param configServer whether a set is initiated with {@code configsvr: true}
   */
  public record Own(String pod, HostPort mongod, boolean configServer) {}

  /**
   * @param names receives the host name of every pod
   * @param ending marks this pod as terminating once its preStop hook has asked, because the watch
   *     may not show that yet
   * @param initiated adds a remedy to the outcome of an initiation
   * @param undrained reports a step-down after which a write may be applied twice
   */
  public SidecarClusterAccess(
      Own self,
      InformerCache cluster,
      StateWriter writes,
      Mongods mongods,
      UserWorker users,
      MemberHostnames names,
      StallMonitor stalls,
      RestartRequests restarts,
      UnaryOperator<List<Pod>> ending,
      UnaryOperator<Outcome> initiated,
      Consumer<String> undrained) {
    this.self = self;
    this.cluster = cluster;
    this.writes = writes;
    this.mongods = mongods;
    this.users = users;
    this.names = names;
    this.stalls = stalls;
    this.restarts = restarts;
    this.ending = ending;
    this.initiated = initiated;
    this.switchover = new Switchover(mongods, self.mongod(), undrained);
    this.primaryConnection = new PrimaryConnection(mongods::isConnected);
  }

  @Override
  public Snapshot snapshot(Freshness freshness) {
    Snapshot snapshot = SeedAdmission.withRequests(read(freshness), this::asksForSeed);
    last = Optional.of(snapshot);
    return snapshot;
  }

  private Snapshot read(Freshness freshness) {
    ClusterView view =
        switch (freshness) {
          case CACHED -> cluster.cached();
          case FRESH -> cluster.fresh();
        };
    lastStatefulSet = view.statefulSet();
    names.learn(view.pods());
    List<Pod> pods = stalls.in(ending.apply(view.pods()), self.pod());
    Mongod ownMongod = mongods.ask(self.mongod());
    ProbeTargets targets =
        new ProbeTargets(self.pod(), view.statefulSet(), pods, this::hasLostConnection);
    Optional<HostPort> primary = targets.primary(ownMongod).flatMap(this::address);
    primary.ifPresent(mongods::watch);
    Snapshot known =
        withSources(
            new Snapshot(
                self.pod(),
                view.statefulSet(),
                pods,
                view.pvcs(),
                view.record(),
                view.lease(),
                Map.of(self.pod(), ownMongod)));
    List<Pod> others = targets.others(ownMongod, known);
    Map<String, Mongod> answers = new HashMap<>(ParallelProbes.ask(others, this::ask));
    answers.put(self.pod(), ownMongod);
    mongods.keepOnly(addresses(others, primary, known.sources().keySet()));
    Snapshot read =
        withTestWrites(known.withMongods(ExitedMongods.explained(answers, view.ends())));
    return Horizons.withProtections(read.withUsers(users.view(read)), this::protection);
  }

  @Override
  public Outcome perform(Action action) {
    return switch (action) {
      case Action.TakeLease take -> writes.takeLease();
      case Action.WriteRecord(var from, var to) -> writes.record(from, to);
      case Action.Initiate(var record, var config) ->
          writes.initiate(
              record,
              () -> initiated.apply(mongods.initiate(self.mongod(), config, self.configServer())));
      case Action.Reconfig(var from, var to) ->
          unlessOutdated(() -> reconfig(self.mongod(), from, to));
      case Action.OnSource(var primary, var sent) -> unlessOutdated(() -> performOn(primary, sent));
      case Action.ForceReconfig forced -> force(forced);
      case Action.ChangeUser(var change) -> unlessOutdated(() -> users.perform(change));
      case Action.StepUp stepUp -> mongods.stepUp(self.mongod());
      case Action.StepDown stepDown -> switchover.stepDown(last.orElseThrow());
      case Action.FailOver(String successor) -> performAt(successor, mongods::takeOver);
      case Action.AbortCatchUp(String primary) -> performAt(primary, mongods::abortCatchUp);
      case Action.RestartMongod _ -> unlessOutdated(restarts::restart);
      case Action.Freeze(var period, var until) -> mongods.freeze(self.mongod(), period);
      case Action.RaiseCompatibility(var to) -> mongods.raiseCompatibility(self.mongod(), to);
    };
  }

  private Outcome force(Action.ForceReconfig action) {
    Outcome raised =
        action.term() == 0 ? new Outcome.Done() : mongods.raiseTerm(self.mongod(), action.term());
    return raised instanceof Outcome.Done && !action.to().equals(action.from())
        ? mongods.forceReconfig(self.mongod(), action)
        : raised;
  }

  private Outcome performOn(HostPort source, Action action) {
    return switch (action) {
      case Action.Reconfig(var from, var to) -> reconfig(source, from, to);
      case Action.StepDown _ -> switchover.stepDownReversibly(source);
      case Action.ChangeUser(var change) -> users.perform(change);
      default -> throw new IllegalArgumentException("not an action for the source: " + action);
    };
  }

  private Outcome reconfig(HostPort primary, ReplicaSetConfig from, ReplicaSetConfig to) {
    Outcome outcome = mongods.reconfig(primary, from, to);
    if (outcome instanceof Outcome.Done
        && last.flatMap(Snapshot::join).isPresent()
        && to.voters().size() < from.voters().size()) {
      new ReplicationChains(to, mongods.syncSources(primary).orElse(Map.of()))
          .shorten(last.orElseThrow(), mongods);
    }
    return outcome;
  }

  private Outcome unlessOutdated(Supplier<Outcome> action) {
    return cluster.outdated(lastStatefulSet).<Outcome>map(Outcome.Stale::new).orElseGet(action);
  }

  /**
   * Tests the other members' disks, and then this member's again: it may have returned with them.
   */
  private Snapshot withTestWrites(Snapshot snapshot) {
    List<Pod> tested = StallRecovery.podsToTest(snapshot);
    if (tested.isEmpty()) {
      return snapshot;
    }
    Map<String, Duration> passed = new HashMap<>();
    ParallelProbes.ask(
            tested, Pod::name, pod -> reach(pod).flatMap(at -> mongods.progress(at).testWrite()))
        .forEach((pod, latency) -> latency.ifPresent(it -> passed.put(pod, it)));
    stalls.confirm();
    return snapshot.withPods(stalls.in(snapshot.pods(), self.pod())).withJournalSyncs(passed);
  }

  private Outcome performAt(String podName, Function<HostPort, Outcome> command) {
    return last.orElseThrow().pods().stream()
        .filter(pod -> pod.name().equals(podName))
        .findFirst()
        .flatMap(this::address)
        .map(command)
        .orElseGet(() -> new Outcome.Stale("its pod has no address"));
  }

  /** Adds the answers of a migration's source. */
  private Snapshot withSources(Snapshot snapshot) {
    List<HostPort> next = SourceTargets.next(snapshot);
    if (next.isEmpty()) {
      return snapshot;
    }
    Map<HostPort, Mongod> answers = new HashMap<>(snapshot.sources());
    answers.putAll(ParallelProbes.ask(next, host -> host, mongods::ask));
    return withSources(snapshot.withSources(answers));
  }

  private boolean asksForSeed(Pod pod) {
    return Replies.answer(() -> mongods.seedRequests(self.mongod()).hasAsked(pod)).orElse(false);
  }

  private boolean hasLostConnection(Pod primary) {
    return address(primary).filter(primaryConnection::isBroken).isPresent();
  }

  private Set<HostPort> addresses(
      List<Pod> pods, Optional<HostPort> primary, Set<HostPort> sources) {
    Set<HostPort> addresses = new HashSet<>(sources);
    addresses.add(self.mongod());
    primary.ifPresent(addresses::add);
    pods.forEach(pod -> address(pod).ifPresent(addresses::add));
    return addresses;
  }

  private Optional<HostPort> address(Pod pod) {
    return AddressResolver.POD_ADDRESS.to(pod);
  }

  private Mongod ask(Pod pod) {
    return address(pod).map(mongods::ask).orElseGet(ParallelProbes::withoutAddress);
  }

  private Optional<Protection> protection(Pod pod) {
    return reach(pod).flatMap(mongods::protection);
  }

  private Optional<HostPort> reach(Pod pod) {
    return pod.name().equals(self.pod()) ? Optional.of(self.mongod()) : address(pod);
  }
}

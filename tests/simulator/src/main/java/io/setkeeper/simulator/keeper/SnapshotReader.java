package io.setkeeper.simulator.keeper;

import io.setkeeper.core.loop.ClusterAccess;
import io.setkeeper.core.loop.PrimaryConnection;
import io.setkeeper.core.loop.ProbeTargets;
import io.setkeeper.core.loop.SourceTargets;
import io.setkeeper.core.reconcile.Horizons;
import io.setkeeper.core.reconcile.SeedAdmission;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.simulator.kubernetes.ClusterState;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.WatchCache;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.Network;
import java.time.Duration;
import java.time.Instant;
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

/**
 * The reader of a sidecar's snapshots. It works like the production sidecar (module keeper,
 * SidecarClusterAccess): it reads Kubernetes first, then its own mongod, then a migration's source,
 * then the other mongods that may matter. Each answer is from a different moment.
 */
final class SnapshotReader {
  /**
   * The time-out for an answer of the API server or of a mongod, as in the production adapters, in
   * milliseconds.
   */
  private static final long TIMEOUT = 2_000;

  private static final long LONGEST_TEST = 1_500;
  private static final long JOURNAL_INTERVAL = 100;
  private static final Mongod SILENT = new Mongod.Unknown("no answer in time", false);

  private final SimulationContext context;
  private final String self;
  private final String podName;
  private final RemoteCalls calls;
  private final WatchCache cache;
  private final HelloConnection hello;
  private final ProgressSampler sampler;
  private final PrimaryConnection primary;
  private final UnaryOperator<List<Pod>> ending;
  private final Supplier<Instant> clock;

  /**
   * @param ending marks the sidecar's own pod as terminating once the preStop hook has asked
   */
  SnapshotReader(
      SimulationContext context,
      String self,
      RemoteCalls calls,
      WatchCache cache,
      HelloConnection hello,
      ProgressSampler sampler,
      UnaryOperator<List<Pod>> ending,
      Supplier<Instant> clock) {
    this.context = context;
    this.self = self;
    this.podName = Names.podAt(self);
    this.calls = calls;
    this.cache = cache;
    this.hello = hello;
    this.sampler = sampler;
    this.primary = new PrimaryConnection(hello::isOpen);
    this.ending = ending;
    this.clock = clock;
  }

  /** The Kubernetes part of a snapshot. */
  private record Seen(
      StatefulSetView statefulSet,
      List<Pod> pods,
      List<Pvc> pvcs,
      PersistedState record,
      LeaseView lease) {
    static Seen of(ClusterState state) {
      return new Seen(
          state.statefulSet(), state.pods(), state.pvcs(), state.record(), state.lease());
    }

    Seen with(List<Pod> others) {
      return new Seen(statefulSet, others, pvcs, record, lease);
    }

    static Seen nothing(String why) {
      return new Seen(
          new StatefulSetView.Unknown(why),
          List.of(),
          List.of(),
          new PersistedState.Unknown(why),
          new LeaseView.Unknown(why));
    }
  }

  void readSnapshot(ClusterAccess.Freshness freshness, Consumer<Snapshot> then) {
    switch (freshness) {
      case CACHED ->
          askMongods(
              cache.cached().map(Seen::of).orElseGet(() -> Seen.nothing("not read yet")), then);
      case FRESH -> readOrGiveUp(ClusterState::statefulSet, then, set -> readPvcs(set, then));
    }
  }

  /** Reads only the StatefulSet again, before a reconfig that was decided on an old view. */
  void readStatefulSetAgain(Consumer<StatefulSetView> then) {
    this.<StatefulSetView>read(
        state -> state.statefulSet().withFresh(false),
        set -> then.accept(set.orElseGet(() -> new StatefulSetView.Unknown("no answer in time"))));
  }

  private void readPvcs(StatefulSetView.Known set, Consumer<Snapshot> then) {
    readOrGiveUp(ClusterState::pvcs, then, pvcs -> readPods(set, pvcs, then));
  }

  private void readPods(StatefulSetView.Known set, List<Pvc> pvcs, Consumer<Snapshot> then) {
    readOrGiveUp(ClusterState::pods, then, pods -> readRecord(set, pvcs, pods, then));
  }

  /** Reads one part. Without an answer, the snapshot knows nothing of the cluster. */
  private <T> void readOrGiveUp(
      Function<ClusterState, T> part, Consumer<Snapshot> then, Consumer<T> next) {
    Seen unavailable = Seen.nothing("the API server does not answer");
    read(part, got -> got.ifPresentOrElse(next, () -> askMongods(unavailable, then)));
  }

  private void readRecord(
      StatefulSetView.Known set, List<Pvc> pvcs, List<Pod> pods, Consumer<Snapshot> then) {
    read(
        ClusterState::record,
        record ->
            read(
                ClusterState::lease,
                lease -> {
                  Seen seen =
                      new Seen(
                          set,
                          pods,
                          pvcs,
                          record.orElseGet(() -> new PersistedState.Unknown("no answer")),
                          cache.measured(
                              lease.orElseGet(() -> new LeaseView.Unknown("no answer")),
                              clock.get()));
                  cache.readAll(seen.pvcs(), seen.record(), seen.lease());
                  askMongods(seen, then);
                }));
  }

  /**
   * Sends one request. The result is empty if the API server is down or does not answer in time.
   */
  private <T> void read(Function<ClusterState, T> part, Consumer<Optional<T>> then) {
    calls.<Optional<T>>call(
        Network.API,
        TIMEOUT,
        answer ->
            answer.accept(
                context.api().isUp()
                    ? Optional.of(part.apply(context.api().state()))
                    : Optional.empty()),
        got -> then.accept(got.flatMap(Function.identity())));
  }

  private void askMongods(Seen shown, Consumer<Snapshot> then) {
    Seen seen = shown.with(sampler.in(ending.apply(shown.pods())));
    askAt(
        self,
        own ->
            askSource(
                new Snapshot(
                    podName,
                    seen.statefulSet(),
                    seen.pods(),
                    seen.pvcs(),
                    seen.record(),
                    seen.lease(),
                    Map.of(podName, own)),
                then));
  }

  private void askSource(Snapshot read, Consumer<Snapshot> then) {
    List<HostPort> hosts = SourceTargets.next(read);
    if (hosts.isEmpty()) {
      askPods(read, then);
      return;
    }
    Map<HostPort, Mongod> answers = new HashMap<>(read.sources());
    for (HostPort host : hosts) {
      ask(
          host,
          answer -> {
            answers.put(host, answer);
            if (answers.keySet().containsAll(hosts)) {
              askSource(read.withSources(answers), then);
            }
          });
    }
  }

  private void askPods(Snapshot read, Consumer<Snapshot> then) {
    ProbeTargets whom =
        new ProbeTargets(podName, read.statefulSet(), read.pods(), this::connectionBroke);
    whom.primary(read.ownMongod()).flatMap(SnapshotReader::address).ifPresent(hello::keepTo);
    List<Pod> others = whom.others(read.ownMongod(), context.mutation().sees(read));
    if (others.isEmpty()) {
      testWrites(read, then);
      return;
    }
    Map<String, Mongod> answers = new HashMap<>(read.mongods());
    for (Pod pod : others) {
      ask(
          pod,
          answer -> {
            answers.put(pod.name(), answer);
            if (answers.size() > others.size()) {
              testWrites(read.withMongods(answers), then);
            }
          });
    }
  }

  /** Tests the other members' disks, and then its own again: it may have returned with them. */
  private void testWrites(Snapshot read, Consumer<Snapshot> then) {
    List<Pod> tested =
        sampler.condition().isEmpty()
            ? List.of()
            : StallRecovery.podsToTest(context.mutation().sees(read));
    if (tested.isEmpty()) {
      then.accept(completed(read));
      return;
    }
    Map<String, Duration> passed = new HashMap<>();
    Set<Pod> pending = new HashSet<>(tested);
    Runnable confirmed =
        () ->
            then.accept(completed(read.withPods(sampler.in(read.pods())).withJournalSyncs(passed)));
    for (Pod pod : tested) {
      calls.<Duration>call(
          pod.name(),
          LONGEST_TEST,
          answer ->
              context
                  .mongods()
                  .at(pod.name())
                  .flatMap(SimulatedMongod::testWrite)
                  .ifPresent(it ->
                      context
                          .timeline()
                          .after(JOURNAL_INTERVAL + it.toMillis(), () -> answer.accept(it))),
          got -> {
            got.ifPresent(it -> passed.put(pod.name(), it));
            pending.remove(pod);
            if (pending.isEmpty()) {
              sampler.confirm(confirmed);
            }
          });
    }
  }

  private boolean connectionBroke(Pod pod) {
    return address(pod).filter(primary::isBroken).isPresent();
  }

  private static Optional<HostPort> address(Pod pod) {
    return pod.address().map(Names::at);
  }

  private void ask(HostPort host, Consumer<Mongod> then) {
    context
        .mongods()
        .resolve(host)
        .ifPresentOrElse(
            place -> askAt(place, then),
            () ->
                calls.after(
                    1, () -> then.accept(new Mongod.Unknown("its name does not resolve", false))));
  }

  private void ask(Pod pod, Consumer<Mongod> then) {
    Optional<String> place = address(pod).flatMap(context.mongods()::resolve);
    if (pod.address().isEmpty()) {
      calls.after(0, () -> then.accept(new Mongod.Unknown("its pod has no address yet", false)));
    } else if (place.isEmpty()) {
      calls.after(TIMEOUT, () -> then.accept(SILENT)); // no pod has this address any more
    } else {
      askAt(place.get(), then);
    }
  }

  private void askAt(String place, Consumer<Mongod> then) {
    calls.<Mongod>call(
        place, TIMEOUT, answer -> answer(place, answer), got -> then.accept(got.orElse(SILENT)));
  }

  private void answer(String place, Consumer<Mongod> answer) {
    if (context.mongods().refuses(place)) {
      answer.accept(new Mongod.Unknown("Connection refused", true));
      return;
    }
    context
        .mongods()
        .at(place)
        .filter(mongod -> !mongod.frozen())
        .map(SimulatedMongod::ask)
        .ifPresent(answer);
  }

  private Snapshot completed(Snapshot read) {
    UsersView users =
        read.ownMongod() instanceof Mongod.InSet own && own.writable()
            ? context
                .mongods()
                .at(self)
                .map(it -> context.users().read(it, context.reachesApi(self)))
                .orElse(UsersView.NONE)
            : UsersView.NONE;

    Snapshot withRequests =
        SeedAdmission.withRequests(
            read,
            pod -> context.seedRequests(self).filter(it -> it.containsKey(pod.uid())).isPresent());
    return Horizons.withProtections(
        withRequests.withUsers(users), pod -> context.mongods().protection(pod.name()));
  }
}

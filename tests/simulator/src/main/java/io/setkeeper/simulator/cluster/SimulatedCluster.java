package io.setkeeper.simulator.cluster;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.invariant.ConvergedState;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.keeper.SimulatedSidecars;
import io.setkeeper.simulator.keeper.SimulationContext;
import io.setkeeper.simulator.kubernetes.ApiServer;
import io.setkeeper.simulator.kubernetes.ClusterState;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.Nodes;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mark.FailoverWatch;
import io.setkeeper.simulator.mark.MarkRecorder;
import io.setkeeper.simulator.mark.Marks;
import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.mongod.Mongods;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.SimulatedUsers;
import io.setkeeper.simulator.mongod.Volume;
import io.setkeeper.simulator.time.Network;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.time.VirtualTime;
import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The simulated cluster: a replica set with its pods, sidecars, nodes, API server and network, in
 * virtual time.
 */
public final class SimulatedCluster {
  private final VirtualTime timeline = new VirtualTime();
  private final SeededRandom random;
  private final Network network;
  private final Trace trace;
  private final Mongods mongods;
  private final ApiServer api;
  private final SimulatedSidecars sidecars;
  private final Nodes nodes;
  private final SourceSet source;
  private final InvariantChecker checker;
  private final Marks marks = new Marks();
  private final SimulatedUsers users = new SimulatedUsers();
  private final List<SidecarObserver> observers = new ArrayList<>();

  /** Creates a cluster whose StatefulSet has just been created. */
  public SimulatedCluster(SimulationSettings settings, SeededRandom random, Trace trace) {
    this.random = random;
    this.trace = trace;
    this.network = new Network(timeline, random.split());
    if (trace.isRecording()) {
      network.onLoss(
          (from, to) -> trace.add(timeline.now(), "network", Trace.Kind.LOST, from + " to " + to));
    }
    this.mongods = new Mongods(timeline, network, random.split(), trace, settings.timing());
    this.source = new SourceSet(mongods, timeline, trace);
    StatefulSetView.Known set =
        new StatefulSetView.Known(
            "default", Names.SET, settings.replicas(), 0, false, true, settings.annotations());
    this.api =
        new ApiServer(
            timeline,
            trace,
            new ClusterState(
                set, List.of(), List.of(), new PersistedState.None(), new LeaseView.Free()));
    this.checker =
        new InvariantChecker(
            timeline,
            trace,
            api,
            mongods,
            source,
            this::volumes,
            pod -> source.places().contains(pod) || guards().hadTime(pod));
    MarkRecorder reached =
        new MarkRecorder(marks, mongods, () -> primary().isPresent(), timeline::now);
    mongods.observe(checker);
    mongods.observe(reached);
    mongods.observe(new FailoverWatch(marks, timeline::now));
    observers.addAll(List.of(checker, reached));
    this.sidecars =
        new SimulatedSidecars(
            new SimulationContext(
                timeline,
                network,
                random.split(),
                mongods,
                api,
                users,
                trace,
                Policy.of(Names.SET),
                settings.mutation(),
                observers),
            settings.mostSkew());
    mongods.observe(sidecars);
    this.nodes =
        new Nodes(api, mongods, timeline, random.split(), trace, settings.nodes(), sidecars);
    nodes.observe(checker.rollOuts(marks));
    nodes.control(settings.ordered());
    new WritingClient(this::running, timeline, random.split());
  }

  public VirtualTime timeline() {
    return timeline;
  }

  public SeededRandom random() {
    return random;
  }

  public Network network() {
    return network;
  }

  public Trace trace() {
    return trace;
  }

  public Mongods mongods() {
    return mongods;
  }

  public ApiServer api() {
    return api;
  }

  public SimulatedSidecars sidecars() {
    return sidecars;
  }

  public Nodes nodes() {
    return nodes;
  }

  public SourceSet source() {
    return source;
  }

  /** The recorded phase of the migration; empty if there is none. */
  public Optional<Join.Phase> phase() {
    return api.state().record() instanceof PersistedState.Initiated record
        ? record.join().map(Join::phase)
        : Optional.empty();
  }

  public SimulatedUsers users() {
    return users;
  }

  public Marks marks() {
    return marks;
  }

  /** Makes this a set on several nodes, whose mongods have the parameters of the manifests. */
  public void spreadOverNodes() {
    nodes.showNames();
    mongods.useQuickFetcher();
  }

  /** The StatefulSet as the API server has it now. */
  public StatefulSetView.Known statefulSet() {
    return api.state().statefulSet();
  }

  /** Changes the annotations of the StatefulSet, as a user does. */
  public void annotate(String what, UnaryOperator<AnnotationSpec> change) {
    api.order(what, set -> set.withAnnotations(change.apply(set.annotations())));
  }

  public void after(long millis, Runnable what) {
    timeline.after(millis, what);
  }

  public void traceFault(String what) {
    trace.add(timeline.now(), "cluster", Trace.Kind.FAULT, what);
  }

  public void traceOrder(String what) {
    trace.add(timeline.now(), "api", Trace.Kind.ORDER, what);
  }

  Guards guards() {
    return new Guards(timeline, network, api, mongods, sidecars);
  }

  public InvariantChecker checker() {
    return checker;
  }

  /** Adds an observer of the sidecars. */
  public void observe(SidecarObserver listener) {
    observers.add(listener);
  }

  /**
   * Runs until a moment, a violation, or a case that no sidecar can prevent. Returns whether the
   * run can continue.
   */
  public boolean runUntil(long moment) {
    while (canContinue() && timeline.step(moment)) {
      // Each step runs one event.
    }
    return canContinue();
  }

  private boolean canContinue() {
    return checker.violation().isEmpty() && !checker.isBeyondLimits();
  }

  public Optional<Violation> violation() {
    return checker.violation();
  }

  /** Returns the newest primary that accepts writes. */
  public Optional<SimulatedMongod> primary() {
    return running().stream()
        .filter(SimulatedMongod::writable)
        .max(Comparator.comparingLong(SimulatedMongod::term));
  }

  /** Returns what the set lacks to be whole, or empty if it is whole. */
  public Optional<String> lacks() {
    Optional<SimulatedMongod> primary = primary();
    if (primary.isEmpty()) {
      return Optional.of("there is no writable primary");
    }
    return primary.get().ask() instanceof Mongod.InSet in
        ? lacks(in)
        : Optional.of(primary.get().place() + " does not answer");
  }

  private Optional<String> lacks(Mongod.InSet primary) {
    if (phase().isPresent()) {
      return new MigratedState(source, statefulSet(), primary).lacks(phase().orElseThrow());
    }
    return primary.config().members().stream().anyMatch(source::includes)
        ? Optional.of("the migration is not recorded")
        : ConvergedState.lacks(statefulSet(), primary, Names::host);
  }

  /** Empties a pod's volume, and tells the checker to forget what it held. */
  public void wipe(PodRun pod) {
    nodes.wipe(pod);
    checker.emptied(pod.name());
  }

  /** Empties every volume, those of PVCs without a pod too. */
  public void wipeAll() {
    List.copyOf(nodes.pods()).forEach(this::wipe);
    for (Pvc pvc : api.state().pvcs()) {
      nodes.volume(pvc.ordinal()).ifPresent(Volume::wipe);
      emptied(Names.pod(pvc.ordinal()));
    }
  }

  /** Tells the checker that a volume is lost, or was emptied in another way. */
  public void emptied(String pod) {
    checker.emptied(pod);
  }

  /** Checks that a command may delete a pod's volume now. */
  public void deletesVolumeOf(String pod) {
    checker.deletesVolumeOf(pod);
  }

  /** Ends the run with a violation that a part of the model has seen. */
  public void violates(Violation violation) {
    checker.found(Optional.of(violation));
  }

  /** Returns whether an oplog has every acknowledged write. */
  public boolean holdsEverything(Entry oplog) {
    return checker.holdsEverything(oplog);
  }

  /** Deletes the state ConfigMap, as a user does. */
  public void deleteRecord() {
    api.deleteRecord();
    checker.recordDeleted();
  }

  /** Accepts the loss of writes, because more is lost than any replica set can survive. */
  public void forgiveLosses() {
    checker.forgiven();
  }

  /** The volumes of the pods and of the source. */
  public Collection<Volume> volumes() {
    return Stream.concat(nodes.volumes().stream(), source.volumes().stream()).toList();
  }

  private List<SimulatedMongod> running() {
    List<SimulatedMongod> running = new ArrayList<>(source.running());
    nodes.pods().forEach(pod -> pod.mongod().ifPresent(running::add));
    return running;
  }
}

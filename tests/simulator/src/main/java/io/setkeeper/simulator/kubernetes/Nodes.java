package io.setkeeper.simulator.kubernetes;

import io.setkeeper.core.plan.StuckPod;
import io.setkeeper.core.stall.DiskFailovers;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.mongod.Mongods;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.Volume;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.time.VirtualTime;
import io.setkeeper.simulator.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The simulated nodes. They start pods, restart crashed containers, and terminate pods as a kubelet
 * does: preStop hook, SIGTERM, and SIGKILL after the grace period. Volumes outlive pods. Each pod
 * has its own machine, unless there is a {@link Scheduler}.
 */
public final class Nodes {
  /**
   * The settings for running pods.
   *
   * @param grace terminationGracePeriodSeconds
   * @param preStop whether the mongod container has the preStop hook that asks the sidecar
   * @param quickestStart the shortest time from a pod's creation to its containers' start, in
   *     milliseconds
   * @param slowestStart the longest such time
   * @param slowNames the share of pods whose DNS name resolves some seconds late
   */
  public record Settings(
      Duration grace, boolean preStop, long quickestStart, long slowestStart, double slowNames) {}

  /** The init container of a pod with an empty volume. */
  public interface InitContainer {
    /** Starts it. It may call {@code exit} only while it is alive. */
    void run(PodRun pod, BooleanSupplier alive, Runnable exit);
  }

  private static final long POLL = 100;

  /** The longer period of the two readiness probes in the manifests. */
  private static final long PROBE_PERIOD = 2_000;

  private static final int PROBE_FAILURES = 3;

  /** The pods of a node that does not answer lose their readiness after 40 s. */
  private static final int PROBE_FAILURES_OF_THE_LOST = 20;

  private final ApiServer api;
  private final Mongods mongods;
  private final VirtualTime timeline;
  private final SeededRandom random;
  private final Trace trace;
  private final Settings settings;
  private final Sidecar.Starter sidecars;
  private final TreeMap<Integer, PodRun> pods = new TreeMap<>();
  private final TreeMap<Integer, Volume> volumes = new TreeMap<>();
  private final Set<Integer> withoutNode = new HashSet<>();
  private final Set<Integer> badTemplates = new HashSet<>();
  private final List<PodEvents> observers = new ArrayList<>();
  private MongoVersion release = Mongods.FIRST_RELEASE;
  private int template;

  /** The template of the last rolling update that has ended: {@code status.currentRevision}. */
  private int formerTemplate;

  private int uids;
  private boolean namesNodes;
  private boolean hasRestartProbe;
  private Optional<InitContainer> init = Optional.empty();
  private Predicate<PodRun> scheduler = _ -> true;

  public Nodes(
      ApiServer api,
      Mongods mongods,
      VirtualTime timeline,
      SeededRandom random,
      Trace trace,
      Settings settings,
      Sidecar.Starter sidecars) {
    this.api = api;
    this.mongods = mongods;
    this.timeline = timeline;
    this.random = random;
    this.trace = trace;
    this.settings = settings;
    this.sidecars = sidecars;
  }

  /** Lets the pods show their nodes. Without that, the sidecars leave MongoDB's timeouts alone. */
  public void showNames() {
    namesNodes = true;
  }

  /** Gives mongod's container the probe through which its sidecar has it restarted. */
  public void useRestartProbe() {
    hasRestartProbe = true;
  }

  public void use(InitContainer container) {
    init = Optional.of(container);
  }

  /** Lets a pod start only when this has found a node for it. */
  void scheduleWith(Predicate<PodRun> binds) {
    scheduler = binds;
  }

  /** Starts the StatefulSet controller. */
  public void control(boolean ordered) {
    new StatefulSetController(api, this, timeline, random, ordered);
  }

  /** The pods that run or will run, by ordinal. */
  public Collection<PodRun> pods() {
    return pods.values();
  }

  public Optional<PodRun> pod(int ordinal) {
    return Optional.ofNullable(pods.get(ordinal));
  }

  /** All volumes by ordinal, including those without a pod. */
  public Collection<Volume> volumes() {
    return volumes.values();
  }

  public Optional<Volume> volume(int ordinal) {
    return Optional.ofNullable(volumes.get(ordinal));
  }

  /** Creates a PVC and its volume before their pod. */
  public Volume pvc(int ordinal) {
    Volume volume = new Volume(Names.pvc(ordinal));
    volumes.put(ordinal, volume);
    List<Pvc> pvcs = new ArrayList<>(api.state().pvcs());
    pvcs.add(new Pvc(Names.pvc(ordinal), ordinal, "claim-" + uids++));
    api.change(api.state().withPvcs(pvcs));
    return volume;
  }

  /** Deletes a PVC that no pod uses, and its volume, as a user does. */
  public void deletePvc(int ordinal) {
    volumes.remove(ordinal);
    api.change(
        api.state()
            .withPvcs(api.state().pvcs().stream().filter(c -> c.ordinal() != ordinal).toList()));
  }

  /** Removes the node for an ordinal's pods. They stay pending. */
  public void refuseNode(int ordinal) {
    withoutNode.add(ordinal);
  }

  /** Provides a node for an ordinal's pods again. */
  public void giveNode(int ordinal) {
    if (withoutNode.remove(ordinal)) {
      pod(ordinal).ifPresent(this::start);
    }
  }

  void create(int ordinal) {
    Volume volume = volumes.containsKey(ordinal) ? volumes.get(ordinal) : pvc(ordinal);
    PodRun pod =
        new PodRun(
            api.state().statefulSet().namespace(),
            ordinal,
            "pod-" + uids++,
            volume,
            template,
            release);
    pod.hasRestartProbe = hasRestartProbe;
    pods.put(ordinal, pod);
    // This pod was missing, so the lower pods had to be ready until now.
    pods.headMap(ordinal).values().forEach(lower -> lower.uselessSince = -1);
    trace(pod, " created");
    api.change(api.state().with(pod.asObject(namesNodes)));
    timeline.after(
        random.between(settings.quickestStart(), settings.slowestStart()), () -> start(pod));
  }

  /** Deletes a pod, as its controller or a user does. */
  public void delete(String name) {
    pod(Names.ordinal(name))
        .filter(pod -> !pod.terminating())
        .ifPresent(pod -> {
          pod.grace = Optional.of(settings.grace());

          trace(pod, " is terminating");
          api.change(api.state().with(pod.asObject(namesNodes)));
          timeline.after(random.between(10, 300), () -> end(pod, settings.grace().toMillis()));
        });
  }

  /**
   * Terminates a pod whose node shuts down or evicts it. All its containers get a signal. No object
   * shows the grace period, and the API server shows no deletion.
   */
  public void terminateByNode(PodRun pod) {
    trace(pod, " is terminated by its node");
    end(pod, Math.min(settings.grace().toMillis(), random.between(3_000, 30_000)));
  }

  /**
   * Force-deletes a pod whose machine is off, as a user does. The controller creates it again
   * elsewhere.
   */
  public void forceDelete(PodRun pod) {
    if (pod.gone) {
      return;
    }
    pod.gone = true;
    pods.remove(pod.ordinal(), pod);
    unname(pod);
    mongods.power(pod.place(), true);
    trace(pod, " is force-deleted");
    observers.forEach(observer -> observer.ended(pod));
    api.whenUp(() -> api.change(api.state().withoutPod(pod.name())));
  }

  /** Switches a pod's machine off. Nothing on it answers, and nobody is notified. */
  public void powerOff(PodRun pod) {
    if (pod.gone) {
      return;
    }
    pod.lost = true;
    mongods.power(pod.place(), false);
    kill(pod);
    stopSidecar(pod);
    trace(pod, "'s machine goes off");
  }

  /** Switches a pod's machine on again. The pod comes back with it. */
  public void powerOn(PodRun pod) {
    if (pod.lost && !pod.gone) {
      pod.lost = false;
      mongods.power(pod.place(), true);
      trace(pod, "'s machine is on again");
      if (pod.terminating() || pod.ending) {
        finish(pod);
      } else if (pod.ip.isEmpty()) {
        start(pod);
      } else {
        initialize(pod);
        startMongod(pod);
        startSidecar(pod);
      }
    }
  }

  /** Kills a pod's mongod, or its running init container, with SIGKILL. The node restarts it. */
  public void crashMongod(PodRun pod) {
    if (pod.seeding) {
      initialize(pod);
      return;
    }
    kill(pod);
    trace(pod, "'s mongod is killed");
    publish(pod);
    restartMongod(pod);
  }

  /** The kubelet kills mongod about 2 s after the sidecar's request. */
  private void failProbe(PodRun pod) {
    pod.mongod()
        .ifPresent(mongod ->
            timeline.after(
                random.between(1_500, 2_500),
                () -> {
                  if (mongod.alive()) {
                    trace(pod, " fails its restart probe");
                    mongod.killAndThen(() -> crashMongod(pod));
                  }
                }));
  }

  private void restartMongod(PodRun pod) {
    pod.restarting = true;
    restart(
        pod,
        () -> {
          pod.restarting = false;
          startMongod(pod);
        });
  }

  /** Kills a pod's mongod with SIGKILL, and empties its volume before the restart. */
  public void wipe(PodRun pod) {
    kill(pod);
    pod.volume().wipe();
    trace(pod, "'s volume is emptied");
    initialize(pod);
    publish(pod);
    restartMongod(pod);
  }

  /** Kills a pod's sidecar with SIGKILL. The node restarts it. */
  public void crashSidecar(PodRun pod) {
    stopSidecar(pod);
    restart(pod, () -> startSidecar(pod));
  }

  /**
   * Changes the pod template, as a user does. A rolling update replaces every pod, one by one.
   *
   * @return the number of the new template
   */
  public int rollOut() {
    template++;
    api.touchStatefulSet();
    api.change(api.state());
    return template;
  }

  /** Changes the image in the pod template, as a user does. */
  public void rollOut(MongoVersion to) {
    release = to;
    rollOut();
  }

  /** The release of MongoDB in the pod template. */
  public MongoVersion release() {
    return release;
  }

  /** Changes the pod template with a mistake: the other mongods reject those of the new pods. */
  public void rollOutBadly() {
    badTemplates.add(template + 1);
    rollOut();
  }

  /**
   * Reverts a change with a mistake, as a user does. Kubernetes still waits for a pod that never
   * gets ready, so the user deletes that pod.
   */
  public void takeBack() {
    if (badTemplates.contains(template)) {
      rollOut();
    }
    List.copyOf(pods.values()).stream().filter(this::isBad).forEach(pod -> delete(pod.name()));
  }

  /** Returns whether the other mongods reject this pod's. */
  public boolean isBad(PodRun pod) {
    return badTemplates.contains(pod.template());
  }

  /** Adds an observer of the pods. */
  public void observe(PodEvents observer) {
    observers.add(observer);
  }

  /** Replaces the next pod of a rolling update. */
  void replace(String name) {
    long since = timeline.now() - (PROBE_FAILURES + 2) * PROBE_PERIOD;
    pods.tailMap(Names.ordinal(name), false).values().stream()
        .filter(pod -> pod.uselessSince >= 0 && pod.uselessSince < since)
        .forEach(pod -> observers.forEach(observer -> observer.continuesPast(pod)));
    delete(name);
  }

  /** Notes that all pods are ready, and have the present template. */
  void rollOutEnded() {
    formerTemplate = template;
  }

  /** Returns the template that a pod was created from. */
  public StuckPod.Template templateOf(PodRun pod) {
    if (pod.template() == template) {
      return StuckPod.Template.PRESENT;
    }
    return pod.template() == formerTemplate ? StuckPod.Template.FORMER : StuckPod.Template.GIVEN_UP;
  }

  boolean isReady(String name) {
    return pod(Names.ordinal(name)).filter(pod -> pod.ready).isPresent();
  }

  /** Returns whether the StatefulSet has all its pods, and each of them is ready. */
  public boolean areAllReady() {
    return pods.size() == api.state().statefulSet().replicas()
        && pods.values().stream().allMatch(pod -> pod.ready);
  }

  /** Returns whether pods are still being seeded, replaced or removed. */
  public boolean arePodsChanging() {
    return pods.values().stream()
        .anyMatch(pod -> pod.seeding || pod.terminating() || pod.template() < template);
  }

  /** Returns whether a pod has an older template. */
  public boolean isRollingOut() {
    return pods.values().stream().anyMatch(pod -> pod.template() < template);
  }

  boolean isOutdated(String name) {
    return pod(Names.ordinal(name)).filter(pod -> pod.template() < template).isPresent();
  }

  private void restart(PodRun pod, Runnable again) {
    long backOff = Math.min(10_000, 500L << Math.min(pod.restarts++, 5));
    timeline.after(random.between(backOff / 2, backOff), again);
  }

  private void start(PodRun pod) {
    if (pod.gone || pod.lost || pod.ip.isPresent() || withoutNode.contains(pod.ordinal())) {
      return;
    }
    if (pod.terminating()) {
      finish(pod);
      return;
    }
    if (!scheduler.test(pod)) {
      timeline.after(1_000, () -> start(pod));
      return;
    }
    String ip = mongods.newAddress();
    pod.ip = Optional.of(ip);
    mongods.name(Names.at(ip), pod.place());
    if (random.happens(settings.slowNames())) {
      timeline.after(random.between(200, 5_000), () -> name(pod));
    } else {
      name(pod);
    }
    mongods.trust(pod.place(), !isBad(pod));
    initialize(pod);
    startMongod(pod);
    timeline.after(random.between(0, 1_500), () -> startSidecar(pod));
    probe(pod);
  }

  /** Runs the init container on an empty volume. The other containers wait for it. */
  private void initialize(PodRun pod) {
    if (init.isEmpty() || !pod.volume().isEmpty() || !isOnNode(pod)) {
      return;
    }
    int run = ++pod.seedRuns;
    pod.seeding = true;
    stopSidecar(pod);
    trace(pod, "'s init container starts");
    publish(pod);
    init.get()
        .run(
            pod,
            () -> pod.seedRuns == run && isOnNode(pod),
            () -> {
              pod.seeding = false;
              startMongod(pod);
              timeline.after(random.between(0, 1_500), () -> startSidecar(pod));
            });
  }

  private void probe(PodRun pod) {
    if (pod.gone) {
      return;
    }
    if (pod.mongod.isPresent() && pod.mongod().isEmpty() && !pod.restarting && mayStart(pod)) {
      crashMongod(pod); // it has ended by itself
    }
    boolean well =
        !pod.lost
            && pod.mongod().filter(SimulatedMongod::takesConnections).isPresent()
            && pod.sidecar().filter(Sidecar::ready).isPresent();
    pod.failedProbes = well ? 0 : pod.failedProbes + 1;
    int most = pod.lost ? PROBE_FAILURES_OF_THE_LOST : PROBE_FAILURES;
    boolean ready = well || (pod.ready && pod.failedProbes < most);
    boolean isPrimary =
        pod.lost ? pod.isPrimary : pod.sidecar().map(Sidecar::isPrimary).orElse(pod.isPrimary);
    boolean isUseless = isBad(pod) && couldKnow(pod);
    pod.uselessSince = !isUseless ? -1 : pod.uselessSince < 0 ? timeline.now() : pod.uselessSince;
    if (isUseless && !ready) {
      observers.forEach(observer -> observer.stopsAt(pod));
    }
    if (ready != pod.ready) {
      trace(pod, ready ? " is Ready" : " is not Ready");
    }
    Optional<MemberCondition> condition =
        pod.sidecar().map(Sidecar::condition).orElse(pod.condition);
    DiskFailovers failovers = pod.sidecar().map(Sidecar::diskFailovers).orElse(pod.diskFailovers);
    if (ready != pod.ready
        || isPrimary != pod.isPrimary
        || !condition.equals(pod.condition)
        || !failovers.equals(pod.diskFailovers)) {
      pod.diskFailovers = failovers;
      pod.condition = condition;
      pod.ready = ready;
      pod.isPrimary = isPrimary;
      timeline.after(random.between(10, 100), () -> api.whenUp(() -> show(pod)));
    }
    timeline.after(PROBE_PERIOD, () -> probe(pod));
  }

  /**
   * Returns whether the pod's sidecar could know that its member can't join. The pod must be
   * wanted, now and since the last probe. Its sidecar must run, and be able to read that another
   * pod is primary and that no pod from its own ordinal upwards is missing.
   */
  private boolean couldKnow(PodRun pod) {
    StatefulSetView.Known set = api.state().statefulSet();
    return pod.sidecar().filter(it -> it.runs() && it.isUpToDate()).isPresent()
        && api.wantedSince(timeline.now() - PROBE_PERIOD).stream()
            .allMatch(seen -> seen.wants(pod.ordinal()))
        && api.state().pods().stream().anyMatch(p -> p.isPrimary() && !p.name().equals(pod.name()))
        && IntStream.range(pod.ordinal(), set.firstOrdinal() + set.replicas())
            .allMatch(ordinal -> api.state().pod(Names.pod(ordinal)).isPresent());
  }

  private void show(PodRun pod) {
    if (!pod.gone) {
      api.change(api.state().with(pod.asObject(namesNodes)));
    }
  }

  private void name(PodRun pod) {
    if (!pod.gone) {
      mongods.name(pod.host, pod.place());
    }
  }

  private void startMongod(PodRun pod) {
    if (mayStart(pod) && pod.mongod().isEmpty()) {
      pod.mongod = Optional.of(mongods.start(pod.place(), pod.volume(), pod.release()));
      pod.since = timeline.instant();
      trace(pod, "'s mongod starts");
      observers.forEach(observer -> observer.mongodStarts(pod));
      publish(pod);
    }
  }

  private void startSidecar(PodRun pod) {
    if (mayStart(pod) && pod.sidecar.isEmpty()) {
      pod.sidecar = Optional.of(sidecars.start(pod, () -> failProbe(pod)));
    }
  }

  private static boolean mayStart(PodRun pod) {
    return isOnNode(pod) && !pod.seeding;
  }

  private static boolean isOnNode(PodRun pod) {
    return !pod.gone && !pod.lost && !pod.ending && pod.ip.isPresent();
  }

  private void kill(PodRun pod) {
    pod.mongod().ifPresent(SimulatedMongod::kill);
    sidecars.mongodEnded(pod.place());
  }

  private static void stopSidecar(PodRun pod) {
    pod.sidecar.ifPresent(Sidecar::kill);
    pod.sidecar = Optional.empty();
  }

  private void publish(PodRun pod) {
    timeline.after(
        random.between(10, 100),
        () ->
            api.whenUp(() -> {
              if (!pod.lost) {
                show(pod);
              }
            }));
  }

  private void end(PodRun pod, long grace) {
    if (pod.gone || pod.lost || pod.ending) {
      return;
    }
    pod.ending = true;
    timeline.after(grace, () -> finish(pod));
    runPreStop(pod);
  }

  /**
   * Runs the preStop hook until the sidecar allows mongod to shut down. Without a running sidecar
   * the hook fails, and mongod gets its SIGTERM at once.
   */
  private void runPreStop(PodRun pod) {
    if (pod.gone || pod.lost) {
      return;
    }
    boolean mayEnd = !settings.preStop() || pod.sidecar().map(Sidecar::mayStopMongod).orElse(true);
    if (mayEnd) {
      pod.mongod().ifPresent(SimulatedMongod::terminate);
      awaitEnd(pod);
    } else {
      timeline.after(POLL, () -> runPreStop(pod));
    }
  }

  /** Waits for the end of all containers. Only then has the pod terminated. */
  private void awaitEnd(PodRun pod) {
    if (pod.mongod().isEmpty() && pod.sidecar().filter(Sidecar::holdsPod).isEmpty()) {
      finish(pod);
    } else if (!pod.gone) {
      timeline.after(POLL, () -> awaitEnd(pod));
    }
  }

  private void finish(PodRun pod) {
    if (pod.gone || pod.lost) {
      return;
    }
    pod.gone = true;
    kill(pod);
    stopSidecar(pod);
    pods.remove(pod.ordinal(), pod);
    unname(pod);
    trace(pod, " has terminated");
    observers.forEach(observer -> observer.ended(pod));
    timeline.after(random.between(10, 200), () -> api.whenUp(() -> remove(pod)));
  }

  private void remove(PodRun pod) {
    Optional<Pod> shown = api.state().pod(pod.name()).filter(p -> p.uid().equals(pod.uid()));
    if (shown.isPresent()) {
      api.change(api.state().withoutPod(pod.name()));
    }
  }

  private void unname(PodRun pod) {
    pod.ip.map(Names::at).ifPresent(mongods::forget);
    mongods.forget(pod.host);
  }

  /** Adds an event. Its text begins with the pod's name and continues with {@code what}. */
  void trace(PodRun pod, String what) {
    if (trace.isRecording()) {
      trace.add(timeline.now(), "pod/" + pod.place(), Trace.Kind.POD, pod.place() + what);
    }
  }
}

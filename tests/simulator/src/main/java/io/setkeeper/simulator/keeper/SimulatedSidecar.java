package io.setkeeper.simulator.keeper;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.loop.ClusterAccess;
import io.setkeeper.core.loop.Readiness;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.loop.RequeuePolicy;
import io.setkeeper.core.loop.TerminationHold;
import io.setkeeper.core.reconcile.SeedAdmission;
import io.setkeeper.core.stall.DiskFailovers;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.kubernetes.Sidecar;
import io.setkeeper.simulator.kubernetes.WatchCache;
import io.setkeeper.simulator.time.VirtualTime;
import io.setkeeper.simulator.trace.Trace;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * One run of a sidecar process. It runs the production control loop in phases over virtual time. In
 * each pass it reads a snapshot and decides ({@link Reconciliation#plan}). If the decision needs
 * one, it reads a fresh snapshot. It then performs one action, and waits for an event or for the
 * requeue delay of production.
 */
public final class SimulatedSidecar implements Sidecar {
  /** The default of MONGO_SIDECAR_SLEEP_SECONDS. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

  private final SimulationContext context;
  private final String self;
  private final long skew;
  private final RemoteCalls calls;
  private final WatchCache cache;
  private final HelloConnection hello;
  private final SnapshotReader reader;
  private final ActionExecutor executor;
  private final PreStopHook hook;
  private final ProgressSampler sampler;
  private final RequeuePolicy requeue = new RequeuePolicy(LONGEST_WAIT);
  private SidecarMemory memory = SidecarMemory.NONE;
  private boolean waits;
  private boolean woken;
  private int wait;
  private String lastReason = "";
  private Readiness readiness = Readiness.waitingFor("the loop has not begun");
  private boolean isPrimary;
  private Optional<MemberCondition> published = Optional.empty();
  private DiskFailovers publishedFailovers = DiskFailovers.NONE;
  private Optional<Snapshot> latest = Optional.empty();

  /**
   * @param skew the error of its clock in milliseconds
   */
  SimulatedSidecar(SimulationContext context, String self, long skew, Runnable failProbe) {
    this.context = context;
    this.self = self;
    this.skew = skew;
    this.calls = new RemoteCalls(context, self);
    this.cache =
        new WatchCache(
            context.api(),
            context.timeline(),
            context.network(),
            context.random(),
            self,
            this::wake);
    this.hello = new HelloConnection(context, self);
    this.hook = new PreStopHook(context, self);
    this.sampler = new ProgressSampler(context, self, calls, this::clock, this::wake);
    this.reader =
        new SnapshotReader(context, self, calls, cache, hello, sampler, hook::in, this::clock);
    this.executor = new ActionExecutor(context, self, self, calls, cache, this::clock, failProbe);
    if (context.mongods().hasStalls()) {
      sampler.run();
    }
    calls.after(0, () -> startPass(ClusterAccess.Freshness.CACHED));
  }

  public String pod() {
    return self;
  }

  /** Stops the updates of its informers until a moment. */
  public void stallInformers(long until) {
    cache.stall(until);
  }

  boolean dead() {
    return calls.dead();
  }

  /** Returns whether it is connected to the mongod at a place. */
  boolean isConnectedTo(String place) {
    return place.equals(self) || hello.isTo(place);
  }

  /** Starts the next pass, because something has changed. */
  void wake() {
    if (waits) {
      waits = false;
      wait++;
      calls.after(1, () -> startPass(ClusterAccess.Freshness.CACHED));
    } else {
      woken = true;
    }
  }

  @Override
  public void kill() {
    calls.die();
    cache.close();
  }

  @Override
  public void freeze() {
    calls.freeze();
  }

  @Override
  public void thaw() {
    calls.thaw();
  }

  @Override
  public boolean runs() {
    return !calls.dead() && !calls.frozen();
  }

  /** Returns whether it has run all the time since a moment. */
  public boolean hasRunSince(long moment) {
    return calls.hasRunSince(moment);
  }

  @Override
  public boolean isUpToDate() {
    return cache.isConnected();
  }

  @Override
  public boolean mayStopMongod() {
    boolean first = !hook.isAsked();
    boolean open = hook.mayStopMongod();
    if (first) {
      wake();
    }
    return open;
  }

  @Override
  public boolean holdsPod() {
    return calls.frozen() || latest.flatMap(TerminationHold::reason).isPresent();
  }

  @Override
  public boolean ready() {
    boolean ready = !calls.frozen() && readiness.objection().isEmpty();
    if (!ready) {
      wake();
    }
    return ready;
  }

  @Override
  public boolean isPrimary() {
    return isPrimary;
  }

  @Override
  public Optional<MemberCondition> condition() {
    return published;
  }

  @Override
  public DiskFailovers diskFailovers() {
    return publishedFailovers;
  }

  /** Returns whether its watches have missed no change since a moment. */
  public boolean hasWatchedSince(long moment) {
    return cache.hasWatchedSince(moment);
  }

  private Instant clock() {
    return context.timeline().instant().plusMillis(skew);
  }

  private void startPass(ClusterAccess.Freshness freshness) {
    long began = context.timeline().now();
    reader.readSnapshot(freshness, snapshot -> plan(snapshot, freshness, began));
  }

  private void plan(Snapshot read, ClusterAccess.Freshness freshness, long began) {
    Snapshot mutated = context.mutation().sees(read);
    Reconciliation.Plan thought = Reconciliation.plan(mutated, memory, context.policy(), clock());
    Decision decision = context.mutation().decides(thought.snapshot(), thought.decision());
    Reconciliation.Plan mutatedThought = new Reconciliation.Plan(thought.snapshot(), decision);
    trace(decision);
    context.observers().forEach(o -> o.decided(thought.snapshot(), decision));
    if (mutatedThought.needsFreshSnapshot() && freshness == ClusterAccess.Freshness.CACHED) {
      startPass(ClusterAccess.Freshness.FRESH);
    } else if (mutatedThought.action().isPresent()) {
      // Between a decision and its action anything may happen, even the end of this process.
      calls.after(1, () -> act(mutatedThought, mutatedThought.action().get(), began));
    } else {
      end(mutatedThought.with(Optional.empty()), began);
    }
  }

  private void act(Reconciliation.Plan thought, Action action, long began) {
    StatefulSetView decidedOn = thought.snapshot().statefulSet();
    if ((action instanceof Action.Reconfig || action instanceof Action.RestartMongod)
        && cache.mustReadStatefulSet(decidedOn)
        && !context.mutation().trustsOldViews()) {
      reader.readStatefulSetAgain(now ->
          cache
              .objection(decidedOn, now)
              .<Outcome>map(Outcome.Stale::new)
              .ifPresentOrElse(
                  stale -> done(thought, action, stale, began),
                  () -> perform(thought, action, began)));
    } else {
      perform(thought, action, began);
    }
  }

  private void perform(Reconciliation.Plan thought, Action action, long began) {
    context.observers().forEach(o -> o.acts(thought.snapshot(), action, began));
    executor.perform(thought.snapshot(), action, outcome -> done(thought, action, outcome, began));
  }

  private void done(Reconciliation.Plan thought, Action action, Outcome outcome, long began) {
    context.observers().forEach(o -> o.done(thought.snapshot(), action, outcome));
    trace(outcome);
    end(thought.with(Optional.of(outcome)), began);
  }

  private void end(Reconciliation step, long began) {
    memory = step.memory();
    latest = Optional.of(step.snapshot());
    sampler.taken(step.snapshot());
    for (Pod pod : SeedAdmission.asking(step.snapshot())) {
      SeedAdmission.answer(step.snapshot(), context.policy(), pod, Set.of())
          .ifPresent(answer ->
              context
                  .seedRequests(self)
                  .ifPresent(it -> it.replace(pod.uid(), Optional.of(answer))));
    }
    executor.bypassIfStalled(step.snapshot());
    hook.taken(step, VirtualTime.BEGINNING.plusMillis(began));
    readiness =
        readiness.after(
            step.snapshot(), context.policy().promotionLag(), context.timeline().instant());
    if (context.reachesApi(self)) {
      isPrimary = step.snapshot().ownMongod() instanceof Mongod.InSet in && in.writable();
      published = step.snapshot().selfPod().flatMap(Pod::condition);
      publishedFailovers = step.memory().stalls().failovers();
    }
    long longest = requeue.after(step, context.timeline().instant()).toMillis();
    if (woken || longest == 0) {
      woken = false;
      calls.after(1, () -> startPass(ClusterAccess.Freshness.CACHED));
      return;
    }
    waits = true;
    int number = ++wait;
    calls.after(
        longest,
        () -> {
          if (waits && wait == number) {
            waits = false;
            startPass(ClusterAccess.Freshness.CACHED);
          }
        });
  }

  private void trace(Decision decision) {
    if (context.trace().isRecording() && !decision.reason().toString().equals(lastReason)) {
      lastReason = decision.reason().toString();
      String kind = decision.getClass().getSimpleName();
      trace(Trace.Kind.DECISION, kind + ": " + decision.reason());
    }
  }

  private void trace(Outcome outcome) {
    if (context.trace().isRecording()) {
      trace(Trace.Kind.OUTCOME, outcome.toString());
    }
  }

  private void trace(Trace.Kind kind, String text) {
    context.trace().add(context.timeline().now(), "sidecar/" + self, kind, text);
  }
}

package io.setkeeper.simulator.keeper;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.kubernetes.ApiServer;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.WatchCache;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.Network;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The executor of a sidecar's actions. It performs an action once, as the production adapters do.
 * The answer may be lost on the way.
 *
 * @param target the place of the mongod that gets the commands
 * @param failProbe fails the restart probe of the sidecar's mongod
 */
record ActionExecutor(
    SimulationContext context,
    String self,
    String target,
    RemoteCalls calls,
    WatchCache cache,
    Supplier<Instant> clock,
    Runnable failProbe) {
  /** The time-out of the production adapters for the API server, in milliseconds. */
  private static final long API_TIMEOUT = 5_000;

  /** The time-out of the production adapter for reading from a mongod, in milliseconds. */
  private static final long READ_TIMEOUT = 2_000;

  /** The time-out of the production adapter for a command to a mongod, in milliseconds. */
  private static final long MONGOD_TIMEOUT = 15_000;

  private static final long BETWEEN_COMMANDS = 5;
  private static final long PROBE_DELIVERY = 1_000;
  private static final long CATCH_UP_FROM_STALLED = 2_000;

  void perform(Snapshot snapshot, Action action, Consumer<Outcome> then) {
    switch (action) {
      case Action.OnSource(var primary, Action sent) ->
          context
              .mongods()
              .resolve(primary)
              .ifPresentOrElse(
                  place -> at(place).perform(snapshot, sent, then),
                  () -> then.accept(new Outcome.Stale("its name does not resolve")));
      case Action.TakeLease take -> takeLease(then);
      case Action.WriteRecord(PersistedState from, PersistedState to) -> write(from, to, then);
      case Action.Initiate initiate -> initiate(initiate, then);
      case Action.Reconfig(var from, var to) ->
          afterReading(timeout(to), (m, answer) -> m.reconfig(from, to, answer), then);
      case Action.ForceReconfig forced -> force(forced, then);
      case Action.ChangeUser(var change) ->
          command(
              (m, answer) ->
                  m.read(() ->
                      answer.accept(context.users().perform(m, context.reachesApi(self), change))),
              then);
      case Action.StepUp stepUp -> command(SimulatedMongod::stepUp, then);
      case Action.StepDown stepDown -> stepDown(snapshot, then);
      case Action.FailOver(String successor) -> at(successor).takeOver(then);
      case Action.AbortCatchUp(String primary) ->
          calls.after(
              CATCH_UP_FROM_STALLED,
              () -> at(primary).command(SimulatedMongod::abortCatchUp, then));
      case Action.RestartMongod _ -> {
        failProbe.run();
        calls.after(PROBE_DELIVERY, () -> then.accept(new Outcome.Done()));
      }
      case Action.Freeze(var period, var until) ->
          command((m, answer) -> m.freeze(period.toMillis(), answer), then);
      case Action.RaiseCompatibility(var to) ->
          command((m, answer) -> m.raiseFeatures(to, answer), then);
    }
  }

  /** The term is raised by a command of its own (module keeper, SidecarClusterAccess). */
  private void force(Action.ForceReconfig action, Consumer<Outcome> then) {
    Runnable reconfig =
        () ->
            afterReading(
                action.isFence() ? MONGOD_TIMEOUT : timeout(action.to()),
                (m, answer) -> m.forceReconfig(action.from(), action.to(), answer),
                then);
    if (action.term() == 0) {
      reconfig.run();
      return;
    }
    command(
        (m, answer) -> m.raiseTerm(action.term(), answer),
        raised -> {
          if (raised instanceof Outcome.Done && !action.to().equals(action.from())) {
            calls.after(BETWEEN_COMMANDS, reconfig);
          } else {
            then.accept(raised);
          }
        });
  }

  private ActionExecutor at(String place) {
    return new ActionExecutor(context, self, place, calls, cache, clock, failProbe);
  }

  /** The winner's catch-up is aborted after a moment (module mongodb, ReplSetCommands). */
  private void takeOver(Consumer<Outcome> then) {
    command(
        SimulatedMongod::stepUp,
        outcome -> {
          if (outcome instanceof Outcome.Done) {
            calls.after(
                CATCH_UP_FROM_STALLED,
                () -> {
                  send(it -> it.abortCatchUp(_ -> {}));
                  then.accept(outcome);
                });
          } else {
            then.accept(outcome);
          }
        });
  }

  /** Redirects the secondaries that sync from a stalled member (module keeper, ExitPreparation). */
  void bypassIfStalled(Snapshot snapshot) {
    if (snapshot.selfPod().filter(Pod::isStalled).isPresent()
        && !StallRecovery.podsToTest(snapshot).isEmpty()
        && snapshot.ownMongod() instanceof Mongod.InSet own
        && own.state().readable()
        && own.primary().filter(it -> it.id() != own.selfId()).isPresent()) {
      for (Pod pod : snapshot.pods()) {
        if (snapshot.mongod(pod.name()) instanceof Mongod.InSet in
            && in.state() == MemberState.SECONDARY) {
          at(pod.name()).send(mongod -> mongod.bypass(self));
        }
      }
    }
  }

  private void send(Consumer<SimulatedMongod> order) {
    context.network().send(self, target, () -> context.mongods().at(target).ifPresent(order));
  }

  /** A migration lets the former primary run for election again (module keeper, Switchover). */
  private void stepDown(Snapshot snapshot, Consumer<Outcome> then) {
    boolean handsBack =
        snapshot.join().filter(it -> !it.phase().takesOver()).isPresent()
            && snapshot.selfPod().filter(Pod::terminating).isEmpty();
    command(
        SimulatedMongod::stepDown,
        outcome -> {
          if (outcome instanceof Outcome.Done && (handsBack || !target.equals(self))) {
            command((m, answer) -> m.freeze(0, answer), _ -> then.accept(outcome));
          } else {
            then.accept(outcome);
          }
        });
  }

  private void initiate(Action.Initiate action, Consumer<Outcome> then) {
    write(
        action.record(),
        action.record(),
        written -> {
          if (written instanceof Outcome.Done) {
            command((m, answer) -> m.initiate(action.config(), answer), then);
          } else {
            then.accept(written);
          }
        });
  }

  /**
   * Sends a reconfig after its mongod has returned its config. A frozen mongod may do so too late.
   */
  private void afterReading(
      long timeout, BiConsumer<SimulatedMongod, Consumer<Outcome>> order, Consumer<Outcome> then) {
    calls.<Boolean>call(
        target,
        READ_TIMEOUT,
        answer -> {
          if (context.mongods().refuses(target)) {
            answer.accept(false);
          } else {
            context
                .mongods()
                .at(target)
                .ifPresent(mongod -> mongod.read(() -> answer.accept(true)));
          }
        },
        got -> {
          if (got.orElse(false)) {
            command(timeout, order, then);
          } else {
            then.accept(new Outcome.Stale("the config can't be read again"));
          }
        });
  }

  /** The driver waits for a reconfig at least until its time limit (module mongodb, Connection). */
  private static long timeout(ReplicaSetConfig next) {
    return Math.max(MONGOD_TIMEOUT, next.failover().reconfigTimeout().toMillis());
  }

  private void command(
      BiConsumer<SimulatedMongod, Consumer<Outcome>> order, Consumer<Outcome> then) {
    command(MONGOD_TIMEOUT, order, then);
  }

  private void command(
      long timeout, BiConsumer<SimulatedMongod, Consumer<Outcome>> order, Consumer<Outcome> then) {
    calls.<Outcome>call(
        target,
        timeout,
        answer -> {
          if (context.mongods().refuses(target)) {
            answer.accept(new Outcome.Refused("Connection refused"));
          } else {
            context.mongods().at(target).ifPresent(mongod -> order.accept(mongod, answer));
          }
        },
        got -> then.accept(got.orElseGet(ActionExecutor::unanswered)));
  }

  private void write(PersistedState from, PersistedState to, Consumer<Outcome> then) {
    AtomicReference<PersistedState> written = new AtomicReference<>(to);
    request(
        api -> {
          Outcome outcome = api.write(from, to);
          written.set(api.state().record());
          return outcome;
        },
        got -> {
          if (got instanceof Outcome.Done) {
            cache.wrote(written.get());
          }
          then.accept(got);
        });
  }

  private void takeLease(Consumer<Outcome> then) {
    calls.<Optional<LeaseView>>call(
        Network.API,
        API_TIMEOUT,
        answer ->
            answer.accept(
                context.api().isUp()
                    ? Optional.of(context.api().state().lease())
                    : Optional.empty()),
        got -> {
          Optional<LeaseView> seen = got.flatMap(Function.identity());
          if (seen.isEmpty()) {
            then.accept(unanswered());
          } else if (cache.measured(seen.get(), clock.get())
                  instanceof LeaseView.Held(String pod, Instant until)
              && !pod.equals(Names.podAt(self))
              && clock.get().isBefore(until)) {
            then.accept(new Outcome.Stale(pod + " holds the Lease until " + until));
          } else {
            request(api -> api.takeLease(Names.podAt(self), seen.get(), clock.get()), then);
          }
        });
  }

  private void request(Function<ApiServer, Outcome> request, Consumer<Outcome> then) {
    calls.<Outcome>call(
        Network.API,
        API_TIMEOUT,
        answer ->
            answer.accept(
                context.api().isUp()
                    ? request.apply(context.api())
                    : new Outcome.Refused("Connection refused")),
        got -> then.accept(got.orElseGet(ActionExecutor::unanswered)));
  }

  private static Outcome unanswered() {
    return new Outcome.Unknown("no answer in time");
  }
}

package io.setkeeper.simulator.sharding;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterReconciler;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.Coordination;
import io.setkeeper.core.sharding.ShardState;
import io.setkeeper.simulator.keeper.CoordinatorFlaw;
import io.setkeeper.simulator.mark.ShardingMarks;
import io.setkeeper.simulator.trace.Trace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A sidecar of the config servers. It may freeze after any read. The cluster and the other sidecar
 * continue meanwhile, and it does not notice if it is deposed.
 */
final class SimulatedCoordinator {
  private final ShardingRun run;
  private final ClusterViews views;
  private final String name;
  private Coordination memory = Coordination.START;
  private List<Outcome> answers = new ArrayList<>();
  private String lastTraced = "";
  private int nextPass;

  SimulatedCoordinator(ShardingRun run, CoordinatorFlaw flaw, String name) {
    this.run = run;
    this.views = new ClusterViews(run, flaw);
    this.name = name;
  }

  /** Forgets everything. The answer to a running command reaches nobody. */
  void restart() {
    memory = Coordination.START;
    answers = new ArrayList<>();
  }

  void passIfDue() {
    if (run.now() >= nextPass) {
      nextPass = Integer.MAX_VALUE;
      int pause = pass() instanceof ClusterDecision.Act ? 1 : run.between(2, 10);
      nextPass = run.now() + pause;
    }
  }

  private ClusterDecision pass() {
    if (!answers.isEmpty()) {
      memory = memory.ended(answers.removeFirst(), clock());
    }
    int begun = run.now();
    ClusterLayout layout = late(views.layout()).with(memory.failures());
    List<Catalog> catalogs = new ArrayList<>();
    Supplier<Catalog> router =
        () -> {
          catalogs.add(late(views.catalog()));
          return views.flaw() == CoordinatorFlaw.OLD_CATALOG
              ? catalogs.getFirst()
              : catalogs.getLast();
        };
    ClusterSnapshot snapshot =
        ClusterSnapshot.read(layout, router, (part, _) -> late(views.candidate(part)));
    ClusterDecision decision = ClusterReconciler.decide(snapshot);
    report(snapshot, decision.reason());
    Optional<ClusterDecision.Act> due =
        memory.due(
            snapshot,
            Instant.ofEpochSecond(begun),
            () -> views.flaw() == CoordinatorFlaw.OLD_ORDERS ? layout : late(views.layout()),
            this::clock);
    if (due.isPresent()) {
      send(due.get(), begun);
    } else if (decision instanceof ClusterDecision.Act && memory.running().isEmpty()) {
      run.marks.reached(ShardingMarks.DROPPED);
    }
    return decision;
  }

  private void report(ClusterSnapshot snapshot, Reason reason) {
    run.marks.reached(ShardingMarks.rule(reason.rule()));
    if (!reason.what().equals(lastTraced)) {
      lastTraced = reason.what();
      run.note(Trace.Kind.DECISION, name + ": " + reason.what() + ", because " + reason.why());
    }
    for (ShardSet set : run.mongo.sets) {
      if (snapshot.candidates().containsKey(set.name)
          && snapshot.state(set.name) == ShardState.REMOVED) {
        run.invariants.mayBeDeleted(set);
        if (!set.drain.isOn()) {
          run.marks.reached(ShardingMarks.ORDER_LOST);
        }
      }
    }
  }

  private void send(ClusterDecision.Act act, int begun) {
    memory = memory.sent(act);
    List<Outcome> inbox = answers;
    boolean lost = run.faults.strikes(0.2);
    if (lost) {
      run.marks.reached(ShardingMarks.REPLY_LOST);
      run.after(3, () -> inbox.add(new Outcome.Unknown("no answer")));
    }
    if (!lost || run.random.happens(0.7)) {
      run.after(
          run.between(1, 3),
          () -> {
            run.invariants.arrives(act, begun);
            run.mongo.perform(
                act.action(),
                outcome -> {
                  run.note(
                      Trace.Kind.OUTCOME, name + ": " + act.reason().what() + " -> " + outcome);
                  if (!lost) {
                    inbox.add(outcome);
                  }
                });
          });
    }
  }

  private <T> T late(T answer) {
    if (run.faults.strikes(0.02)) {
      int seconds = run.between(1, run.random.happens(0.5) ? 10 : 130);
      run.note(Trace.Kind.FAULT, name + " freezes for " + seconds + " s");
      run.elapse(seconds);
    }
    return answer;
  }

  private Instant clock() {
    return Instant.ofEpochSecond(run.now());
  }
}

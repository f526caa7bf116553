package io.setkeeper.keeper;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.reconcile.SeedAdmission;
import io.setkeeper.core.state.Pod;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.mongodb.SeedRequests;
import java.time.Instant;

/** A listener that answers the seed requests in this pod's mongod. */
record SeedResponder(SeedRequests requests, Policy policy) implements ControlLoop.Listener {
  @Override
  public void taken(Reconciliation step, Instant begun) {
    for (Pod pod : SeedAdmission.asking(step.snapshot())) {
      requests.reply(pod, ids -> SeedAdmission.answer(step.snapshot(), policy, pod, ids));
    }
  }
}

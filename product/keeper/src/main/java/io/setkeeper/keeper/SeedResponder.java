package io.setkeeper.keeper;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.reconcile.SeedAdmission;
import io.setkeeper.core.state.Pod;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.mongodb.SeedRequests;
import io.setkeeper.mongodb.connection.Failures;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listener that answers the seed requests in this pod's mongod. */
record SeedResponder(SeedRequests requests, Policy policy) implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(SeedResponder.class);

  @Override
  public void taken(Reconciliation step, Instant begun) {
    try {
      for (Pod pod : SeedAdmission.asking(step.snapshot())) {
        SeedAdmission.answer(step.snapshot(), policy, pod, requests.membersWithoutIndexes())
            .ifPresent(answer -> requests.reply(pod, answer));
      }
    } catch (MongoException e) {
      log.debug("Can't answer a seed request in this pass: {}", Failures.words(e));
    }
  }
}

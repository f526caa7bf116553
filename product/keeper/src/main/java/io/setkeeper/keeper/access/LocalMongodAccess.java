package io.setkeeper.keeper.access;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.loop.ClusterAccess;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The access of a sidecar that has not reached the API server since it started. It reaches only
 * this pod's mongod, and can only keep it out of elections until the set's record can be read.
 *
 * @param why what the sidecar waits for, such as an answer of the API server
 * @param mongod probes this pod's mongod
 * @param freeze keeps this pod's mongod from running for election for a period
 */
public record LocalMongodAccess(
    String pod, String why, Supplier<Mongod> mongod, Function<Duration, Outcome> freeze)
    implements ClusterAccess {
  @Override
  public Snapshot snapshot(Freshness freshness) {
    return new Snapshot(
        pod,
        new StatefulSetView.Unknown(why),
        List.of(),
        List.of(),
        new PersistedState.Unknown(why),
        new LeaseView.Unknown(why),
        Map.of(pod, mongod.get()));
  }

  @Override
  public Outcome perform(Action action) {
    return action instanceof Action.Freeze(Duration period, var until)
        ? freeze.apply(period)
        : new Outcome.Refused("the state of the set is unknown: " + why);
  }
}

package io.setkeeper.keeper.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.observe.StandbyView;
import java.util.Optional;

/** The site's role, and the state of the standby as this pod's mongod sees it. */
final class StandbyMetrics {
  private volatile Optional<StandbyView> latest = Optional.empty();
  private volatile boolean isStandby;

  StandbyMetrics(MeterRegistry registry) {
    Gauge.builder("setkeeper.standby", () -> isStandby ? 1 : 0)
        .description("1 while this site is the standby")
        .register(registry);
    for (StandbyView.State state : StandbyView.State.values()) {
      Gauge.builder(
              "setkeeper.standby.state",
              () -> latest.filter(it -> it.state() == state).isPresent() ? 1 : 0)
          .tag("state", state.text())
          .description("1 while the standby is in this state")
          .register(registry);
    }
    Gauge.builder(
            "setkeeper.standby.lag",
            () ->
                latest.stream()
                    .flatMapToLong(it -> it.lagBeyondDelay().stream())
                    .asDoubleStream()
                    .findAny()
                    .orElse(Double.NaN))
        .baseUnit("seconds")
        .description("Lag of the standby's most recent member, beyond the delay of its config")
        .register(registry);
    Gauge.builder(
            "setkeeper.standby.data.timestamp",
            () ->
                latest
                    .flatMap(StandbyView::dataTime)
                    .map(it -> (double) it.getEpochSecond())
                    .orElse(Double.NaN))
        .baseUnit("seconds")
        .description("The time of the standby's newest write, as a Unix timestamp")
        .register(registry);
  }

  /** The role is kept while the API server is unavailable, because alerts depend on it. */
  void show(Reconciliation step) {
    latest = StandbyView.of(step.snapshot(), step.decision());
    if (step.snapshot().statefulSet() instanceof StatefulSetView.Known) {
      isStandby = latest.filter(it -> it.sites().role() == SiteRole.STANDBY).isPresent();
    }
  }
}

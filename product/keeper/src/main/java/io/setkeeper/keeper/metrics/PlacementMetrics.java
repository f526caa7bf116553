package io.setkeeper.keeper.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.setkeeper.core.quorum.NodeFailure;
import io.setkeeper.core.quorum.SinglePoint;
import java.util.List;

/**
 * The metrics of dead nodes and single points of failure. A series exists only while its cause
 * does. No label is named {@code pod} or {@code node}: Prometheus uses those for the sidecar's own.
 */
final class PlacementMetrics {
  private final MultiGauge deadNodes;
  private final MultiGauge singlePoints;
  private List<NodeFailure> shownFailures = List.of();
  private List<SinglePoint> shownPoints = List.of();

  PlacementMetrics(MeterRegistry registry) {
    deadNodes =
        MultiGauge.builder("setkeeper.node.dead.timestamp")
            .baseUnit("seconds")
            .description("When Kubernetes noticed that a member's node failed, as a Unix timestamp")
            .register(registry);
    singlePoints =
        MultiGauge.builder("setkeeper.single.point.votes")
            .description("Votes in a node or zone whose loss or drain stops majority writes")
            .register(registry);
  }

  /** A node whose mongod still answers is not dead. */
  void showFailures(List<NodeFailure> failures) {
    if (!failures.equals(shownFailures)) {
      shownFailures = failures;
      deadNodes.register(
          failures.stream()
              .filter(it -> it.state() != NodeFailure.State.RUNNING)
              .<MultiGauge.Row<?>>map(it ->
                  MultiGauge.Row.of(
                      Tags.of("member", it.pod(), "member_node", it.node().orElse("")),
                      it.since().getEpochSecond()))
              .toList(),
          true);
    }
  }

  void showPoints(List<SinglePoint> points) {
    if (!points.equals(shownPoints)) {
      shownPoints = points;
      singlePoints.register(
          points.stream()
              .<MultiGauge.Row<?>>map(it ->
                  MultiGauge.Row.of(
                      Tags.of("kind", it.kind().label(), "name", it.name()), it.pods().size()))
              .toList(),
          true);
    }
  }
}

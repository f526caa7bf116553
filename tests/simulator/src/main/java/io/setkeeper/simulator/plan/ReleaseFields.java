package io.setkeeper.simulator.plan;

import io.setkeeper.core.state.CompatibilityRequest;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import java.util.Optional;

/**
 * The fields of the StatefulSet that an upgrade changes: the image, and the request for the FCV.
 */
record ReleaseFields(SimulatedCluster cluster) {
  void replacePods(MongoVersion by) {
    cluster.traceOrder("the pods are replaced by those of " + by);
    cluster.nodes().rollOut(by);
  }

  /** The text of the request; empty if there is none. */
  Optional<String> order() {
    return switch (cluster.statefulSet().annotations().compatibility()) {
      case CompatibilityRequest.Unasked _ -> Optional.empty();
      case CompatibilityRequest.Exactly(var version) -> Optional.of(version.toString());
      case CompatibilityRequest.After after -> Optional.of(after.toString());
    };
  }

  void order(CompatibilityRequest order) {
    cluster.annotate(
        "feature compatibility version: " + order, asked -> asked.withCompatibility(order));
  }
}

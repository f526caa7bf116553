package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodEditor;
import java.util.stream.Stream;

/**
 * The rule for mongod's readiness probe: a pod is ready when its mongod listens. The probe only
 * opens a connection. So the image needs no shell, and neither {@code mongo} nor {@code mongosh},
 * of which each image has only one.
 *
 * <p>The liveness probe ({@link MongodLiveness}) must not test that port. A mongod that recovers
 * after a crash does not listen until it has finished, and would be killed again.
 */
final class MongodReadiness implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    if (set.mongod().tree().has("readinessProbe")) {
      return Stream.empty();
    }
    String probe =
        """
        readinessProbe:
          tcpSocket:
            port: %d
          periodSeconds: 2
          timeoutSeconds: 5
        """
            .formatted(set.port());
    return Stream.of(
        Step.of(
            set.item(),
            PodEditor.addFields(set.mongod(), probe),
            "mongod's readinessProbe: its port %d".formatted(set.port()),
            "the next pod starts, or is replaced, when this one's mongod listens"));
  }
}

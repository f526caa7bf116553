package io.setkeeper.status.diagnosis;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.Optional;

/**
 * A pod whose server runs, but does not answer and fails its readiness probe. A shard member or a
 * router opens its port only after it has reached the config servers. With the wrong TLS files it
 * never does, and presents no certificate.
 */
record StartingPod(String name, PodTemplate spec) {
  /**
   * Empty if the server's container is ready, as is that of a server that is slow, or on a stalled
   * disk or a dead node.
   */
  static Optional<StartingPod> ofSilent(PodObject pod, ConfigMaps configMaps) {
    PodTemplate spec = pod.template(configMaps);
    return spec.server()
        .flatMap(server -> pod.status(server.container().name()))
        .filter(status -> !Fields.flag(status, "ready"))
        .map(_ -> new StartingPod(pod.name(), spec));
  }
}

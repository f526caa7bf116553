package io.setkeeper.keeper.sharding;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The test whether this sidecar coordinates a cluster. Only the control loop's thread calls it. */
public final class CoordinatorDuty {
  private final boolean configServer;
  private Optional<ObjectNode> examined = Optional.empty();
  private Optional<String> cluster = Optional.empty();
  private boolean isPrimary;

  /**
   * @param configServer whether the settings say that this is a config server
   */
  public CoordinatorDuty(boolean configServer) {
    this.configServer = configServer;
  }

  /**
   * The cluster whose config primary this pod's mongod is. A missed answer changes nothing: two
   * coordinators do no harm.
   */
  public Optional<String> of(Mongod own, Optional<ObjectNode> statefulSet) {
    isPrimary =
        own instanceof Mongod.Unknown unknown
            ? isPrimary && !unknown.refused()
            : own instanceof Mongod.InSet in && in.writable();
    if (isPrimary && !statefulSet.equals(examined)) {
      examined = statefulSet;
      cluster =
          statefulSet
              .map(StatefulSetObject::new)
              .flatMap(set -> set.cluster().filter(_ -> runsConfigServers(set)));
    }
    return isPrimary ? cluster : Optional.empty();
  }

  private boolean runsConfigServers(StatefulSetObject set) {
    return configServer
        || set.template(ConfigMaps.NONE).role().equals(Optional.of(ClusterRole.CONFIG));
  }
}

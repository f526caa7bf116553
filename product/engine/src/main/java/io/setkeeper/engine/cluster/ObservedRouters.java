package io.setkeeper.engine.cluster;

import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.kubernetes.ClusterLayouts;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.MongodVersion;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.problem.ProblemReader;
import io.setkeeper.status.problem.SetObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A StatefulSet of routers as the plans see a set: it has no members, and is healthy when its pods
 * are ready. A mongos opens its port only after it has logged in to the config servers.
 */
final class ObservedRouters {
  private ObservedRouters() {}

  static ObservedSet read(OperationTarget target) {
    MongoSet routers = target.set();
    SetObjects objects =
        SetObjects.read(target.kube(), routers.namespace(), routers.name())
            .orElseThrow(routers::gone);
    long ready =
        objects.pods().stream()
            .filter(pod -> !Json.terminating(pod) && new PodObject(pod).isReady())
            .count();
    boolean isWhole = ready == objects.replicas() && ready == objects.pods().size();
    SetStatus status =
        new SetStatus(
            routers.name(),
            isWhole,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            new SetStatus.SidecarStatus(
                Optional.empty(),
                "%d of %d routers are ready"
                    .formatted(ready, Math.max(objects.replicas(), objects.pods().size())),
                ""),
            List.of(),
            MongodVersion.UNKNOWN,
            isWhole
                ? List.of()
                : new ProblemReader(target.kube(), target.runtime(), routers.namespace())
                    .of(objects, target.clock().instant()),
            Optional.empty());
    Snapshot none =
        new Snapshot(
            routers.name(),
            new StatefulSetView.Absent(),
            ClusterLayouts.pods(new StatefulSetObject(objects.statefulSet()), objects.pods()),
            List.of(),
            new PersistedState.None(),
            new LeaseView.Free(),
            Map.of());
    return new ObservedSet(
        (ObjectNode) objects.statefulSet(), routers.container(), none, status, objects.pods());
  }
}

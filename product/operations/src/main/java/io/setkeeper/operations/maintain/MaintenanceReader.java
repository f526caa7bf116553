package io.setkeeper.operations.maintain;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetClient;
import io.setkeeper.engine.cluster.DeploymentClient;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * The reader of the members, volumes and served certificates of a deployment. Used by one thread.
 */
final class MaintenanceReader implements AutoCloseable {
  private final MongoDeployment deployment;
  private final Function<MongoSet, OperationTarget> targets;
  private final Map<String, SetClient> clients = new HashMap<>();

  /** A pod, and the certificate that its server presents. */
  record Served(JsonNode pod, Optional<CertificateView> certificate) {}

  MaintenanceReader(MongoDeployment deployment, Function<MongoSet, OperationTarget> targets) {
    this.deployment = deployment;
    this.targets = targets;
  }

  /**
   * The PVCs are read before the disks, so a new capacity is never paired with an old measurement.
   */
  MaintainedSet read(MongoSet set) {
    SetClient client = clients.computeIfAbsent(set.name(), _ -> open(targets.apply(set)));
    ObservedSet seen = client.read();
    List<JsonNode> pvcs = client.kube().list(Kind.PERSISTENT_VOLUME_CLAIM, set.namespace());
    Map<String, DiskUse> disks = new HashMap<>();
    for (Pod pod : seen.snapshot().pods()) {
      if (seen.snapshot().mongod(pod.name()) instanceof Mongod.InSet) {
        client
            .observer()
            .send(pod, (mongods, at) -> mongods.vitals(at).disk())
            .ifPresent(it -> disks.put(pod.name(), it));
      }
    }
    PodTemplate template = client.template(seen);
    return new MaintainedSet(
        seen,
        pvcs,
        template
            .member()
            .flatMap(it -> template.mount(it.container(), it.dataDirectory()))
            .map(it -> Json.text(it.mount(), "name"))
            .filter(set.claimTemplates()::contains),
        disks,
        client.kube().list(Kind.STATEFUL_SET, set.namespace()));
  }

  private static SetClient open(OperationTarget target) {
    return target.openAsUser(target.access());
  }

  /** The certificates of the members of a set that was read. */
  List<Served> members(ObservedSet set) {
    SetClient client = Objects.requireNonNull(clients.get(set.name()));
    return set.podObjects().stream()
        .map(object ->
            new Served(
                object,
                set.snapshot().pods().stream()
                    .filter(it -> it.uid().equals(Json.uid(object)))
                    .findFirst()
                    .flatMap(pod -> client.observer().send(pod, Mongods::servedCertificate))))
        .toList();
  }

  /** The certificates of the routers; none for a replica set, or for a stopped cluster. */
  List<Served> routers() {
    if (!(deployment instanceof MongoDeployment.Sharded sharded)
        || deployment.users().replicas() == 0) {
      return List.of();
    }
    try (DeploymentClient client =
        DeploymentClient.asUser(targets.apply(deployment.users()).of(sharded))) {
      return client.routerPods().stream()
          .map(pod -> new Served(pod, client.toRouter(pod, Mongods::servedCertificate)))
          .toList();
    }
  }

  @Override
  public void close() {
    clients.values().forEach(SetClient::close);
  }
}

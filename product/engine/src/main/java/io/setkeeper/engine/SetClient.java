package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.ClientConnection;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The client of the set that an operation changes. */
public record SetClient(Kube kube, MongoSet set, StatusReader observer) implements AutoCloseable {
  /** Reads the present state. This takes seconds if a member does not answer. */
  public ObservedSet read() {
    ObservedSet seen = readOnce();
    // The problems are read before the pods. If a deleted pod has gone in between, its failure
    // would count against its successor. So a halt is confirmed by a second read.
    return seen.forPlan().isHalted() ? readOnce() : seen;
  }

  /**
   * The StatefulSet is the one from before the members were asked. A change names its version, so
   * no change is made on answers that another command has outdated.
   */
  private ObservedSet readOnce() {
    StatusSnapshot now = observer.read();
    ObjectNode object = observer.objects().orElseThrow(set::gone).statefulSet();
    return new ObservedSet(
        object, set.container(), observer.snapshot(), now.status(), set.pods(kube));
  }

  /** The set's PVCs, as of the last read. */
  public List<JsonNode> pvcs() {
    return observer.objects().orElseThrow(set::gone).pvcs();
  }

  /** The pod template, with mongod's config file if that is in a ConfigMap. */
  public PodTemplate template(ObservedSet seen) {
    return MongoSet.template(kube, seen.statefulSet());
  }

  /** What a person should know before the pods are replaced one by one. */
  public List<StepReason> warnings(ObservedSet seen) {
    return RollOutChecks.warnings(seen, storedData(seen).map(StoredData::oplogWindow));
  }

  @Override
  public void close() {
    observer.close();
  }

  /** The size of the data that each member has, as the primary reports it; empty if it does not. */
  public Optional<StoredData> storedData(ObservedSet seen) {
    Snapshot now = seen.snapshot();
    Optional<Pod> asked =
        seen.isStandby()
            ? now.pods().stream()
                .filter(
                    it -> now.mongod(it.name()) instanceof Mongod.InSet in && in.state().readable())
                .findFirst()
            : now.selfPod();
    return asked.flatMap(pod -> observer.send(pod, Mongods::storedData));
  }

  /** Sends a request to the server in one pod; empty if it does not answer. */
  public <T> Optional<T> send(Pod pod, BiFunction<Mongods, HostPort, Optional<T>> request) {
    return observer.send(pod, request);
  }

  /** Sends a request to the primary; empty also if there is none. */
  public <T> Optional<T> toPrimary(
      ObservedSet seen, BiFunction<Mongods, HostPort, Optional<T>> request) {
    return seen.primary()
        .flatMap(_ -> seen.snapshot().selfPod())
        .flatMap(pod -> send(pod, request));
  }

  /** The connections to a member of a shard that bypass the routers. */
  public Optional<List<ClientConnection>> directClients(Pod pod) {
    return send(pod, (mongods, at) -> mongods.shard(at).directClients());
  }
}

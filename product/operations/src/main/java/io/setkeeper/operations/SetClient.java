package io.setkeeper.operations;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Place;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.problem.Commands;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The client of the set that an operation changes. */
public record SetClient(Kube kube, Place place, MongoSet set, StatusReader observer)
    implements AutoCloseable {
  /** Reads the present state. This takes seconds if a member does not answer. */
  public ObservedSet read() {
    ObservedSet seen = readOnce();
    // The problems are read before the pods. If a deleted pod has gone in between, its failure
    // would count against its successor. So a halt is confirmed by a second read.
    return seen.forPlan().isHalted() ? readOnce() : seen;
  }

  private ObservedSet readOnce() {
    StatusSnapshot now = observer.read();
    ObjectNode object = kube.find(statefulSet()).orElseThrow(set::gone);
    return new ObservedSet(object, set.container(), observer.snapshot(), now.status(), pods());
  }

  public Ref statefulSet() {
    return Ref.to(Kind.STATEFUL_SET, set.namespace(), set.name());
  }

  public StatefulSetPatches patches() {
    return new StatefulSetPatches(kube, statefulSet());
  }

  /** The pod template, with mongod's config file if that is in a ConfigMap. */
  public PodTemplate template(ObservedSet seen) {
    return MongoSet.template(kube, seen.statefulSet());
  }

  public List<JsonNode> pods() {
    return kube.list(Kind.POD, set.namespace()).stream()
        .filter(pod -> set.owns(Json.name(pod)))
        .toList();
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
    return seen.snapshot().selfPod().flatMap(pod -> observer.send(pod, Mongods::storedData));
  }

  /** The commands that a person can type about this set. */
  public Commands commands() {
    return new Commands(place, set.namespace());
  }
}

package io.setkeeper.restore.inplace;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The objects from which an in-place restore decides. Pure.
 *
 * @param sets the replica set, or the config servers and the shards
 * @param volumes the PVs of the members and of the restore, by name
 * @param pvcs all of the namespace, as are {@code statefulSets} and {@code pods}
 * @param stateMaps the state ConfigMaps, by the name of their StatefulSet
 */
record ObservedRestore(
    List<MongoSet> sets,
    List<MongoSet> routers,
    Map<String, JsonNode> volumes,
    List<JsonNode> pvcs,
    List<JsonNode> statefulSets,
    List<JsonNode> pods,
    Map<String, JsonNode> stateMaps) {

  String namespace() {
    return sets.getFirst().namespace();
  }

  Stream<MongoSet> parts() {
    return Stream.concat(sets.stream(), routers.stream());
  }

  StatefulSetObject statefulSet(MongoSet set) {
    return new StatefulSetObject(named(statefulSets, set.name()).orElseThrow(set::gone));
  }

  Optional<JsonNode> pvc(String name) {
    return named(pvcs, name);
  }

  /** The PVC of a name, unless it is terminating. */
  Optional<JsonNode> livePvc(String name) {
    return pvc(name).filter(it -> !Json.terminating(it));
  }

  Optional<JsonNode> volume(String name) {
    return Optional.ofNullable(volumes.get(name));
  }

  /** The PV that a PVC is bound to. */
  Optional<JsonNode> volumeOf(JsonNode pvc) {
    return volume(SwitchObjects.volumeName(pvc))
        .filter(it -> SwitchObjects.boundUid(it).equals(Json.uid(pvc)));
  }

  /** The PVCs with a member's name, including those that a scale-down has left. */
  Stream<JsonNode> memberPvcs() {
    return pvcs.stream().filter(this::isMemberPvc);
  }

  boolean isMemberPvc(JsonNode pvc) {
    return sets.stream().anyMatch(it -> it.ownsPvc(Json.name(pvc)));
  }

  Stream<JsonNode> podsOf(List<MongoSet> owners) {
    return pods.stream().filter(it -> owners.stream().anyMatch(set -> set.owns(Json.name(it))));
  }

  /** The pods of the replica set to which a member's PVC belongs. */
  List<JsonNode> podsBeside(String pvc) {
    return podsOf(sets.stream().filter(it -> it.ownsPvc(pvc)).toList()).toList();
  }

  static Optional<JsonNode> named(List<JsonNode> objects, String name) {
    return objects.stream().filter(it -> Json.name(it).equals(name)).findFirst();
  }
}

package io.setkeeper.sandbox.controller;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A snapshot of a StatefulSet and the objects around it.
 *
 * @param set the StatefulSet
 * @param pods all pods of its namespace
 * @param pvcs the PVCs of its namespace by name
 * @param revisions all ControllerRevisions of its namespace
 * @param services the names of the services in its namespace
 * @param now the time of the snapshot
 */
record SetView(
    ObjectNode set,
    List<ObjectNode> pods,
    Map<String, ObjectNode> pvcs,
    List<ObjectNode> revisions,
    Set<String> services,
    Instant now) {

  String name() {
    return Json.name(set);
  }

  String service() {
    return new StatefulSetObject(set).service();
  }

  int replicas() {
    return new StatefulSetObject(set).replicas();
  }

  /** The ordinal of the first pod. */
  int start() {
    return new StatefulSetObject(set).firstOrdinal();
  }

  boolean wants(int ordinal) {
    return ordinal >= start() && ordinal < start() + replicas();
  }

  /** Whether pods are created and deleted one after the other. */
  boolean ordered() {
    return !Json.text(set, "spec", "podManagementPolicy").equals("Parallel");
  }

  boolean rolling() {
    return !Json.text(set, "spec", "updateStrategy", "type").equals("OnDelete");
  }

  /** The partition of a rolling update. Pods with a lower ordinal keep the current revision. */
  int firstToUpdate() {
    return start() + Fields.number(set, 0, "spec", "updateStrategy", "rollingUpdate", "partition");
  }

  int minReadySeconds() {
    return Fields.number(set, 0, "spec", "minReadySeconds");
  }

  JsonNode template() {
    return Json.at(set, "spec", "template");
  }

  List<ObjectNode> claimTemplates() {
    return new StatefulSetObject(set).claimTemplates();
  }

  String podName(int ordinal) {
    return name() + "-" + ordinal;
  }

  /**
   * The name of a pod's PVC, made from the template's name, the set's name and the ordinal, as in
   * Kubernetes.
   */
  String claimName(ObjectNode template, int ordinal) {
    return Json.name(template) + "-" + podName(ordinal);
  }

  /** The ordinal in a pod's name; empty if the name does not belong to this set. */
  OptionalInt ordinal(JsonNode pod) {
    return StatefulSetObject.ordinal(Json.name(pod), name());
  }

  /** The pod with this ordinal, if the set manages one. */
  Optional<ObjectNode> pod(int ordinal) {
    return own().stream().filter(p -> ordinal(p).orElse(-1) == ordinal).findFirst();
  }

  /** The pods that this set manages. */
  List<ObjectNode> own() {
    return pods.stream().filter(p -> Meta.controlledBy(p, set) && ordinal(p).isPresent()).toList();
  }
}

package io.setkeeper.kubernetes;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.reconcile.PreStopCheck;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The mapping from Kubernetes' objects to core's values. */
final class StateMapper {
  /** The finalizer of an object that is deleted without those that it owns: the pods stay. */
  private static final String ORPHAN = "orphan";

  /** The {@link OwnPod#ROLE} of a pod whose mongod is primary. */
  private static final String PRIMARY = "primary";

  private StateMapper() {}

  /** The state of the StatefulSet, given the object that the API server or a watch has, if any. */
  static StatefulSetView statefulSet(Optional<ObjectNode> object, boolean fresh) {
    return object.map(there -> statefulSet(there, fresh)).orElseGet(StatefulSetView.Absent::new);
  }

  static StatefulSetView statefulSet(JsonNode object, boolean fresh) {
    StatefulSetObject statefulSet = new StatefulSetObject(object);
    Map<String, String> annotations = Fields.strings(object, "metadata", "annotations");
    String keyFile = statefulSet.podAnnotation(Annotations.KEY_FILE_MARK);
    return new StatefulSetView.Known(
        Json.namespace(object),
        statefulSet.name(),
        statefulSet.replicas(),
        statefulSet.firstOrdinal(),
        Json.terminating(object) && !Meta.finalizers(object).contains(ORPHAN),
        fresh,
        AnnotationReader.read(
            annotations,
            () ->
                statefulSet
                    .template(ConfigMaps.NONE)
                    .role()
                    .equals(Optional.of(ClusterRole.CONFIG))),
        OperationMarks.alerting(annotations.keySet(), keyFile),
        UserAnnotations.of(annotations));
  }

  /**
   * The objects that are pods of the StatefulSet, sorted by ordinal.
   *
   * @param zoneOf returns a node's zone, given its name; for pods that are not labelled with it
   */
  static List<Pod> pods(
      List<ObjectNode> objects, SetScope scope, Function<String, Optional<String>> zoneOf) {
    return objects.stream()
        .map(PodObject::new)
        .filter(pod -> pod.statefulSet().filter(scope.statefulSet()::equals).isPresent())
        .flatMap(pod -> pod(pod, scope, zoneOf).stream())
        .sorted(Comparator.comparingInt(Pod::ordinal))
        .toList();
  }

  private static Optional<Pod> pod(
      PodObject pod, SetScope scope, Function<String, Optional<String>> zoneOf) {
    OptionalInt ordinal = StatefulSetObject.ordinal(pod.name(), scope.statefulSet());
    if (ordinal.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Pod(
            pod.name(),
            ordinal.getAsInt(),
            Json.uid(pod.tree()),
            scope.host(pod.name()),
            pod.ip(),
            Containers.mongodRuns(pod),
            grace(pod),
            Zones.of(pod.tree()).or(() -> pod.node().flatMap(zoneOf)),
            pod.isReady() && pod.label(OwnPod.ROLE).equals(PRIMARY),
            Containers.mongod(pod),
            Placements.of(pod),
            scope.host(pod.name()),
            OwnPod.condition(pod),
            OwnPod.diskFailovers(pod),
            Containers.seed(pod)));
  }

  /** The pod's grace period; empty while the pod is not terminating. */
  static Optional<Duration> grace(PodObject pod) {
    if (pod.isTerminating()) {
      return Optional.of(pod.grace(PodObject.DEFAULT_GRACE));
    }
    return isEndedByKubelet(pod) ? Optional.of(PreStopCheck.GRACE_BY_KUBELET) : Optional.empty();
  }

  /**
   * Whether the node shuts down or has evicted the pod. The kubelet reports that before it ends the
   * containers.
   */
  private static boolean isEndedByKubelet(PodObject pod) {
    return pod.phase().equals("Failed")
        || pod.condition("DisruptionTarget")
            .filter(condition -> Json.text(condition, "reason").equals("TerminationByKubelet"))
            .isPresent();
  }

  /** The PVCs from the StatefulSet's templates: {@code <template>-<statefulset>-<ordinal>}. */
  static List<Pvc> pvcs(List<ObjectNode> objects, StatefulSetObject statefulSet) {
    List<String> prefixes = pvcPrefixes(statefulSet);
    return objects.stream()
        .flatMap(object -> prefixes.stream().flatMap(prefix -> pvc(object, prefix).stream()))
        .sorted(Comparator.comparingInt(Pvc::ordinal).thenComparing(Pvc::name))
        .toList();
  }

  /** The names of the StatefulSet's PVCs without the ordinal, one for each template. */
  static List<String> pvcPrefixes(StatefulSetObject statefulSet) {
    return statefulSet.claimTemplates().stream()
        .map(template -> Json.name(template) + "-" + statefulSet.name())
        .toList();
  }

  private static Optional<Pvc> pvc(JsonNode object, String prefix) {
    OptionalInt ordinal = StatefulSetObject.ordinal(Json.name(object), prefix);
    return ordinal.isEmpty()
        ? Optional.empty()
        : Optional.of(new Pvc(Json.name(object), ordinal.getAsInt(), Json.uid(object)));
  }
}

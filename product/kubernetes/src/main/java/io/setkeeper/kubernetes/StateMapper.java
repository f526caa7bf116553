package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.setkeeper.core.plan.UnfinishedPlans;
import io.setkeeper.core.reconcile.PreStopCheck;
import io.setkeeper.core.state.Claim;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The mapping from Kubernetes' objects to core's values. */
final class StateMapper {
  /** The API server's default for terminationGracePeriodSeconds. */
  private static final long DEFAULT_GRACE_SECONDS = 30;

  /** The finalizer of an object that is deleted without those that it owns: the pods stay. */
  private static final String ORPHAN = "orphan";

  /** The {@link OwnPod#ROLE} of a pod whose mongod is primary. */
  private static final String PRIMARY = "primary";

  private StateMapper() {}

  /** The state of the StatefulSet, given the object that the API server or a watch has, if any. */
  static StatefulSetView statefulSet(Optional<GenericKubernetesResource> object, boolean fresh) {
    return object
        .<StatefulSetView>map(there -> statefulSet(there, fresh))
        .orElseGet(StatefulSetView.Absent::new);
  }

  static StatefulSetView statefulSet(GenericKubernetesResource object, boolean fresh) {
    Map<String, String> annotations =
        Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of());
    Optional<String> keyFile =
        Fields.text(
            object, "spec", "template", "metadata", "annotations", UnfinishedPlans.KEY_FILE);
    return new StatefulSetView.Known(
        object.getMetadata().getNamespace(),
        object.getMetadata().getName(),
        // the API server's default (apps/v1)
        Fields.number(object, "spec", "replicas").orElse(1),
        Fields.number(object, "spec", "ordinals", "start").orElse(0),
        Fields.deleting(object) && !object.getMetadata().getFinalizers().contains(ORPHAN),
        fresh,
        AnnotationReader.read(annotations),
        UnfinishedPlans.of(annotations.keySet(), keyFile.orElse("")));
  }

  /**
   * The objects that are pods of the StatefulSet, sorted by ordinal.
   *
   * @param zoneOf returns a node's zone, given its name; for pods that are not labelled with it
   */
  static List<Pod> pods(
      List<GenericKubernetesResource> objects,
      SetScope scope,
      Function<String, Optional<String>> zoneOf) {
    return objects.stream()
        .filter(
            object -> Fields.statefulSet(object).filter(scope.statefulSet()::equals).isPresent())
        .flatMap(object -> pod(object, scope, zoneOf).stream())
        .sorted(Comparator.comparingInt(Pod::ordinal))
        .toList();
  }

  private static Optional<Pod> pod(
      GenericKubernetesResource object, SetScope scope, Function<String, Optional<String>> zoneOf) {
    String name = object.getMetadata().getName();
    OptionalInt ordinal = Fields.ordinal(name, scope.statefulSet());
    if (ordinal.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Pod(
            name,
            ordinal.getAsInt(),
            object.getMetadata().getUid(),
            scope.host(name),
            Fields.text(object, "status", "podIP"),
            Containers.mongodRuns(object),
            grace(object),
            Zones.of(object).or(() -> Fields.text(object, "spec", "nodeName").flatMap(zoneOf)),
            isReadyPrimary(object),
            Containers.mongod(object)));
  }

  /** Whether the pod is Ready and its sidecar has labelled it as primary. */
  private static boolean isReadyPrimary(GenericKubernetesResource pod) {
    boolean isReady =
        Fields.objects(pod, "status", "conditions").stream()
            .anyMatch(c -> "Ready".equals(c.get("type")) && "True".equals(c.get("status")));
    return isReady && PRIMARY.equals(role(pod));
  }

  /** The state of the pod's member, as its sidecar last reported it ({@link OwnPod#ROLE}). */
  private static @Nullable String role(GenericKubernetesResource pod) {
    return Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.<String, String>of())
        .get(OwnPod.ROLE);
  }

  /** The pod's grace period; empty while the pod is not terminating. */
  static Optional<Duration> grace(GenericKubernetesResource pod) {
    if (Fields.deleting(pod)) {
      return Optional.of(
          Duration.ofSeconds(
              Objects.requireNonNullElse(
                  pod.getMetadata().getDeletionGracePeriodSeconds(), DEFAULT_GRACE_SECONDS)));
    }
    return isEndedByKubelet(pod) ? Optional.of(PreStopCheck.GRACE_BY_KUBELET) : Optional.empty();
  }

  /**
   * Whether the node shuts down or has evicted the pod. The kubelet reports that before it ends the
   * containers.
   */
  private static boolean isEndedByKubelet(GenericKubernetesResource pod) {
    return Fields.text(pod, "status", "phase").filter("Failed"::equals).isPresent()
        || Fields.objects(pod, "status", "conditions").stream()
            .anyMatch(
                c ->
                    "DisruptionTarget".equals(c.get("type"))
                        && "True".equals(c.get("status"))
                        && "TerminationByKubelet".equals(c.get("reason")));
  }

  /** The claims from the StatefulSet's templates: {@code <template>-<statefulset>-<ordinal>}. */
  static List<Claim> claims(
      List<GenericKubernetesResource> objects, GenericKubernetesResource statefulSet) {
    List<String> prefixes = claimPrefixes(statefulSet);
    return objects.stream()
        .flatMap(object -> prefixes.stream().flatMap(prefix -> claim(object, prefix).stream()))
        .sorted(Comparator.comparingInt(Claim::ordinal).thenComparing(Claim::name))
        .toList();
  }

  /** The names of the StatefulSet's claims without the ordinal, one for each template. */
  static List<String> claimPrefixes(GenericKubernetesResource statefulSet) {
    String name = statefulSet.getMetadata().getName();
    return Fields.objects(statefulSet, "spec", "volumeClaimTemplates").stream()
        .flatMap(
            template ->
                template.get("metadata") instanceof Map<?, ?> metadata
                    ? Stream.of(metadata.get("name") + "-" + name)
                    : Stream.empty())
        .toList();
  }

  private static Optional<Claim> claim(GenericKubernetesResource object, String prefix) {
    String name = object.getMetadata().getName();
    OptionalInt ordinal = Fields.ordinal(name, prefix);
    return ordinal.isEmpty()
        ? Optional.empty()
        : Optional.of(new Claim(name, ordinal.getAsInt(), object.getMetadata().getUid()));
  }
}

package io.setkeeper.engine;

import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The changes of a StatefulSet. Each names the {@code resourceVersion} that the decision was based
 * on, so the API server refuses it if anything has changed since.
 */
public record StatefulSetPatches(Kube kube, Ref statefulSet) {
  private static final int ATTEMPTS = 10;

  /** The changes of another StatefulSet of the namespace. */
  public StatefulSetPatches of(ObservedSet other) {
    return new StatefulSetPatches(
        kube, Ref.to(Kind.STATEFUL_SET, statefulSet.namespace(), other.name()));
  }

  /** Changes annotations of the StatefulSet. Its pods stay. */
  public void annotate(ObservedSet seen, AnnotationPatch annotations) {
    kube.patch(statefulSet, annotations.against(seen.statefulSet()));
  }

  /**
   * Changes the pod template, so that Kubernetes replaces the pods one by one.
   *
   * @param template a strategic merge patch of the template: other containers and fields stay
   * @param annotations annotations of the StatefulSet itself
   */
  public void replacePods(ObservedSet seen, ObjectNode template, AnnotationPatch annotations) {
    ObjectNode patch = annotations.against(seen.statefulSet());
    PodEditor.of(patch).template().setAll(template);
    replacePods(seen, patch);
  }

  /** Does the same with a patch of the whole StatefulSet, which names its version. */
  public void replacePods(ObservedSet seen, ObjectNode patch) {
    Optional<LiveRestoreTest> test = LiveRestoreTest.of(kube, seen.statefulSet());
    boolean isOfHelm = HelmFields.areReturned(seen.statefulSet());
    if (test.isPresent() && test.get().follow(seen.statefulSet(), patch) && isOfHelm) {
      returnFieldsToHelm(test.get().cronJob());
    }
    kube.patch(statefulSet, patch);
    if (isOfHelm) {
      returnFieldsToHelm(statefulSet);
    }
  }

  /**
   * The controller writes the status at the same time, so a patch may meet a conflict. If all
   * attempts fail, the change has still been made, and Helm needs {@code --force-conflicts}.
   */
  private void returnFieldsToHelm(Ref object) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        kube.find(object).flatMap(HelmFields::patch).ifPresent(it -> kube.patch(object, it));
        return;
      } catch (ApiException refusal) {
        if (!refusal.isConflict()) {
          return;
        }
      }
    }
  }

  /** Deletes a pod, unless it is gone or has a successor. Its controller may have been faster. */
  public void deletePod(ObservedSet seen, String name) {
    String path = Ref.to(Kind.POD, statefulSet.namespace(), name).path();
    seen.pod(name).ifPresent(pod -> kube.deleteIfSame(path, pod));
  }

  /**
   * The return of a pod template's fields to Helm 4, after a command has changed them. Pure.
   *
   * <p>Helm 4 applies on the server. While Setkeeper manages a field, Helm can't remove it, and
   * changes it only with {@code --force-conflicts}. A field without a manager goes to the next one
   * that applies it. Only a StatefulSet of a chart that stops at outdated values gives up this
   * protection.
   */
  static final class HelmFields {

    private HelmFields() {}

    /** Whether such a chart has made the StatefulSet, and it was applied on the server. */
    static boolean areReturned(JsonNode statefulSet) {
      return ChartValues.isOfChart(statefulSet)
          && managers(statefulSet).stream()
              .anyMatch(entry -> Json.text(entry, "operation").equals("Apply"));
    }

    /** The patch after which Setkeeper manages nothing in the spec; empty if that is so already. */
    static Optional<ObjectNode> patch(JsonNode statefulSet) {
      List<ObjectNode> entries = managers(statefulSet.deepCopy());
      List<ObjectNode> own =
          entries.stream()
              .filter(entry -> Json.text(entry, "manager").equals(Kube.FIELD_MANAGER))
              .filter(entry -> Json.has(entry, "fieldsV1", "f:spec"))
              .toList();
      own.forEach(entry -> Json.with(entry, "fieldsV1").remove("f:spec"));
      ObjectNode patch = Kube.patchOf(statefulSet);
      Json.with(patch, "metadata").putArray("managedFields").addAll(entries);
      return Optional.of(patch).filter(_ -> !own.isEmpty());
    }

    private static List<ObjectNode> managers(JsonNode statefulSet) {
      return Fields.objects(statefulSet, "metadata", "managedFields");
    }
  }
}

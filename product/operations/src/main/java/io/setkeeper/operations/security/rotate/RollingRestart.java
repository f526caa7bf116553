package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.manifests.json.Json;
import tools.jackson.databind.node.ObjectNode;

/**
 * The replacement of pods that are to read a Secret again. An annotation of the pods marks what
 * they have read, and another mark makes Kubernetes replace them one by one.
 */
public record RollingRestart(StatefulSetPatches patches, String annotation) {
  /** The step of a plan, with the time that it takes. */
  public static StepReason describe(ObservedSet set) {
    return RotationReason.REPLACE_PODS.with(set.pods(), set.rollOutTime());
  }

  /** The mark that new pods get; empty if there is none. */
  public String mark(ObservedSet set) {
    return set.view().podAnnotation(annotation);
  }

  /** Whether a replacement is in progress: some pods have another mark than new ones get. */
  public boolean isInProgress(ObservedSet set) {
    String mark = mark(set);
    return !mark.isEmpty()
        && set.podObjects().stream()
            .anyMatch(pod -> !Json.text(pod, "metadata", "annotations", annotation).equals(mark));
  }

  public void replace(ObservedSet set, String mark) {
    ObjectNode template = AnnotationPatch.set(annotation, mark).addTo(Json.object());
    patches.of(set).replacePods(set, template, AnnotationPatch.NONE);
  }
}

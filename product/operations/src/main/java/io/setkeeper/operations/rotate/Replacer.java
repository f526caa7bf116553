package io.setkeeper.operations.rotate;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.StatefulSetPatches;
import io.setkeeper.operations.OldStuckPod;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * The replacement of pods that are to read a Secret again. An annotation of the pods marks what
 * they have read, and another mark makes Kubernetes replace them one by one.
 */
record Replacer(StatefulSetPatches patches, OldStuckPod stuck) {
  /** The mark of the pods; empty if they have none. */
  static String mark(ObservedSet set, String annotation) {
    return Json.text(set.statefulSet(), "spec", "template", "metadata", "annotations", annotation);
  }

  void replace(ObservedSet set, String annotation, String mark) {
    ObjectNode template = Json.object();
    template.putObject("metadata").putObject("annotations").put(annotation, mark);
    patches.replacePods(set, template, Map.of());
  }
}

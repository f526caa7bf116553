package io.setkeeper.cli.rotate;

import io.setkeeper.cli.change.RunningSet;
import io.setkeeper.cli.change.StatefulSetPatches;
import io.setkeeper.cli.change.StuckPod;
import io.setkeeper.manifests.json.Json;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * The replacement of pods that are to read a Secret again. An annotation of the pods marks what
 * they have read, and another mark makes Kubernetes replace them one by one.
 */
record Replacer(StatefulSetPatches patches, StuckPod stuck) {
  /** The mark of the pods; empty if they have none. */
  static String mark(RunningSet set, String annotation) {
    return Json.text(set.statefulSet(), "spec", "template", "metadata", "annotations", annotation);
  }

  void replace(RunningSet set, String annotation, String mark) {
    ObjectNode template = Json.object();
    template.putObject("metadata").putObject("annotations").put(annotation, mark);
    patches.replacePods(set, template, Map.of());
  }
}

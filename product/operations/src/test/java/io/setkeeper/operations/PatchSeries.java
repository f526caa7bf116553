package io.setkeeper.operations;

import io.setkeeper.authoring.create.ExampleSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.testkit.ExpectedFile;
import io.setkeeper.testkit.kubernetes.StrategicMerge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Successive patches of a pod template, as the API server merges them. */
public final class PatchSeries {
  private final StringBuilder lines = new StringBuilder();
  private ObjectNode template;

  /** Begins with a pod's spec. */
  public PatchSeries(JsonNode spec) {
    template = Json.object().set("spec", spec.deepCopy());
  }

  /** Begins with the chart's pod, which has authentication, TLS and backups. */
  public static PatchSeries ofChart() throws IOException {
    return new PatchSeries(chartPod("requireTLS"));
  }

  /** The spec of the chart's pod in a TLS mode. */
  public static JsonNode chartPod(String mode) throws IOException {
    return Json.parse(Files.readString(Path.of("../../deploy/chart-test/src/test/tls/modes.json")))
        .path(mode);
  }

  /** The pod after the patches so far. */
  public PodTemplate pod() {
    return new PodTemplate(template.path("spec"), ConfigMaps.NONE);
  }

  /** Applies a patch, and records it with sorted keys. */
  public void apply(ObjectNode patch) {
    lines.append(ExampleSet.line(patch));
    template = StrategicMerge.patched(template, patch);
  }

  /** Compares the patches with an expected file. */
  public void check(String name) {
    ExpectedFile.check("patches/" + name + ".jsonl", lines.toString());
  }
}

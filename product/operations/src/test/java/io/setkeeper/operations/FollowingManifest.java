package io.setkeeper.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.drift.PatchText;
import io.setkeeper.manifests.drift.StatefulSetPatch;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Patch;
import io.setkeeper.manifests.text.Yaml;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The assertion that {@code -f} repeats the patch of an operation exactly, so no apply restarts a
 * pod.
 */
public final class FollowingManifest {
  private FollowingManifest() {}

  /** Takes the pod template before and after the patch, and edits it as YAML and as JSON. */
  public static void assertFollows(Aspect aspect, JsonNode before, JsonNode after) {
    JsonNode declared = statefulSet(before);
    Patch patch = StatefulSetPatch.of(aspect, declared, statefulSet(after));
    for (String text : List.of(Yaml.block(declared), declared.toPrettyString())) {
      ParsedFile file = ParsedFile.of("db", text);
      assertThat(file.edit(file.objects().getFirst(), patch.edits()).tree())
          .usingEquals((a, b) -> Json.same((JsonNode) a, (JsonNode) b))
          .isEqualTo(statefulSet(after));
    }
  }

  /** What the command prints without {@code -f}. */
  public static String printed(Aspect aspect, JsonNode before, JsonNode after) {
    return PatchText.manifest(aspect, statefulSet(before), statefulSet(after)).orElseThrow();
  }

  private static JsonNode statefulSet(JsonNode template) {
    ObjectNode set = Meta.create("apps/v1", "StatefulSet", "shop", "db");
    set.putObject("spec").set("template", template);
    return set;
  }
}

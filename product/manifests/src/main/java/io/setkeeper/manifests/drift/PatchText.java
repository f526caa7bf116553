package io.setkeeper.manifests.drift;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.live.ServerFields;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.text.Patch;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.TreeDiff;
import io.setkeeper.manifests.text.Yaml;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The text of a {@link Patch}, for a user who edits the files by hand. */
public final class PatchText {
  private PatchText() {}

  /** What {@code kubectl apply} last sent for an object; empty if another tool applies it. */
  public static Optional<JsonNode> lastApplied(JsonNode live) {
    try {
      return Fields.optional(live, "metadata", "annotations", ServerFields.LAST_APPLIED)
          .map(Json.MAPPER::readTree);
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  /**
   * The fields of an aspect as a partial manifest. A resumed command does not know what the first
   * one has changed, so a list is left out only if the last apply had it too.
   *
   * @param before the StatefulSet when the command began
   * @return empty if there are no such fields
   */
  public static Optional<String> manifest(Aspect aspect, JsonNode before, JsonNode after) {
    JsonNode applied = lastApplied(after).orElseGet(Json::object);
    ObjectNode declared = ServerDefaults.without((ObjectNode) before);
    for (String metadata : List.of("/metadata", PodPaths.TEMPLATE + "/metadata")) {
      declared.withObject(metadata).set("annotations", applied.at(metadata + "/annotations"));
    }
    Patch patch = StatefulSetPatch.of(aspect, declared, after);
    Set<JsonPointer> fields = new LinkedHashSet<>(patch.fields());
    JsonPointer init = PodPaths.POD.appendProperty(PodPaths.INIT_CONTAINERS);
    if (aspect == Aspect.AUTHENTICATION
        && !(after.at(init).isEmpty() && applied.at(init).isEmpty())) {
      fields.add(init);
    }
    fields.removeIf(it ->
        patch.result().at(it).isArray()
            && Stream.of(declared, applied)
                .allMatch(known -> Json.same(known.at(it), patch.result().at(it))));
    ObjectNode text =
        Meta.create("apps/v1", "StatefulSet", Json.namespace(after), Json.name(after));
    fields.forEach(it -> patch.copyTo(text, it));
    InlineCredentials.hide(text);
    String yaml =
        Yaml.block(text).replaceAll("(?m)^( +storage: )\"(" + Scalars.SIZE + ")\"$", "$1$2");
    return Optional.of(yaml).filter(_ -> !fields.isEmpty());
  }

  /** The values of a chart as the arguments of Helm's {@code --set}. */
  public static List<String> assignments(Patch values) {
    return values.fields().stream()
        .map(it ->
            it.toString().substring(1).replace('/', '.')
                + "="
                + values.result().at(it).asString(""))
        .toList();
  }

  /** The paths of the fields that a patch changes, with names for the items of lists. */
  public static List<String> changedFields(Patch patch) {
    return patch.changedFields().stream()
        .map(it -> path(patch.result(), it).substring(1).replace("spec.template.spec.", ""))
        .toList();
  }

  private static String path(JsonNode root, JsonPointer field) {
    if (field.matches()) {
      return "";
    }
    return path(root, field.head())
        + (root.at(field.head()).isArray()
            ? "[" + TreeDiff.identity(root.at(field)) + "]"
            : "." + field.last().getMatchingProperty());
  }
}

package io.setkeeper.restore.common;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.List;
import java.util.function.BiPredicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sizes in the claim templates of a StatefulSet that is to be restored. A restore test checks
 * that each second fits on the volume that a member has now, so a restore must not ask for a
 * smaller one.
 */
public record VolumeSizes(ObjectNode statefulSet) {
  /**
   * Enlarges each template to the one of its name in a later state of the StatefulSet, and takes
   * its {@link ExpandedStorage}.
   */
  public void growTo(JsonNode later) {
    grow(new StatefulSetObject(later).claimTemplates(), String::equals);
    ExpandedStorage.of(later)
        .filter(it ->
            ExpandedStorage.of(statefulSet).stream()
                .allMatch(own -> own.size().compareTo(it.size()) < 0))
        .ifPresent(it -> it.annotate(statefulSet));
  }

  /** Enlarges each template to the largest PVC that was made from it. */
  public void growToPvcs(List<JsonNode> pvcs) {
    grow(
        pvcs,
        (template, pvc) ->
            StatefulSetObject.ordinal(pvc, template + "-" + Json.name(statefulSet)).isPresent());
  }

  /** Gives the template of this name a size. */
  public void set(String name, Quantity size) {
    templates().stream().filter(it -> Json.name(it).equals(name)).forEach(it -> put(it, size));
  }

  private void grow(List<? extends JsonNode> pvcs, BiPredicate<String, String> belongTogether) {
    for (ObjectNode template : templates()) {
      for (JsonNode pvc : pvcs) {
        if (belongTogether.test(Json.name(template), Json.name(pvc))
            && Pvcs.requested(pvc).compareTo(Pvcs.requested(template)) > 0) {
          put(template, Pvcs.requested(pvc));
        }
      }
    }
  }

  private List<ObjectNode> templates() {
    return new StatefulSetObject(statefulSet).claimTemplates();
  }

  private static void put(ObjectNode template, Quantity size) {
    Json.with(template, "spec", "resources", "requests").put("storage", size.text());
  }
}

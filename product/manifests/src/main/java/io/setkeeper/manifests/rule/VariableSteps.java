package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Scalars;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.node.StringNode;

/** The steps that set environment variables of the sidecar. */
record VariableSteps(DeclaredSet set, Container sidecar) {
  private static final String LIST = "env";

  /**
   * The step that sets a variable.
   *
   * @param names its name, then the other names that the sidecar accepts for it
   */
  Step set(List<String> names, String value, String why) {
    List<? extends tools.jackson.databind.JsonNode> variables =
        Fields.objects(sidecar.tree(), LIST);
    for (int i = 0; i < variables.size(); i++) {
      String name = Json.text(variables.get(i), "name");
      if (names.contains(name) && variables.get(i).has("value")) {
        JsonPointer at = sidecar.at().appendProperty(LIST).appendIndex(i).appendProperty("value");
        return step(
            new Edit.Replace(at, StringNode.valueOf(value)),
            "%s %s in place of %s".formatted(name, value, Json.text(variables.get(i), "value")),
            why);
      }
    }
    return step(add(names.getFirst(), value), names.getFirst() + " " + value, why);
  }

  /** The edit that adds a variable. */
  Edit add(String name, String value) {
    return append(LIST, "name: %s\nvalue: %s".formatted(name, Scalars.text(value)));
  }

  /** The edit that adds an entry to a list of the sidecar, and the list if it has none. */
  Edit append(String list, String entry) {
    return sidecar.tree().path(list).isEmpty()
        ? new Edit.Put(
            sidecar.at(), list + ":\n- " + entry.replace("\n", "\n  ") + "\n", Optional.empty())
        : new Edit.Append(sidecar.at().appendProperty(list), entry);
  }

  private Step step(Edit edit, String what, String why) {
    return Step.of(set.item(), edit, "container %s: %s".formatted(sidecar.name(), what), why);
  }
}

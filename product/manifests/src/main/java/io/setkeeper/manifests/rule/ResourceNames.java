package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.text.Scalars;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * The {@code resourceNames} of a Role. RBAC has no wildcards and no label selectors, so a Role
 * names every pod that a replica set can have. Scaling then needs no change of the Role.
 */
final class ResourceNames {
  /** MongoDB's limit. */
  private static final int MOST_MEMBERS = 50;

  private static final int LINE_WIDTH = 120;

  private ResourceNames() {}

  static List<String> pods(JsonNode statefulSet) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    return IntStream.range(0, Math.max(MOST_MEMBERS, set.replicas()))
        .mapToObj(index -> set.name() + "-" + (set.firstOrdinal() + index))
        .toList();
  }

  /**
   * A rule for these objects, as a YAML mapping. Without any names, it would apply to all objects.
   */
  static String rule(String group, String resource, List<String> names, String verbs) {
    if (names.isEmpty()) {
      throw new IllegalArgumentException("a rule for %s has no names".formatted(resource));
    }
    return "apiGroups: [%s]\nresources: [%s]\nresourceNames: %s\nverbs: [%s]\n"
        .formatted(Scalars.text(group), resource, list(names), verbs);
  }

  /** The same as a list item; empty if there are no names. */
  static String item(String group, String resource, List<String> names, String verbs) {
    return names.isEmpty()
        ? ""
        : "- " + rule(group, resource, names, verbs).indent(2).stripLeading();
  }

  private static String list(List<String> names) {
    int perLine = Math.max(1, LINE_WIDTH / (names.getLast().length() + 2));
    return names.stream()
        .map(Scalars::text)
        .gather(Gatherers.windowFixed(perLine))
        .map(line -> String.join(", ", line))
        .collect(Collectors.joining(",\n  ", names.size() > perLine ? "[\n  " : "[", "]"));
  }
}

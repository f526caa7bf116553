package io.setkeeper.manifests.desired;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.Yaml;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A rule of a Role.
 *
 * @param resources separated by commas, like the verbs
 * @param names the objects to which it is restricted; empty if it applies to all
 * @param comment its reason, in lines without their #
 */
public record Grant(
    String group, String resources, Optional<List<String>> names, String verbs, String comment) {
  /** MongoDB's limit. */
  private static final int MOST_MEMBERS = 50;

  private static final int LINE_WIDTH = 120;

  /** A rule for all objects. */
  static Grant all(String group, String resources, String verbs) {
    return new Grant(group, resources, Optional.empty(), verbs, "");
  }

  /** A rule for these objects. */
  public static Grant named(String group, String resources, List<String> names, String verbs) {
    return new Grant(group, resources, Optional.of(names), verbs, "");
  }

  /**
   * The names of all pods that a replica set can have. RBAC has no wildcards and no label
   * selectors. With these names, scaling needs no change of a Role.
   */
  public static List<String> pods(JsonNode statefulSet) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    return IntStream.range(0, Math.max(MOST_MEMBERS, set.replicas()))
        .mapToObj(index -> set.name() + "-" + (set.firstOrdinal() + index))
        .toList();
  }

  Grant because(String reason) {
    return new Grant(group, resources, names, verbs, reason);
  }

  /** A Role's field {@code rules}. An empty list of names would allow all, so it gets no rule. */
  public static String rules(List<Grant> grants) {
    String items =
        grants.stream()
            .filter(it -> !it.names.equals(Optional.of(List.of())))
            .map(it -> Yaml.comment(it.comment) + "- " + it.yaml().indent(2).stripLeading())
            .collect(Collectors.joining());
    return items.isEmpty() ? "rules: []\n" : "rules:\n" + items;
  }

  /** The rule as a YAML mapping. */
  public String yaml() {
    return "apiGroups: [%s]\nresources: [%s]\n%sverbs: [%s]\n"
        .formatted(
            Scalars.text(group),
            resources,
            names.map(it -> "resourceNames: " + list(it) + "\n").orElse(""),
            verbs);
  }

  private static String list(List<String> names) {
    int perLine = Math.max(1, LINE_WIDTH / (names.getLast().length() + 2));
    return names.stream()
        .map(Scalars::text)
        .gather(Gatherers.windowFixed(perLine))
        .map(line -> String.join(", ", line))
        .collect(Collectors.joining(",\n  ", names.size() > perLine ? "[\n  " : "[", "]"));
  }

  /** Whether one of these rules allows a verb, for all objects or for some. */
  public static boolean allow(List<ObjectNode> rules, String group, String resource, String verb) {
    return rules.stream()
        .anyMatch(it ->
            has(it, "apiGroups", group)
                && has(it, "resources", resource)
                && has(it, "verbs", verb));
  }

  private static boolean has(JsonNode rule, String field, String value) {
    return Fields.texts(rule, field).stream().anyMatch(it -> it.equals(value) || it.equals("*"));
  }

  /** What a Role allows, in words such as {@code get secrets shop-tls}. */
  static Set<String> allowedBy(JsonNode role) {
    Set<String> allowed = new LinkedHashSet<>();
    for (ObjectNode rule : Fields.objects(role, "rules")) {
      List<String> names = Fields.texts(rule, "resourceNames");
      for (String verb : Fields.texts(rule, "verbs")) {
        for (String resource : qualifiedResources(rule)) {
          String grant = verb + " " + resource;
          allowed.addAll(
              names.isEmpty()
                  ? List.of(grant)
                  : names.stream().map(it -> grant + " " + it).toList());
        }
      }
    }
    return allowed;
  }

  private static List<String> qualifiedResources(JsonNode rule) {
    return Fields.texts(rule, "apiGroups").stream()
        .flatMap(group ->
            Fields.texts(rule, "resources").stream()
                .map(it -> group.isEmpty() ? it : it + "." + group))
        .toList();
  }
}

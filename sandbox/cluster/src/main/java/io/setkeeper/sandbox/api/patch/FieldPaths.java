package io.setkeeper.sandbox.api.patch;

import io.setkeeper.manifests.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The field sets of {@code managedFields}. A path is a list of steps: {@code f:NAME} leads to a
 * field of an object, <code>k:{"KEY":VALUE}</code> to an element of a keyed list.
 */
final class FieldPaths {
  private static final String FIELD = "f:";
  private static final String KEY = "k:";

  /** The fields that identify the object. No manager owns them. */
  private static final Set<String> IDENTITY =
      Set.of("apiVersion", "kind", "metadata.name", "metadata.namespace");

  private FieldPaths() {}

  /** The paths of all leaves of an applied object. */
  static Set<List<String>> of(ObjectNode wanted) {
    Set<List<String>> paths = new LinkedHashSet<>();
    collect(wanted, List.of(), paths);
    paths.removeIf(path -> IDENTITY.contains(dotted(path).substring(1)));
    return paths;
  }

  private static void collect(ObjectNode object, List<String> at, Set<List<String>> paths) {
    for (Map.Entry<String, JsonNode> property : object.properties()) {
      List<String> here = step(at, FIELD + property.getKey());
      JsonNode value = property.getValue();
      Optional<String> key =
          value.isArray() ? MergeKeys.of(property.getKey(), value) : Optional.empty();
      if (value instanceof ObjectNode inner && !inner.isEmpty()) {
        collect(inner, here, paths);
      } else if (key.isPresent()) {
        for (JsonNode item : value) {
          ObjectNode identity = Json.object();
          identity.set(key.get(), item.path(key.get()));
          if (item instanceof ObjectNode element) {
            collect(element, step(here, KEY + identity), paths);
          }
        }
      } else {
        paths.add(here);
      }
    }
  }

  private static List<String> step(List<String> path, String next) {
    List<String> longer = new ArrayList<>(path);
    longer.add(next);
    return List.copyOf(longer);
  }

  /** Parses the field paths that one manager has in {@code metadata.managedFields}. */
  static Set<List<String>> parse(JsonNode fields) {
    Set<List<String>> paths = new LinkedHashSet<>();
    parse(fields, List.of(), paths);
    return paths;
  }

  private static void parse(JsonNode fields, List<String> at, Set<List<String>> paths) {
    for (Map.Entry<String, JsonNode> entry : fields.properties()) {
      List<String> here = step(at, entry.getKey());
      if (entry.getValue().isEmpty()) {
        paths.add(here);
      } else {
        parse(entry.getValue(), here, paths);
      }
    }
  }

  /** Writes the {@code fieldsV1} of a manager. */
  static ObjectNode format(Set<List<String>> paths) {
    ObjectNode root = Json.object();
    paths.forEach(path -> Json.with(root, path.toArray(String[]::new)));
    return root;
  }

  /** The value at a path; a missing node if there is none. */
  static JsonNode find(JsonNode root, List<String> path) {
    JsonNode node = root;
    for (String step : path) {
      node = step.startsWith(FIELD) ? node.path(step.substring(2)) : element(node, step);
    }
    return node;
  }

  private static JsonNode element(JsonNode list, String step) {
    JsonNode identity = Json.MAPPER.readTree(step.substring(2));
    for (JsonNode item : list) {
      boolean same =
          identity
              .propertyStream()
              .allMatch(key -> Json.same(item.path(key.getKey()), key.getValue()));
      if (same) {
        return item;
      }
    }
    return Json.MAPPER.missingNode();
  }

  /** Removes the value at a path. Also removes a list element that has nothing left but its key. */
  static void remove(ObjectNode root, List<String> path) {
    List<String> above = path.subList(0, path.size() - 1);
    if (find(root, above) instanceof ObjectNode parent) {
      parent.remove(path.getLast().substring(2));
      boolean element = !above.isEmpty() && above.getLast().startsWith(KEY);
      if (element && parent.isEmpty()) {
        JsonNode list = find(root, above.subList(0, above.size() - 1));
        if (list instanceof ArrayNode array) {
          array.removeIf(JsonNode::isEmpty);
        }
      }
    }
  }

  /** The path as conflict messages show it: {@code .spec.containers[name="mongo"].image}. */
  static String dotted(List<String> path) {
    return path.stream()
        .map(step ->
            step.startsWith(FIELD)
                ? "." + step.substring(2)
                : "["
                    + Json.MAPPER.readTree(step.substring(2)).properties().stream()
                        .map(key -> key.getKey() + "=" + key.getValue())
                        .collect(Collectors.joining(","))
                    + "]")
        .collect(Collectors.joining());
  }
}

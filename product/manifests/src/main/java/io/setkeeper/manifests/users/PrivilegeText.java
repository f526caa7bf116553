package io.setkeeper.manifests.users;

import io.setkeeper.core.users.Privilege;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** The privileges of a role, as MongoDB's manual writes them: in JSON, or in YAML. */
final class PrivilegeText {
  private static final Set<Set<String>> NAMED =
      Set.of(Set.of("db", "collection"), Set.of("db", "system_buckets"));

  /** The parser calls itself for each bracket. No list of privileges comes near this depth. */
  private static final Pattern TOO_DEEP =
      Pattern.compile("(?:[\\[{][^\\[\\]{}]*+){20}|(?:- ++){20}");

  private PrivilegeText() {}

  /** The privileges; empty if the text is no list of them. */
  static Optional<Set<Privilege>> read(String text) {
    if (text.isBlank()) {
      return Optional.of(Set.of());
    }
    if (TOO_DEEP.matcher(text).find()) {
      return Optional.empty();
    }
    try {
      // JSON may be indented with tabs, which YAML forbids.
      Object parsed =
          new Load(LoadSettings.builder().build()).loadFromString(text.replace('\t', ' '));
      return parsed instanceof List<?> list ? read(list) : Optional.empty();
    } catch (YamlEngineException e) {
      return Optional.empty();
    }
  }

  private static Optional<Set<Privilege>> read(List<?> list) {
    Set<Privilege> all = new HashSet<>();
    for (Object item : list) {
      if (!(item instanceof Map<?, ?> privilege
          && privilege.size() == 2
          && privilege.get("resource") instanceof Map<?, ?> resource
          && isResource(resource)
          && privilege.get("actions") instanceof List<?> actions
          && !actions.isEmpty()
          && areTexts(actions))) {
        return Optional.empty();
      }
      Map<String, String> fields = new HashMap<>();
      resource.forEach((key, value) -> fields.put(String.valueOf(key), String.valueOf(value)));
      actions.forEach(action -> all.add(new Privilege(fields, String.valueOf(action))));
    }
    return Optional.of(all);
  }

  private static boolean isResource(Map<?, ?> resource) {
    return areTexts(resource.keySet())
        && (Privilege.FLAGS.stream().anyMatch(flag -> Map.of(flag, true).equals(resource))
            || (NAMED.contains(resource.keySet()) && areTexts(resource.values())));
  }

  private static boolean areTexts(Collection<?> values) {
    return values.stream().allMatch(String.class::isInstance);
  }
}

package io.setkeeper.status.advise.query;

import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The collation of a query, an index or a collection. */
public record IndexCollation(ObjectNode json) {
  private static final Pattern LOCALE =
      Pattern.compile("[a-z]{2,3}(_[A-Za-z]{2,5}){0,2}(@collation=[a-z0-9]{1,12})?");
  private static final Pattern SETTING =
      Pattern.compile("[1-5]|true|false|upper|lower|off|non-ignorable|shifted|punct|space");

  /** The defaults that all locales share. */
  private static final JsonNode DEFAULTS =
      Json.object().put("strength", 3).put("caseLevel", false).put("numericOrdering", false);

  private static final List<String> OPTIONS =
      List.of(
          "strength caseLevel numericOrdering caseFirst alternate maxVariable normalization backwards"
              .split(" "));

  /** Reads a collation document. A missing one is the simple collation. */
  public static IndexCollation of(JsonNode document) {
    String locale = Json.text(document, "locale");
    if (!LOCALE.matcher(locale).matches()) {
      return new IndexCollation(Json.object().put("locale", "simple"));
    }
    ObjectNode json = Json.object().put("locale", locale);
    for (String option : OPTIONS) {
      JsonNode value = document.path(option);
      value = value.isNumber() ? json.numberNode(value.asInt(0)) : value;
      if (SETTING.matcher(Json.text(value)).matches() && !value.equals(DEFAULTS.path(option))) {
        json.set(option, value);
      }
    }
    return new IndexCollation(json);
  }

  /** Whether they compare alike. A query omits the options that its locale sets by default. */
  boolean matches(IndexCollation other) {
    return json.path("locale").equals(other.json.path("locale"))
        && OPTIONS.stream()
            .filter(it -> DEFAULTS.has(it) || (json.has(it) && other.json.has(it)))
            .allMatch(it -> json.path(it).equals(other.json.path(it)));
  }
}

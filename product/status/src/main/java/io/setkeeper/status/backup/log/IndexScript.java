package io.setkeeper.status.backup.log;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.MongoshCommand;
import io.setkeeper.repository.log.OplogEvent;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The script for mongosh that creates a dropped index again. Pure.
 *
 * <p>The specification's JSON would create another index: JavaScript moves fields with numeric
 * names to the front, and rounds large integers.
 */
final class IndexScript {
  /** The fields with which relaxed Extended JSON marks a value's type. */
  private static final Pattern TYPE =
      Pattern.compile(
          "\\$(binary|code|date|dbPointer|m(in|ax)Key|number\\w+|oid|regularExpression|symbol|timestamp|undefined)");

  private static final Pattern NEEDS_MAP = Pattern.compile("\\d+|__proto__");

  private IndexScript() {}

  static String of(OplogEvent drop) {
    ObjectNode index = Json.object();
    Json.parse(drop.detail()).forEachEntry(index::set);
    index.remove(List.of("ns", "v"));
    // Otherwise the index would inherit the collection's collation.
    index.putIfAbsent("collation", Json.object().put("locale", "simple"));
    String script =
        "db.getSiblingDB(%s).runCommand({createIndexes: %s, indexes: [%s]})"
            .formatted(
                StringNode.valueOf(drop.database()),
                StringNode.valueOf(drop.collection()),
                literal(index));
    return MongoshCommand.escaped(script);
  }

  private static String literal(JsonNode value) {
    if (value.isArray()) {
      return value
          .valueStream()
          .map(IndexScript::literal)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    if (!value.isObject()) {
      return value.isIntegralNumber() && !value.canConvertToInt()
          ? "Long(\"" + value + "\")"
          : value.toString();
    }
    if (value.propertyNames().stream().anyMatch(TYPE.asMatchPredicate())) {
      return "EJSON.deserialize(%s)".formatted(value);
    }
    return value.propertyNames().stream().anyMatch(NEEDS_MAP.asMatchPredicate())
        ? "new Map([" + fields(value, "[", ", ", "]") + "])"
        : "{" + fields(value, "", ": ", "") + "}";
  }

  private static String fields(JsonNode object, String before, String between, String after) {
    return object
        .propertyStream()
        .map(
            it ->
                before + StringNode.valueOf(it.getKey()) + between + literal(it.getValue()) + after)
        .collect(Collectors.joining(", "));
  }
}

package io.setkeeper.status.advise.query;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.databind.JsonNode;

/**
 * Writes the parts of a command as JSON without their values. Pure.
 *
 * <p>This is the only class that sees values. It copies nothing but the names of fields,
 * collections, stages and known operators, the directions of a sort, and a collation. A value
 * becomes {@code "?"}, also if it is a document. Conditions are sorted, so their order makes no
 * other shape.
 *
 * <p>A stage that only changes fields has the list of their names. One that reads another
 * collection has {@code from}, {@code as} and a {@code pipeline} that starts with its condition.
 * The stages {@code distinct}, {@code hint}, {@code collation} and {@code truncated} are our own.
 */
final class ShapeWriter {
  /** A regular expression that limits an index scan to a prefix. */
  static final String PREFIX = "/^?/";

  static final String REGEX = "/?/";

  /** In a list: it has more values than mongod merges for a sort. */
  static final String MANY = "...";

  static final Set<String> RESHAPING = Set.of("$project", "$set", "$addFields", "$unset");

  private static final int MAX_MERGED = 200;
  private static final String VALUE = "\"?\"";
  private static final Set<String> COMPARISONS = Set.of("$eq", "$gt", "$gte", "$lt", "$lte");
  private static final Set<String> OPERATORS =
      Set.of(
          ("$eq $gt $gte $lt $lte $ne $in $nin $all $not $exists $type $size $mod $regex $options"
                  + " $elemMatch $bitsAllSet $bitsAllClear $bitsAnySet $bitsAnyClear $near"
                  + " $nearSphere $geoWithin $geoIntersects $maxDistance $minDistance")
              .split(" "));
  private static final Pattern STAGE = Pattern.compile("\\$\\w{1,40}");
  private static final Pattern ANCHORED =
      Pattern.compile("(\\^|\\\\A)([^.(\\[\\\\$]|\\\\[Q\\W])(?![*?])[^|]*");

  private ShapeWriter() {}

  static String stage(String name, String json) {
    return "{" + quoted(name) + ":" + json + "}";
  }

  static String stage(String name) {
    return stage(name, VALUE);
  }

  static String list(Collection<String> items) {
    return "[" + String.join(",", items) + "]";
  }

  static List<String> pipeline(JsonNode stages) {
    List<String> written = new ArrayList<>();
    for (JsonNode stage : stages) {
      String name = firstName(stage);
      JsonNode value = stage.path(name);
      if (STAGE.matcher(name).matches()) {
        written.add(
            stage(
                name,
                switch (name) {
                  case "$match" -> filter(value);
                  case "$sort" -> sort(value);
                  case "$lookup", "$graphLookup", "$unionWith" -> join(value);
                  case "$unwind" -> unwound(value.isObject() ? value.path("path") : value);
                  default -> RESHAPING.contains(name) ? changed(name, value) : VALUE;
                }));
      }
    }
    return written;
  }

  static String filter(JsonNode filter) {
    Set<String> parts = new TreeSet<>();
    for (Map.Entry<String, JsonNode> entry : filter.properties()) {
      String name = entry.getKey();
      JsonNode value = entry.getValue();
      switch (name) {
        case "$comment" -> {}
        case "$and", "$or", "$nor" -> parts.add(pair(name, each(value, ShapeWriter::filter)));
        case "$expr" -> parts.add(pair(name, expression(value)));
        case "$where", "$text", "$jsonSchema" -> parts.add(pair(name, VALUE));
        default ->
            parts.add(name.startsWith("$") ? pair("$?", VALUE) : pair(name, condition(value)));
      }
    }
    return object(parts);
  }

  static String sort(JsonNode sort) {
    List<String> parts = new ArrayList<>();
    for (Map.Entry<String, JsonNode> entry : sort.properties()) {
      JsonNode direction = entry.getValue();
      parts.add(
          pair(
              entry.getKey(),
              direction.isNumber() ? (direction.asDouble() < 0 ? "-1" : "1") : VALUE));
    }
    return object(parts);
  }

  private static String condition(JsonNode value) {
    if (!OPERATORS.contains(firstName(value))) {
      return value.has("$regularExpression") ? regex(value, "") : VALUE;
    }
    Set<String> parts = new TreeSet<>();
    for (Map.Entry<String, JsonNode> entry : value.properties()) {
      String name = entry.getKey();
      JsonNode operand = entry.getValue();
      if (OPERATORS.contains(name) && !name.equals("$options")) {
        parts.add(
            pair(
                name,
                switch (name) {
                  case "$regex" -> regex(operand, text(value.path("$options")));
                  case "$in" -> values(operand);
                  case "$all" -> each(operand, ShapeWriter::element);
                  case "$not" -> condition(operand);
                  case "$exists" -> String.valueOf(operand.asBoolean(true));
                  case "$elemMatch" ->
                      OPERATORS.contains(firstName(operand)) ? condition(operand) : filter(operand);
                  default -> VALUE;
                }));
      }
    }
    return object(parts);
  }

  private static String element(JsonNode value) {
    return firstName(value).equals("$elemMatch") || value.has("$regularExpression")
        ? condition(value)
        : VALUE;
  }

  private static String values(JsonNode values) {
    Set<String> kinds = new TreeSet<>();
    for (JsonNode value : values) {
      kinds.add(value.has("$regularExpression") ? regex(value, "") : VALUE);
    }
    List<String> all = new ArrayList<>(kinds);
    if (values.size() > MAX_MERGED) {
      all.add(quoted(MANY));
    }
    return list(all);
  }

  private static String regex(JsonNode value, String options) {
    JsonNode regex = value.path("$regularExpression");
    String flags = options + text(regex.path("options"));
    String pattern = text(regex.isObject() ? regex.path("pattern") : value);
    boolean hasPrefix =
        flags.indexOf('i') < 0 && flags.indexOf('m') < 0 && ANCHORED.matcher(pattern).matches();
    return quoted(hasPrefix ? PREFIX : REGEX);
  }

  /** An expression as a filter, as far as it compares fields with constants or variables. */
  private static String expression(JsonNode expression) {
    String operator = firstName(expression);
    JsonNode operands = expression.path(operator);
    if (operator.equals("$and") && operands.isArray()) {
      return stage(operator, each(operands, ShapeWriter::expression));
    }
    for (int i = 0; i < 2 && COMPARISONS.contains(operator); i++) {
      JsonNode other = operands.path(1 - i);
      if (isField(operands.path(i)) && isConstant(other)) {
        String mirrored =
            operator.startsWith("$g") ? operator.replace('g', 'l') : operator.replace('l', 'g');
        return stage(text(operands.path(i)).substring(1), stage(i == 0 ? operator : mirrored));
      }
    }
    return VALUE;
  }

  private static boolean isField(JsonNode value) {
    return text(value).startsWith("$") && !text(value).startsWith("$$");
  }

  private static boolean isConstant(JsonNode value) {
    return value.has("$literal")
        || value.has("$const")
        || (!isField(value)
            && !text(value).startsWith("$$ROOT")
            && !text(value).startsWith("$$CURRENT")
            && value.valueStream().allMatch(ShapeWriter::isConstant));
  }

  private static String join(JsonNode join) {
    List<String> stages = new ArrayList<>();
    String field = text(join.path("foreignField")) + text(join.path("connectToField"));
    if (!field.isEmpty()) {
      stages.add(stage("$match", stage(field)));
    }
    stages.addAll(pipeline(join.path("pipeline")));
    String from = text(join) + text(join.path("from")) + text(join.path("coll"));
    return object(
        List.of(
            pair("from", quoted(from)),
            pair("as", quoted(text(join.path("as")))),
            pair("pipeline", list(stages))));
  }

  private static String unwound(JsonNode path) {
    return list(isField(path) ? List.of(quoted(text(path).substring(1))) : List.of());
  }

  private static String changed(String stage, JsonNode fields) {
    if (stage.equals("$unset")) {
      return fields.isArray()
          ? each(fields, it -> quoted(text(it)))
          : list(List.of(quoted(text(fields))));
    }
    Set<String> names = new TreeSet<>();
    for (Map.Entry<String, JsonNode> field : fields.properties()) {
      JsonNode value = field.getValue();
      if (!stage.equals("$project") || value.isString() || !value.asBoolean(false)) {
        names.add(quoted(field.getKey()));
      }
    }
    return list(names);
  }

  private static String each(JsonNode array, Function<JsonNode, String> writer) {
    Set<String> items = new TreeSet<>();
    array.forEach(it -> items.add(writer.apply(it)));
    return list(items);
  }

  private static String pair(String name, String json) {
    return quoted(name) + ":" + json;
  }

  private static String object(Collection<String> pairs) {
    return "{" + String.join(",", pairs) + "}";
  }

  /** The text of a string; empty for any other node. */
  static String text(JsonNode value) {
    return value.isString() ? value.stringValue() : "";
  }

  /** The first name of an object; empty for any other node. */
  static String firstName(JsonNode object) {
    Iterator<String> names = object.propertyNames().iterator();
    return names.hasNext() ? names.next() : "";
  }

  static String quoted(String name) {
    StringBuilder json = new StringBuilder(name.length() + 2).append('"');
    JsonStringEncoder.getInstance().quoteAsString(name, json);
    return json.append('"').toString();
  }
}

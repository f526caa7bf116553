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
 * other shape. A path loses its {@link DataKeys}.
 *
 * <p>A stage that only changes fields has the list of their names. One that reads another
 * collection has {@code from}, {@code as} and a {@code pipeline} that starts with its condition.
 * The stages {@code distinct}, {@code hint}, {@code collation} and {@code truncated} are our own.
 */
final class ShapeWriter {
  /** A regular expression that limits an index scan to a prefix. */
  static final String PREFIX = "/^?/";

  static final String REGEX = "/?/";

  /** A regular expression that compares a whole value, and ignores case. */
  static final String WHOLE_IN_ANY_CASE = "/^?$/i";

  static final String PREFIX_IN_ANY_CASE = "/^?/i";

  /** A value that is an array. */
  static final String ARRAY = "[?]";

  /** In a list: it also matches documents without the field. */
  static final String NULL = "null";

  /** A {@code $group} that only counts all its documents. */
  static final String COUNT = "count";

  /** A {@code $group} that only finds the least or the greatest value of all its documents. */
  static final String EXTREME = "extreme";

  /** A {@code $group} that keeps only some documents of each group, in a way not described. */
  static final String SOME = "some";

  /** In a list: it has more values than mongod merges for a sort. */
  static final String MANY = "...";

  static final Set<String> RESHAPING = Set.of("$project", "$set", "$addFields", "$unset");

  private static final int MAX_MERGED = 200;
  private static final String VALUE = "\"?\"";
  private static final Set<String> COMPARISONS = Set.of("$eq", "$gt", "$gte", "$lt", "$lte");
  private static final Set<String> TOTALS =
      Set.of("$sum", "$avg", "$count", "$push", "$stdDevPop", "$stdDevSamp", "$mergeObjects");

  /** mongod evaluates these for each document, unless they compare a field with a constant. */
  private static final Set<String> TESTS =
      Set.of("$eq", "$ne", "$gt", "$gte", "$lt", "$lte", "$regexMatch", "$function");

  private static final Set<String> OPERATORS =
      Set.of(
          ("$eq $gt $gte $lt $lte $ne $in $nin $all $not $exists $type $size $mod $regex $options"
                  + " $elemMatch $bitsAllSet $bitsAllClear $bitsAnySet $bitsAnyClear $near"
                  + " $nearSphere $geoWithin $geoIntersects $maxDistance $minDistance")
              .split(" "));
  private static final List<String> GEOMETRIES =
      List.of("$geometry", "$box", "$polygon", "$center", "$centerSphere");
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
                  case "$group" -> group(value);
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
            parts.add(
                name.startsWith("$") ? pair("$?", VALUE) : field(name) + ":" + condition(value));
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
              DataKeys.masked(entry.getKey()),
              direction.isNumber() ? (direction.asDouble() < 0 ? "-1" : "1") : VALUE));
    }
    return object(parts);
  }

  /** An object with {@code by} if one document of each value of that field is enough. */
  private static String group(JsonNode group) {
    JsonNode id = group.path("_id");
    JsonNode by =
        id.isObject() && id.size() == 1 && !firstName(id).startsWith("$")
            ? id.path(firstName(id))
            : id;
    List<JsonNode> results =
        group
            .propertyStream()
            .filter(it -> !it.getKey().equals("_id"))
            .map(Map.Entry::getValue)
            .toList();
    Set<String> operators = new TreeSet<>(results.stream().map(ShapeWriter::firstName).toList());
    if (isField(by)
        && (Set.of("$first").containsAll(operators) || Set.of("$last").containsAll(operators))) {
      return stage("by", field(text(by).substring(1)));
    }
    if (isConstant(id) && !results.isEmpty()) {
      if (results.stream().allMatch(it -> it.has("$count") || it.path("$sum").isNumber())) {
        return quoted(COUNT);
      }
      if (Set.of("$min", "$max").containsAll(operators)) {
        return quoted(EXTREME);
      }
    }
    return operators.stream().anyMatch(TOTALS::contains) ? VALUE : quoted(SOME);
  }

  private static String condition(JsonNode value) {
    if (value.isArray()) {
      return quoted(ARRAY);
    }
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
                  case "$near", "$nearSphere", "$geoWithin" -> geometry(operand);
                  case "$elemMatch" ->
                      OPERATORS.contains(firstName(operand)) ? condition(operand) : filter(operand);
                  default -> VALUE;
                }));
      }
    }
    return object(parts);
  }

  /** The operator that names a geometry; a plain value for a coordinate pair. */
  private static String geometry(JsonNode value) {
    // mongod also accepts GeoJSON without $geometry.
    return value.has("coordinates")
        ? stage("$geometry")
        : GEOMETRIES.stream().filter(value::has).map(ShapeWriter::stage).findFirst().orElse(VALUE);
  }

  private static String element(JsonNode value) {
    return firstName(value).equals("$elemMatch") || value.has("$regularExpression")
        ? condition(value)
        : VALUE;
  }

  private static String values(JsonNode values) {
    Set<String> kinds = new TreeSet<>();
    for (JsonNode value : values) {
      kinds.add(
          value.has("$regularExpression")
              ? regex(value, "")
              : value.isNull() ? quoted(NULL) : VALUE);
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
    if (flags.contains("m") || !ANCHORED.matcher(pattern).matches()) {
      return quoted(REGEX);
    }
    if (!flags.contains("i")) {
      return quoted(PREFIX);
    }
    boolean isWhole = pattern.endsWith("$") && !pattern.contains(".*") && !pattern.contains(".+");
    return quoted(isWhole ? WHOLE_IN_ANY_CASE : PREFIX_IN_ANY_CASE);
  }

  /**
   * An expression as a filter, as far as it compares fields with constants or variables. {@code
   * $in} and {@code $toLower} have the name of their field.
   */
  private static String expression(JsonNode expression) {
    String operator = firstName(expression);
    JsonNode operands = expression.path(operator);
    if ((operator.equals("$and") || operator.equals("$or")) && operands.isArray()) {
      return stage(operator, each(operands, ShapeWriter::expression));
    }
    if (operator.equals("$in") && isField(operands.path(0)) && isConstant(operands.path(1))) {
      return stage(operator, field(text(operands.path(0)).substring(1)));
    }
    for (int i = 0; i < 2 && COMPARISONS.contains(operator); i++) {
      JsonNode other = operands.path(1 - i);
      if (isField(operands.path(i)) && isConstant(other)) {
        String mirrored =
            operator.startsWith("$g") ? operator.replace('g', 'l') : operator.replace('l', 'g');
        return stage(
            DataKeys.masked(text(operands.path(i)).substring(1)),
            stage(i == 0 ? operator : mirrored));
      }
      JsonNode lowered = operands.path(i).path("$toLower");
      if (isField(lowered) && isConstant(other)) {
        return stage("$toLower", field(text(lowered).substring(1)));
      }
    }
    boolean isComputed =
        TESTS.contains(operator)
            && operands
                .valueStream()
                .noneMatch(it -> text(it).matches("(?s)\\$\\$(ROOT|CURRENT).*"));
    return isComputed ? VALUE : stage("$?");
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
      stages.add(stage("$match", stage(DataKeys.masked(field))));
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
    return list(isField(path) ? List.of(field(text(path).substring(1))) : List.of());
  }

  private static String changed(String stage, JsonNode fields) {
    if (stage.equals("$unset")) {
      return fields.isArray()
          ? each(fields, it -> field(text(it)))
          : list(List.of(field(text(fields))));
    }
    Set<String> names = new TreeSet<>();
    for (Map.Entry<String, JsonNode> field : fields.properties()) {
      JsonNode value = field.getValue();
      if (!stage.equals("$project") || value.isString() || !value.asBoolean(false)) {
        names.add(field(field.getKey()));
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

  static String field(String path) {
    return quoted(DataKeys.masked(path));
  }

  static String quoted(String name) {
    StringBuilder json = new StringBuilder(name.length() + 2).append('"');
    JsonStringEncoder.getInstance().quoteAsString(name, json);
    return json.append('"').toString();
  }
}

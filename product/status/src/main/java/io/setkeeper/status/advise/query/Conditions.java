package io.setkeeper.status.advise.query;

import static io.setkeeper.status.advise.query.ShapeWriter.firstName;
import static io.setkeeper.status.advise.query.ShapeWriter.text;

import io.setkeeper.status.advise.query.ExistingIndex.KeyField;
import io.setkeeper.status.advise.query.NoIndex.Cause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The conditions of a shape's filter that must all hold, by what an index can do for them. */
final class Conditions {
  private static final int MAX_BRANCHES = 6;
  private static final int MAX_FIELDS = 32;

  /** Each {@code $or} inside another one doubles the work of {@link #branches}. */
  private static final int MAX_DEPTH = 6;

  private static final Pattern INDEXABLE =
      Pattern.compile("[^.$][^.]*+(\\.([^.$][^.]*+|\\$id|\\$ref|\\$db))*+");

  /** An index on a position rejects an array whose elements have a field with that name. */
  private static final Pattern POSITION = Pattern.compile("\\.\\d+(\\.|$)");

  /** From the strongest to the weakest. The last two limit a scan little or not at all. */
  private enum Kind {
    EQUALITY,
    IN,
    /** A list with null, which usually matches the many documents without the field. */
    IN_OR_MISSING,
    /** A range with two ends. */
    INTERVAL,
    RANGE,
    NEGATION,
    REGEX
  }

  private final Map<String, Kind> fields = new TreeMap<>();
  private final Set<Cause> unserved = EnumSet.noneOf(Cause.class);
  private final Set<Cause> rewrites = EnumSet.noneOf(Cause.class);
  private final List<JsonNode> alternatives = new ArrayList<>();
  private final List<String> changed = new ArrayList<>();
  private final Set<String> arrays = new TreeSet<>();
  private final Set<String> present = new TreeSet<>();
  private final Map<String, String> geoIndexes = new TreeMap<>();
  private int depth;

  /** Whether it is one of several branches of an {@code $or} that has conditions beside it. */
  private boolean isContained;

  /** Adds a filter. */
  void add(JsonNode filter) {
    add("", filter);
  }

  /** Notes that a stage changes a field. mongod can't move a later condition on it to the front. */
  void change(String field) {
    changed.add(field);
  }

  /** Whether a stage so far has changed this field, or a part of it. */
  boolean changes(String field) {
    return changed.stream().anyMatch(it -> isWithin(field, it) || isWithin(it, field));
  }

  private void add(String parent, JsonNode filter) {
    if (!filter.isObject()) {
      unserved.add(Cause.COMPUTED);
    }
    for (Map.Entry<String, JsonNode> entry : filter.properties()) {
      JsonNode value = entry.getValue();
      switch (entry.getKey()) {
        case "$and" -> value.forEach(it -> add(parent, it));
        case "$expr" -> add(parent, value);
        case "$or" -> {
          if (parent.isEmpty() && changed.isEmpty() && depth < MAX_DEPTH) {
            alternatives.add(value);
          } else {
            unserved.add(changed.isEmpty() ? Cause.UNKNOWN : Cause.LATE_FILTER);
          }
        }
        case "$where" -> unserved.add(Cause.COMPUTED);
        case "$in" -> unserved.add(Cause.EXPR_IN);
        case "$toLower" -> unserved.add(Cause.IGNORES_CASE);
        case "$nor" -> unserved.add(Cause.UNSELECTIVE);
        case "$text" -> unserved.add(Cause.SEARCH);
        default -> condition(parent + entry.getKey(), value);
      }
    }
  }

  private void condition(String field, JsonNode condition) {
    if (changes(field)) {
      unserved.add(Cause.LATE_FILTER);
      return;
    }
    if (!isIndexable(field)) {
      unserved.add(field.contains(DataKeys.MASK) ? Cause.DATA_KEY : Cause.UNKNOWN);
      return;
    }
    if (!condition.isObject()) {
      put(field, kind(field, condition, Kind.EQUALITY));
    }
    for (Map.Entry<String, JsonNode> entry : condition.properties()) {
      JsonNode operand = entry.getValue();
      switch (entry.getKey()) {
        case "$eq", "$regex" -> put(field, kind(field, operand, Kind.EQUALITY));
        case "$gt", "$gte", "$lt", "$lte" ->
            put(field, condition.size() > 1 ? Kind.INTERVAL : Kind.RANGE);
        case "$ne", "$nin" -> put(field, Kind.NEGATION);
        case "$in" ->
            put(
                field,
                operand
                    .valueStream()
                    .map(it -> kind(field, it, Kind.IN))
                    .max(Kind::compareTo)
                    .orElse(Kind.IN));
        case "$exists" -> {
          if (operand.asBoolean(true)) {
            present.add(field);
            unserved.add(Cause.UNSELECTIVE);
          } else {
            put(field, Kind.NEGATION);
          }
        }
        case "$all", "$elemMatch" -> elements(field, operand);
        case "$not", "$type" -> unserved.add(Cause.UNSELECTIVE);
        case "$near", "$nearSphere", "$geoWithin", "$geoIntersects" -> {
          unserved.add(Cause.GEO);
          geoIndex(entry.getKey(), firstName(operand)).ifPresent(it -> geoIndexes.put(field, it));
        }
        case "$size" -> {
          arrays.add(field);
          unserved.add(Cause.COMPUTED);
        }
        default -> unserved.add(Cause.UNKNOWN);
      }
    }
  }

  /** The only kind of index that serves a geospatial operator; empty if both kinds do. */
  private static Optional<String> geoIndex(String operator, String geometry) {
    if (operator.equals("$geoIntersects") || geometry.equals("$geometry")) {
      return Optional.of("2dsphere");
    }
    boolean isFlat =
        operator.equals("$near") || Set.of("$box", "$polygon", "$center").contains(geometry);
    return isFlat ? Optional.of("2d") : Optional.empty();
  }

  private void elements(String field, JsonNode operand) {
    arrays.add(field);
    String name = firstName(operand);
    if (operand.isArray()) {
      operand.forEach(it -> condition(field, it));
    } else if (name.startsWith("$") && !name.equals("$and")) {
      condition(field, operand);
    } else {
      add(field + ".", operand);
    }
  }

  private static boolean isIndexable(String field) {
    return INDEXABLE.matcher(field).matches()
        && !POSITION.matcher(field).find()
        && !field.contains(DataKeys.MASK);
  }

  static boolean isWithin(String field, String parent) {
    return field.equals(parent) || field.startsWith(parent + ".");
  }

  /** The kind of a comparison with a value. It notes what else the value says about the field. */
  private Kind kind(String field, JsonNode value, Kind plain) {
    return switch (text(value)) {
      case ShapeWriter.PREFIX, ShapeWriter.MANY -> Kind.INTERVAL;
      case ShapeWriter.REGEX -> Kind.REGEX;
      case ShapeWriter.WHOLE_IN_ANY_CASE -> {
        rewrites.add(Cause.IGNORES_CASE);
        yield Kind.REGEX;
      }
      case ShapeWriter.PREFIX_IN_ANY_CASE -> {
        rewrites.add(Cause.PREFIX_IGNORES_CASE);
        yield Kind.REGEX;
      }
      case ShapeWriter.ARRAY -> {
        arrays.add(field);
        yield plain;
      }
      // Access lists are queried like this.
      case ShapeWriter.NULL -> {
        arrays.add(field);
        yield Kind.IN_OR_MISSING;
      }
      default -> plain;
    };
  }

  private void put(String field, Kind kind) {
    fields.merge(field, kind, (one, other) -> one.compareTo(other) < 0 ? one : other);
  }

  /**
   * The conditions for each branch of the first {@code $or} that indexes can serve. mongod uses
   * indexes for an {@code $or} only if every branch has one.
   */
  List<Conditions> branches() {
    List<Conditions> served = List.of();
    for (JsonNode or : alternatives) {
      Optional<Cause> obstacle =
          or.valueStream()
              .flatMap(it -> with(it, false).branches().stream())
              .filter(it -> !it.has(Kind.RANGE))
              .map(it -> it.obstacle().orElse(Cause.UNSELECTIVE))
              .findFirst();
      List<Conditions> branches =
          obstacle.isPresent() || !served.isEmpty() || or.size() > MAX_BRANCHES
              ? List.of()
              : or.valueStream().flatMap(it -> with(it, true).branches().stream()).toList();
      if (branches.isEmpty() || branches.size() > MAX_BRANCHES) {
        unserved.add(obstacle.orElse(Cause.UNKNOWN));
      } else {
        served = branches;
      }
    }
    for (Conditions branch : served) {
      branch.unserved.addAll(unserved);
      branch.rewrites.addAll(rewrites);
      branch.isContained |= served.size() > 1 && !fields.isEmpty();
    }
    return served.isEmpty() ? List.of(this) : served;
  }

  private Conditions with(JsonNode branch, boolean inherits) {
    Conditions inner = new Conditions();
    inner.depth = depth + 1;
    if (inherits) {
      inner.fields.putAll(fields);
      inner.arrays.addAll(arrays);
    }
    inner.add(branch);
    return inner;
  }

  private boolean has(Kind kind) {
    return fields.keySet().stream().anyMatch(it -> is(it, kind));
  }

  /** Whether a field has a condition that is at least that strong. */
  private boolean is(String field, Kind kind) {
    return fields.getOrDefault(field, Kind.REGEX).compareTo(kind) <= 0;
  }

  /** Whether a condition limits an index scan to a part of the index. */
  boolean isBounded() {
    return has(Kind.RANGE);
  }

  boolean isEmpty() {
    return fields.isEmpty() && unserved.isEmpty() && alternatives.isEmpty();
  }

  boolean isChanged() {
    return !changed.isEmpty();
  }

  /**
   * Whether mongod has nothing that it could look up in any index. Ask before {@link #branches}.
   */
  boolean isOpaque() {
    return fields.isEmpty()
        && Set.of(Cause.COMPUTED).containsAll(unserved)
        && alternatives.stream()
            .allMatch(or -> or.valueStream().anyMatch(it -> with(it, false).isOpaque()));
  }

  /** The kind of geospatial index that each field needs, also inside an {@code $or}. */
  Map<String, String> geoIndexes() {
    Map<String, String> all = new TreeMap<>(geoIndexes);
    alternatives.forEach(or -> or.forEach(it -> all.putAll(with(it, false).geoIndexes())));
    return all;
  }

  /**
   * The fields with an equality beside its {@code $text}; empty if it is no text search. Ask before
   * {@link #branches}.
   */
  Optional<List<String>> textEqualities() {
    if (unserved.contains(Cause.SEARCH)) {
      return Optional.of(fields.keySet().stream().filter(it -> is(it, Kind.EQUALITY)).toList());
    }
    boolean isInOr = alternatives.stream().anyMatch(or -> !or.findValues("$text").isEmpty());
    return isInOr ? Optional.of(List.of()) : Optional.empty();
  }

  /** The field whose existence is the only condition. */
  Optional<String> onlyPresence() {
    return present.stream()
        .findFirst()
        .filter(_ -> fields.isEmpty() && present.size() == 1 && unserved.size() == 1);
  }

  /** The fields that the conditions treat as arrays. */
  Set<String> arrays() {
    return arrays;
  }

  /** The most specific kind of condition that an ordinary index can't narrow down. */
  Optional<Cause> obstacle() {
    Set<Cause> all = EnumSet.noneOf(Cause.class);
    all.addAll(unserved);
    all.addAll(rewrites);
    if (fields.containsValue(Kind.REGEX)) {
      all.add(Cause.REGEX);
    }
    return all.stream().findFirst();
  }

  /** Whether an index can test all the conditions without the documents. */
  boolean isCovered() {
    return unserved.isEmpty();
  }

  /** The need, with a field at its end whose distinct values the index then has in order. */
  static IndexNeed withLast(IndexNeed need, String field) {
    if (!isIndexable(field)
        || need.key().size() >= MAX_FIELDS
        || need.key().stream().anyMatch(it -> it.name().equals(field))) {
      return need;
    }
    List<String> range = new ArrayList<>(need.range());
    range.add(field);
    return new IndexNeed(need.equality(), need.sort(), range);
  }

  /**
   * The fields for an index.
   *
   * <p>mongod limits an index scan only if the first field has a condition. Without an equality, an
   * index can therefore serve the sort or the ranges, but not both. The index of a contained branch
   * omits the sort, or mongod would prefer to scan it alone, by the shared conditions.
   *
   * @param mayStopEarly whether a scan in the order of the sort is likely to reach its limit soon
   */
  IndexNeed need(List<KeyField> order, boolean mayStopEarly) {
    boolean isSortable =
        order.stream()
            .allMatch(it ->
                !isContained
                    && it.direction() != 0
                    && isIndexable(it.name())
                    && arrays.stream().noneMatch(array -> isWithin(it.name(), array)));
    List<KeyField> sort =
        order.stream().filter(it -> isSortable && fields.get(it.name()) != Kind.EQUALITY).toList();
    List<String> names =
        fields.keySet().stream()
            .filter(name -> sort.stream().noneMatch(it -> it.name().equals(name)))
            .sorted(Comparator.comparing(fields::get))
            .limit(Math.max(0, MAX_FIELDS - sort.size()))
            .toList();
    int equalities = (int) names.stream().filter(it -> is(it, Kind.IN_OR_MISSING)).count();
    if (equalities > 0
        || (names.isEmpty() && !isBounded())
        || sort.isEmpty()
        || is(sort.getFirst().name(), Kind.RANGE)) {
      return new IndexNeed(
          names.subList(0, equalities), sort, names.subList(equalities, names.size()));
    }
    return mayStopEarly && !has(Kind.INTERVAL)
        ? new IndexNeed(List.of(), sort, List.of())
        : need(List.of(), false);
  }
}

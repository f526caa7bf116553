package io.setkeeper.status.advise.query;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.advise.query.ExistingIndex.KeyField;
import io.setkeeper.status.advise.query.NoIndex.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * How a pipeline reads one collection: the stages that mongod can move into its query plan.
 *
 * @param branches one for each branch of an {@code $or}, or else a single one
 * @param isLimited whether it can stop early if an index gives the order
 * @param returnsMatches whether it returns one document for each that it needs
 * @param distinct the field for each of whose values one document is enough
 * @param rewrite what would let the stages after the filter use an index
 * @param isPlain whether its stages need every document that its first filter matches, or are a
 *     sort with a limit
 * @param isOpaque whether no index can serve any of its conditions
 * @param textEqualities the fields with an equality beside its {@code $text}, if it has one
 * @param geoIndexes the kind of geospatial index that each field needs
 */
record CollectionScan(
    String namespace,
    List<Conditions> branches,
    List<KeyField> sort,
    boolean isLimited,
    boolean returnsMatches,
    Optional<String> distinct,
    Optional<Cause> rewrite,
    boolean isPlain,
    boolean isOpaque,
    Optional<List<String>> textEqualities,
    Map<String, String> geoIndexes) {
  private static final Set<String> PLAIN =
      Set.of(
          "$match $sort $skip $limit $project $set $addFields $unset $unwind $group $count collation"
              .split(" ", -1));
  private static final Map<String, Cause> READ_ALL =
      Map.of("$facet", Cause.FACET, "$sample", Cause.SAMPLE);
  private static final Set<String> JOINS = Set.of("$lookup", "$graphLookup", "$unionWith");

  static CollectionScan of(String namespace, JsonNode pipeline) {
    Conditions conditions = new Conditions();
    List<KeyField> sort = List.of();
    boolean takesFilter = true;
    boolean takesSort = true;
    boolean isLimited = false;
    boolean returnsMatches = true;
    boolean isPlain = true;
    Optional<String> distinct = Optional.empty();
    Optional<Cause> rewrite = Optional.empty();
    for (JsonNode stage : pipeline) {
      String name = ShapeWriter.firstName(stage);
      JsonNode value = stage.path(name);
      isPlain &= PLAIN.contains(name);
      switch (name) {
        case "hint", "collation", "truncated" -> {}
        case "$match" -> {
          if (takesFilter) {
            conditions.add(value);
          } else if (rewrite.isEmpty()) {
            rewrite = Optional.of(Cause.LATE_FILTER);
          }
          isPlain &= takesFilter;
          returnsMatches &= takesFilter;
        }
        case "$sort" -> {
          List<KeyField> order = KeyField.of(value);
          takesSort &= order.stream().noneMatch(it -> conditions.changes(it.name()));
          sort = takesSort ? order : sort;
          if (!takesSort && takesFilter && rewrite.isEmpty()) {
            rewrite = Optional.of(Cause.LATE_SORT);
          }
          // Behind a sort in memory, a limit hides how many documents were needed.
          returnsMatches &= takesSort || isLimited;
          takesSort = false;
        }
        case "$skip", "$limit" -> {
          isLimited |= name.equals("$limit") && returnsMatches;
          takesFilter = false;
          takesSort = false;
        }
        case "distinct", "$group", "$count" -> {
          String by = ShapeWriter.text(name.equals("distinct") ? value : value.path("by"));
          String kind = name.equals("$count") ? ShapeWriter.COUNT : ShapeWriter.text(value);
          // Only a filter and a sort may come before a scan that skips from value to value.
          boolean isDirect = takesFilter && returnsMatches && !conditions.isChanged();
          if (isDirect && !by.isEmpty()) {
            distinct = Optional.of(by);
          } else if (isDirect && kind.equals(ShapeWriter.EXTREME)) {
            rewrite = Optional.of(Cause.EXTREME);
          } else if (isDirect && kind.equals(ShapeWriter.COUNT) && conditions.isEmpty()) {
            rewrite = Optional.of(Cause.COUNT_ALL);
          }
          isPlain &=
              by.isEmpty() && !kind.equals(ShapeWriter.SOME) && !kind.equals(ShapeWriter.EXTREME);
          takesFilter = false;
          takesSort = false;
          returnsMatches = false;
        }
        // mongod moves a sort before a join, unless it sorts by the join's result.
        case "$lookup", "$graphLookup" -> conditions.change(Json.text(value, "as"));
        default -> {
          if (takesFilter && rewrite.isEmpty()) {
            rewrite = Optional.ofNullable(READ_ALL.get(name));
          }
          boolean isReshaping = ShapeWriter.RESHAPING.contains(name);
          value.forEach(it -> conditions.change(ShapeWriter.text(it)));
          takesFilter &= isReshaping || name.equals("$unwind");
          takesSort = false;
          returnsMatches &= isReshaping;
        }
      }
    }
    if (distinct.isPresent() && conditions.isEmpty()) {
      // An index that begins with the field lets mongod read one key for each value.
      sort = sort.isEmpty() ? List.of(new KeyField(distinct.get(), 1)) : sort;
      isLimited = sort.getFirst().name().equals(distinct.get());
      rewrite = isLimited ? Optional.empty() : Optional.of(Cause.GROUP_ORDER);
    }
    boolean isOpaque = conditions.isOpaque();
    Optional<List<String>> textEqualities = conditions.textEqualities();
    return new CollectionScan(
        namespace,
        conditions.branches(),
        sort,
        isLimited,
        returnsMatches,
        distinct,
        rewrite,
        isPlain,
        isOpaque,
        textEqualities,
        conditions.geoIndexes());
  }

  /** The reads of other collections, also from within those. */
  static List<CollectionScan> joins(String namespace, JsonNode pipeline) {
    List<CollectionScan> joins = new ArrayList<>();
    for (JsonNode stage : pipeline) {
      String name = ShapeWriter.firstName(stage);
      if (JOINS.contains(name)) {
        String from =
            namespace.substring(0, namespace.indexOf('.') + 1) + Json.text(stage, name, "from");
        joins.add(of(from, stage.path(name).path("pipeline")));
        joins.addAll(joins(from, stage.path(name).path("pipeline")));
      }
    }
    return joins;
  }
}

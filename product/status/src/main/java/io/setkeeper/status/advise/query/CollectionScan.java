package io.setkeeper.status.advise.query;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.advise.query.ExistingIndex.KeyField;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * How a pipeline reads one collection: the stages that mongod can move into its query plan.
 *
 * @param branches one for each branch of an {@code $or}, or else a single one
 * @param isLimited whether it can stop early if an index gives the order
 * @param returnsMatches whether it returns one document for each that it needs
 */
record CollectionScan(
    String namespace,
    List<Conditions> branches,
    List<KeyField> sort,
    boolean isLimited,
    boolean returnsMatches) {
  private static final Set<String> JOINS = Set.of("$lookup", "$graphLookup", "$unionWith");

  static CollectionScan of(String namespace, JsonNode pipeline) {
    Conditions conditions = new Conditions();
    List<KeyField> sort = List.of();
    boolean takesFilter = true;
    boolean takesSort = true;
    boolean isLimited = false;
    boolean returnsMatches = true;
    for (JsonNode stage : pipeline) {
      String name = ShapeWriter.firstName(stage);
      JsonNode value = stage.path(name);
      switch (name) {
        case "hint", "collation", "truncated" -> {}
        case "$match" -> {
          if (takesFilter) {
            conditions.add(value);
          }
          returnsMatches &= takesFilter;
        }
        case "$sort" -> {
          sort = takesSort ? KeyField.of(value) : sort;
          // Behind a sort in memory, a limit hides how many documents were needed.
          returnsMatches &= takesSort || isLimited;
          takesSort = false;
        }
        case "$skip", "$limit" -> {
          isLimited |= name.equals("$limit") && returnsMatches;
          takesFilter = false;
          takesSort = false;
        }
        case "distinct" -> {
          // Without a filter, mongod reads one key for each value.
          isLimited = pipeline.valueStream().allMatch(it -> it.path("$match").isEmpty());
          sort = isLimited ? List.of(new KeyField(value.asString(), 1)) : sort;
          returnsMatches = isLimited;
        }
        case "$lookup", "$graphLookup" -> {
          conditions.change(Json.text(value, "as"));
          takesSort = false;
        }
        default -> {
          boolean isReshaping = ShapeWriter.RESHAPING.contains(name);
          value.forEach(it -> conditions.change(ShapeWriter.text(it)));
          takesFilter &= isReshaping || name.equals("$unwind");
          takesSort = false;
          returnsMatches &= isReshaping;
        }
      }
    }
    return new CollectionScan(namespace, conditions.branches(), sort, isLimited, returnsMatches);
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

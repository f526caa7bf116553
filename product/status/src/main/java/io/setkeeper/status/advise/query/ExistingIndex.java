package io.setkeeper.status.advise.query;

import io.setkeeper.manifests.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * An index of a collection. The filter of a partial index has values, so it is not kept.
 *
 * @param isPartial whether it omits documents: it is partial or sparse
 * @param hasDuty whether it does more than serve queries: it is unique, TTL, or that of {@code _id}
 * @param bytes its size on one member
 * @param since when all members had it at the latest: the newest {@code accesses.since} of {@code
 *     $indexStats}. It is empty while the index is being built
 */
public record ExistingIndex(
    String name,
    List<KeyField> key,
    IndexCollation collation,
    boolean isUnique,
    boolean isPartial,
    boolean isHidden,
    boolean hasDuty,
    long bytes,
    Optional<Instant> since) {

  /**
   * A field of an index or of a sort.
   *
   * @param direction 1 or -1; 0 for a hashed, text, geospatial or wildcard field
   */
  public record KeyField(String name, int direction) {
    static List<KeyField> of(JsonNode key) {
      return key.propertyStream()
          .map(
              it ->
                  new KeyField(
                      it.getKey(),
                      it.getValue().isString() || it.getKey().endsWith("$**")
                          ? 0
                          : it.getValue().asDouble(1) < 0 ? -1 : 1))
          .toList();
    }

    /** Whether a key starts with these fields, read forwards or backwards. */
    static boolean startsWith(List<KeyField> key, List<KeyField> prefix) {
      if (key.size() < prefix.size()) {
        return false;
      }
      List<KeyField> start = key.subList(0, prefix.size());
      return start.equals(prefix)
          || start.equals(prefix.stream().map(it -> new KeyField(it.name, -it.direction)).toList());
    }
  }

  /** Reads an entry of {@code listIndexes}, in relaxed Extended JSON. */
  public static ExistingIndex of(JsonNode spec, long bytes, Optional<Instant> since) {
    List<KeyField> key = KeyField.of(spec.path("key"));
    boolean isUnique = isSet(spec, "unique") || key.equals(List.of(new KeyField("_id", 1)));
    return new ExistingIndex(
        Json.text(spec, "name"),
        key,
        IndexCollation.of(spec.path("collation")),
        isUnique,
        isSet(spec, "sparse") || spec.has("partialFilterExpression"),
        isSet(spec, "hidden"),
        isUnique || isSet(spec, "prepareUnique") || spec.has("expireAfterSeconds"),
        bytes,
        since);
  }

  private static boolean isSet(JsonNode spec, String option) {
    return spec.path(option).isNumber()
        ? spec.path(option).asDouble() != 0
        : spec.path(option).asBoolean(false);
  }

  /** Whether all its fields are ascending or descending. */
  boolean isOrdered() {
    return key.stream().allMatch(it -> it.direction() != 0);
  }

  /** Whether a {@code planSummary} names it. */
  boolean isIn(String plan) {
    List<String> fields = key.stream().map(it -> it.name() + ": " + it.direction()).toList();
    return plan.replaceAll("(: -?1)\\.0", "$1")
        .replaceAll(": \"\\w+\"", ": 0")
        .contains("{ " + String.join(", ", fields) + " }");
  }
}

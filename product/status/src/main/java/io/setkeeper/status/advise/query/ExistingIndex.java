package io.setkeeper.status.advise.query;

import io.setkeeper.manifests.json.Json;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An index of a collection. The filter of a partial index has values, so it is not kept.
 *
 * @param kinds those of its fields that have no direction, such as {@code 2d} or {@code text}
 * @param arrays the paths in its key at which documents have had arrays; empty if unknown
 * @param isPartial whether it omits documents: it is partial or sparse
 * @param hasDuty whether it does more than serve queries: it is unique, TTL, or that of {@code _id}
 * @param bytes its size on one member
 * @param since when all members had it at the latest: the newest {@code accesses.since} of {@code
 *     $indexStats}. It is empty while the index is being built
 */
public record ExistingIndex(
    String name,
    List<KeyField> key,
    Type type,
    Map<String, String> kinds,
    Optional<List<String>> arrays,
    IndexCollation collation,
    boolean isUnique,
    boolean isPartial,
    boolean isHidden,
    boolean hasDuty,
    long bytes,
    Optional<Instant> since) {
  private static final String TEXT_KEY = "_fts";

  /** What an index can serve. */
  public enum Type {
    /** Equalities, ranges and sorts. */
    ORDERED,
    /** Only an equality on its hashed field. */
    HASHED,
    /** One of its fields in each query. It omits the documents that lack that field. */
    WILDCARD,
    /** Only {@code $text}, which fails without it. */
    TEXT,
    /** Only geospatial queries. {@code $near} and {@code $geoNear} fail without it. */
    GEO;

    static Type of(JsonNode key) {
      List<String> kinds =
          key.valueStream().map(ShapeWriter::text).filter(it -> !it.isEmpty()).toList();
      if (kinds.isEmpty()) {
        return key.propertyNames().stream().anyMatch(it -> it.endsWith("$**")) ? WILDCARD : ORDERED;
      }
      return kinds.contains("text") ? TEXT : kinds.contains("hashed") ? HASHED : GEO;
    }
  }

  /**
   * A field of an index or of a sort.
   *
   * @param direction 1 or -1; 0 for a hashed, text, geospatial or wildcard field
   */
  public record KeyField(String name, int direction) {
    static List<KeyField> of(JsonNode key) {
      return key.propertyStream()
          .map(it ->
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
  public static ExistingIndex of(
      JsonNode spec, long bytes, Optional<Instant> since, Optional<List<String>> arrays) {
    List<KeyField> key = KeyField.of(spec.path("key"));
    boolean isUnique = isSet(spec, "unique") || key.equals(List.of(new KeyField("_id", 1)));
    Map<String, String> kinds = new LinkedHashMap<>();
    // The key of a text index has _fts and _ftsx in the place of its text fields.
    spec.path("weights").propertyNames().forEach(it -> kinds.put(it, "text"));
    spec.path("key")
        .propertyStream()
        .filter(it -> it.getValue().isString() && !it.getKey().equals(TEXT_KEY))
        .forEach(it -> kinds.put(it.getKey(), it.getValue().asString()));
    return new ExistingIndex(
        Json.text(spec, "name"),
        key,
        Type.of(spec.path("key")),
        kinds,
        arrays,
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
    return type == Type.ORDERED;
  }

  /** The fields before the text fields of a text index. */
  List<String> textPrefix() {
    return key.stream().map(KeyField::name).takeWhile(it -> !it.equals(TEXT_KEY)).toList();
  }

  /** The key of a text index for {@code createIndex}, with more fields in its prefix. */
  String textKeyWith(List<String> prefix) {
    ObjectNode fields = Json.object();
    for (KeyField field : key) {
      if (field.name().equals(TEXT_KEY)) {
        prefix.forEach(it -> fields.put(it, 1));
        kinds.keySet().forEach(it -> fields.put(it, "\"text\""));
      } else if (!field.name().equals("_ftsx")) {
        fields.put(field.name(), field.direction());
      }
    }
    return QueryShape.literal(fields);
  }

  /** Whether a {@code planSummary} names it. A plan doesn't tell wildcard indexes apart. */
  public boolean isIn(String plan) {
    if (type == Type.WILDCARD) {
      return plan.contains("$_path");
    }
    List<String> fields = key.stream().map(it -> it.name() + ": " + it.direction()).toList();
    return plan.replaceAll("(: -?1)\\.0", "$1")
        .replaceAll(": \"\\w+\"", ": 0")
        .contains("{ " + String.join(", ", fields) + " }");
  }
}

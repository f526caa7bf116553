package io.setkeeper.rehearsal;

import com.mongodb.MongoNamespace;
import com.mongodb.client.MongoClient;
import com.mongodb.client.model.Aggregates;
import com.mongodb.client.model.Filters;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.bson.conversions.Bson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a scrub's script has changed in each collection, as the oplog tells. The server counts, so
 * no document leaves the copy.
 *
 * @param json the counts, and the last counted entry of each replica set. They are stored together,
 *     so a resumed command counts no entry twice.
 */
record ScriptChanges(ObjectNode json) {
  private static final String COLLECTIONS = "collections";
  private static final String DROPPED = "dropped";
  private static final String PARTIAL = "partial";
  private static final String REPORTED = "changes";
  private static final List<String> COUNTS = List.of("inserted", "updated", "deleted");
  private static final Map<String, String> OPERATIONS =
      Map.of("i", "inserted", "u", "updated", "d", "deleted");
  private static final int MOST_LINES = 20;

  /** MongoDB's own databases, and the temporary collection of {@code $out}. */
  private static final Pattern INTERNAL =
      Pattern.compile("(admin|config|local)\\..*|[^.]+\\.(system\\.buckets\\.)?tmp\\.agg_out\\..*");

  /** Transactions and batches have their writes in an array. A rename can drop its target. */
  private static final List<Bson> GROUPS =
      Stream.of(
              """
              {$project: {ts: 1, entry: {$cond: [
                {$and: [{$eq: ['$op', 'c']}, {$isArray: '$o.applyOps'}, {$not: '$fromMigrate'}]}, '$o.applyOps', ['$$ROOT']]}}}\
              """,
              "{$unwind: '$entry'}",
              """
              {$group: {count: {$sum: 1}, last: {$max: '$ts'}, _id: {
                op: {$cond: ['$entry.fromMigrate', 'n', '$entry.op']},
                ns: '$entry.ns',
                drop: {$cond: [{$eq: ['$entry.op', 'c']}, '$entry.o.drop', '$$REMOVE']},
                to: {$cond: [{$and: [{$eq: ['$entry.op', 'c']}, '$entry.o.dropTarget']}, '$entry.o.to', '$$REMOVE']}}}}\
              """)
          .<Bson>map(Document::parse)
          .toList();

  /** Adds the writes to a replica set since the last call. The first call only marks the start. */
  void count(String name, MongoClient set) {
    CopyOplog oplog = new CopyOplog(set);
    ObjectNode counted = Json.with(json, "counted");
    if (!counted.has(name)) {
      counted.put(name, oplog.newest().getValue());
      return;
    }
    BsonTimestamp start = new BsonTimestamp(counted.path(name).asLong());
    if (oplog.oldest().compareTo(start) > 0) {
      json.put(PARTIAL, true);
    }
    List<Bson> pipeline = new ArrayList<>(List.of(Aggregates.match(Filters.gt("ts", start))));
    pipeline.addAll(GROUPS);
    for (Document group : oplog.entries().aggregate(pipeline).into(new ArrayList<>())) {
      add(group.get("_id", Document.class), group.get("count", Number.class).longValue());
      long last = group.get("last", BsonTimestamp.class).getValue();
      counted.put(name, Math.max(last, counted.path(name).asLong()));
    }
  }

  private void add(Document kind, long count) {
    String op = kind.getString("op");
    String field = OPERATIONS.get(op);
    if (field != null) {
      ObjectNode counts = of(kind.getString("ns"));
      counts.put(field, counts.path(field).asLong(0) + count);
    } else if (op.equals("c") && kind.containsKey("drop")) {
      String database = new MongoNamespace(kind.getString("ns")).getDatabaseName();
      of(database + "." + kind.getString("drop")).put(DROPPED, true);
    } else if (op.equals("c") && kind.containsKey("to")) {
      of(kind.getString("to")).put(DROPPED, true);
    }
  }

  /** The counts of a collection. Those of an internal one are discarded. */
  private ObjectNode of(String namespace) {
    return INTERNAL.matcher(namespace).matches()
        ? Json.object()
        : Json.with(json, COLLECTIONS, namespace.replaceFirst("^([^.]+)\\.system\\.buckets", "$1"));
  }

  /** The number of inserted, updated and deleted documents. */
  long documents() {
    return json.path(COLLECTIONS)
        .valueStream()
        .flatMap(it -> COUNTS.stream().map(it::path))
        .mapToLong(it -> it.asLong(0))
        .sum();
  }

  /** Whether any of the restored data is gone. Inserts alone leave it all. */
  boolean removeData() {
    return json.path(COLLECTIONS)
        .valueStream()
        .anyMatch(it -> it.has("updated") || it.has("deleted") || it.has(DROPPED));
  }

  /** A step's report with the counts. */
  StepReport addTo(StepReport report) {
    ObjectNode copy = report.json().deepCopy();
    ArrayNode rows = copy.put("changesComplete", !Fields.flag(json, PARTIAL)).putArray(REPORTED);
    for (String name : json.path(COLLECTIONS).propertyNames().stream().sorted().toList()) {
      JsonNode counts = json.path(COLLECTIONS).path(name);
      ObjectNode row = rows.addObject().put("collection", name);
      COUNTS.forEach(it -> row.put(it, counts.path(it).asLong(0)));
      row.put(DROPPED, counts.has(DROPPED));
    }
    return new StepReport(copy);
  }

  /** The lines for the counts in a step's report, if it has any. */
  static List<String> lines(StepReport report) {
    List<ObjectNode> rows = Fields.objects(report.json(), REPORTED);
    List<String> lines =
        new ArrayList<>(rows.stream().limit(MOST_LINES).map(ScriptChanges::line).toList());
    if (rows.size() > MOST_LINES) {
      lines.add("… and %,d more, which -o json lists".formatted(rows.size() - MOST_LINES));
    }
    if (!rows.isEmpty() && !Fields.flag(report.json(), "changesComplete")) {
      lines.add("Further changes had left the oplog before they were counted");
    }
    return lines;
  }

  private static String line(JsonNode row) {
    Stream<String> counts =
        COUNTS.stream()
            .filter(it -> row.path(it).asLong() > 0)
            .map(it -> "%,d %s".formatted(row.path(it).asLong(), it));
    return Stream.concat(counts, Stream.of(DROPPED).filter(it -> Fields.flag(row, it)))
        .collect(Collectors.joining(", ", Json.text(row, "collection") + ": ", ""));
  }
}

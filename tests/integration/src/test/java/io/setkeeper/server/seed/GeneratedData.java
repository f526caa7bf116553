package io.setkeeper.server.seed;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoDatabase;
import io.setkeeper.testkit.Any;
import java.util.List;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.bson.BsonString;

/** Random names, collections and exports. JSON is written with single quotes here. */
final class GeneratedData {
  private static final List<String> NAME_PARTS =
      List.of(
          "a",
          "B",
          " ",
          "+",
          "%",
          "%2F",
          "/",
          "\\",
          "ü",
          "茶",
          ".bson",
          ".metadata",
          ".json",
          ".gz",
          "*",
          ":",
          "\"",
          "~");

  private static final List<String> VALUES =
      """
      0
      -0
      2147483648
      -9223372036854775808
      9223372036854775808
      1.0
      -0.0
      1e3
      0.1234567890123456789
      true
      null
      ''
      'Grüntee \\ud83c\\udf75 \\u0000 \\n \\/'
      '2024-01-02T03:04:05Z'
      {'$numberInt': '7'}
      {'$numberLong': '7'}
      {'$numberDouble': 'NaN'}
      {'$numberDouble': '-Infinity'}
      {'$numberDecimal': '1.50'}
      {'$oid': '65a000000000000000000001'}
      {'$date': '2024-01-02T03:04:05Z'}
      {'$date': '1960-01-02T03:04:05.678+05:30'}
      {'$date': '2024-01-02T03:04:05.678-0100'}
      {'$date': '2024-01-02T03:04:05.678999Z'}
      {'$date': {'$numberLong': '-99999999999999'}}
      {'$date': 1700000000000}
      {'$binary': {'base64': 'AQID', 'subType': '80'}}
      {'$binary': {'subType': '2', 'base64': 'AQID'}}
      {'$binary': 'AQID', '$type': '00'}
      {'$uuid': '3b241101-e2bb-4255-8caf-4136c566a962'}
      {'$regularExpression': {'pattern': '^a/', 'options': 'mi'}}
      {'$regex': '^a', '$options': 'i'}
      {'$type': 'string'}
      {'$timestamp': {'t': 4000000000, 'i': 1}}
      {'$timestamp': {'t': 0, 'i': 0}}
      {'$code': 'f()'}
      {'$code': 'f()', '$scope': {'a': 1}}
      {'$symbol': 'a'}
      {'$ref': 'a', '$id': {'$oid': '65a000000000000000000001'}}
      {'$dbPointer': {'$ref': 'a.b', '$id': {'$oid': '65a000000000000000000001'}}}
      {'$minKey': 1}
      {'$maxKey': 1}
      {'$undefined': true}
      """
          .lines()
          .toList();

  private static final List<String> CELLS =
      List.of(
          "",
          "007",
          "+1",
          "-2147483649",
          "99999999999999999999",
          "1.",
          ".5",
          "1E3",
          "1e999",
          "1f",
          "0x10",
          "NaN",
          "-inf",
          "true",
          "null",
          " 1 ",
          "a b ",
          "Grüntee",
          "2024-01-02",
          "\"1\"",
          "\"1,5\"",
          "\" a \"\"b\"\" \"",
          "[1]");

  private static final List<String> OPTIONS =
      List.of(
          "",
          "capped: true, size: 100000, max: 50",
          "collation: {locale: 'de', strength: 2}",
          "validator: {z: {$type: 'string', $regex: '^a'}}, validationLevel: 'moderate'",
          "validator: {z: {$options: 'i', $regex: '^a'}, y: {$gt: NumberLong(1)}}",
          "validator: {$jsonSchema: {required: ['z']}}, validationAction: 'warn'",
          "clusteredIndex: {key: {_id: 1}, unique: true, name: 'sorted'}, expireAfterSeconds: 9",
          "storageEngine: {wiredTiger: {configString: 'block_compressor=zlib'}}",
          "changeStreamPreAndPostImages: {enabled: true}");

  private static final List<String> INDEXES =
      List.of(
          "key: {p: 1, q: -1}",
          "key: {q: -1, p: 1}",
          "key: {r: 1.0}, unique: true, sparse: true",
          "key: {s: NumberLong(-1)}, hidden: true",
          "key: {_id: 'hashed'}",
          "key: {t: 1}, expireAfterSeconds: 60",
          "key: {u: 1}, partialFilterExpression: {u: {$type: 'string'}, t: {$gt: new Date(5)}}",
          "key: {u: 1}, collation: {locale: 'fr', numericOrdering: true}",
          "key: {w: 'text', x: 'text'}, weights: {w: 3}, collation: {locale: 'simple'}",
          "key: {g: '2dsphere'}",
          "key: {h: '2d'}, bits: 20, min: -9, max: 9, collation: {locale: 'simple'}",
          "key: {'$**': 1}, wildcardProjection: {p: 1}");

  private GeneratedData() {}

  /** Creates a collection with documents and indexes, and sometimes a view or a time series. */
  static void collection(Any any, MongoDatabase database, int number) {
    String brief = number + String.join("", any.list(0, 4, it -> it.oneOf(NAME_PARTS)));
    // mongodump shortens the file's name for a long one.
    String name = brief + (number % 2 == 0 ? "茶".repeat(30) : "");
    run(database, "create", name, any.oneOf(OPTIONS));
    run(
        database,
        "insert",
        name,
        "bypassDocumentValidation: true, bypassEmptyTsReplacement: true, documents: "
            + documents(any)
                .toString()
                .replace("-0100", "Z")
                .replace(" 9223372036854775808", " 1e19"));
    List<String> indexes =
        any.list(1, 3, it -> it.oneOf(INDEXES)).stream()
            .distinct()
            .map(it -> "{name: 'ü %d', %s}".formatted(INDEXES.indexOf(it), it))
            .toList();
    run(database, "createIndexes", name, "indexes: " + indexes);
    if (any.flag()) {
      database.createView(
          "view" + name,
          name,
          List.of(
              new BsonDocument(
                  "$match",
                  new BsonDocument(
                      "z",
                      new BsonDocument("$regex", new BsonString("^a"))
                          .append("$options", new BsonString("i"))))));
    } else if (any.flag()) {
      String buckets =
          any.oneOf(
              List.of(
                  "granularity: 'hours'", "bucketMaxSpanSeconds: 90, bucketRoundingSeconds: 90"));
      run(
          database,
          "create",
          "series" + brief,
          "timeseries: {timeField: 't', metaField: 'm', %s}".formatted(buckets));
      run(database, "insert", "series" + brief, "documents: [{t: new Date(5), m: 1, a: 2}]");
    }
  }

  private static void run(MongoDatabase database, String name, String collection, String fields) {
    BsonDocument command = new BsonDocument(name, new BsonString(collection));
    command.putAll(BsonDocument.parse("{" + fields + "}"));
    assertThat(database.runCommand(command)).doesNotContainKey("writeErrors");
  }

  /** Documents in JSON. The first has every type, and the others nest them. */
  static List<String> documents(Any any) {
    return IntStream.range(0, 5)
        .mapToObj(id ->
            "{'_id': %d, %s}"
                .formatted(id, fields(id == 0 ? VALUES : any.list(1, 4, it -> value(it, 2)))))
        .map(it -> it.replace('\'', '"'))
        .toList();
  }

  private static String fields(List<String> values) {
    return IntStream.range(0, values.size())
        .mapToObj(
            i -> "'%s%d': %s".formatted(List.of("f", "é ", "a.").get(i % 3), i, values.get(i)))
        .collect(joining(", "));
  }

  private static String value(Any any, int depth) {
    if (depth == 0 || any.flag()) {
      return any.oneOf(VALUES);
    }
    List<String> values = any.list(0, 3, it -> value(it, depth - 1));
    return any.flag() ? "[ " + String.join(", ", values) + "]" : "{" + fields(values) + "}";
  }

  /** A header, and a row for each kind of value. */
  static String table(Any any, String separator) {
    String end = any.oneOf(List.of("\n", "\r\n"));
    StringBuilder text =
        new StringBuilder(String.join(separator, "_id", "a.b", "first name", "a.c.0")).append(end);
    for (int id = 0; id < CELLS.size(); id++) {
      text.append(id).append(separator).append(CELLS.get(id));
      any.list(0, 2, it -> it.oneOf(CELLS)).forEach(it -> text.append(separator).append(it));
      text.append(end);
    }
    return separator.equals(",") ? text + "-1,\"two" + end + "lines\"" : text.toString();
  }
}

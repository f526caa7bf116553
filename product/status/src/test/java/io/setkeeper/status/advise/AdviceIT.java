package io.setkeeper.status.advise;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.advise.query.SlowLog;
import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Property;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The advice for queries on a real mongod, and what following it does. */
@Tag("long")
@Needs(Need.MONGOD)
@Timeout(900)
class AdviceIT {
  private static final String DOCUMENT =
      "{a: <200>, b: <3>, name: 'n<900>', tags: [<300>, <300>], labels: [<50>], at: [<90>, <80>],"
          + " note: 'w<500> text', <2%rare: 1|usual: 1>}";

  /** Each has arrays in two fields that no document had together. */
  private static final String INSERT =
      "{insert: 'c', documents: [{new: 1, a: 1, b: 1, name: 'n', tags: [1, 2], labels: [3, 4],"
          + " readers: ['*'], _acl: ['*']}, {new: 1, tags: [{'0': 1}], place: 'none', language: 'xx'}]}";

  private static final List<String> INDEXES =
      List.of(
          "{key: {a: 1}}",
          "{key: {a: 1, b: 1}}",
          "{key: {b: 1}}",
          "{key: {b: 1, tags: 1}}",
          "{key: {name: 1}}",
          "{key: {name: 1, b: -1}, sparse: true}",
          "{key: {a: 1, name: 1}, partialFilterExpression: {b: 2}}",
          "{key: {a: 'hashed'}}",
          "{key: {'$**': 1}, wildcardProjection: {name: 1, rare: 1}}",
          "{key: {note: 'text'}, language_override: 'tongue'}",
          "{key: {a: 1, at: '2dsphere'}}",
          "{key: {at: '2d'}}");

  private static final List<String> CONDITIONS =
      List.of(
          "a: 7",
          "a: {$gt: 190}",
          "a: {$mod: [100, 1]}",
          "b: 1",
          "b: {$ne: 1}",
          "b: {$gte: 0}",
          "name: 'n5'",
          "name: /^N5$/i",
          "name: /55/",
          "name: {$not: {$gt: 'n100'}}",
          "tags: 5",
          "tags: {$size: 3}",
          "'tags.0': 5",
          "labels: {$all: [4]}",
          "readers: {$nin: ['x']}",
          "_acl: {$in: [null, '*']}",
          "rare: {$exists: true}",
          "rare: {$type: 'number'}",
          "usual: {$exists: false}",
          "place: {$geoWithin: {$centerSphere: [[1, 1], 0.1]}}",
          "$expr: {$lt: ['$a', '$b']}",
          "$expr: {$in: ['$a', [1, 2]]}",
          "$expr: {$or: [{$eq: ['$a', 1]}, {$eq: ['$a', 2]}]}",
          "$nor: [{a: {$gt: 1}}]",
          "$or: [{a: 1}, {tags: {$size: 3}}]",
          "$or: [{a: 1}, {labels: 2, tags: 3}]");

  private static final List<String> QUERIES =
      List.of(
          "find: 'c', filter: FILTER, batchSize: 5000",
          "find: 'c', filter: FILTER, limit: 1",
          "find: 'c', filter: FILTER, sort: {name: 1}, limit: 3",
          "find: 'c', filter: FILTER, sort: {_id: -1}, skip: 1200, limit: 3",
          "find: 'c', filter: {name: 'N5'}, collation: {locale: 'en', strength: 2}",
          "count: 'c', query: FILTER",
          "distinct: 'c', key: 'b', query: FILTER",
          "aggregate: 'c', cursor: {}, pipeline: [{$match: FILTER}, {$count: 'n'}]",
          "aggregate: 'c', cursor: {}, pipeline: [{$match: FILTER}, {$group: {_id: '$b', n: {$sum: '$a'}}}]",
          "aggregate: 'c', cursor: {}, pipeline: [{$match: FILTER}, {$sort: {b: 1, a: -1}}, {$group: {_id: '$b', n: {$first: '$name'}}}]",
          "aggregate: 'c', cursor: {}, pipeline: [{$match: FILTER}, {$group: {_id: '$b', n: {$top: {sortBy: {a: 1}, output: '$a'}}}}]",
          "aggregate: 'c', cursor: {}, pipeline: [{$set: {x: '$a'}}, {$match: {x: 7}}]");

  private static final List<String> FIELDS =
      List.of("a", "b", "name", "tags", "labels", "rare", "usual");

  /** The indexes for its branches omit the sort, so they examine more than the report's index. */
  private static final String SORTED_OR = "a reservation in a named queue";

  private static AdvisedMongod mongod;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    mongod = new AdvisedMongod(directory);
  }

  @AfterAll
  static void stop() {
    mongod.close();
  }

  @Test
  void scansThatAreTooFastForTheLogAreFoundByTheCounters() {
    mongod.fill("c", 5000, "{card: <1250>}");

    assertThat(mongod.adviseByCounters("{find: 'c', filter: {card: 7}}").findings())
        .anyMatch(it -> it.diagnostic().code() == AdviceCode.SCANS_UNLOGGED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          {distinct: 'c', key: 'product', query: {state: 'ok'}}
          {distinct: 'c', key: 'product'}
          {aggregate: 'c', cursor: {}, pipeline: [{$sort: {product: 1, at: -1}}, {$group: {_id: '$product', at: {$first: '$at'}}}]}
          {aggregate: 'c', cursor: {}, pipeline: [{$match: {state: 'ok'}}, {$sort: {product: 1, at: 1}}, {$group: {_id: '$product', at: {$last: '$at'}}}]}
          {aggregate: 'c', cursor: {}, pipeline: [{$match: {state: 'ok'}}, {$group: {_id: '$product'}}]}
          {aggregate: 'c', cursor: {}, pipeline: [{$lookup: {from: 'c', localField: '_id', foreignField: '_id', as: 'j'}}, {$sort: {at: -1}}, {$limit: 5}]}
          {find: 'c', filter: {flag: {$exists: true}}}
          """)
  void theSuggestedIndexCutsTheWorkToATenth(String command) {
    mongod.fill("c", 4000, "{product: <40>, state: '<90%ok|bad>', at: <n>, <1%flag|other>: 1}");
    mongod.index(List.of("{key: {state: 1}}"));
    long before = mongod.examined(command);

    findings(mongod.run(command)).forEach(mongod::follow);

    assertThat(mongod.examined(command) * 10).isLessThanOrEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          {$match: {}}, {$group: {_id: 1, n: {$sum: 1}}} ; estimatedDocumentCount()
          {$match: {$expr: {$and: [{$in: ['$n', [{$literal: 1}]]}, {$ne: ['$n', '$$REMOVE']}]}}} ; a plain {field: {$in
          {$match: {name: /^ann$/i}} ; strength: 2
          {$set: {m: {$abs: '$n'}}}, {$sort: {m: 1}}, {$limit: 5} ; Put $sort and $limit before
          {$facet: {page: [{$sort: {n: 1}}, {$limit: 5}]}} ; before the $facet
          {$match: {$or: [{name: /x/i}, {$expr: {$gt: ['$n', '$name']}}]}} ; No new index helps
          """)
  void aWellKnownRewriteIsNamed(String stages, String words) {
    mongod.fill("c", 2000, "{n: <n>, name: 'n<n>'}");

    assertThat(
            findings(mongod.run("{aggregate: 'c', cursor: {}, pipeline: [%s]}".formatted(stages))))
        .singleElement()
        .satisfies(it -> assertThat(it.diagnostic().remedy()).contains(words));
  }

  @Test
  void theTextIndexWithTheNamedPrefixCutsTheWorkToATenth() {
    mongod.fill("c", 4000, "{folder: <100>, body: 'w<2>'}");
    mongod.index(List.of("{key: {body: 'text'}}"));
    String command = "{find: 'c', filter: {folder: 5, $text: {$search: 'w1'}}}";
    String everywhere = "{find: 'c', filter: {$text: {$search: 'none'}}}";
    long before = mongod.examined(command);
    assertThat(mismatch(mongod.run(command, everywhere))).contains("Other text searches");

    String remedy = mismatch(mongod.run(command));

    mongod.shop().getCollection("c").dropIndexes();
    createIndexIn(remedy);
    assertThat(mongod.examined(command) * 10).isLessThanOrEqualTo(before);
    mongod.runFailing(everywhere);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          2dsphere ; $geoWithin: {$box: [[1, 1], [3, 3]]}
          2dsphere ; $geoWithin: {$polygon: [[1, 1], [3, 1], [3, 3]]}
          2dsphere ; $geoWithin: {$center: [[5, 5], 2]}
          2dsphere ; $near: [5, 5], $maxDistance: 2
          2d ; $geoWithin: {$geometry: {type: 'Polygon', coordinates: [[[1, 1], [3, 1], [3, 3], [1, 1]]]}}
          2d ; $geoIntersects: {$geometry: {type: 'Point', coordinates: [5, 5]}}
          2d ; $near: {$geometry: {type: 'Point', coordinates: [5, 5]}, $maxDistance: 200000}
          2d ; $nearSphere: {$geometry: {type: 'Point', coordinates: [5, 5]}, $maxDistance: 200000}
          """)
  void theNamedGeospatialIndexServesTheSearch(String kind, String condition) {
    mongod.fill("c", 4000, "{at: [<90>, <80>]}");
    mongod.index(List.of("{key: {at: '%s'}}".formatted(kind)));
    String command = "{find: 'c', filter: {at: {%s}}}".formatted(condition);
    SlowLog log = condition.startsWith("$near") ? mongod.runFailing(command) : mongod.run(command);

    createIndexIn(mismatch(log));

    assertThat(mongod.examined(command)).isLessThan(400);
  }

  /** The remedy of the only finding, which must be a mismatch. */
  private static String mismatch(SlowLog log) {
    List<Advice.Finding> findings = findings(log);
    assertThat(findings)
        .singleElement()
        .returns(AdviceCode.INDEX_MISMATCH, it -> it.diagnostic().code());
    return findings.getFirst().diagnostic().remedy();
  }

  private static void createIndexIn(String remedy) {
    String key = remedy.substring(remedy.indexOf('{'), remedy.indexOf('}') + 1);
    mongod.index(List.of("{key: %s}".formatted(key)));
  }

  @Test
  void noCommandHidesAnIndexThatTheLogShowsInAHint() {
    mongod.fill("c", 2000, "{customer: <n>, due: <30>}");
    mongod.index(List.of("{key: {customer: 1}, name: 'short'}", "{key: {customer: 1, due: 1}}"));

    Advice advice =
        mongod.advise(mongod.run("{count: 'c', query: {customer: {$gt: 5}}, hint: 'short'}"));

    assertThat(advice.findings())
        .allMatch(it -> it.commands().isEmpty())
        .anyMatch(it -> it.diagnostic().remedy().contains("Remove that hint first"));
  }

  @Test
  void aMultikeyIndexDoesNotMakeItsPrefixRedundant() {
    mongod.fill("c", 10, "{a: 1, b: [{c: 1}, {c: 2}]}");
    mongod.index(List.of("{key: {a: 1}}", "{key: {a: 1, 'b.c': 1}}"));

    assertThat(mongod.advise(SlowLog.EMPTY).findings())
        .noneMatch(it -> it.diagnostic().code() == AdviceCode.INDEX_REDUNDANT);
  }

  @Test
  void anAccessListThatNoDocumentHasYetCanStillBeWritten() {
    mongod.fill("c", 2000, "{artists: [<300>, <300>], released: <n>}");
    String command =
        "{find: 'c', filter: {artists: 5, readers: {$in: [null, '*']}}, sort: {released: -1}, limit: 100}";

    findings(mongod.run(command)).forEach(mongod::follow);

    assertThat(mongod.examined(command)).isLessThan(100);
    mongod.run("{insert: 'c', documents: [{artists: [1, 2], readers: ['*'], released: 0}]}");
  }

  @Test
  void noCommandMakesAQueryOrAnInsertFailAndNoIndexRefutesThatNoneHelps() {
    mongod.fill("c", 1500, DOCUMENT);

    Property.sample(Integer.getInteger("queries", 150), AdviceIT::check)
        .requireMoreThan(5, "created", "hidden", "no index helps", "not known");
  }

  private static void check(Any any) {
    mongod.shop().getCollection("c").dropIndexes();
    mongod.shop().getCollection("c").deleteMany(new Document("new", 1));
    List<String> indexes = any.list(0, 4, it -> it.oneOf(INDEXES)).stream().distinct().toList();
    mongod.index(indexes);
    List<String> conditions = any.list(0, 3, it -> "{" + it.oneOf(CONDITIONS) + "}");
    String filter =
        conditions.size() < 2
            ? conditions.stream().findFirst().orElse("{}")
            : "{$and: %s}".formatted(conditions);
    String query = any.oneOf(QUERIES).replace("FILTER", filter);
    String command = "{" + query + "}";
    List<String> others = new ArrayList<>(List.of(command, INSERT));
    for (String index : indexes) {
      String key = Document.parse(index).get("key", Document.class).toJson();
      if (index.contains("text")) {
        others.add("{find: 'c', filter: {$text: {$search: 'w1'}}}");
      } else if (index.contains("'2d'")) {
        others.add("{find: 'c', filter: {at: {$near: [1, 1]}}, limit: 1}");
      } else if (index.contains("2dsphere")) {
        others.add(
            "{find: 'c', filter: {a: 1, at: {$near: {$geometry: {type: 'Point', coordinates: [1, 1]}}}}, limit: 1}");
      } else if (!index.contains("**") && any.flag()) {
        // It has run, but too fast for the log.
        others.add("{find: 'c', filter: {a: 1, b: 2}, limit: 1, hint: %s}".formatted(key));
        mongod.run(others.getLast());
      }
    }
    long before = mongod.examined(command);

    List<Advice.Finding> findings = mongod.advise(mongod.run(command)).findings();

    findings.forEach(mongod::follow);
    mongod.run(others.toArray(String[]::new));
    for (Advice.Finding finding : findings) {
      if (finding.diagnostic().remedy().contains("No new index helps")) {
        any.count("no index helps");
        assertThat(leastExamined(query) * 3)
            .as("%s with %s: %s", command, indexes, finding)
            .isGreaterThan(before);
      } else if (finding.diagnostic().code() == AdviceCode.INDEX_UNKNOWN) {
        any.count("not known");
      } else if (!finding.commands().isEmpty()) {
        any.count(finding.index().isPresent() ? "created" : "hidden");
      }
    }
  }

  /** Tries a sparse index on each field of a query, and an index on each field and each pair. */
  private static long leastExamined(String query) {
    List<String> fields =
        FIELDS.stream().filter(it -> query.matches(".*[ {$']" + it + "\\b.*")).toList();
    List<String> keys = new ArrayList<>();
    for (String one : fields) {
      keys.add("{%s: 1}".formatted(one));
      fields.stream()
          .filter(other -> !other.equals(one) && !(one.endsWith("s") && other.endsWith("s")))
          .forEach(other -> keys.add("{%s: 1, %s: -1}".formatted(one, other)));
    }
    mongod.shop().getCollection("c").dropIndexes();
    mongod.index(
        Stream.concat(
                keys.stream().map("{key: %s}"::formatted),
                fields.stream().map("{key: {%s: -1}, sparse: true}"::formatted))
            .toList());
    return Stream.concat(Stream.of(""), keys.stream().map(it -> ", hint: " + it))
        .mapToLong(hint -> mongod.examined("{" + query + hint + "}"))
        .min()
        .orElseThrow();
  }

  static Stream<Named<JsonNode>> reports() throws IOException {
    try (InputStream in =
        requireNonNull(AdviceIT.class.getResourceAsStream("query/reported-queries.yaml"))) {
      return new YAMLMapper()
          .readTree(in)
          .valueStream()
          .map(it -> Named.of(Json.text(it, "name"), it));
    }
  }

  @ParameterizedTest
  @MethodSource("reports")
  void aReportedQueryGetsTheFixThatItsReportSettledOn(JsonNode report) {
    String command = Json.text(report, "command");
    load(report);
    long before = mongod.examined(command);

    List<Advice.Finding> findings = findings(mongod.run(command));

    findings.forEach(mongod::follow);
    long after = mongod.examined(command);
    String said = findings.stream().map(it -> it.diagnostic().remedy()).toList().toString();
    if (findings.stream().anyMatch(it -> it.index().isPresent())) {
      assertThat(after * 2).as(said).isLessThan(before);
    }
    if (report.path("fix").has("words")) {
      assertThat(said).containsPattern(Json.text(report, "fix", "words"));
    } else if (Json.text(report, "name").startsWith(SORTED_OR)) {
      assertThat(after * 10).as(said).isLessThan(before);
    } else {
      load(report);
      mongod.index(List.of(Json.text(report, "fix", "index")));
      assertThat(after).as(said).isLessThanOrEqualTo(2 * mongod.examined(command) + 20);
    }
  }

  private static void load(JsonNode report) {
    mongod.fill("c", 6000, Json.text(report, "document"));
    if (report.has("joined")) {
      mongod.fill("d", 6000, Json.text(report, "joined"));
    }
    mongod.index(report.path("indexes").valueStream().map(JsonNode::asString).toList());
  }

  /** The findings about the queries of a log, without those about waste. */
  private static List<Advice.Finding> findings(SlowLog log) {
    return mongod.advise(log).findings().stream()
        .filter(it -> it.diagnostic().code() != AdviceCode.INDEX_UNUSED)
        .filter(it -> it.diagnostic().code() != AdviceCode.INDEX_REDUNDANT)
        .toList();
  }
}

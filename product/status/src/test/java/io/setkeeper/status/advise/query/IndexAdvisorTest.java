package io.setkeeper.status.advise.query;

import static io.setkeeper.status.advise.query.LogLines.SCAN;
import static io.setkeeper.status.advise.query.LogLines.collection;
import static io.setkeeper.status.advise.query.LogLines.find;
import static io.setkeeper.status.advise.query.LogLines.json;
import static io.setkeeper.status.advise.query.LogLines.line;
import static io.setkeeper.status.advise.query.LogLines.read;
import static io.setkeeper.status.advise.query.LogLines.recorded;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IndexAdvisorTest {
  private static final String DUE = "{'name':'due_1','key':{'due':1}}";
  private static final String TEXT = "'_fts':'text','_ftsx':1";
  private static final String BY_DUE =
      "'planSummary':'IXSCAN { due: 1 }','keysExamined':5000,'docsExamined':5000,'nreturned':0";
  private static final String PAID =
      "{'find':'orders','filter':{'paid':40},'sort':{'due':-1},'limit':5}";

  private static IndexAdvisor.Result result(String log, CollectionFacts... collections) {
    return IndexAdvisor.advise(read(log).shapes(), List.of(collections));
  }

  private static IndexSuggestion suggestion(String log, CollectionFacts collection) {
    return result(log, collection).suggestions().getFirst();
  }

  /** The suggested keys, each with a question mark if it is qualified, and the causes. */
  private static String advice(String log, CollectionFacts... collections) {
    IndexAdvisor.Result result = result(log, collections);
    return Stream.concat(
            result.suggestions().stream()
                .map(it ->
                    it.namespace().replaceAll("shop\\.(orders)?", "")
                        + it.keyText()
                        + (it.notes().toString().contains("only if few") ? "?" : "")),
            result.withoutIndex().stream().map(it -> it.cause().name()))
        .collect(Collectors.joining(" "));
  }

  @Test
  void aDeeplyNestedOrGetsAnIndexForTheConditionBesideIt() {
    String filter = "{'a':1,'$or':[".repeat(60) + "{'a':1}" + "]}".repeat(60);

    assertThat(advice(find(filter), collection("orders"))).isEqualTo("{a: 1}?");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          find | {name: 1, due: -1}
          getMore | {customer: 1}
          aggregate | {customer: 1, n: -1}?
          count | {customer: 1}?
          distinct | {customer: 1, status: 1}?
          findAndModify | {customer: 1, n: 1}
          update | {customer: 1}
          delete | {n: 1}
          truncated | {customer: 1}
          view | {customer: 1, status: 1}
          lookup | customers{number: 1}
          lookupUnwind | customers{number: 1}
          lookupPipeline | customers{number: 1}
          or | {customer: 1} {n: 1}
          hint | HINT
          where | COMPUTED
          insert | ''
          """)
  void whatARealMongodLoggedGetsItsAdvice(String step, String expected) {
    CollectionFacts many = collection("customers");
    CollectionFacts customers =
        new CollectionFacts(
            many.namespace(), many.type(), 2000, 0, many.collation(), List.of(), many.indexes());

    for (String version : List.of("7.0", "8.0")) {
      assertThat(advice(recorded(version, step), collection("orders", DUE), customers))
          .as(version)
          .isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          {'r':{'$gt':1},'e':1},'sort':{'s':-1} ; {e: 1, s: -1, r: 1}
          {'r':{'$gt':1},'e':1},'sort':{'e':1,'r':-1} ; {e: 1, r: -1}
          {'r':{'$gt':1}},'sort':{'s':-1} ; {r: 1}
          {'r':{'$gt':1}},'sort':{'s':-1},'limit':5 ; {s: -1}
          {'r':{'$gt':1}},'sort':{'s':-1},'limit':6 ; {r: 1}
          {'r':{'$gt':1,'$lt':2}},'sort':{'s':-1},'limit':5 ; {r: 1}
          {'a':{'$in':[1,2]},'z':1},'sort':{'s':1} ; {z: 1, a: 1, s: 1}
          {'$and':[{'a':{'$lt':1}},{'b':{'$eq':1}}]} ; {b: 1, a: 1}
          {'t':1,'$or':[{'a':1},{'b':{'$gt':1}}]} ; {a: 1, t: 1} {t: 1, b: 1}
          {'$or':[{'a':1},{'$or':[{'b':1},{'c':1}]}]} ; {b: 1} {c: 1} {a: 1}
          {'t':1,'$or':[{'a':1},{'b':{'$gt':1}}]},'sort':{'s':1} ; {a: 1, t: 1} {t: 1, b: 1}
          {'$or':[{'a':1},{'b':{'$gt':1}}]},'sort':{'s':1},'limit':5 ; {a: 1, s: 1} {b: 1}
          {'$or':[{'_id':1},{'b':1}]} ; {b: 1}
          {'$or':[{'a':1},{'b':{'$regex':'x'}}]} ; REGEX
          {'t':1,'$or':[{'a':1},{'b':{'$size':1}}]} ; {t: 1}?
          {'i':{'$elemMatch':{'q':{'$gt':1},'sku':1}}} ; {i.sku: 1, i.q: 1}
          {'i':{'$elemMatch':{'$gt':1}},'tags':{'$all':[1]}} ; {tags: 1}?
          {'tags':{'$all':[1,2]}},'sort':{'tags':1} ; {tags: 1}
          {'a':{'$regex':'^abc'}} ; {a: 1}
          {'a':{'$regex':'^abc','$options':'i'}} ; PREFIX_IGNORES_CASE
          {'a':{'$regex':'^abc$','$options':'i'}} ; IGNORES_CASE
          {'a':{'$regex':'abc','$options':'i'}} ; REGEX
          {'a':{'$regex':'^.*abc'}} ; REGEX
          {'a':{'$regex':'^a|b'}} ; REGEX
          {'a':{'$regex':'abc'},'b':1} ; {b: 1, a: 1}
          {'a':{'$ne':1}} ; {a: 1}
          {'a':{'$nin':[1]},'b':1} ; {b: 1, a: 1}
          {'a':{'$exists':false}} ; {a: 1}
          {'a':{'$exists':true}} ; {a: 1}
          {'a':{'$not':{'$gt':1}}} ; UNSELECTIVE
          {'tags':1,'readers':2,'status':3} ; {readers: 1, status: 1}?
          {'artist':[1],'_rperm':{'$in':[null,'*']}},'sort':{'views':1} ; {artist: 1, views: 1}?
          {'items.sku':1,'items.size':2} ; {items.size: 1, items.sku: 1}
          {'a.0':1} ; UNKNOWN
          {'seen.ann@example.org':1} ; DATA_KEY
          {'seen.ann@example.org':1,'a':1} ; {a: 1}?
          {'$expr':{'$in':['$a',[1,2]]}} ; EXPR_IN
          {'$expr':{'$or':[{'$eq':['$a',1]},{'$eq':['$a',2]}]}} ; {a: 1}
          {'$expr':{'$gt':['$a','$b']}} ; COMPUTED
          {'$expr':{'$lt':[5,'$a']}} ; {a: 1}
          {'$expr':{'$eq':[{'$toLower':'$a'},'x']}} ; IGNORES_CASE
          {'a':{'$geoWithin':{}}} ; GEO
          {'a.$**':1} ; UNKNOWN
          {},'sort':{'s':-1},'limit':5 ; {s: -1}
          {},'sort':{'s':-1} ; NO_FILTER
          {},'sort':{'$natural':-1},'limit':5 ; NO_FILTER
          {'a':1},'skip':4000,'limit':5 ; SKIP
          """)
  void aFilterGetsTheIndexOfEqualitySortAndRangeOrACause(String query, String expected) {
    assertThat(advice(find(query), collection("orders"))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          {'$sort':{'s':1}},{'$match':{'a':1}},{'$limit':5} ; {a: 1, s: 1}
          {'$set':{'x':1}},{'$match':{'a':1}} ; {a: 1}
          {'$set':{'a':1}},{'$match':{'a.b':1}} ; LATE_FILTER
          {'$project':{'a':1,'b':'$c'}},{'$match':{'a':1,'b':1}} ; {a: 1}?
          {'$group':{'_id':'$a','n':{'$sum':1}}},{'$match':{'n':1}} ; LATE_FILTER
          {'$group':{'_id':'$a'}} ; {a: 1}?
          {'$sort':{'a':1,'t':-1}},{'$group':{'_id':'$a','v':{'$last':'$v'}}} ; {a: 1, t: -1}?
          {'$sort':{'t':-1}},{'$group':{'_id':'$a','v':{'$first':'$v'}}} ; GROUP_ORDER
          {'$group':{'_id':null,'v':{'$max':'$v'}}} ; EXTREME
          {'$count':'n'} ; COUNT_ALL
          {'$lookup':{'from':'x','as':'j'}},{'$sort':{'s':1}},{'$limit':5} ; {s: 1}
          {'$lookup':{'from':'x','as':'j'}},{'$sort':{'j.s':1}},{'$limit':5} ; LATE_SORT
          {'$set':{'s':1}},{'$sort':{'s':1}},{'$limit':5} ; LATE_SORT
          {'$facet':{}} ; FACET
          {'$match':{'a':1}},{'$group':{'_id':'$a'}},{'$sort':{'s':1}},{'$limit':5} ; {a: 1}?
          {'$match':{'a':{'$ne':1}}},{'$count':'n'} ; UNSELECTIVE
          {'$limit':9000},{'$match':{'a':1}} ; LATE_FILTER
          """)
  void onlyTheStagesThatMongodMovesToTheFrontCount(String stages, String expected) {
    String log = line("{'aggregate':'orders','pipeline':[" + stages + "]}", SCAN);

    assertThat(advice(log, collection("orders"))).isEqualTo(expected);
  }

  @Test
  void anIndexScanThatFetchesEverythingGetsAnIndexWithItsCost() {
    IndexSuggestion index = suggestion(line(PAID, BY_DUE), collection("orders", DUE));

    assertThat(index.script())
        .isEqualTo(
            "db.getSiblingDB(\"shop\").getCollection(\"orders\").createIndex({\"paid\": 1, \"due\": -1})");
    assertThat(index.time()).hasMillis(200);
    assertThat(index.estimatedBytes()).isBetween(50_000L, 200_000L);
    assertThat(index.extraWritePercent()).isEqualTo(33);
  }

  @Test
  void anOperationThatReportedNoFiguresIsJudgedByItsPlan() {
    String log = line(PAID, "'planSummary':'IXSCAN { due: 1 }','errCode':50");
    String bounded = line(PAID, "'planSummary':'IXSCAN { paid: 1 }','errCode':50");
    CollectionFacts orders = collection("orders", DUE, "{'name':'p','key':{'paid':1}}");

    assertThat(advice(log, collection("orders", DUE))).isEqualTo("{paid: 1, due: -1}?");
    assertThat(advice(bounded, orders)).isEmpty();
  }

  @Test
  void noIndexIsSuggestedIfItWouldNotCutTheWorkToATenth() {
    String log = find("{'a':1}");

    assertThat(advice(log.replace("\"nreturned\":5", "\"nreturned\":501"), collection("orders")))
        .isEqualTo("NEEDS_MOST");
    assertThat(advice(log.replace("5000", "999"), collection("orders"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          {'name':'new','key':{'paid':-1,'due':1,'x':1}} ; EXISTS_NOW
          {'name':'new','key':{'paid':1}} ; EXISTS_NOW
          {'name':'new','key':{'paid':1,'due':-1},'building':true} ; BUILDING
          {'name':'old','key':{'paid':1,'due':-1}} ; NOT_CHOSEN
          {'name':'old','key':{'paid':1,'due':-1},'hidden':true} ; HIDDEN
          {'name':'old','key':{'paid':1,'due':-1},'partialFilterExpression':{}} ; {paid: -1, due: 1}
          {'name':'new','key':{'paid':1,'due':-1},'collation':{'locale':'de'}} ; {paid: -1, due: 1}
          {'name':'old','key':{'paid':'hashed','due':-1}} ; NOT_CHOSEN
          {'name':'old','key':{'paid':1,'due':-1,'at':'2dsphere'}} ; {paid: 1, due: -1}
          {'name':'old','key':{'paid':1,'due':-1,'_fts':'text'}} ; {paid: 1, due: -1}
          """)
  void anIndexThatExistsIsNotSuggested(String index, String expected) {
    String log = index.contains("'due'") ? line(PAID, BY_DUE) : line(PAID, SCAN);

    assertThat(advice(log, collection("orders", DUE, index))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          {'at':{'$geoWithin':{'$box':[]}}} ; 2dsphere ; NEEDS_2D
          {'at':{'$geoWithin':{'$center':[]}},'open':true} ; 2dsphere ; NEEDS_2D
          {'$or':[{'at':{'$geoWithin':{'$polygon':[]}}},{'a':1}]} ; 2dsphere ; NEEDS_2D
          {'at':{'$geoWithin':{'$geometry':{}}}} ; 2d ; NEEDS_2DSPHERE
          {'at':{'$geoIntersects':{'$geometry':{}}}} ; 2d ; NEEDS_2DSPHERE
          {'at':{'$near':{'type':'Point','coordinates':[1,1]}}} ; 2d ; NEEDS_2DSPHERE
          {'at':{'$geoWithin':{'$box':[]}}} ; 2d ; GEO
          {'at':{'$geoWithin':{'$centerSphere':[]}}} ; 2d ; GEO
          {'at':{'$nearSphere':[1,1]}} ; 2dsphere ; GEO
          {'to':{'$geoWithin':{'$box':[]}}} ; 2dsphere ; GEO
          """)
  void aGeospatialIndexOfTheWrongKindIsNamed(String filter, String kind, String expected) {
    String index = "{'name':'old','key':{'at':'%s'}}".formatted(kind);

    assertThat(advice(find(filter), collection("orders", index))).isEqualTo(expected);
  }

  private static String search(String conditions) {
    return line(
        "{'find':'orders','filter':{'$text':{'$search':'x'},%s}}".formatted(conditions),
        SCAN.replace("COLLSCAN", "IXSCAN { _fts: \\'text\\', _ftsx: 1 }"));
  }

  private static CollectionFacts withTextIndex(String name, String key) {
    return collection(
        "orders", "{'name':'%s','key':{%s},'weights':{'body':1,'title':5}}".formatted(name, key));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          'a':1 ; old ; "" ; TEXT_PREFIX
          'a':1,'$or':[{'b':1},{'c':1}] ; old ; "" ; TEXT_PREFIX
          '$or':[{'a':1},{'a':2}] ; old ; "" ; SEARCH
          'a':{'$in':[1,2]},'b':{'$gt':1},'tags':1,'title':'x' ; old ; "" ; SEARCH
          'a':1 ; old ; 'a':1, ; SEARCH
          'a':1 ; new ; 'a':1, ; EXISTS_NOW
          """)
  void onlyAnEqualityOnASingleValueIsThePrefixOfATextIndex(
      String conditions, String name, String prefix, String expected) {
    assertThat(advice(search(conditions), withTextIndex(name, prefix + TEXT))).isEqualTo(expected);
  }

  @Test
  void aPrefixIsWhatAllTextSearchesCompareAndTheIndexKeepsItsOtherFields() {
    CollectionFacts orders = withTextIndex("old", "'t':1," + TEXT + ",'a':1,'z':-1");

    assertThat(result(search("'t':1,'a':1,'b':1") + search("'t':1,'a':1"), orders).withoutIndex())
        .hasSize(2)
        .allMatch(it ->
            it.change().contains("create {t: 1, a: 1, body: \"text\", title: \"text\", z: -1} "));
  }

  @Test
  void aPrefixThatWouldBreakAnotherTextSearchSaysSo() {
    CollectionFacts orders = withTextIndex("old", TEXT);
    String inOr =
        line("{'find':'orders','filter':{'$or':[{'a':1},{'$text':{}}]}}", "'nreturned':1");

    assertThat(advice(search("'a':1") + search("'b':{'$gt':1}"), orders))
        .isEqualTo("TEXT_PREFIX_CONFLICT SEARCH");
    assertThat(advice(search("'a':1") + inOr, orders)).isEqualTo("TEXT_PREFIX_CONFLICT");
  }

  @Test
  void anIndexOfAJoinThatWasCreatedSinceSolvesIt() {
    String lookup = recorded("8.0", "lookupUnwind");
    CollectionFacts customers = collection("customers", "{'name':'new','key':{'number':1}}");

    assertThat(IndexAdvisor.namespaces(read(lookup).shapes()))
        .containsExactly("shop.orders", "shop.customers");
    assertThat(result(lookup, collection("orders", DUE), customers).withoutIndex())
        .singleElement()
        .returns(true, NoIndex::isSolved)
        .returns("The index new exists now, and serves it.", NoIndex::reason);
  }

  @Test
  void suggestionsThatShareAPrefixAreMergedAndExtendAnExistingPrefix() {
    String log =
        find("{'c':1}")
            + find("{'b':1,'c':1,'a':1}")
            + find("{'c':1,'b':{'$gt':1}}")
            + find("{'d':1}");

    assertThat(advice(log, collection("orders"))).isEqualTo("{c: 1, b: 1, a: 1} {d: 1}");
    assertThat(suggestion(log, collection("orders")).time()).hasMillis(600);
    assertThat(
            suggestion(
                line("{'find':'orders','filter':{'a':1,'due':1}}", BY_DUE),
                collection("orders", DUE)))
        .returns("{due: 1, a: 1}", IndexSuggestion::keyText);
  }

  @Test
  void anArrayThatAnIndexOrAnotherQueryRevealsIsTheOnlyOneInAKey() {
    CollectionFacts orders =
        collection("orders", "{'name':'m','key':{'x':1,'a':1},'arrays':['a']}");

    assertThat(advice(find("{'a':1,'b':1}"), orders)).isEqualTo("{a: 1, b: 1}");
    assertThat(advice(find("{'a':1,'b':1}") + find("{'b':{'$size':2}}"), orders))
        .isEqualTo("{a: 1}? COMPUTED");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "seen.ann.lee@example.org.at",
        "ann@example.org",
        "seen.@ann:example.org",
        "seen.65ae27477f7433e326869b57",
        "seen.c6149f19-11a3-4dee-adc4-3111742e508d.at",
        "seen.4915112345678",
        "seen.2027-01-04",
        "seen.E4c5ann9mska2kN"
      })
  void aKeyThatLooksLikeDataIsNeitherShownNorIndexed(String path) {
    String log =
        line(
            "{'find':'orders','filter':{'%1$s':1},'sort':{'%1$s':1}}".formatted(path),
            SCAN.replace("COLLSCAN", "IXSCAN { $_path: 1, %s: 1 }".formatted(path)));

    assertThat(advice(log, collection("orders"))).isEqualTo("DATA_KEY");
    assertThat(read(log).shapes().getFirst().toString())
        .contains("<key>")
        .doesNotContain(path.substring(path.length() - 6), "ann");
  }

  @Test
  void manyKeysOfOneDocumentAreDataAlthoughTheyLookLikeNames() {
    String log =
        IntStream.range(0, 20)
            .mapToObj(it -> find("{'votes.ann%c.up':true}".formatted('a' + it)))
            .collect(Collectors.joining());

    assertThat(SlowLog.merge(List.of(read(log))).shapes())
        .singleElement()
        .returns("{\"votes.<key>\": ?}", it -> it.query().text());
  }

  @Test
  void anIndexHasTheCollationOfItsQuery() {
    CollectionFacts plain = collection("orders");
    CollectionFacts english =
        new CollectionFacts(
            plain.namespace(),
            plain.type(),
            5000,
            0,
            IndexCollation.of(
                json("{'locale':'en','strength':2,'caseFirst':'off','version':'57'}")),
            List.of(),
            plain.indexes());
    String collated = recorded("8.0", "collation");

    assertThat(suggestion(collated, plain).options())
        .isEqualTo(json("{'collation':{'locale':'en','strength':2},'name':'name_1_en_2'}"));
    assertThat(suggestion(collated, english).options()).isEmpty();
    assertThat(suggestion(find("{'a':1},'collation':{'locale':'simple'}"), english).options())
        .isEqualTo(json("{'collation':{'locale':'simple'},'name':'a_1_simple'}"));
    assertThat(result(collated + find("{'name':1}"), plain).suggestions()).hasSize(2);
  }

  @Test
  void namesStayTextInAScriptAndOnATerminal() {
    String log = find("{'a\\'b\\u001b\\u202e':1,'7':{'$gt':1}}").replace("shop.orders", "shop.a`b");

    IndexSuggestion index = suggestion(log, collection("a`b"));

    assertThat(index.script())
        .matches("[ -~]+")
        .startsWith("db.getSiblingDB(\"shop\").getCollection(\"a`b\").runCommand(\"createIndexes\"")
        .contains("{\"key\": new Map([[\"a\\\"b\\u001B\\u{202e}\", 1], [\"7\", 1]]), \"name\": ");
    assertThat(index.keyText() + index.shapes().getFirst().query().text()).matches("[ -~]+");
  }
}

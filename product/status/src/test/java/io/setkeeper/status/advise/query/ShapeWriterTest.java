package io.setkeeper.status.advise.query;

import static io.setkeeper.status.advise.query.LogLines.SCAN;
import static io.setkeeper.status.advise.query.LogLines.collection;
import static io.setkeeper.status.advise.query.LogLines.line;
import static io.setkeeper.status.advise.query.LogLines.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Property;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ShapeWriterTest {
  private static final Pattern SYMBOL = Pattern.compile("<(\\w+)>");

  /** A grammar of commands. The first choices of a symbol end the recursion. */
  private static final Map<String, String> GRAMMAR =
      Map.of(
          "field",
          "'a'|'b'|'c.d'",
          "value",
          """
          'SECRET'|424242|4.24242|{'SECRET':<value>}|[<value>,<value>]|{'$oid':'SECRET'}
          |{'$date':'SECRET'}|{'$numberLong':'424242'}|{'$binary':'SECRET','$type':'00'}
          |{'$regularExpression':{'pattern':'^SECRET','options':'SECRET'}}|{'$code':'SECRET'}
          |{'$SECRET':1}|{'$ref':'SECRET','$id':<value>}\
          """,
          "condition",
          """
          <value>|<value>|{'$eq':<value>}|{'$gt':<value>,'SECRET':1}|{'$in':[<value>,<value>]}
          |{'$nin':[<value>]}|{'$all':[<value>]}|{'$regex':'SECRET','$options':'SECRET'}
          |{'$exists':'SECRET'}|{'$not':<condition>}|{'$elemMatch':<filter>}|{'$size':424242}
          |{'$elemMatch':{'$lt':<value>}}|{'$geoWithin':{'$geometry':<value>}}|{'$eq':'$SECRET'}
          |{'$all':[{'$elemMatch':<filter>}]}|{'$all':[{'$gt':1,'SECRET':1}]}|'$SECRET'
          |{'$geoWithin':{'$SECRET':1,'$box':<value>}}|{'$near':<value>}\
          """,
          "expression",
          """
          'SECRET'|'$a'|{'$literal':'$SECRET'}|{'$eq':[<expression>,<expression>]}|'$$SECRET'
          |{'$and':[<expression>,<expression>]}|{'$lt':['$b',<value>]}|{'$function':<value>}\
          """,
          "filter",
          """
          {<field>:<condition>}|{'e':<condition>,<field>:<condition>}|{'$or':[<filter>,<filter>]}
          |{'$and':[<filter>]}|{'$nor':[<filter>]}|{'$expr':<expression>}|{'$where':'SECRET'}
          |{'$text':{'$search':'SECRET'}}|{'$comment':<value>}|{'$jsonSchema':<value>}\
          """,
          "stage",
          """
          {'$match':<filter>}|{'$limit':424242}|{'$set':{<field>:<value>}}|{'$sort':{'a':<value>}}
          |{'$project':{<field>:<expression>}}|{'$group':{'_id':<value>}}|{'$documents':[<value>]}
          |{'$facet':{'x':[<stage>]}}|{'$unwind':{'path':'$a'}}|{'$replaceWith':<value>}
          |{'$lookup':{'from':'orders','let':{'x':<value>},'pipeline':[<stage>],'as':'x'}}
          |{'$graphLookup':{'from':'orders','startWith':<value>,'connectToField':'a'}}
          |{'$unionWith':{'coll':'orders','pipeline':[<stage>]}}\
          """,
          "command",
          """
          {'find':'orders','filter':<filter>,'comment':<value>,'min':<value>,'limit':424242}
          |{'find':'orders','filter':<filter>,'hint':<value>,'collation':{'locale':<value>}}
          |{'aggregate':'orders','pipeline':[<stage>,<stage>],'let':<value>}
          |{'findAndModify':'orders','query':<filter>,'update':<value>}|{'q':<filter>,'u':<value>}
          |{'update':'orders','updates':[{'q':<filter>,'u':[<stage>]}]}
          |{'insert':'orders','documents':[<value>]}|{'distinct':'orders','key':'a','query':<filter>}
          |{'$truncated':'{ find: SECRET','comment':<value>}\
          """);

  private static String expand(Any any, String symbol, int depth) {
    List<String> choices = List.of(GRAMMAR.getOrDefault(symbol, "").replace("\n", "").split("\\|"));
    return SYMBOL
        .matcher(any.oneOf(depth > 5 ? choices.subList(0, 2) : choices).replace("$", "\0"))
        .replaceAll(it -> expand(any, it.group(1), depth + 1));
  }

  /** Everything that a caller can get out of a log. */
  private static String everything(SlowLog log) {
    IndexAdvisor.Result advice = IndexAdvisor.advise(log.shapes(), List.of(collection("orders")));
    return "%s %s %s %s"
        .formatted(
            log,
            advice,
            log.shapes().stream().map(it -> it.query().text()).toList(),
            advice.suggestions().stream().map(IndexSuggestion::script).toList());
  }

  @Test
  void noValueOfAGeneratedCommandGetsIntoAShapeOrItsAdvice() {
    Property.sample(
            3000,
            any -> {
              String command = any.value(it -> expand(it, "command", 0).replace('\0', '$'));

              SlowLog log = read(line(command, SCAN + ",'errMsg':'SECRET'"));

              assertThat(log.shapes()).hasSize(1);
              String output = everything(log);
              assertThat(output).doesNotContain("SECRET", "24242");
              any.count(output.contains("createIndex") ? "suggested" : "not suggested");
            })
        .requireMoreThan(200, "suggested", "not suggested");
  }

  @Test
  void noValueOfARealLogGetsIntoAShapeOrItsAdvice() {
    String log = LogLines.resource("slow-7.0.log") + LogLines.resource("slow-8.0.log");

    assertThat(log).contains("SECRET");
    assertThat(everything(read(log))).contains("createIndex").doesNotContain("SECRET");
  }
}

package io.setkeeper.status.advise.query;

import static io.setkeeper.status.advise.query.LogLines.SCAN;
import static io.setkeeper.status.advise.query.LogLines.TIME;
import static io.setkeeper.status.advise.query.LogLines.find;
import static io.setkeeper.status.advise.query.LogLines.line;
import static io.setkeeper.status.advise.query.LogLines.read;
import static io.setkeeper.status.advise.query.LogLines.recorded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.advise.query.SlowTotals.Measure;
import io.setkeeper.testkit.Property;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlowLogTest {
  private static final List<String> VERSIONS = List.of("7.0", "8.0");

  private static SlowTotals totals(SlowLog log) {
    return log.shapes().stream().map(SlowShape::totals).reduce(SlowTotals.NONE, SlowTotals::plus);
  }

  private static List<String> described(SlowLog log) {
    return log.shapes().stream()
        .map(it ->
            "%d %s %s %s"
                .formatted(
                    it.count(), it.query().operation(), it.query().namespace(), it.query().text())
                .strip())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          find | 1 find shop.orders {name: ?} sort {due: -1} limit
          getMore | 3 find shop.orders {customer: {$in: [?]}}
          types | 1 find shop.orders {a: ?, b: {$gt: ?}, c: /^?/, d: {$regex: /?/}, e: ?, f: ?, g: ?, h: {$not: /?/}, i: {$regex: /^?/}}
          aggregate | 1 aggregate shop.orders {customer: ?} $sort {n: -1} $group
          count | 1 count shop.orders {customer: ?}
          distinct | 1 distinct shop.orders {customer: ?} distinct status
          findAndModify | 1 findAndModify shop.orders {customer: ?} sort {n: 1} limit
          update | 1 update shop.orders {customer: ?}
          batch | 2 update shop.orders {n: ?}
          delete | 1 delete shop.orders {n: ?}
          insert | 1 insert shop.orders
          truncated | 1 find shop.orders {customer: {$in: [?, ...]}} (truncated)
          truncatedUpdate | 1 update shop.orders {n: ?}
          view | 1 find shop.orders {status: ?} match {customer: ?}
          timeseries | 1 find shop.ts {m.s: ?}
          lookup | 1 aggregate shop.orders {due: {$lt: ?}} $lookup customers ({number: ?})
          lookupPipeline | 1 aggregate shop.orders {due: {$lt: ?}} $lookup customers ({$expr: {number: {$eq: ?}}})
          collation | 1 find shop.orders {name: ?} collation {locale: en, strength: 2}
          hint | 1 find shop.orders {customer: ?} hint
          where | 1 find shop.customers {$where: ?}
          error | 1 find shop.orders {$expr: ?}
          """)
  void aRealMongodsLinesBecomeOneShape(String step, String shape) {
    for (String version : VERSIONS) {
      assertThat(described(read(recorded(version, step)))).as(version).containsExactly(shape);
    }
  }

  @Test
  void commandsFromMongosHaveTheShapesAndTheApplicationOfTheClient() {
    SlowLog log =
        read(
            recorded("8.0", "routedFind")
                + recorded("8.0", "routedAggregate")
                + recorded("8.0", "routedUpdate"));

    assertThat(described(log))
        .containsExactly(
            "1 find shop.orders {customer: ?}",
            "1 update shop.orders {customer: ?}",
            "1 aggregate shop.orders {customer: ?} $sort {n: -1} $limit collation {locale: simple}");
    assertThat(log.shapes()).allMatch(it -> it.applications().equals(List.of("shop")));
  }

  @Test
  void theStatementsOfAWriteAndItsCommandCountOnce() {
    // Two statements of 9 and 7 ms, in a command of 21 ms.
    SlowTotals totals = totals(read(recorded("8.0", "batch")));

    assertThat(totals.time()).hasMillis(21);
    assertThat(totals.time(Measure.WRITE_CONCERN_MICROS)).hasMillis(3);
    assertThat(totals.get(Measure.DOCS_EXAMINED)).isEqualTo(8003);
    assertThat(totals.get(Measure.RETURNED)).isEqualTo(2);
  }

  @Test
  void theStatementsOfABulkWriteAndItsCommandsCountOnce() {
    SlowLog log = read(recorded("8.0", "bulkWrite"));

    assertThat(described(log))
        .containsExactlyInAnyOrder(
            "1 update shop.orders {n: ?}", "1 delete shop.orders {n: ?}", "1 insert shop.orders");
    assertThat(totals(log).time()).hasMillis(34 + 57);
  }

  @Test
  void aWriteWithoutASlowStatementCountsForItsCollection() {
    String command = recorded("8.0", "batch").lines().toList().getLast();

    assertThat(described(read(command))).containsExactly("1 update shop.orders");
  }

  @Test
  void aTransactionCountsAsItsOperationsAndItsCommit() {
    assertThat(described(read(recorded("8.0", "transaction"))))
        .containsExactly(
            "1 commitTransaction admin",
            "1 update shop.orders {n: ?}",
            "1 find shop.orders {n: ?} limit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"changeStream", "tail", "explain", "createIndex"})
  void waitingCursorsAndAdministrationAreNotSlowOperations(String step) {
    for (String version : VERSIONS) {
      assertThat(described(read(recorded(version, step)))).isSubsetOf("1 insert shop.cap");
    }
  }

  @Test
  void theOperationsOfSetkeeperAndOfTheMembersAreIgnored() {
    String find = find("{'a':1}");

    SlowLog log =
        read(
            find.replace("\"appName\":\"shop\"", "\"appName\":\"setkeeper-backup\"")
                + find.replace("shop.orders", "local.oplog.rs")
                + find.replace("conn7", "TTLMonitor")
                + line("{'find':'orders','filter':{'a':1},'mirrored':true}", SCAN)
                + line("{'find':{'$uuid':'0'},'hint':{'$natural':1}}", SCAN));

    assertThat(log.shapes()).isEmpty();
    assertThat(log.period()).isPresent();
  }

  @Test
  void theWaitsOfAnOperationAreSummed() {
    String figures =
        "'writeConflicts':4,'cpuNanos':5000000,'flowControl':{'acquireCount':1,'timeAcquiringMicros':6},"
            + "'locks':{'Global':{'acquireCount':{'r':9},'timeAcquiringMicros':{'r':1,'w':2}},"
            + "'Collection':{'timeAcquiringMicros':{'w':4}}},"
            + "'storage':{'data':{'bytesRead':8,'timeReadingMicros':9},'timeWaitingMicros':{'cache':10,'schemaLock':1}},"
            + "'queues':{'ingress':{'totalTimeQueuedMicros':5},'execution':{'admissions':3,'totalTimeQueuedMicros':6}}";

    SlowTotals totals = totals(read(line("{'insert':'orders'}", figures)));

    assertThat(totals.time()).hasMillis(200);
    assertThat(totals.lastStart()).isEqualTo(TIME.minusMillis(200));
    assertThat(
            List.of(
                Measure.WRITE_CONFLICTS,
                Measure.CPU_MICROS,
                Measure.FLOW_CONTROL_MICROS,
                Measure.LOCK_MICROS,
                Measure.BYTES_READ,
                Measure.READ_MICROS))
        .map(totals::get)
        .containsExactly(4L, 5000L, 6L, 7L, 8L, 9L);
  }

  @Test
  void runningOperationsHaveTheShapesThatTheLogWillHave() {
    var operations = LogLines.resource("current-op-8.0.jsonl").lines().map(Json::parse).toList();

    assertThat(described(SlowLog.running(operations, "mongo-0", Duration.ZERO, TIME)))
        .containsExactly(
            "3 find shop.orders {$where: ?, customer: ?}",
            "1 update shop.orders {$where: ?, customer: ?}");
    // The getMore has only just started.
    SlowLog slow = SlowLog.running(operations, "mongo-0", Duration.ofMillis(500), TIME);
    assertThat(totals(slow).count()).isEqualTo(3);
  }

  @Test
  void theOrderOfConditionsMakesNoOtherShapeButThatOfASortDoes() {
    SlowLog log =
        read(
            find("{'a':1,'$or':[{'b':1},{'c':1},{'b':2}]}")
                + find("{'$or':[{'c':'x'},{'b':null}],'a':2}")
                + line("{'find':'orders','sort':{'a':1,'b':1}}", SCAN)
                + line("{'find':'orders','sort':{'b':1,'a':1}}", SCAN));

    assertThat(log.shapes()).extracting(SlowShape::count).containsExactly(2L, 1L, 1L);
  }

  @Test
  void membersAreMergedAndEachKeepsThePeriodOfItsLog() {
    String find = "{'find':'orders','filter':{'a':1}}";
    Instant since = TIME.plusSeconds(30);
    String whole = line(TIME, find, SCAN) + line(TIME.plusSeconds(61), find, SCAN);
    String rotated =
        "a line of the entrypoint\n"
            + line(TIME.plusSeconds(90), find, SCAN)
            + "{\"t\":{\"$date\":\"2027-01-04T03:05:00.250+02:00\"},\"s\":\"I\",\"id\":22943}";

    SlowLog log =
        SlowLog.merge(
            List.of(
                read(whole, "mongo-0", since),
                read(rotated, "mongo-1", since),
                read(line(TIME, find, SCAN), "mongo-2", since)));

    assertThat(log.shapes()).singleElement().returns(2L, SlowShape::count);
    assertThat(log.shapes().getFirst().members()).containsExactly("mongo-0", "mongo-1");
    assertThat(log.periods()).containsOnlyKeys("mongo-0", "mongo-1");
    assertThat(log.period()).contains(new SlowLog.Period(since, TIME.plusMillis(300_250)));
    assertThat(log.completeFrom()).contains(TIME.plusSeconds(90));
  }

  @Test
  void aLineThatIsCutTooLongOrTooDeepIsCountedAndTheNextOneIsRead() {
    String good = find("{'a':1}");

    SlowLog log =
        read(
            good.substring(0, 200)
                + "\n"
                + find("{'a':'" + "x".repeat(3 * SlowLogReader.MAX_LINE) + "'}")
                + find("{'$and':[".repeat(5000) + "]}".repeat(5000))
                + good);

    assertThat(log.omitted()).isEqualTo(3);
    assertThat(described(log)).containsExactly("1 find shop.orders {a: ?}");
  }

  @Test
  void ofTooManyShapesTheExpensiveOnesStay() {
    int shapes = 3 * SlowLogReader.MAX_SHAPES;

    SlowLog log =
        read(
            find("{'a':1}").repeat(2)
                + IntStream.range(0, shapes)
                    .mapToObj(it -> find("{'f" + it + "':1}"))
                    .collect(Collectors.joining()));

    assertThat(log.shapes()).hasSizeLessThanOrEqualTo(SlowLogReader.MAX_SHAPES);
    assertThat(described(log)).startsWith("2 find shop.orders {a: ?}");
    assertThat(totals(log).count() + log.omitted()).isEqualTo(shapes + 2);
  }

  @Test
  void theResultIsTheSameHoweverTheStreamIsSplit() {
    String log = LogLines.resource("slow-8.0.log");
    SlowLog whole = read(log);

    Property.sample(
        10,
        any -> {
          int size = any.number(1, 5000);
          var pieces =
              new ByteArrayInputStream(log.getBytes(UTF_8)) {
                @Override
                public synchronized int read(byte[] bytes, int offset, int length) {
                  return super.read(bytes, offset, Math.min(length, size));
                }
              };
          assertThat(SlowLog.read(pieces, "mongo-0", Instant.EPOCH)).isEqualTo(whole);
        });
  }
}

package io.setkeeper.status.advise;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.advise.SetSample.CollectionSample;
import io.setkeeper.status.advise.query.SlowLog;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.testkit.Checkout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The advice for a set of three on nodes with four cores, from samples that a test changes. */
class AdviceRulesTest {
  private static final Instant NOW = Instant.parse("2027-01-04T12:00:00Z");
  private static final AdviceCommands COMMANDS =
      new AdviceCommands(
          "shop", "mongo", "", "statefulset/shop", " -n shop", " -n shop", "", false);
  private static final AdviceCommands REFERENCE_SET =
      new AdviceCommands(
          "shop",
          "mongo",
          "",
          "statefulset/shop",
          " -n shop --context prod",
          " -n shop --context prod",
          "password=$(kubectl get secret shop-auth -n shop --context prod -o 'jsonpath={.data.password}' | base64 -d) && MONGODB_USERNAME=setkeeper MONGODB_PASSWORD=\"${password:?}\" ",
          false);
  private static final String EXAMINED = "/metrics/queryExecutor/scannedObjects";
  private static final String CPU = "/extra_info/user_time_us";
  private static final String PRESSURE = "/extra_info/pressure/cpu/some/totalMicros";
  private static final String MISSES = "/wiredTiger/cache/bytes read into cache";
  private static final String SYNCS = "/wiredTiger/log/log sync operations";
  private static final String SYNC_TIME = "/wiredTiger/log/log sync time duration (usecs)";
  private static final String SCAN =
      """
      "ns": "shop.orders", "appName": "billing", "planSummary": "IXSCAN { due: 1 }",
      "command": {"find": "orders", "filter": {"paid": "s3cret"}, "sort": {"due": -1}, "limit": 5, "$db": "shop"},
      "keysExamined": 2000000, "docsExamined": 2000000, "nreturned": 0, "durationMillis": 138000,
      "storage": {"data": {"bytesRead": 50000000000, "timeReadingMicros": 60000000}}\
      """;
  private static final String TRANSACTION =
      """
      {"client": "10.0.0.7:4000", "appName": "cart", "active": false,
       "lsid": {"id": {"$binary": {"base64": "AAECAwQFBgcICQoLDA0ODw=="}}, "uid": {"$binary": {"base64": "AAAA"}}},
       "transaction": {"timeOpenMicros": 25000000}}\
      """;
  private static final String LONG_FIND =
      """
      {"client": "10.0.0.7:4000", "op": "query", "ns": "shop.orders", "opid": 77,
       "microsecs_running": 45000000, "command": {"find": "orders", "filter": {"a": "s3cret"}}}\
      """;

  /** The growth of the primary's counters in each of the two seconds. */
  private final Map<String, long[]> rates = new HashMap<>();

  private final Map<String, Long> gauges =
      new HashMap<>(
          Map.of(
              "/wiredTiger/cache/maximum bytes configured",
              512L << 20,
              "/wiredTiger/cache/bytes currently in the cache",
              410L << 20,
              "/connections/current",
              20L,
              "/connections/available",
              980L));
  private final List<String> slow = new ArrayList<>();
  private final List<JsonNode> operations = new ArrayList<>();
  private final List<List<JsonNode>> indexes =
      List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  private final List<JsonNode> multikey = new ArrayList<>();
  private final Map<String, List<JsonNode>> spaces = new HashMap<>();
  private final List<SetSample> otherShards = new ArrayList<>();
  private AdviceCommands commands = COMMANDS;
  private String version = "7.0.34";
  private String resources = "{}";
  private Duration lag = Duration.ZERO;
  private int dataMembers = 3;

  AdviceRulesTest() {
    index("_id_", "{\"_id\": 1}", Duration.ofDays(30), 0, 0, 0);
    index("due_1", "{\"due\": 1}", Duration.ofDays(30), 9, 0, 0);
  }

  @Test
  void aLightLoadOnASaturatedNodeIsFine() {
    rate(PRESSURE, 990_000).rate(CPU, 300_000).rate(SYNCS, 40).rate(SYNC_TIME, 800_000);
    rate("/opLatencies/writes/latency", 2_000_000).rate("/opLatencies/writes/ops", 80);
    slow.add(
        "\"ns\": \"shop.orders\", \"command\": {\"insert\": \"orders\"}, \"durationMillis\": 300");

    assertThat(codes()).isEmpty();
    assertThat(text()).contains("statefulset/shop is fine", "insert shop.orders");
  }

  @ParameterizedTest
  @CsvSource({
    "limit-cpu, /extra_info/user_time_us, 3600000, /none, 0",
    "limit-cache, /wiredTiger/cache/bytes read into cache, 90000000, /none, 0",
    "limit-cache, /wiredTiger/cache/application thread time evicting (usecs), 900000, /none, 0",
    "limit-disk, " + SYNC_TIME + ", 950000, " + SYNCS + ", 5",
    "limit-connections, /connections/totalCreated, 200, /none, 0",
    "limit-write-conflicts, /metrics/operation/writeConflicts, 300, /opLatencies/writes/ops, 500",
    "limit-replication, /flowControl/timeAcquiringMicros, 3000000, /none, 0",
    "limit-replication, /metrics/getLastError/wtime/totalMillis, 4000, /metrics/getLastError/wtime/num, 8"
  })
  void aLimitIsNamedOnlyIfItLastsForBothIntervals(
      String code, String counter, long growth, String other, long otherGrowth) {
    rate(other, otherGrowth).rate(counter, growth);
    assertThat(codes()).containsExactly(code);
    assertThat(text()).containsIgnoringCase("more members");

    rates.put(counter, new long[] {2 * growth, 0});
    assertThat(codes()).isEmpty();
  }

  @Test
  void aCacheThatIsStillFillingIsNoLimit() {
    rate(MISSES, 90_000_000).gauges.put("/wiredTiger/cache/bytes currently in the cache", 1L << 20);

    assertThat(codes()).isEmpty();
  }

  @Test
  void pagesThatComeQuicklyFromTheFileSystemsCacheAreStillMisses() {
    slow.add(
        """
        "ns": "shop.orders", "command": {"find": "orders", "filter": {"_id": 1}}, "durationMillis": 9000,
        "storage": {"data": {"bytesRead": 90000000000, "timeReadingMicros": 1000}}\
        """);

    assertThat(codes()).containsExactly("limit-cache");
  }

  @Test
  void theMemoryThatIsProposedDoublesTheCache() {
    rate(MISSES, 90_000_000).resources = "{\"limits\": {\"memory\": \"2Gi\"}}";

    assertThat(first().commands())
        .containsExactly(
            "kubectl set resources statefulset/shop -c mongo --requests=memory=3Gi --limits=memory=3Gi -n shop");
  }

  @Test
  void noCommandRequestsMoreMemoryThanTheNodeHas() {
    rate(MISSES, 400_000_000);
    gauges.put("/wiredTiger/cache/maximum bytes configured", 3488L << 20);
    gauges.put("/wiredTiger/cache/bytes currently in the cache", 2800L << 20);

    assertThat(first().commands()).isEmpty();
    assertThat(first().diagnostic().remedy()).contains("nodes with more memory", "15Gi");
  }

  @Test
  void aUseAtTheCpuLimitIsThrottlingUnlessNothingEnforcesIt() {
    rate(CPU, 490_000).resources = "{\"limits\": {\"cpu\": \"500m\"}}";
    assertThat(codes()).containsExactly("limit-cpu-throttled");
    assertThat(first().commands().getFirst()).contains("--requests=cpu=500m --limits=cpu=1000m");

    rate(CPU, 1_200_000);
    assertThat(codes()).isEmpty();
  }

  @Test
  void operationsThatQueueOnASaturatedNodeLackCpu() {
    rate(PRESSURE, 990_000).rate(CPU, 1_500_000).rate("/opLatencies/reads/latency", 16_000_000);

    assertThat(codes()).containsExactly("limit-cpu");
    assertThat(text()).contains("reads that may go to a secondary");
  }

  @Test
  void nearlyAllConnectionsAreALimit() {
    gauges.put("/connections/available", 2L);

    assertThat(first().diagnostic().cause()).isEqualTo("shop-0 uses 20 of its 22 connections");
  }

  @Test
  void theIdlePrimarysLastWriteIsNoLag() {
    lag = Duration.ofSeconds(10);
    assertThat(codes()).isEmpty();

    lag = Duration.ofSeconds(90);
    assertThat(codes()).containsExactly("limit-replication");
  }

  @Test
  void writesThatWaitedEarlierAreFoundInTheLog() {
    for (int i = 0; i < 200; i++) {
      slow.add(
          """
          "ns": "shop.orders", "command": {"insert": "orders"}, "durationMillis": 3000,
          "waitForWriteConcernDurationMillis": 2990\
          """);
    }

    assertThat(codes()).containsExactly("limit-replication");
  }

  @ParameterizedTest
  @CsvSource({"1000, 300, 0", "7000, 300, 1", "14000, 150, 0", "28000, 150, 1"})
  void shorterWaitsForTheSecondariesCountOnlyIfTheyFillThePeriod(
      int writes, int millis, int findings) {
    for (int i = 0; i < writes; i++) {
      slow.add(
          """
          "ns": "shop.orders", "command": {"insert": "orders"}, "durationMillis": %d,
          "waitForWriteConcernDurationMillis": %d\
          """
              .formatted(millis + 10, millis));
    }

    assertThat(codes()).hasSize(findings).allMatch("limit-replication"::equals);
  }

  @Test
  void aMissingIndexComesBeforeTheLimitsThatItCauses() {
    rate(MISSES, 400_000_000).rate(CPU, 3_900_000).slow.add(SCAN);

    assertThat(codes()).containsExactly("index-missing", "limit-cache", "limit-cpu");
    assertThat(AdviceJson.of(advice()).at("/findings/0/index/key"))
        .hasToString("{\"paid\":1,\"due\":-1}");
    assertThat(text()).contains("Fix the queries above first", "billing");
    assertThat(text() + AdviceJson.of(advice())).doesNotContain("s3cret");
  }

  @Test
  void afterTheIndexIsCreatedNeitherItNorMemoryIsAdvised() {
    IntStream.range(0, 10).forEach(_ -> slow.add(SCAN));
    assertThat(codes()).containsExactly("index-missing", "limit-cache");

    index("paid_1_due_-1", "{\"paid\": 1, \"due\": -1}", Duration.ofSeconds(1), 1, 0, 0);
    assertThat(codes()).isEmpty();
    assertThat(advice().notes())
        .contains("1 of the slow shapes got an index after the operations were logged");
  }

  @Test
  void anIndexIsUnusedOnlyIfEveryMemberHasCountedForAWeek() {
    index("old_1", "{\"old\": 1}", Duration.ofDays(8), 0, 0, 0);
    index("report_1", "{\"report\": 1}", Duration.ofDays(8), 0, 0, 3);
    index("young_1", "{\"young\": 1}", Duration.ofHours(1), 0, 0, 0);
    assertThat(codes()).containsExactly("index-unused");
    assertThat(text()).contains("hideIndex(\"old_1\")", "1 index has had no use");

    dataMembers = 4;
    assertThat(codes()).isEmpty();
  }

  @Test
  void theIndexThatReplacesARedundantOneIsNotAlsoCalledUnused() {
    index("due_1_a_1", "{\"due\": 1, \"a\": 1}", Duration.ofDays(8), 0, 0, 0);

    assertThat(codes()).containsExactly("index-redundant");
  }

  @Test
  void aRedundantIndexGetsACommandOnlyIfNoQueryHasUsedItForAWeek() {
    index("due_1_a_1", "{\"due\": 1, \"a\": 1}", Duration.ofDays(8), 5, 0, 0);
    assertThat(first().commands()).isEmpty();

    index("due_-1", "{\"due\": -1}", Duration.ofDays(8), 0, 0, 0);
    assertThat(text()).contains("hideIndex(\"due_-1\")").doesNotContain("hideIndex(\"due_1\")");
  }

  @Test
  void anIndexIsNotRedundantIfTheLongerOneMayBeMultikey() {
    index("due_1_a_1", "{\"due\": 1, \"a\": 1}", Duration.ofDays(8), 5, 0, 0);
    multikey.clear();

    assertThat(codes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"text, $text", "2dsphere, $near", "2d, $near"})
  void anUnusedIndexThatSearchesNeedGetsNoCommand(String type, String operator) {
    index("search", "{\"a\": \"%s\"}".formatted(type), Duration.ofDays(8), 0, 0, 0);

    assertThat(first().commands()).isEmpty();
    assertThat(first().diagnostic().remedy()).contains(operator, "fail without it");
  }

  @Test
  void scansThatTheLogOmitsAreAFindingUntilItExplainsThem() {
    rate(EXAMINED, 1_500_000).rate("/metrics/queryExecutor/collectionScans/nonTailable", 300);
    rate("/metrics/document/returned", 1200);
    assertThat(codes()).containsExactly("scans-unlogged");
    assertThat(first().commands().getFirst()).contains("slowms: 1", "finally");

    slow.add(SCAN);
    assertThat(codes()).contains("index-missing").doesNotContain("scans-unlogged");
  }

  @Test
  void queriesThatReturnWhatTheyExamineAreNoScans() {
    rate(EXAMINED, 1_500_000).rate("/metrics/document/returned", 1_000_000);

    assertThat(codes()).isEmpty();
  }

  @Test
  void waitsThatTheLogOmitsAreTakenFromTheCounters() {
    gauges.put("/locks/Global/timeAcquiringMicros/w", 40_000_000L);
    gauges.put("/queues/execution/write/normalPriority/totalTimeQueuedMicros", 5_000_000L);
    assertThat(advice().notes()).isEmpty();

    version = "8.0.23";
    assertThat(advice().notes())
        .singleElement()
        .asString()
        .contains("only waited", "shop-0", "45 s");
  }

  @Test
  void fiveFindingsFitOnOneScreenAndTheRestIsBehindAnOption() {
    commands = REFERENCE_SET;
    rate(MISSES, 400_000_000).rate(CPU, 3_900_000).rate("/connections/totalCreated", 200);
    for (String field : List.of("g", "h", "i", "j", "k", "l")) {
      slow.add(SCAN.replace("paid", field.repeat(30)));
    }

    List<String> screen = AdviceText.screen(advice(), ZoneOffset.UTC);

    assertThat(AdviceText.rows(screen)).isLessThanOrEqualTo(24);
    assertThat(screen)
        .contains("     " + first().commands().getFirst())
        .anyMatch(it -> it.startsWith("5. "))
        .allMatch(it -> it.length() <= 100 || it.contains("mongosh"));
    assertThat(screen.getLast()).contains("--all");
    assertThat(text()).contains("9. limit-cpu");
  }

  @Test
  void theManualShowsTheOutputForAMissingIndex() throws IOException {
    commands = REFERENCE_SET;
    version = "8.0.23";
    slow.add(SCAN.replace("50000000000", "0").replace("60000000", "0"));

    assertThat(Files.readString(Checkout.ROOT.resolve("docs/operate/slow-queries.md")))
        .containsIgnoringWhitespaces(
            String.join("\n", AdviceText.screen(advice(), ZoneId.of("UTC"))));
  }

  @Test
  void anIndexIsNotRedundantIfAMemberLacksTheLongerOne() {
    index("due_1_a_1", "{\"due\": 1, \"a\": 1}", Duration.ofDays(8), 0, 0);

    assertThat(codes()).isEmpty();
  }

  @Test
  void anIndexIsNotUnusedIfAnotherShardsCollectionsWereNotRead() {
    index("old_1", "{\"old\": 1}", Duration.ofDays(8), 0, 0, 0);
    otherShards.add(shardWithoutCollections(List.of()));
    assertThat(codes()).containsExactly("index-unused");

    otherShards.add(
        shardWithoutCollections(
            List.of(StatusCode.UNREADABLE.warning("the collections: not authorized", "Log in"))));
    assertThat(codes()).isEmpty();
  }

  @Test
  void sparseFilesAreReplacedByAnInitialSyncWithThePrimaryLast() {
    Map.of("shop-0", 900, "shop-1", 400, "shop-2", 800)
        .forEach((pod, free) ->
            spaces.put(
                pod,
                List.of(
                    Json.object().put("totalSize", 1e9).put("totalFreeStorageSize", free * 1e6))));

    assertThat(first().commands())
        .containsExactly(
            "setkeeper replace pod/shop-2 --initial-sync -n shop",
            "setkeeper replace pod/shop-0 --initial-sync -n shop");
  }

  @Test
  void aTransactionComesBeforeTheConflictsThatItCauses() {
    rate("/metrics/operation/writeConflicts", 300).operations.add(Json.parse(TRANSACTION));

    assertThat(codes()).containsExactly("transaction-long", "limit-write-conflicts");
    assertThat(first().commands().getFirst()).contains("000102030405060708090a0b0c0d0e0f");
  }

  @Test
  void aShardsOperationIsStoppedThroughARouter() {
    commands = new AdviceCommands("s", "mongo", "shard-1", "cluster/shop", "", "", "", false);
    operations.add(Json.parse(LONG_FIND));

    assertThat(text())
        .contains("setkeeper connect cluster/shop", "db.killOp(\"shard-1:77\")")
        .doesNotContain("s3cret");
  }

  @Test
  void aNameCannotControlTheTerminal() {
    operations.add(Json.parse(LONG_FIND).put("ns", "shop.\u001b[2J\nx"));

    assertThat(AdviceText.all(advice(), ZoneOffset.UTC))
        .anyMatch(it -> it.contains("[2J"))
        .noneMatch(it -> it.contains("\u001b") || it.contains("\n"));
  }

  @Test
  void aSetIsNotCalledFineIfSomethingWasNotRead() {
    Advice read = advice();
    Advice partly =
        new Advice(
            read.target(),
            List.of(),
            List.of(),
            read.period(),
            List.of(StatusCode.UNREADABLE.warning("the log of shop-1: refused", "Try again")),
            List.of());

    assertThat(String.join("\n", AdviceText.all(partly, ZoneOffset.UTC)))
        .contains("not everything could be read", "Not read: the log of shop-1")
        .doesNotContain("fine");
  }

  @Test
  void thePeriodIsThatOfTheLogsAndNotTheRequestedOne() {
    assertThat(advice().period()).isEqualTo(new SlowLog.Period(NOW.minusSeconds(1800), NOW));
  }

  @ParameterizedTest
  @CsvSource({"31, 60, true", "50, 60, false", "31, 30, false"})
  void thePreviousContainersLogCountsOnlyIfItLeavesNoGapInThePeriod(
      int minutesSinceItsEnd, int period, boolean counts) {
    Instant finished = NOW.minus(Duration.ofMinutes(minutesSinceItsEnd));

    assertThat(MemberLogs.adjoins(finished, log(), NOW.minus(Duration.ofMinutes(period))))
        .isEqualTo(counts);
  }

  private AdviceRulesTest rate(String counter, long growth) {
    rates.put(counter, new long[] {growth, growth});
    return this;
  }

  private void index(String name, String key, Duration age, long... uses) {
    multikey.add(Json.object().put("name", name).put("multikey", false));
    for (int i = 0; i < uses.length; i++) {
      indexes
          .get(i)
          .add(
              Json.parse(
                  """
                  {"name": "%1$s", "spec": {"name": "%1$s", "key": %2$s},
                   "accesses": {"ops": %3$d, "since": {"$date": "%4$s"}}}\
                  """
                      .formatted(name, key, uses[i], NOW.minus(age))));
    }
  }

  private JsonNode status(int second, boolean isPrimary) {
    ObjectNode status =
        Json.object().put("uptimeMillis", 1000 * (100 + second)).put("version", version);
    status.putObject("repl").put("isWritablePrimary", isPrimary);
    Map<String, Long> values = new HashMap<>();
    if (isPrimary) {
      values.putAll(gauges);
      rates.forEach((path, it) -> values.put(path, Arrays.stream(it, 0, second).sum()));
    }
    values.forEach((path, value) -> {
      int last = path.lastIndexOf('/');
      (last == 0 ? status : status.withObject(path.substring(0, last)))
          .put(path.substring(last + 1), value);
    });
    return status;
  }

  private ServerSample server(int ordinal) {
    boolean isPrimary = ordinal == 0;
    return new ServerSample(
        "shop-" + ordinal,
        commands,
        IntStream.range(0, 3).mapToObj(it -> status(it, isPrimary)).toList(),
        Json.object().put("numCores", 4).put("memSizeMB", 8000),
        Json.parse(resources),
        false,
        isPrimary ? Duration.ZERO : lag,
        false,
        isPrimary ? operations : List.of(),
        List.of());
  }

  private SlowLog log() {
    String line = "{\"t\":{\"$date\":\"%s\"},\"s\":\"I\",\"c\":\"COMMAND\",\"id\":%s}\n";
    StringBuilder text = new StringBuilder(line.formatted("2027-01-04T11:30:00.000+00:00", 1));
    for (String entry : slow) {
      text.append(
          line.formatted(
              "2027-01-04T11:55:00.000+00:00",
              "51803,\"ctx\":\"conn1\",\"msg\":\"Slow query\",\"attr\":{\"type\":\"command\",%s}"
                  .formatted(entry.replace('\n', ' '))));
    }
    try {
      return SlowLog.read(
          new ByteArrayInputStream(text.toString().getBytes(UTF_8)),
          "shop-0",
          NOW.minusSeconds(3600));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private SetSample shardWithoutCollections(List<Diagnostic> unread) {
    return new SetSample(commands, 3, List.of(), Map.of(), List.of(), Map.of(), unread, List.of());
  }

  private Advice advice() {
    JsonNode entry = Json.object().put("type", "collection");
    JsonNode sizes = Json.object().put("count", 2_000_000).put("size", 1L << 30);
    List<CollectionSample> collections =
        Stream.of(0, 1, 2)
            .map(it ->
                new CollectionSample(
                    "shop.orders",
                    entry,
                    it == 0 ? sizes : Json.object(),
                    indexes.get(it),
                    multikey,
                    List.of()))
            .toList();
    SetSample set =
        new SetSample(
            commands,
            dataMembers,
            Stream.of(0, 1, 2).map(this::server).toList(),
            Map.of("shop-0", log()),
            collections,
            spaces,
            List.of(),
            List.of());
    return new AdviceRules(
            Stream.concat(Stream.of(set), otherShards.stream()).toList(),
            true,
            NOW.minusSeconds(3600),
            NOW)
        .advise("statefulset/shop");
  }

  private List<String> codes() {
    return advice().findings().stream().map(it -> it.diagnostic().code().label()).toList();
  }

  private Advice.Finding first() {
    return advice().findings().getFirst();
  }

  private String text() {
    return String.join("\n", AdviceText.all(advice(), ZoneOffset.UTC));
  }
}

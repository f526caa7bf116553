package io.setkeeper.repository.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.log.OplogEvent.Origin;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;
import org.junit.jupiter.api.Test;

class EventFinderTest {
  private static final String DELETE = "op: 'd', ns: 'shop.orders', o: {_id: 1}";
  private static final String UPDATE = "op: 'u', ns: 'shop.orders', o: {}, o2: {_id: 1}";
  private static final String RETRYABLE = "txnNumber: 1, ";
  private static final String COORDINATOR =
      "op: '%s', ns: 'config.system.sharding_ddl_coordinators', o: {_id: {namespace: '%s', operationType: '%s'}}";

  private final List<OplogEvent> events = new ArrayList<>();
  private final EventFinder first =
      new EventFinder(new LogQuery(Instant.EPOCH, 10), Set.of(), events::add);
  private final EventFinder second =
      new EventFinder(new LogQuery(Instant.EPOCH, 10), Set.of(), events::add);
  private EventFinder shard = first;
  private long millis = 1_797_516_187_000L;
  private int increment;

  /** Writes an entry, and returns its timestamp. */
  private BsonTimestamp write(String fields) {
    BsonTimestamp at = new BsonTimestamp((int) (millis / 1000), ++increment);
    BsonDocument entry =
        BsonDocument.parse("{" + fields + "}")
            .append("ts", at)
            .append("wall", new BsonDateTime(millis));
    shard.accept(
        new RawEntry(
            new RawBsonDocument(entry, new BsonDocumentCodec()).getByteBuffer().array(), 0));
    return at;
  }

  /** Writes entries at an interval, and returns the timestamp of the first. */
  private BsonTimestamp repeat(int times, int interval, String fields) {
    BsonTimestamp start = write(fields);
    for (int i = 1; i < times; i++) {
      millis += interval;
      write(fields);
    }
    return start;
  }

  private static String command(String command) {
    return "op: 'c', ns: 'shop.$cmd', o2: {numRecords: 3}, o: {%s}".formatted(command);
  }

  private static String batch(int deletes, String more) {
    return command("applyOps: [%s], %s".formatted(("{" + DELETE + "},").repeat(deletes), more));
  }

  private static String after(BsonTimestamp previous) {
    return RETRYABLE
        + "prevOpTime: {ts: Timestamp(%d, %d)}, ".formatted(previous.getTime(), previous.getInc());
  }

  private List<OplogEvent> found() {
    first.finish();
    second.finish();
    return events;
  }

  private static String summary(OplogEvent it) {
    return summary(it.type(), it.namespace(), it.count(), it.first());
  }

  private static String summary(EventType type, String namespace, long count, BsonTimestamp first) {
    return "%s %s %d %d".formatted(type, namespace, count, first.getInc());
  }

  private static void assertEvents(List<OplogEvent> events, String... expected) {
    assertThat(
            events.stream()
                .filter(it -> it.origin() == Origin.CLIENT)
                .map(EventFinderTest::summary))
        .containsExactly(expected);
  }

  @Test
  void aDeleteManyStandsOutExactlyFromTheRetryableDeletesOfABusyApplication() {
    repeat(4000, 20, RETRYABLE + DELETE);
    BsonTimestamp start = write(DELETE);
    repeat(50, 20, RETRYABLE + DELETE);
    repeat(3, 1, batch(10, ""));
    repeat(500, 20, RETRYABLE + DELETE);

    assertEvents(found(), summary(EventType.DELETE, "shop.orders", 31, start));
  }

  @Test
  void aBurstIsFoundInIrregularTrafficWithoutRetryableWrites() {
    Random random = new Random(1);
    Runnable traffic =
        () -> {
          for (int i = 0; i < 4000; i++) {
            millis += (long) (100 * random.nextExponential());
            write(UPDATE);
          }
        };
    BsonTimestamp began = write(UPDATE);
    traffic.run();
    BsonTimestamp start = repeat(500, 1, UPDATE);
    traffic.run();

    assertThat(found())
        .filteredOn(it -> !it.first().equals(began))
        .singleElement()
        .satisfies(it -> {
          assertThat(start.getInc() - it.first().getInc()).isBetween(0, 5);
          assertThat(it.count()).isBetween(500L, 510L);
        });
  }

  @Test
  void aDeleteOfSeveralMinutesIsOneEventAndDoesNotHideTheNext() {
    BsonTimestamp start = repeat(2000, 100, batch(10, ""));
    repeat(3, 10_000, "op: 'n', ns: '', o: {}");
    BsonTimestamp next = repeat(10, 1, DELETE);

    assertEvents(
        found(),
        summary(EventType.DELETE, "shop.orders", 20_000, start),
        summary(EventType.DELETE, "shop.orders", 10, next));
  }

  @Test
  void aLoopOfSingleDeletesIsABurst() {
    BsonTimestamp start = repeat(300, 3, RETRYABLE + DELETE);

    assertEvents(found(), summary(EventType.DELETE, "shop.orders", 300, start));
  }

  @Test
  void theDeletesOfATtlIndexBecomeRoutineButALargerBurstDoesNot() {
    for (int batches : List.of(3, 4, 3, 5, 40, 3)) {
      repeat(batches, 1, batch(10, ""));
      millis += 60_000;
    }

    assertThat(found().subList(3, 6))
        .map(OplogEvent::origin)
        .containsExactly(Origin.ROUTINE, Origin.CLIENT, Origin.ROUTINE);
  }

  @Test
  void aTransactionBeginsAtItsFirstEntryAndCountsOnlyIfItCommits() {
    write(after(write(RETRYABLE + batch(20, "prepare: true"))) + command("abortTransaction: 1"));
    BsonTimestamp start = write(RETRYABLE + batch(8, "partialTxn: true"));
    BsonTimestamp prepared = write(after(start) + batch(8, "prepare: true"));
    write(RETRYABLE + batch(20, "partialTxn: true"));
    millis += 20_000;
    write(after(prepared) + command("commitTransaction: 1"));

    assertEvents(found(), summary(EventType.DELETE, "shop.orders", 16, start));
  }

  @Test
  void migrationsInternalCollectionsAndSmallDeletesAreNoEvents() {
    repeat(9, 1, DELETE);
    repeat(20, 1, "fromMigrate: true, " + DELETE);
    write("fromMigrate: true, " + batch(20, ""));
    repeat(20, 1, DELETE.replace("shop", "config"));
    repeat(20, 1, UPDATE.replace("orders", "system.buckets.prices"));
    write(command("drop: 'setkeeper_restore_1'"));
    write(command("renameCollection: 'shop.setkeeper_restore_1', to: 'shop.orders'"));
    write(
        command("renameCollection: 'shop.system.resharding.1', to: 'shop.orders', dropTarget: 1"));

    assertEvents(found());
  }

  @Test
  void displacedDocumentsOfACappedCollectionAreRoutineButADeleteManyAmongThemIsNot() {
    write(command("create: 'orders', capped: true"));
    Runnable traffic =
        () -> {
          for (int i = 0; i < 1000; i++) {
            write("op: 'i', ns: 'shop.orders', o: {_id: 1, text: 'a line of a log'}");
            write(DELETE);
            millis += 100;
          }
        };
    traffic.run();
    BsonTimestamp start = repeat(200, 1, DELETE);
    millis += 100;
    traffic.run();

    assertEvents(found(), summary(EventType.DELETE, "shop.orders", 200, start));
    assertThat(events).hasSize(2).allMatch(it -> it.detail().equals(OplogEvent.CAPPED));
  }

  @Test
  void deletesAreNotRoutineInACollectionThatReplacedACappedOne() {
    write(command("create: 'orders', capped: true"));
    write(command("create: 'orders'"));
    for (int i = 0; i < 200; i++) {
      write("op: 'i', ns: 'shop.orders', o: {_id: 1}");
      write(DELETE);
    }

    assertThat(found()).hasSize(1);
    assertThat(events).noneMatch(it -> it.detail().equals(OplogEvent.CAPPED));
  }

  private static String bucket(char operation, int version) {
    return "op: '%s', ns: 'shop.system.buckets.prices', o: {_id: 1, control: {version: %d}}"
        .formatted(operation, version);
  }

  @Test
  void partlyAndWhollyDeletedBucketsAreOneEvent() {
    BsonTimestamp start = write(bucket('u', 2));
    write(bucket('i', 2));
    write(DELETE.replace("orders", "system.buckets.prices"));

    assertEvents(found(), summary(EventType.DELETE_BUCKETS, "shop.prices", 2, start));
  }

  @Test
  void aTimeSeriesWithoutAViewIsRecognizedByItsFlag() {
    String flag = "isTimeseries: true, ";
    write(flag + bucket('i', 2).replace("system.buckets.", ""));
    repeat(20, 1, flag + UPDATE.replace("orders", "prices"));
    BsonTimestamp start = write(flag + bucket('u', 2).replace("system.buckets.", ""));
    write(batch(1, "").replace("op: 'd'", flag + "op: 'd'").replace("orders", "prices"));
    write(flag + command("create: 'tmp.agg_out.1', timeseries: {timeField: 'at'}"));
    BsonTimestamp out =
        write(command("renameCollection: 'shop.tmp.agg_out.1', to: 'shop.copy', dropTarget: 1"));
    BsonTimestamp drop = write(flag + command("drop: 'prices'"));

    assertEvents(
        found(),
        summary(EventType.DELETE_BUCKETS, "shop.prices", 2, start),
        summary(EventType.DROP_TIME_SERIES, "shop.copy", 3, out),
        summary(EventType.DROP_TIME_SERIES, "shop.prices", 3, drop));
  }

  @Test
  void bucketsThatOlderVersionsCompressOrReopenAreNotDeleted() {
    write(bucket('u', 2));
    write(bucket('i', 1));
    write(bucket('u', 2));
    write(RETRYABLE + bucket('u', 1));
    BsonTimestamp start = write(bucket('u', 1));
    write(bucket('i', 1));

    assertEvents(found(), summary(EventType.DELETE_BUCKETS, "shop.prices", 1, start));
  }

  @Test
  void deletedGridFsChunksBeginAtTheirFirstFile() {
    String file = RETRYABLE + DELETE.replace("orders", "images.files");
    write(file);
    millis += 60_000;
    BsonTimestamp start = write(file);
    for (int i = 0; i < 30; i++) {
      write(file);
      write(batch(3, "").replace("orders", "images.chunks"));
    }

    assertEvents(found(), summary(EventType.DELETE, "shop.images.chunks", 90, start));
    assertThat(events.getFirst().gridFsFiles()).contains("shop.images.files");
  }

  @Test
  void aDroppedDatabaseBeginsAtItsOwnFirstDrop() {
    BsonTimestamp earlier = write(command("drop: 'carts'"));
    write("op: 'i', ns: 'shop.orders', o: {}");
    BsonTimestamp start = write(command("drop: 'system.views'"));
    write(command("drop: 'orders'"));
    write(command("drop: 'system.buckets.prices'"));
    millis += 9_000;
    write(command("dropDatabase: 1"));

    assertEvents(
        found(),
        summary(EventType.DROP, "shop.carts", 3, earlier),
        summary(EventType.DROP_TIME_SERIES, "shop.prices", 3, start),
        summary(EventType.DROP_DATABASE, "shop.*", 3, start));
  }

  @Test
  void anEventIsPassedOnBeforeTheOplogEnds() {
    write(command("drop: 'orders'"));
    repeat(10, 10_000, "op: 'n', ns: '', o: {}");

    assertThat(events).hasSize(1);
  }

  private BsonTimestamp dropOnBothShards(String namespace, String operation) {
    BsonTimestamp start = write(COORDINATOR.formatted("i", namespace, operation));
    shard = second;
    write("fromMigrate: true, " + command("drop: 'orders'"));
    shard = first;
    if (operation.startsWith("dropDatabase")) {
      shard = second;
      write(command("dropDatabase: 1"));
      shard = first;
    }
    write(command("drop: 'orders'"));
    write(COORDINATOR.formatted("d", namespace, operation));
    return start;
  }

  @Test
  void aDropInAShardedClusterBeginsBeforeItsCoordinator() {
    BsonTimestamp collection = dropOnBothShards("shop.orders", "dropCollection_V4");
    dropOnBothShards("shop", "movePrimary");
    BsonTimestamp database = dropOnBothShards("shop", "dropDatabase_V2");
    write("fromMigrate: true, " + command("drop: 'moved'"));

    assertEvents(
        ShardEvents.merge(found(), 10),
        summary(EventType.DROP, "shop.orders", 6, collection),
        summary(EventType.DROP_DATABASE, "shop.*", 6, database));
  }

  @Test
  void aBurstOnSeveralShardsBeginsAtTheEarliestEvenIfThatHasFewDocuments() {
    shard = second;
    BsonTimestamp start = repeat(2, 1, DELETE);
    shard = first;
    repeat(30, 1, DELETE);

    assertEvents(
        ShardEvents.merge(found(), 10), summary(EventType.DELETE, "shop.orders", 32, start));
  }
}

package io.setkeeper.status.backup.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.log.LogProtocol;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.repository.log.LogReceiver;
import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.log.OplogEvent.Origin;
import io.setkeeper.repository.log.Restorable;
import io.setkeeper.repository.report.ReportText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bson.BsonTimestamp;
import org.junit.jupiter.api.Test;

class BackupLogTest {
  private static final Instant SINCE = Instant.ofEpochSecond(100);

  /**
   * A pod whose backups begin at second 150, if it has events. Its answer passes through the
   * protocol.
   */
  private record Pod(String name, List<OplogEvent> events) implements LogSource {
    @Override
    public void search(LogQuery query, LogReceiver out) {
      if (events.isEmpty()) {
        return;
      }
      LogReceiver answer = new LogProtocol.Answer(line -> LogProtocol.receive(line, out));
      answer.restorable(new Restorable(new BsonTimestamp(150, 1), new BsonTimestamp(-1L)));
      events.forEach(answer::event);
      answer.searched(Instant.EPOCH, Instant.ofEpochSecond(300));
    }
  }

  private static OplogEvent event(EventType type, String namespace, int second, Origin origin) {
    BsonTimestamp at = new BsonTimestamp(second, 7);
    return new OplogEvent(type, namespace, at, at, 1200, "", origin);
  }

  private static OplogEvent event(EventType type, String namespace) {
    return event(type, namespace, 200, Origin.CLIENT);
  }

  private static BackupLog log(String collection, OplogEvent... events) {
    return new BackupLog(
        List.of(new Pod("shop", List.of(events))),
        false,
        new UndoCommands("shop", " -n shop", true),
        new EventFilter(new LogQuery(SINCE, 10), Optional.of(collection), false));
  }

  private static List<String> lines(BackupLog log) throws InterruptedException {
    List<String> lines = new ArrayList<>();
    log.print(new ReportText(SINCE, ZoneOffset.UTC), lines::add);
    return lines;
  }

  @Test
  void eachWantedEventHasItsCommandIfTheBackupsCoverIt() throws InterruptedException {
    BackupLog log =
        log(
            "shop.*",
            event(EventType.DROP, "shop.early", 99, Origin.CLIENT),
            event(EventType.DROP, "shop.carts", 120, Origin.CLIENT),
            event(EventType.DELETE, "shop.sessions", 180, Origin.ROUTINE),
            event(EventType.DROP, "shopping.orders"),
            event(EventType.DELETE, "shop.orders"),
            new OplogEvent(
                EventType.UPDATE,
                "shop.old orders",
                new BsonTimestamp(200, 7),
                new BsonTimestamp(203, 1),
                1200,
                "",
                Origin.CLIENT,
                Optional.of(OplogEvent.Delivery.BATCH),
                List.of("state", "to.zip")));

    assertThat(lines(log))
        .containsExactly(
            "today 00:02:00 UTC  shop.carts  collection dropped, with 1,200 documents",
            "  The backups don't cover the time before it",
            "today 00:03:20 UTC  shop.orders  1,200 documents deleted",
            "  setkeeper undo delete:200,7:shop.orders shop -n shop",
            "today 00:03:20 UTC  shop.old orders  1,200 documents updated in 3 s: state, to.zip",
            "  setkeeper undo 'update/batch10:200,7-203,1:shop.old orders' shop -n shop",
            "Routine bursts that are not listed, such as those of a TTL index: 1. To list them, add --all.",
            "Searched the oplog of shop from today 00:01:40 UTC to today 00:05:00 UTC.");
  }

  @Test
  void theCommandForADatabaseFollowsTheFilter() throws InterruptedException {
    OplogEvent[] events = {
      event(EventType.DROP_TIME_SERIES, "shop.prices"), event(EventType.DROP_DATABASE, "shop.*")
    };

    assertThat(log("shop.*", events).json().findValuesAsString("command"))
        .containsExactly(
            "setkeeper undo drop-time-series:200,7:shop.prices shop -n shop",
            "setkeeper undo 'drop-database:200,7:shop.*' shop -n shop");
    assertThat(log("shop.orders", events).json().findValuesAsString("command"))
        .containsExactly("setkeeper undo drop-database:200,7:shop.orders shop -n shop");
  }

  @Test
  void aNameCannotAddALineToTheOutput() throws InterruptedException {
    assertThat(lines(log("shop.*", event(EventType.DROP, "shop.a\n  setkeeper down"))))
        .noneMatch(it -> it.contains("\n"))
        .contains("  setkeeper at before:200,7 shop -n shop");
  }

  @Test
  void aCollectionWithoutItsDatabaseIsRefused() {
    assertThatThrownBy(() -> log("orders"))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("shop.orders");
  }

  @Test
  void aSearchWithoutAnArchiveFailsInsteadOfFindingNothing() throws InterruptedException {
    BackupLog log = log("shop.*");

    assertThat(lines(log)).isEmpty();
    assertThat(log.errors()).singleElement().asString().contains("no oplog to search");
  }

  @Test
  void theFilesOfABucketSelectTheDeletesOfItsChunks() throws InterruptedException {
    assertThat(log("shop.fs.files", event(EventType.DELETE, "shop.fs.chunks")).events()).hasSize(1);
  }

  @Test
  void deletesInACappedCollectionAreNotRevertedOneByOne() throws InterruptedException {
    BsonTimestamp at = new BsonTimestamp(200, 7);
    OplogEvent event =
        new OplogEvent(
            EventType.DELETE,
            "shop.log",
            at,
            at,
            1200,
            OplogEvent.CAPPED,
            Origin.CLIENT,
            Optional.of(OplogEvent.Delivery.PLAIN),
            List.of());

    assertThat(lines(log("shop.*", event)))
        .contains("  setkeeper undo delete:200,7:shop.log shop -n shop");
  }
}

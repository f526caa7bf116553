package io.setkeeper.backup.oplog;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import java.util.ArrayList;
import java.util.List;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.Test;

class DecidedEntriesTest {
  @Test
  void theEntriesEndBeforeOverlappingTransactionsOfWhichOneIsUndecided()
      throws InterruptedException {
    String prepare = "applyOps: [], prepare: true";
    List<RawBsonDocument> all =
        List.of(
            entry(1, "a", prepare),
            entry(2, "a", "abortTransaction: 1"),
            entry(3, "b", "applyOps: []"),
            entry(4, "a", prepare),
            entry(5, "b", prepare),
            entry(6, "a", "commitTransaction: 1"));
    List<RawBsonDocument> passed = new ArrayList<>();

    OpTime last =
        new DecidedEntries(
                (_, to) -> {
                  all.forEach(to);
                  return Entries.position(all.getLast());
                })
            .read(OpTime.NONE, passed::add);

    assertThat(passed).isEqualTo(all.subList(0, 3));
    assertThat(last.seconds()).isEqualTo(3);
  }

  private static RawBsonDocument entry(int second, String session, String command) {
    return RawBsonDocument.parse(
        "{ts: Timestamp(%d, 1), op: 'c', lsid: {id: '%s'}, o: {%s}}"
            .formatted(second, session, command));
  }
}

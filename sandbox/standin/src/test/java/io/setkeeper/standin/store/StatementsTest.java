package io.setkeeper.standin.store;

import static io.setkeeper.standin.Shell.json;
import static org.assertj.core.api.Assertions.assertThat;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import io.netty.channel.local.LocalChannel;
import io.setkeeper.standin.store.LogEntry.RetryKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replies to writes, from which drivers take counts, errors and documents. */
class StatementsTest {
  private static final ObjectId FROM_LOG = new ObjectId("0123456789abcdef01234567");

  private final Store store = new Store();

  @Test
  void anUnorderedInsertContinuesAfterADuplicate() {
    Document reply = run("insert: 'c', documents: [{_id: 1}, {_id: 1}, {_id: 2}], ordered: false");

    assertThat(reply).containsEntry("n", 2);
    assertThat(errors(reply)).containsExactly("1: 11000");
    assertThat(all()).containsExactly(json("_id: 1"), json("_id: 2"));
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 2"})
  void onlyAnOrderedUpdateStopsAtItsFirstError(boolean ordered, int done) {
    run("insert: 'c', documents: [{_id: 1, n: 0}]");

    Document reply =
        run(
            """
            update: 'c', ordered: %s, updates: [
              {q: {}, u: {$inc: {n: 1}}}, {q: {}, u: {$set: {_id: 2}}}, {q: {}, u: {$inc: {n: 1}}}]
            """
                .formatted(ordered));

    assertThat(reply).containsEntry("n", done).containsEntry("nModified", done);
    assertThat(errors(reply)).containsExactly("1: 66");
    assertThat(all()).containsExactly(json("_id: 1, n: " + done));
  }

  @Test
  void aDeleteWithAWrongQueryIsAnErrorOfThatStatement() {
    run("insert: 'c', documents: [{_id: 1}, {_id: 2}]");

    Document reply =
        run("delete: 'c', deletes: [{q: {_id: 1}, limit: 1}, {q: {_id: {$no: 2}}, limit: 1}]");

    assertThat(reply).containsEntry("n", 1);
    assertThat(errors(reply)).containsExactly("1: 2");
    assertThat(all()).containsExactly(json("_id: 2"));
  }

  @Test
  void findAndModifyCreatesADocumentWithTheIdFromTheLog() {
    Document reply = run("findAndModify: 'c', query: {a: 1}, update: {$inc: {n: 1}}, upsert: true");

    assertThat(reply).containsEntry("value", null);
    assertThat(Fields.document(reply, "lastErrorObject"))
        .isEqualTo(json("n: 1, updatedExisting: false").append("upserted", FROM_LOG));
    assertThat(all()).containsExactly(new Document("_id", FROM_LOG).appendAll(json("a: 1, n: 1")));
  }

  @Test
  void aCounterReturnsItsNewValueWithTheProjection() {
    String next =
        """
        findAndModify: 'c', query: {a: 1}, update: {$inc: {n: 1}},
        upsert: true, new: true, fields: {_id: 0, n: 1}
        """;

    assertThat(run(next)).containsEntry("value", json("n: 1"));
    assertThat(run(next)).containsEntry("value", json("n: 2"));
    assertThat(all()).hasSize(1);
  }

  @Test
  void anUpsertThatFindsADocumentReturnsItAsItWas() {
    run("insert: 'c', documents: [{_id: 1, n: 1}]");

    assertThat(run("findAndModify: 'c', query: {_id: 1}, update: {$inc: {n: 1}}, upsert: true"))
        .containsEntry("value", json("_id: 1, n: 1"))
        .containsEntry("lastErrorObject", json("n: 1, updatedExisting: true"));
    assertThat(all()).containsExactly(json("_id: 1, n: 2"));
  }

  @Test
  void findAndModifyRemovesADocumentOnce() {
    run("insert: 'c', documents: [{_id: 1}]");
    String remove = "findAndModify: 'c', query: {_id: 1}, remove: true";

    assertThat(run(remove))
        .containsEntry("value", json("_id: 1"))
        .containsEntry("lastErrorObject", json("n: 1"));
    assertThat(run(remove))
        .containsEntry("value", null)
        .containsEntry("lastErrorObject", json("n: 0"));
  }

  @Test
  void aLateRetryOfAnEarlierWriteIsRefused() {
    run("insert: 'c', documents: [{_id: 2}]", Optional.of(new RetryKey("session", 2, 0)));

    assertThat(
            run("insert: 'c', documents: [{_id: 1}]", Optional.of(new RetryKey("session", 1, 0))))
        .containsEntry("ok", 0.0)
        .containsEntry("codeName", "TransactionTooOld");
    assertThat(all()).containsExactly(json("_id: 2"));
  }

  private Document run(String command) {
    return run(command, Optional.empty());
  }

  private Document run(String command, Optional<RetryKey> retry) {
    return store.apply(
        new LogEntry.Write(Instant.EPOCH, "test", json(command), List.of(FROM_LOG), retry), 1);
  }

  private List<Document> all() {
    return Fields.firstBatch(store.read(new LocalChannel(), "test", "find", json("find: 'c'")));
  }

  /** The index and the code of each statement that has failed. */
  private static List<String> errors(Document reply) {
    return Fields.documents(reply, "writeErrors").stream()
        .map(error -> error.get("index") + ": " + error.get("code"))
        .toList();
  }
}

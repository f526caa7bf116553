package io.setkeeper.standin.command;

import static io.setkeeper.standin.Shell.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import de.bwaldvogel.mongo.bson.BsonTimestamp;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import io.setkeeper.standin.command.Preparation.Part;
import io.setkeeper.standin.store.Fields;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The primary fixes everything in a write that could differ between members. */
class PreparationTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);

  @Test
  void aDocumentWithoutAnIdGetsOneBeforeItIsReplicated() {
    Part part = only("insert", "documents: [{a: 1}, {_id: 7}]");

    List<Document> documents = Fields.documents(part.command(), "documents");
    assertThat(documents.getFirst().get("_id")).isInstanceOf(ObjectId.class);
    assertThat(documents.getLast()).isEqualTo(json("_id: 7"));
  }

  @Test
  void currentDateBecomesThePrimarysTime() {
    Part part =
        only(
            "findandmodify",
            "update: {$set: {a: 1}, $currentDate: {at: true, ts: {$type: 'timestamp'}}}");

    assertThat(Fields.document(part.command(), "update"))
        .isEqualTo(
            new Document(
                "$set", json("a: 1").append("at", NOW).append("ts", new BsonTimestamp(NOW, 1))));
  }

  @Test
  void eachUpdateHasAnIdOfItsOwnForAnUpsert() {
    Part part = only("update", "updates: [{q: {}, u: {a: 1}}, {q: {}, u: {a: 2}}]");

    assertThat(part.ids()).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void aLargeInsertIsSplitInOrder() {
    String text = "x".repeat(900_000);
    List<Document> documents =
        IntStream.range(0, 5).mapToObj(id -> new Document("_id", id).append("t", text)).toList();

    List<Part> parts = Preparation.parts("insert", new Document("documents", documents), NOW);

    assertThat(parts).extracting(Part::first).containsExactly(0, 2, 4);
    assertThat(parts.stream().flatMap(it -> Fields.documents(it.command(), "documents").stream()))
        .extracting(document -> document.get("_id"))
        .containsExactly(0, 1, 2, 3, 4);
  }

  @Test
  void anUpdateByAPipelineIsRefused() {
    assertThatThrownBy(() -> only("update", "updates: [{q: {}, u: [{$set: {a: 1}}]}]"))
        .hasMessageContaining("does not support updates by a pipeline");
  }

  @Test
  void aDeleteWithACollationIsRefused() {
    assertThatThrownBy(() -> only("delete", "deletes: [{q: {}, collation: {locale: 'de'}}]"))
        .hasMessageContaining("does not support collations");
  }

  private static Part only(String name, String command) {
    List<Part> parts = Preparation.parts(name, json(command), NOW);
    assertThat(parts).hasSize(1);
    return parts.getFirst();
  }
}

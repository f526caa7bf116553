package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.junit.jupiter.api.Test;

class WrittenCollectionsTest {
  private final WrittenCollections written = new WrittenCollections(new BsonTimestamp(100, 1));

  @Test
  void aReplayWritesToWhatItsEntriesNameAndToMongoDbsOwnCollections() {
    written.add(BsonDocument.parse("{op: 'i', ui: 1, o: {applyOps: [{op: 'i', ui: 3}]}}"));
    written.add(commit("{applyOps: [{op: 'd', ui: 2}]}", 101));

    assertThat(written.contains(collection("shop", 1))).isTrue();
    assertThat(written.contains(collection("shop", 2))).isTrue();
    assertThat(written.contains(collection("shop", 3))).isFalse();
    assertThat(written.contains(collection("config", 4))).isTrue();
  }

  @Test
  void aTransactionFromBeforeTheCheckpointMayWriteToAnyCollection() {
    written.add(commit("{commitTransaction: 1}", 100));

    assertThat(written.contains(collection("shop", 3))).isTrue();
  }

  private static BsonDocument commit(String command, int previous) {
    return BsonDocument.parse(
        "{op: 'c', o: %s, prevOpTime: {ts: {$timestamp: {t: %d, i: 1}}}}"
            .formatted(command, previous));
  }

  private static Collections.Collection collection(String database, int uuid) {
    return new Collections.Collection(
        database, BsonDocument.parse("{info: {uuid: %d}}".formatted(uuid)));
  }
}

package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoTimeoutException;
import io.setkeeper.mongodb.connection.Commands;
import java.time.Duration;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class StoredDataProbeTest {
  /** A mongod with 3 GB, whose oplog has been filled to a quarter in an hour. */
  private static final class Answers implements Commands {
    @Override
    public BsonDocument ask(String database, BsonDocument command) {
      if (command.containsKey("listDatabases")) {
        return BsonDocument.parse("{totalSize: 3000000000}");
      }
      if (command.containsKey("collStats")) {
        return BsonDocument.parse("{size: 250, maxSize: 1000}");
      }
      boolean isFirst = command.getDocument("sort").getInt32("$natural").getValue() == 1;
      return BsonDocument.parse(
          "{cursor: {firstBatch: [{t: 1, ts: {$timestamp: {t: %d, i: 1}}}]}}"
              .formatted(isFirst ? 1_000 : 4_600));
    }

    @Override
    public BsonDocument execute(String database, BsonDocument command) {
      throw new AssertionError("it changes nothing");
    }
  }

  @Test
  void theSizeOfTheDataIsReadAndTheWindowOfTheOplogIsThatOfAFullOne() {
    assertThat(StoredDataProbe.ask(new Answers()))
        .hasValue(new StoredData(3_000_000_000L, Duration.ofHours(4)));
  }

  @Test
  void aMongodThatDoesNotAnswerTellsNothing() {
    Commands silent =
        new Commands() {
          @Override
          public BsonDocument ask(String database, BsonDocument command) {
            throw new MongoTimeoutException("silent");
          }

          @Override
          public BsonDocument execute(String database, BsonDocument command) {
            throw new MongoTimeoutException("silent");
          }
        };
    assertThat(StoredDataProbe.ask(silent)).isEmpty();
  }
}

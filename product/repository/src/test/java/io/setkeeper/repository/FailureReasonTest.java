package io.setkeeper.repository;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoCommandException;
import com.mongodb.ServerAddress;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class FailureReasonTest {
  @Test
  void anErrorOfMongodIsNamedWithoutItsMessage() {
    BsonDocument reply =
        BsonDocument.parse(
            "{ok: 0, code: 11000, codeName: 'DuplicateKey', errmsg: 'dup key: {mail: \"a@b\"}'}");

    assertThat(FailureReason.of(new MongoCommandException(reply, new ServerAddress())))
        .isEqualTo(
            "mongod returned error 11000 DuplicateKey (several documents have the same key of a unique index; remove the duplicates)");
    assertThat(FailureReason.of(new BackupFailure("the disk is full")))
        .isEqualTo("the disk is full");
  }

  @Test
  void anUnknownErrorSaysWhereToLookAndARejectedOptionIsNamed() {
    assertThat(FailureReason.of(BsonDocument.parse("{code: 12345, errmsg: 'secret'}")))
        .contains("error 12345 (", "mongod's log")
        .doesNotContain("secret");
    assertThat(FailureReason.of(BsonDocument.parse("{code: 197, errmsg: 'safe is invalid'}")))
        .contains("safe is invalid");
  }
}

package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageOptionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{storage: {directoryPerDB: true}} | --directoryperdb",
        "{storage: {wiredTiger: {engineConfig: {directoryForIndexes: true}}}} | DirectoryForIndexes"
      },
      quoteCharacter = '"')
  void filesThatAnotherMongodCantOpenAreNotCopied(String parsed, String why) {
    assertThat(StorageOptions.obstacle(BsonDocument.parse(parsed)).orElse("")).contains(why);
  }

  @Test
  void anyOtherOptionIsAllowed() {
    assertThat(
            StorageOptions.obstacle(
                BsonDocument.parse(
                    "{storage: {dbPath: '/data', directoryPerDB: false, wiredTiger: {}}}")))
        .isEmpty();
  }
}

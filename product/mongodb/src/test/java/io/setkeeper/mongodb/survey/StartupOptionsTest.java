package io.setkeeper.mongodb.survey;

import static org.assertj.core.api.Assertions.assertThat;

import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class StartupOptionsTest {
  @Test
  void aCompressorIsAmongTheSettingsThatAMigrationDoesNotCopy() {
    BsonDocument parsed =
        BsonDocument.parse(
            "{storage: {wiredTiger: {collectionConfig: {blockCompressor: 'zstd'}}}}");

    assertThat(new StartupOptions(parsed).tuning()).containsExactly("storage.wiredTiger");
  }
}

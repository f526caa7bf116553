package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import org.bson.BsonDocument;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeededFilesTest {
  @ParameterizedTest
  @CsvSource({
    "1000, 1000, false",
    "1000, 1001, true",
    "1000000, 1005000, false",
    "1000000, 1020000, true"
  })
  void onlyALargeCollectionMayKeepASlightlyWrongCount(long own, long primary, boolean validated) {
    assertThat(SeededFiles.isOutdated(stats(own), stats(primary), false)).isEqualTo(validated);
  }

  private static BsonDocument stats(long count) {
    return BsonDocument.parse("{count: %d, size: %d}".formatted(count, count * 500));
  }
}

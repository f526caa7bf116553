package io.setkeeper.mongodb.vitals;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.vitals.RolledBackWrites;
import io.setkeeper.mongodb.connection.Commands;
import java.util.List;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;

class RollbackProbeTest {
  /** A line of MongoDB 8.3.7, without some attributes. 5.0.3 writes the same ones. */
  private static final String SUMMARY =
      """
      {"t":{"$date":"2026-12-30T22:58:14.272+00:00"},"s":"I",  "c":"ROLLBACK", "id":21612,   \
      "ctx":"BackgroundSync","msg":"Rollback summary","attr":{"rollbackDataFileDirectory":"%s",\
      "rbid":3,"commonPoint":{"ts":{"$timestamp":{"t":1798671484,"i":2}},"t":1},\
      "lastWallClockTimeRolledBack":{"$date":"2026-12-30T22:58:05.800Z"},\
      "affectedSessions":[{"uuid":{"$uuid":"db1edfac-a05f-4790-b2a6-1252d5093781"}}],\
      "affectedNamespaces":[%s],"rollbackCommandCounts":{%s},\
      "totalEntriesRolledBackIncludingNoops":506}}\
      """;

  private static final String FILES = "/data/db/rollback/";
  private static final String NO_FILES = "none; no files written";

  @Test
  void theSummaryGivesTheTimesAndTheWritesByKind() {
    String counts = "\"delete\":1,\"create\":1,\"drop\":1,\"insert\":501,\"update\":1";

    assertThat(logged(SUMMARY.formatted(FILES, "\"shop.n\",\"shop.o\"", counts)))
        .singleElement()
        .matches(RolledBackWrites::hasFiles)
        .extracting(it -> it.sentence("db-0"))
        .isEqualTo(
            "at 2026-12-30T22:58:14Z, db-0 rolled back 505 writes (501 inserts, 1 update, 1 delete,"
                + " 2 commands) to shop.n, shop.o, accepted until 2026-12-30T22:58:05Z");
  }

  @Test
  void aDeleteIsReportedAlthoughItLeavesNoFile() {
    assertThat(logged(SUMMARY.formatted(NO_FILES, "\"shop.o\"", "\"delete\":1")))
        .singleElement()
        .matches(it -> it.count() == 1 && !it.hasFiles());
  }

  @Test
  void noOpsAndSessionsAreNoLoss() {
    assertThat(
            logged(
                SUMMARY.formatted(NO_FILES, "", "\"insert\":0"),
                SUMMARY.formatted(FILES, "\"config.system.sessions\"", "\"update\":4")))
        .isEmpty();
  }

  @Test
  void aLineThatOnlyQuotesASummaryOrIsCutOffIsIgnored() {
    String summary = SUMMARY.formatted(FILES, "\"shop.o\"", "\"insert\":1");

    assertThat(logged("{\"id\":51803,\"attr\":" + summary + "}", summary.substring(0, 200)))
        .isEmpty();
  }

  private static List<RolledBackWrites> logged(String... lines) {
    BsonArray log = new BsonArray(Stream.of(lines).map(BsonString::new).toList());
    return new RollbackProbe(
            new Commands() {
              @Override
              public BsonDocument ask(String database, BsonDocument command) {
                return new BsonDocument("log", log);
              }

              @Override
              public BsonDocument execute(String database, BsonDocument command) {
                throw new AssertionError(command);
              }
            })
        .logged();
  }
}

package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryLogTest {
  /** The reason gets into annotations, Events and logs. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"error\":\"DuplicateKey{ keyValue: { mail: 'a@b' } }: E11000 dup key\"} | Fatal: DuplicateKey",
        "{\"error\":{\"code\":11000,\"codeName\":\"DuplicateKey\",\"errmsg\":\"a@b\"}} | Fatal: DuplicateKey",
        "{\"error\":\"a@b is there twice\"} | Fatal",
        "{\"error\":22,\"message\":\"a@b\"} | Fatal: 22",
        "{\"op\":{\"o\":{\"mail\":\"a@b\"}}} | Fatal"
      })
  void theReasonHasNoContentsOfDocuments(String attributes, String reason) {
    RecoveryLog log = new RecoveryLog();

    log.accept("{\"s\":\"F\",\"id\":1,\"msg\":\"Fatal\",\"attr\":%s}".formatted(attributes));

    assertThat(log.fault()).isEqualTo(reason);
  }

  @Test
  void aWriteThatIsTooLargeAgainNeedsALargerCache() {
    String tooLarge =
        """
        {"s":"D1", "c":"WRITE",    "id":4640401, "ctx":"ReplWriterWorker-0","attr":{"reason":\
        "transaction is too large and will not fit in the storage engine cache","attempts":0}}\
        """;
    RecoveryLog log = new RecoveryLog();

    log.accept(tooLarge);
    log.accept("{\"s\":\"D2\",\"id\":24098,\"attr\":{\"numOpsApplied\":5000}}");
    log.accept(tooLarge);
    assertThat(log.needsCache()).isFalse();
    assertThat(log.progress(6000)).isEqualTo("Applied 5000 of 6000 entries of the oplog");

    log.accept(tooLarge);
    assertThat(log.needsCache()).isTrue();
  }

  @Test
  void progressCountsEntriesOnlyWhileMongodAppliesThem() {
    RecoveryLog log = new RecoveryLog();
    assertThat(log.progress(0)).isEqualTo("Waiting for mongod to open the data files and start");

    log.accept("{\"id\":24098,attr:{numOpsApplied:7}}");
    log.accept("{\"id\":51773,attr:{name:'Index Build: scanning collection',percent:40}}");
    assertThat(log.progress(9))
        .isEqualTo("Applied 7 of 9 entries of the oplog (Index Build: scanning collection, 40%)");

    log.accept("{\"id\":21536,attr:{applyThroughOpTime:{ts:Timestamp(1,1),t:1}}}");
    assertThat(log.progress(9))
        .isEqualTo("Applied the oplog. Waiting for mongod to finish starting");
  }
}

package io.setkeeper.operations.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.mongodb.StoredData;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class InitialSyncTest {
  private static final Quantity SIZE = Quantity.parse("200Gi").orElseThrow();

  private static InitialSync of(String data, Duration oplogWindow) {
    return new InitialSync(new StoredData(Quantity.parse(data).orElseThrow().bytes(), oplogWindow));
  }

  @Test
  void dataThatHardlyFitsNeedsALargerVolume() {
    assertThat(of("190Gi", Duration.ofDays(2)).obstacles(SIZE))
        .singleElement()
        .asString()
        .contains("190Gi of data", "name a larger one");
  }

  @Test
  void theOplogMustCoverTheCopy() {
    assertThat(of("100Gi", Duration.ofMinutes(20)).obstacles(SIZE))
        .singleElement()
        .asString()
        .contains("the oplog covers 20 minutes", "about 57 minutes", "replSetResizeOplog");
  }

  @Test
  void otherwiseNothingIsInTheWay() {
    assertThat(of("100Gi", Duration.ofDays(2)).obstacles(SIZE)).isEmpty();
    assertThat(of("100Gi", Duration.ZERO).obstacles(SIZE)).as("an unknown window").isEmpty();
  }
}

package io.setkeeper.operations.storage.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.mongodb.StoredData;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class InitialSyncTest {
  private static final Quantity SIZE = Quantity.parse("200Gi").orElseThrow();

  private static InitialSync of(String data, Duration oplogWindow) {
    return new InitialSync(
        new StoredData(Quantity.parse(data).orElseThrow().bytes(), oplogWindow), SeedForecast.NONE);
  }

  @Test
  void dataThatHardlyFitsNeedsALargerVolume() {
    assertThat(of("190Gi", Duration.ofDays(2)).obstacles(SIZE))
        .containsExactly(VolumeReason.VOLUME_TOO_SMALL.with(Quantity.of(190L << 30), SIZE));
  }

  @Test
  void theOplogMustCoverTheCopy() {
    assertThat(of("100Gi", Duration.ofMinutes(20)).obstacles(SIZE))
        .containsExactly(
            VolumeReason.OPLOG_TOO_SHORT.with(
                Duration.ofMinutes(20),
                Duration.ofMinutes(57).plusSeconds(23),
                Quantity.of(100L << 30)));
  }

  @Test
  void aSyncMayTakeAnyTimeWhichIsReportedEveryFiveMinutes() {
    assertThat(InitialSync.waitFor("db-2", Duration.ofMinutes(4)))
        .isEqualTo(new StepResult.Waiting(VolumeReason.SYNCING.with("db-2"), true));
    assertThat(InitialSync.waitFor("db-2", Duration.ofMinutes(102)))
        .isEqualTo(
            new StepResult.Waiting(
                VolumeReason.SYNCING_FOR.with("db-2", Duration.ofMinutes(100)), true));
  }

  @Test
  void otherwiseNothingIsInTheWay() {
    assertThat(of("100Gi", Duration.ofDays(2)).obstacles(SIZE)).isEmpty();
    assertThat(of("100Gi", Duration.ZERO).obstacles(SIZE)).as("an unknown window").isEmpty();
  }
}

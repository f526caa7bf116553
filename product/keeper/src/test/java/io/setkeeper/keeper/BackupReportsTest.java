package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.mongodb.backup.BackupReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupReportsTest {
  private static final BackupReport REPORT = BackupReport.NONE.withAt(Instant.ofEpochSecond(60));
  private final List<String> written = new ArrayList<>();
  private final List<Optional<BackupReport>> shown = new ArrayList<>();
  private Outcome outcome = new Outcome.Done();
  private final BackupReports reports =
      new BackupReports(
          text -> {
            written.add(text);
            return outcome;
          },
          shown::add);

  @Test
  void aReportThatIsRepeatedIsWrittenOnce() {
    assertThat(reports.receive(REPORT.json()).status()).isEqualTo(200);
    assertThat(reports.receive(REPORT.json()).status()).isEqualTo(200);

    assertThat(written).containsExactly(REPORT.json());
    assertThat(reports.latest()).contains(REPORT);
  }

  @Test
  void aReportThatWasNotWrittenIsWrittenWhenItComesAgain() {
    outcome = new Outcome.Refused("it may not patch pods");
    assertThat(reports.receive(REPORT.json()).body()).contains("it may not patch pods");
    outcome = new Outcome.Done();

    assertThat(reports.receive(REPORT.json()).status()).isEqualTo(200);
    assertThat(written).hasSize(2);
  }

  @Test
  void whenAnotherProcessMakesTheBackupsNothingIsShownAndThePodKeepsTheLastReport() {
    reports.receive(REPORT.json());

    assertThat(reports.receive("").status()).isEqualTo(200);

    assertThat(shown).containsExactly(Optional.of(REPORT), Optional.empty());
    assertThat(written).hasSize(1);
  }

  @Test
  void untilTheProcessReportsTheMetricsSayThatThereWasNoRestoreTest() {
    reports.expect();
    reports.expect();
    assertThat(shown).containsExactly(Optional.of(BackupReport.NONE));
    assertThat(reports.latest()).isEmpty();

    reports.receive("");
    reports.expect();
    assertThat(shown).endsWith(Optional.empty()).hasSize(2);
  }

  @Test
  void anythingElseIsRefused() {
    assertThat(reports.receive("hello").status()).isEqualTo(400);
    assertThat(shown).isEmpty();
  }
}

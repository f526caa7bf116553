package io.setkeeper.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.Credentials;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupSettingsTest {
  @Test
  void aPodNeedsOnlyTheNameOfItsStatefulSet() {
    BackupSettings settings = new BackupSettings(Map.of("SETKEEPER_BACKUP_OF", "shop/mongo"));

    assertThat(settings.mongod()).isEqualTo(new HostPort("127.0.0.1", 27017));
    assertThat(settings.data()).isEqualTo(Path.of("/data/db"));
    assertThat(settings.program()).isEqualTo(Path.of("mongod"));
    assertThat(settings.every()).isEqualTo(Duration.ofHours(24));
    assertThat(settings.archiveEvery()).isEqualTo(Duration.ofMinutes(1));
    assertThat(settings.sidecar()).contains(URI.create("http://127.0.0.1:8427/backup"));
    assertThat(settings.access().credentials()).isEmpty();
  }

  @Test
  void theCredentialsAreThoseOfTheSidecar() {
    BackupSettings settings =
        new BackupSettings(Map.of("MONGODB_USERNAME", "keeper", "MONGODB_PASSWORD", "secret"));

    assertThat(settings.access().credentials()).contains(Credentials.of("keeper", "secret"));
  }

  @ParameterizedTest
  @CsvSource({"90m, PT90M", "PT24H, PT24H", "1m, PT1M"})
  void aPeriodIsWrittenInTwoWays(String text, Duration every) {
    assertThat(new BackupSettings(Map.of("SETKEEPER_BACKUP_EVERY", text)).every()).isEqualTo(every);
  }

  @ParameterizedTest
  @CsvSource({"daily, is not a period", "30s, is not between 1m and 24h", "7d, is not"})
  void anotherPeriodIsRefused(String text, String why) {
    assertThatThrownBy(() -> new BackupSettings(Map.of("SETKEEPER_BACKUP_EVERY", text)).every())
        .isInstanceOf(BackupFailure.class)
        .hasMessageContaining("SETKEEPER_BACKUP_EVERY=" + text)
        .hasMessageContaining(why);
  }

  @ParameterizedTest
  @CsvSource({"10s, PT10S", "60s, PT1M", "1m, PT1M"})
  void theArchiveIntervalCanBeShortened(String text, Duration every) {
    assertThat(new BackupSettings(Map.of("SETKEEPER_BACKUP_ARCHIVE_EVERY", text)).archiveEvery())
        .isEqualTo(every);
  }

  @ParameterizedTest
  @CsvSource({"9s", "09s", "61s", "2m", "15", "often"})
  void anotherArchiveIntervalIsRefused(String text) {
    BackupSettings settings = new BackupSettings(Map.of("SETKEEPER_BACKUP_ARCHIVE_EVERY", text));

    assertThatThrownBy(settings::archiveEvery)
        .isInstanceOf(BackupFailure.class)
        .hasMessageContaining("ARCHIVE_EVERY: '%s' is not an interval from 10s to 1m", text);
  }

  @Test
  void aSidecarThatListensElsewhereIsFound() {
    assertThat(
            new BackupSettings(
                    Map.of("SETKEEPER_HTTP_PORT", "9000", "SETKEEPER_HTTP_HOST", "0.0.0.0"))
                .sidecar())
        .contains(URI.create("http://127.0.0.1:9000/backup"));
    assertThat(new BackupSettings(Map.of("SETKEEPER_HTTP_PORT", "0")).sidecar()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"fd00::5", "[fd00::5]"})
  void mongodAndTheSidecarAreFoundAtAnIpv6Address(String host) {
    BackupSettings settings = new BackupSettings(Map.of("SETKEEPER_MONGOD_HOST", host));

    assertThat(settings.mongod()).hasToString("[fd00::5]:27017");
    assertThat(settings.sidecar()).contains(URI.create("http://[fd00::5]:8427/backup"));
  }

  @Test
  void printedSettingsShowNoPassword() {
    assertThat(new BackupSettings(Map.of("RESTIC_PASSWORD", "hunter2")).toString())
        .contains("RESTIC_PASSWORD")
        .doesNotContain("hunter2");
  }

  @Test
  void twoWeeksAreKeptUnlessTheVariableSaysMore() {
    assertThat(new BackupSettings(Map.of("SETKEEPER_BACKUP_KEEP", "")).keep())
        .isEqualTo(new Retention(Duration.ofDays(14), 0, 0, 0));
    assertThat(new BackupSettings(Map.of("SETKEEPER_BACKUP_KEEP", "7d, weekly=8")).keep())
        .isEqualTo(new Retention(Duration.ofDays(7), 0, 8, 0));
  }

  @Test
  void aWrongRetentionIsRefusedWithItsVariableAndAnExample() {
    assertThatThrownBy(() -> new BackupSettings(Map.of("SETKEEPER_BACKUP_KEEP", "6m")).keep())
        .isInstanceOf(BackupFailure.class)
        .hasMessageStartingWith("SETKEEPER_BACKUP_KEEP: '6m' is neither")
        .hasMessageContaining("Use a value such as 14d");
  }

  @Test
  void theRestoreTestRunsUnlessItIsTurnedOff() {
    String name = "SETKEEPER_BACKUP_RESTORE_TEST";
    assertThat(new BackupSettings(Map.of()).hasRestoreTest()).isTrue();
    assertThat(new BackupSettings(Map.of(name, "false")).hasRestoreTest()).isFalse();
    assertThatThrownBy(new BackupSettings(Map.of(name, "off"))::hasRestoreTest)
        .isInstanceOf(BackupFailure.class)
        .hasMessage(name + ": 'off' is neither true nor false");
  }
}

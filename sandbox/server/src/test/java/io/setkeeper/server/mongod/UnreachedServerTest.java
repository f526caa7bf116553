package io.setkeeper.server.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnreachedServerTest {
  @TempDir private Path directory = Path.of("");

  private UnreachedServer at(String time, String situation) {
    return new UnreachedServer(
        directory.resolve("cache/unreached"),
        situation,
        Clock.fixed(Instant.parse(time), ZoneOffset.UTC));
  }

  @Test
  void itIsRememberedForAnHour() {
    assertThat(at("2026-01-02T10:00:00Z", "offline").since()).isEmpty();
    at("2026-01-02T10:00:00Z", "offline").write();

    assertThat(at("2026-01-02T10:59:00Z", "offline").since()).isPresent();
    assertThat(at("2026-01-02T11:01:00Z", "offline").since()).isEmpty();
  }

  @Test
  void aMachineThatHasComeOnlineTriesAtOnce() {
    at("2026-01-02T10:00:00Z", "offline").write();

    assertThat(at("2026-01-02T10:01:00Z", "in a network").since()).isEmpty();
  }

  @Test
  void aDamagedNoteIsIgnored() throws Exception {
    at("2026-01-02T10:00:00Z", "offline").write();
    Files.writeString(directory.resolve("cache/unreached"), "\n");

    assertThat(at("2026-01-02T10:01:00Z", "offline").since()).isEmpty();
  }
}

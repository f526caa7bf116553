package io.setkeeper.mongodb.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoSecurityException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RejectedCredentialsTest {
  private final MongoSecurityException answer = KeyFile.unusable("wrong password");

  private long nanos;
  @TempDir private Path directory = Path.of("");

  private boolean standsFor(RejectedCredentials refused, Duration time) {
    nanos += time.toNanos();
    return refused.standing().isPresent();
  }

  @Test
  void thePauseBetweenTwoAttemptsGrowsToAMinute() {
    RejectedCredentials refused = new RejectedCredentials(Optional.empty(), () -> nanos);
    assertThat(refused.standing()).isEmpty();

    for (int seconds : new int[] {1, 2, 4, 8, 16, 32, 60, 60}) {
      refused.add(answer);
      assertThat(standsFor(refused, Duration.ofSeconds(seconds).minusMillis(1))).isTrue();
      assertThat(standsFor(refused, Duration.ofMillis(1))).isFalse();
    }
    assertThat(refused.answer()).contains(answer);
  }

  @Test
  void anotherKeyIsTriedAtOnce() throws IOException {
    Path file = Files.writeString(directory.resolve("key"), "old");
    RejectedCredentials refused = new RejectedCredentials(Optional.of(file), () -> nanos);
    refused.add(answer);
    assertThat(refused.standing()).isPresent();

    Files.writeString(file, "new");
    assertThat(refused.standing()).isEmpty();
  }
}

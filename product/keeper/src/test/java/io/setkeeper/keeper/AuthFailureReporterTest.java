package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.Mongod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuthFailureReporterTest {
  private final List<String> events = new ArrayList<>();
  private Optional<String> refusal = Optional.empty();
  private final AuthFailureReporter reporter = new AuthFailureReporter(() -> refusal, events::add);

  private void pass() {
    reporter.taken(
        Sets.rests(Sets.snapshot(Sets.pods(), new Mongod.Unknown("no login", false))),
        Instant.EPOCH);
  }

  @Test
  void refusedCredentialsAreOneEventUntilTheyAreAccepted() {
    pass();
    refusal = Optional.of("it rejects the credentials: check MONGODB_PASSWORD");
    pass();
    pass();
    assertThat(events)
        .singleElement()
        .asString()
        .contains("check MONGODB_PASSWORD. It reads these variables when it starts");

    refusal = Optional.empty();
    pass();
    refusal = Optional.of("it rejects the credentials: check MONGODB_PASSWORD");
    pass();
    assertThat(events).hasSize(2);
  }
}

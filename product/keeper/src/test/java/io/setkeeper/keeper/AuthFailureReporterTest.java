package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.Mongod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuthFailureReporterTest {
  private static final Mongod.Unknown REJECTED =
      new Mongod.Unknown(
          "it rejects the credentials: check MONGODB_PASSWORD",
          false,
          AccessFailure.WRONG_CREDENTIALS);

  private final List<String> events = new ArrayList<>();
  private Optional<Mongod.Unknown> refusal = Optional.empty();
  private final AuthFailureReporter reporter = new AuthFailureReporter(() -> refusal, events::add);

  private void pass() {
    reporter.taken(
        Sets.rests(Sets.snapshot(Sets.pods(), new Mongod.Unknown("no login", false))),
        Instant.EPOCH);
  }

  @Test
  void refusedCredentialsAreOneEventUntilTheyAreAccepted() {
    pass();
    refusal = Optional.of(REJECTED);
    pass();
    pass();
    assertThat(events)
        .singleElement()
        .asString()
        .contains("check MONGODB_PASSWORD. It reads these variables when it starts");

    refusal = Optional.empty();
    pass();
    refusal = Optional.of(REJECTED);
    pass();
    assertThat(events).hasSize(2);
  }
}

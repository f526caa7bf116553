package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.Mongod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessReporterTest {
  private static final String HANDSHAKE = "its certificate is not accepted (no path)";

  private Instant now = Instant.EPOCH;
  private final List<EventRecorder.Note> events = new ArrayList<>();
  private final AccessReporter reporter = new AccessReporter(events::add, "", () -> now);

  @Test
  void aHandshakeThatKeepsFailingIsOneEvent() {
    passes(HANDSHAKE, HANDSHAKE, HANDSHAKE);

    assertThat(events).extracting(EventRecorder.Note::rule).containsExactly("tls-handshake-failed");
  }

  @Test
  void briefFailuresAndTimeoutsAreNoEvents() {
    passes(HANDSHAKE, "no answer in time", "no answer in time", HANDSHAKE);

    assertThat(events).isEmpty();
  }

  private void passes(String... failures) {
    for (String why : failures) {
      var access = why.equals(HANDSHAKE) ? AccessFailure.WRONG_CERTIFICATE : AccessFailure.NONE;
      reporter.taken(
          Sets.rests(Sets.snapshot(Sets.pods(), new Mongod.Unknown(why, false, access))), now);
      now = now.plus(AccessReporter.GRACE);
    }
  }
}

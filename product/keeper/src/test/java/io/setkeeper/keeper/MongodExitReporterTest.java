package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.kubernetes.exit.ExitReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MongodExitReporterTest {
  private final List<String> events = new ArrayList<>();
  private final List<ExitReason> counted = new ArrayList<>();
  private final MongodExitReporter reporter =
      new MongodExitReporter("shop", "mongo-0", events::add, counted::add);

  @Test
  void eachFailureIsOneEventWithItsReasonAndRemedyHoweverOftenItIsSeen() {
    reporter.see(Optional.empty());
    reporter.see(Optional.of(Ends.fullVolume("first")));
    reporter.see(Optional.of(Ends.fullVolume("first")));
    reporter.see(Optional.of(Ends.restarted("first")));

    assertThat(events)
        .containsExactly(
            "mongod exited because its volume is full (No space left on device). Expand the volumes (setkeeper resize), or free space on this one. Its full log: kubectl logs -n shop mongo-0 --previous -c mongo");
    reporter.see(Optional.of(Ends.fullVolume("second")));
    assertThat(counted).containsExactly(ExitReason.DISK_FULL, ExitReason.DISK_FULL);
  }

  @Test
  void aFailureFromBeforeTheSidecarsStartIsReportedOnlyIfMongodIsStillDown() {
    reporter.see(Optional.of(Ends.restarted("long ago")));
    assertThat(events).isEmpty();

    List<String> others = new ArrayList<>();
    new MongodExitReporter("shop", "mongo-0", others::add, counted::add)
        .see(Optional.of(Ends.fullVolume("just now")));
    assertThat(others).hasSize(1);
  }
}

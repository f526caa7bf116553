package io.setkeeper.status.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.MongodVersion;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.view.StartDisplay.Milestones;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class MilestonesTest {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final String URI = "mongodb://127.0.0.1:27117/?replicaSet=rs0";

  private final Milestones milestones = new Milestones(StatusSnapshot.blank("rs0"), START);

  /** A pod with one container, in a set whose sidecar has published a decision. */
  private static StatusSnapshot snapshot(boolean ready, boolean whole, String decision) {
    PodInfo.Container mongod = new PodInfo.Container("mongo", OptionalLong.of(7), 0, "");
    PodInfo pod = new PodInfo("mongo-0", ready ? 1 : 0, "Running", List.of(mongod));
    SetStatus status =
        new SetStatus(
            "rs0",
            whole,
            List.of(),
            whole ? Optional.of("mongo-0") : Optional.empty(),
            Optional.of(new ConfigVersion(1, 5)),
            List.of(),
            new SetStatus.SidecarStatus(Optional.empty(), decision, ""),
            List.of(),
            MongodVersion.UNKNOWN,
            List.of(),
            Optional.empty());
    return new StatusSnapshot(1, List.of(pod), Map.of(), status, Optional.of(URI));
  }

  private List<String> after(int seconds, StatusSnapshot snapshot) {
    return milestones.after(snapshot, START.plusSeconds(seconds));
  }

  @Test
  void aStartShowsWhatHasHappenedAndHowToConnect() {
    assertThat(after(1, snapshot(false, false, "Waiting for mongo-0"))).isEmpty();
    assertThat(after(2, snapshot(true, false, "Initiating rs0")))
        .containsExactly("pod/mongo-0 1/1 Running");
    assertThat(after(3, snapshot(true, true, "Nothing to do")))
        .containsExactly(
            "rs0: mongo-0 is primary",
            "rs0 is healthy: 0 members, 0 votes, primary mongo-0, config version 5",
            URI);
  }

  @Test
  void aWaitThatLastsIsReportedOnce() {
    StatusSnapshot waits = snapshot(false, false, "Waiting for mongo-0");
    assertThat(after(1, waits)).isEmpty();
    assertThat(after(5, waits)).isEmpty();
    assertThat(after(6, waits)).containsExactly("rs0: Waiting for mongo-0");
    assertThat(after(60, waits)).isEmpty();
  }

  @Test
  void aProblemIsReportedOnceAndOnlyIfItLasts() {
    StatusSnapshot waits = snapshot(false, false, "Waiting for mongo-0");
    StatusSnapshot fails =
        waits.with(waits.status().withProblems(List.of(crash("mongo-0"), crash("mongo-1"))));
    after(1, waits);
    assertThat(after(2, fails)).isEmpty();
    assertThat(after(3, waits)).isEmpty();
    assertThat(after(4, fails)).isEmpty();
    assertThat(after(9, fails))
        .endsWith(
            "pod/mongo-0, pod/mongo-1: the container mongo keeps crashing",
            "    no such flag",
            "  Correct it");
    assertThat(after(20, waits)).isEmpty();
    assertThat(after(40, fails)).isEmpty();
  }

  private static Diagnostic crash(String pod) {
    return ExitReason.OPTIONS
        .error("pod/" + pod, "the container mongo keeps crashing", "Correct it")
        .inContainer("mongo")
        .withLog(List.of("no such flag"));
  }

  @Test
  void aTerminalShowsForHowLongTheSetHasWaited() {
    after(1, snapshot(false, false, "Waiting for mongo-0"));
    assertThat(milestones.waiting(START.plusSeconds(4))).contains("rs0: Waiting for mongo-0, 3 s");
    after(5, snapshot(true, true, ""));
    assertThat(milestones.waiting(START.plusSeconds(6))).isEmpty();
  }
}

package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ReportedVersionsTest {
  private static final Mongod ANSWERS = new Mongod.Removed(Optional.empty(), OpTime.NONE);

  private final Queue<String> replies = new ArrayDeque<>(List.of("8.2.12", "8.3.7"));
  private final ReportedVersions versions =
      new ReportedVersions(_ -> Optional.of(replies.remove()));

  private Optional<String> read(Mongod mongod, long startedAt) {
    Pod pod =
        new Pod(
                "db-0",
                0,
                "uid",
                new HostPort("db-0", 27017),
                Optional.of("10.0.0.1"),
                true,
                Optional.empty(),
                Optional.empty())
            .withMongod(
                Optional.of(new MongodContainer("mongo", Instant.ofEpochSecond(startedAt), false)));
    return versions.of(
        new Snapshot(
            "db-0",
            new StatefulSetView.Absent(),
            List.of(pod),
            List.of(),
            new PersistedState.None(),
            new LeaseView.Free(),
            Map.of("db-0", mongod)),
        "db-0");
  }

  @Test
  void aMongodIsAskedAgainOnlyAfterItsContainerHasRestarted() {
    assertThat(read(ANSWERS, 1)).contains("8.2.12");
    assertThat(read(ANSWERS, 1)).contains("8.2.12");
    assertThat(read(ANSWERS, 2)).contains("8.3.7");
  }

  @Test
  void aMongodThatDoesNotAnswerIsNotWaitedForAgain() {
    assertThat(read(new Mongod.Unknown("timed out", false), 1)).isEmpty();
  }
}

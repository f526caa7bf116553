package io.setkeeper.status.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.MongodVersion;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.problem.StatusCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangesTest {
  private static final StatusSnapshot BLANK = StatusSnapshot.blank("rs0");
  private static final String URI = "mongodb://127.0.0.1:27117/?replicaSet=rs0";

  private static PodInfo pod(String status, int ready) {
    PodInfo.Container one = new PodInfo.Container("mongo", OptionalLong.of(7), 0, "");
    PodInfo.Container two = new PodInfo.Container("mongo-sidecar", OptionalLong.of(8), 0, "");
    return new PodInfo("mongo-0", ready, status, List.of(one, two));
  }

  private static StatusSnapshot snapshot(String state, boolean whole, String... issues) {
    SetStatus.MemberStatus member =
        new SetStatus.MemberStatus(
            0, "mongo-0.mongo:27017", Optional.of("mongo-0"), state, 1, 1, 1, OptionalLong.of(0));
    SetStatus status =
        new SetStatus(
            "rs0",
            whole,
            Stream.of(issues)
                .map(it -> it.split(" ", 2))
                .map(it -> new SetStatus.Issue(it[0], it[1]))
                .toList(),
            Optional.of("mongo-0"),
            Optional.of(new ConfigVersion(1, 5)),
            List.of(member),
            new SetStatus.SidecarStatus(Optional.of("mongo-0"), "", ""),
            List.of(),
            new MongodVersion(List.of("8.0.4"), false),
            List.of(),
            Optional.empty());
    return new StatusSnapshot(
        1, List.of(pod("Running", 2)), Map.of("data-mongo-0", "Bound"), status, Optional.of(URI));
  }

  private static StatusSnapshot waitsForPods() {
    return new StatusSnapshot(3, List.of(), Map.of(), BLANK.status(), Optional.empty());
  }

  @Test
  void theFormationOfASetIsReported() {
    assertThat(Changes.between(BLANK, snapshot("PRIMARY", true)))
        .containsExactly(
            "persistentvolumeclaim/data-mongo-0 Bound",
            "pod/mongo-0 2/2 Running",
            "rs0: mongo-0 PRIMARY",
            "rs0 is healthy: 1 member, 1 vote, primary mongo-0, config version 5",
            URI);
  }

  @Test
  void anUnchangedSnapshotGivesNoLine() {
    assertThat(Changes.between(snapshot("PRIMARY", true), snapshot("PRIMARY", true))).isEmpty();
  }

  @Test
  void aMemberThatGoesDownIsReportedWithTheSetsHealth() {
    assertThat(Changes.between(snapshot("PRIMARY", true), snapshot("SECONDARY", false)))
        .containsExactly("rs0: mongo-0 SECONDARY", "rs0 is not healthy");
  }

  @Test
  void aLaggingMemberIsNamedOnce() {
    StatusSnapshot behind = snapshot("PRIMARY", true, "mongo-2 is 170 s behind the primary");
    StatusSnapshot still = snapshot("PRIMARY", true, "mongo-2 is 171 s behind the primary");

    assertThat(Changes.between(snapshot("PRIMARY", true), behind))
        .containsExactly("rs0 is not healthy: mongo-2 is 170 s behind the primary");
    assertThat(Changes.between(behind, still)).isEmpty();
    assertThat(SetTable.render(still, Colours.NONE, List.of()))
        .contains("rs0 is not healthy: mongo-2 is 171 s behind the primary")
        .noneMatch(line -> line.contains("is healthy"));
  }

  @Test
  void aTableHasARowForEachPodAndTheConnectionString() {
    assertThat(SetTable.render(snapshot("PRIMARY", true), Colours.NONE, List.of()))
        .containsExactly(
            "NAME      READY   STATUS    RESTARTS   VOLUME   MEMBER    VOTES   LAG",
            "mongo-0   2/2     Running   0          Bound    PRIMARY   1       0s",
            "rs0 is healthy: 1 member, 1 vote, primary mongo-0, config version 5",
            "MongoDB 8.0.4",
            URI);
  }

  @Test
  void aTableNamesTheProblemsWithTheirRemedies() {
    Diagnostic missing =
        StatusCode.PVC_UNBOUND.error(
            "persistentvolumeclaim/data-mongo-0", "the PVC is not bound", "Create one");
    StatusSnapshot before = snapshot("STARTUP", false);
    StatusSnapshot now = before.with(before.status().withProblems(List.of(missing)));

    assertThat(SetTable.render(now, Colours.NONE, List.of()))
        .containsSequence(
            "persistentvolumeclaim/data-mongo-0: the PVC is not bound", "  Create one");
    assertThat(Changes.between(before, now))
        .containsExactly(
            "persistentvolumeclaim/data-mongo-0: the PVC is not bound", "  Create one");
  }

  @Test
  void anEmptyTableSaysWhatItWaitsFor() {
    assertThat(SetTable.render(waitsForPods(), Colours.NONE, List.of()))
        .last()
        .asString()
        .contains("waiting for its pods");
  }
}

package io.setkeeper.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.kubernetes.AnnotationReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToleranceNotesTest {
  private static final String THREE = "has 3 voters and tolerates the failure of 1 member";

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final Map<String, String> annotations = new HashMap<>();
  private final List<Member> members = new ArrayList<>();
  private final List<Pod> pods = new ArrayList<>();
  private Set<Integer> down = Set.of();
  private boolean isSandbox;

  @Test
  void aNodeWithTwoOfThreeVotesIsNamedWithTheCommandThatSpreadsThem() {
    voters("a", "b", "b");

    assertThat(now())
        .startsWith(
            """
            The set has 3 voters and tolerates the failure of 1 member
              Warning: The node b has 2 of 3 votes (db-1, db-2): its loss stops all writes
              To move a vote to a node or zone that has room: setkeeper spread statefulset/db\
            """);
  }

  @Test
  void aZoneWithTwoOfThreeVotesIsNamed() {
    voters("a/x", "b/x", "c/y");

    assertThat(now()).contains("The zone x has 2 of 3 votes (db-0, db-1)", "setkeeper spread");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          c/z | , or of any node or zone
          c   | , or of any node. It may not survive a zone outage: no zone is known for db-2
          ''  | . Whether it survives the loss of a node or zone depends on the placement of db-2
          """)
  void onlyWhatIsKnownIsSaidToBeSurvived(String place, String end) {
    voters("a/x", "b/y", place);

    assertThat(now()).isEqualTo("The set " + THREE + end);
  }

  @Test
  void aSandboxHasOnlyMembers() {
    voters("a", "a", "a");
    isSandbox = true;

    assertThat(now()).isEqualTo("The set " + THREE);
    assertThat(replacing(2)).doesNotContain("node", "zone");
  }

  @Test
  void anUnavailableVoterIsNamed() {
    voters("a/x", "b/y", "c/z");
    down = Set.of(1);

    assertThat(now()).endsWith(THREE + " only when all are available (now unavailable: db-1)");
  }

  @Test
  void anArbiterDoesNotCountAsASpareVoter() {
    voters("a", "b", "c");
    members.set(2, Member.arbiter(2, host(2)));

    assertThat(now()).endsWith("so one failure can stop writes");
  }

  @Test
  void aPlannedReplacementSaysHowToKeepThreeVoters() {
    voters("a", "b", "c");

    assertThat(replacing(2))
        .containsSubsequence(
            "until db-2 has its data, the set has two voters, so a failure or a stalled disk",
            "\n  Before this command: setkeeper scale statefulset/db --replicas 4",
            " && setkeeper status statefulset/db --wait",
            "\n  After it: setkeeper scale statefulset/db --replicas 3",
            "afterwards, the set " + THREE,
            "depends on the placement of db-2")
        .doesNotContain("majority");
  }

  @Test
  void theSpareComesAfterADelayedMemberWithTheHighestOrdinal() {
    voters("a", "b", "c");
    nonVoter("d");
    annotations.put("setkeeper.io/member-3", "{\"hidden\": true, \"delay\": 3600}");

    assertThat(replacing(2)).containsSubsequence("two voters", "--replicas 5", "--replicas 4");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"setkeeper.io/member-3|{\"votes\": 0}", "setkeeper.io/size|3"})
  void noSpareIsAdvisedThatWouldNotGetTheVote(String key, String value) {
    voters("a", "b", "c");
    annotations.put(key, value);

    assertThat(replacing(2)).contains("two voters").doesNotContain("setkeeper scale");
  }

  @Test
  void noSpareIsAdvisedForAMemberThatIsDown() {
    voters("a", "b", "c");
    down = Set.of(2);

    assertThat(replacing(2)).contains("two voters").doesNotContain("setkeeper scale");
  }

  @Test
  void aFourthMemberTakesTheVoteMeanwhileAndItsNodeCounts() {
    voters("a", "b", "c");
    nonVoter("a");

    assertThat(replacing(2))
        .startsWith("until db-2 has its data, the set " + THREE)
        .contains("The node a has 2 of 3 votes (db-0, db-3)")
        .doesNotContain("setkeeper ");
  }

  @Test
  void theReplacementOfAMemberWithoutAVoteChangesNothing() {
    voters("a", "b", "c");
    nonVoter("d");

    assertThat(replacing(3)).isEqualTo("the set's fault tolerance does not change");
  }

  @Test
  void aResumedReplacementSaysOnlyWhatHoldsMeanwhile() {
    voters("a", "b");
    nonVoter("c");

    assertThat(notes().whileReplacing(List.of(2), _ -> true))
        .containsExactly(
            ToleranceReason.UNTIL_SYNCED.with("db-2", ToleranceReason.TWO_VOTERS.with()));
  }

  @Test
  void severalReplacementsNameTheWorstOfThem() {
    voters("a", "b", "c");
    nonVoter("a");

    assertThat(text(notes().whileReplacing(List.of(0, 1, 2), _ -> false)))
        .startsWith("while a member gets its data, the set " + THREE)
        .contains("The node a has 2 of 3 votes (db-0, db-3)");
  }

  @Test
  void podsThatGetTheVotesAreJudgedByTheirOwnNodes() {
    nonVoter("a");
    nonVoter("a");
    nonVoter("b");
    members.add(Member.voter(3, HostPort.parse("old.example.com:27017")));

    assertThat(text(notes().whenPodsVote()))
        .contains(THREE, "The node a has 2 of 3 votes (db-0, db-1)");
  }

  @Test
  void aManifestCountsNoDelayedMemberAsAVoter() {
    FakeSet set = new FakeSet(fixture, "db", 3);
    set.annotations().put("setkeeper.io/member-2", "{\"hidden\": true, \"delay\": 3600}");

    assertThat(text(ToleranceNotes.declared(set.statefulSet, false).whenRestored()))
        .startsWith("the restored set has two voters");
  }

  @Test
  void aMemberThatKeepsItsVoteWithoutAPodIsUnavailable() {
    voters("a", "b", "c");
    annotations.put("setkeeper.io/size", "3");
    Snapshot now = notes().snapshot();
    Snapshot scaled = now.withStatefulSet(((StatefulSetView.Known) now.statefulSet()).scaledTo(2));

    assertThat(text(new ToleranceNotes("db", scaled, false).whenConverged().stream().toList()))
        .endsWith("(now unavailable: db-2)");
  }

  /** A place is a node, and may have a zone after a slash. */
  private void voters(String... places) {
    for (String place : places) {
      members.add(Member.voter(members.size(), host(members.size())));
      pod(place);
    }
  }

  private void nonVoter(String place) {
    members.add(Member.newcomer(members.size(), host(members.size())));
    pod(place);
  }

  private void pod(String place) {
    List<String> parts = List.of(place.split("/", -1));
    pods.add(
        FakeSet.pod(pods.size(), "uid", host(pods.size()))
            .withPlacement(place.isEmpty() ? Placement.UNKNOWN : Placement.on(parts.getFirst()))
            .withZone(parts.stream().skip(1).findFirst()));
  }

  private static HostPort host(int ordinal) {
    return HostPort.parse("db-%d.db.shop.svc.cluster.local:27017".formatted(ordinal));
  }

  private ToleranceNotes notes() {
    List<PeerView> peers =
        IntStream.range(0, members.size())
            .mapToObj(it ->
                PeerView.of(
                    it,
                    it == 0 ? MemberState.PRIMARY : MemberState.SECONDARY,
                    !down.contains(it),
                    OpTime.NONE))
            .toList();
    Snapshot snapshot =
        FakeSet.NO_MEMBERS
            .withStatefulSet(
                new StatefulSetView.Known(
                    "shop", "db", pods.size(), 0, false, true, AnnotationReader.read(annotations)))
            .withPods(pods)
            .withMongods(Map.of("db-0", FakeSet.mongod(0, MemberState.PRIMARY, members, peers)));
    return new ToleranceNotes("db", snapshot, isSandbox);
  }

  private String now() {
    return text(notes().after(List.of()));
  }

  private String replacing(int ordinal) {
    return text(notes().whileReplacing(List.of(ordinal), _ -> false));
  }

  private String text(List<StepReason> reasons) {
    Wording wording = new Wording(fixture.runtime(), FakeSet.described("db", "rs0", 3));
    return reasons.stream().map(wording::of).collect(Collectors.joining("\n"));
  }
}

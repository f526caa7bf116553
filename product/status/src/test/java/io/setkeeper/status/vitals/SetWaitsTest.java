package io.setkeeper.status.vitals;

import static io.setkeeper.status.explain.Snapshots.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.vitals.IndexBuild;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.mongodb.vitals.MemberWaits;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.explain.Snapshots;
import io.setkeeper.status.problem.DirectoryTarget;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.view.Colours;
import io.setkeeper.status.view.SetTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A set of three, whose primary is db-0. */
class SetWaitsTest {
  private static final String DRAINING = "draining writes received during build";

  private final List<Member> members =
      new ArrayList<>(IntStream.range(0, 3).mapToObj(it -> Member.voter(it, host(it))).toList());
  private final List<PeerView> peers = new ArrayList<>(List.of(peer(0, 0), peer(1, 0), peer(2, 0)));
  private final Map<String, MemberWaits> reported = new HashMap<>();
  private String namespace = "shop.orders";

  private static PeerView peer(int id, long lag) {
    MemberState state = id == 0 ? MemberState.PRIMARY : MemberState.SECONDARY;
    return PeerView.of(id, state, true, new OpTime(2, 1000 - lag, 1));
  }

  private void down(int id) {
    peers.set(id, PeerView.of(id, MemberState.DOWN, false, OpTime.NONE));
  }

  private void builds(int id, String phase, Optional<Integer> percent) {
    IndexBuild build =
        new IndexBuild(
            namespace, List.of("a_1"), phase, percent, Duration.ofMinutes(3), Optional.empty());
    reported.put("db-" + id, new MemberWaits(List.of(build), false, 0));
  }

  private void built(int... ids) {
    IntStream.of(ids).forEach(it -> builds(it, DRAINING, Optional.empty()));
  }

  private SetVitals vitals() {
    Snapshot snapshot =
        new Snapshot(
            "db-0",
            new StatefulSetView.Known("shop", "db", 3, 0, false, true, AnnotationSpec.NONE),
            IntStream.range(0, members.size()).mapToObj(Snapshots::pod).toList(),
            List.of(),
            new PersistedState.None(),
            new LeaseView.Free(),
            Map.of("db-0", Snapshots.inSet(0, members, peers)));
    SetWaits waits = SetWaits.of(snapshot, reported).orElseThrow();
    List<Diagnostic> warnings =
        waits
            .warnings(
                Meta.create("apps/v1", "StatefulSet", "shop", "db"),
                new RemedyCommands(new DirectoryTarget(false), "shop"))
            .toList();
    return new SetVitals(List.of(), CertificateStatus.UNKNOWN, warnings, waits.indexBuilds());
  }

  private List<String> causes() {
    return vitals().warnings().stream().map(Diagnostic::cause).toList();
  }

  private String text() {
    return String.join(
        "\n", SetTable.render(StatusSnapshot.blank("db").with(vitals()), Colours.NONE, List.of()));
  }

  @Test
  void oneOfThreeMembersMayBeDown() {
    down(2);

    assertThat(causes()).isEmpty();
  }

  @Test
  void anArbiterAcknowledgesNoWriteAndFlowControlIsThenOnlyASymptom() {
    members.set(2, Member.arbiter(2, host(2)));
    down(1);
    reported.put("db-0", new MemberWaits(List.of(), true, 0));

    assertThat(causes())
        .containsExactly(
            "majority writes on db-0 wait, because they need 2 members, but db-1 is down");
  }

  @Test
  void aLaggingVoterAndADelayedOneAreBothNamed() {
    members.set(2, new Member(2, host(2), 1, 0, true, 600, false, false, Map.of()));
    peers.set(1, peer(1, 90));

    assertThat(text())
        .contains(
            "db-1 is 90 s behind, and db-2 is delayed by 600 s",
            "db-2 votes although it is delayed");
  }

  @Test
  void aDefaultWriteConcernWaitsForAMemberThatIsDownAndFailsWithoutEnoughMembers() {
    reported.put("db-0", new MemberWaits(List.of(), false, 3));
    assertThat(causes()).isEmpty();

    down(2);
    assertThat(text()).contains("concern wait, because they need 3 members, but db-2 is down");

    reported.put("db-0", new MemberWaits(List.of(), false, 4));
    assertThat(text()).contains("concern fail, because they need 4 members with data");
  }

  @Test
  void aDefaultWriteConcernOfOneIsRecalledUnlessAnArbiterNeedsIt() {
    reported.put("db-0", new MemberWaits(List.of(), false, 1));
    assertThat(text()).contains("default write concern is 1", "setDefaultRWConcern");

    members.set(2, Member.arbiter(2, host(2)));
    assertThat(causes()).isEmpty();
  }

  @Test
  void flowControlIsNamed() {
    reported.put("db-0", new MemberWaits(List.of(), true, 0));

    assertThat(text()).contains("flow control throttles", "setkeeper advise statefulset/db ");
  }

  @Test
  void aBuildThatMakesProgressIsNoWarning() {
    built(0);
    builds(1, "scanning collection", Optional.of(38));
    down(2);

    assertThat(causes()).isEmpty();
    assertThat(text())
        .contains(
            "Index build of a_1 on shop.orders, for 3m: db-1 is building (scanning collection, 38%); db-2 is down");
    assertThat(vitals().addTo(Json.object()).at("/vitals/indexBuilds/0/waitsFor/0/percent").asInt())
        .isEqualTo(38);
  }

  @Test
  void aBuildThatWaitsForAMemberThatIsDownGetsAQuorumThatIsMet() {
    built(0, 1);
    down(2);

    assertThat(text())
        .contains(
            "still waits after 3m: db-2 is down",
            "db.getSiblingDB(\"shop\").runCommand({setIndexCommitQuorum: \"orders\", indexNames: [\"a_1\"], commitQuorum: 2})")
        .doesNotContain("Index build of");
  }

  @Test
  void aBuildThatAllHaveBuiltWaitsForARemovedMember() {
    built(0, 1, 2);

    assertThat(text()).contains("a member that was removed", "unless the set is paused");
  }

  @Test
  void aCollectionsNameStaysText() {
    namespace = "shop.a\"});\u001b[2J\u009b\n";
    built(0, 1, 2);

    assertThat(text())
        .contains("on shop.a\"});?[2J?? still", "Quorum: \"a\\\"});")
        .doesNotContain("\u001b", "\u009b");
  }
}

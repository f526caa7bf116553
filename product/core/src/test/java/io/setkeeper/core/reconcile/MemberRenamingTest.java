package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberRenamingTest {
  private static final HostPort OLD = HostPort.parse("10.0.0.1:27017");
  private static final String NAMES = "192.0.2.7:{30000+ordinal}";

  /** mongo-1 is in the config with its pod's IP. */
  private static Scene byAddress() {
    return Scene.wholeSetOf(1).replicas(2).pod(1).member(Member.voter(1, OLD)).highestId(1);
  }

  private static Mongod sayingItIs(int id, HostPort host, String set) {
    ReplicaSetConfig config =
        new ReplicaSetConfig(
            "rs0", new ConfigVersion(1, 5), List.of(Member.voter(id, host)), Optional.of(set));
    return new Mongod.InSet(
        id,
        MemberState.SECONDARY,
        false,
        1,
        config,
        false,
        List.of(),
        Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
        false);
  }

  @Test
  void aMemberThatIsKnownToBeAPodGetsThePodsName() {
    var config = Expect.reconfig(byAddress().mongod(1, sayingItIs(1, OLD, Scene.SET_ID)));
    assertThat(config.member(1).orElseThrow()).isEqualTo(Member.voter(1, Scene.host(1)));
  }

  @Test
  void nobodyIsRenamedOnAStaleRead() {
    Expect.looksAgain(byAddress().mongod(1, sayingItIs(1, OLD, Scene.SET_ID)).cached());
  }

  @Test
  void aPodThatDoesNotAnswerIsNotGuessedFromItsAddress() {
    Expect.waits(byAddress().silent(1), "Waiting for mongo-1");
  }

  @Test
  void aPodWhoseConfigHasAnotherEntryIsNotBelieved() {
    HostPort other = HostPort.parse("10.0.0.9:27017");
    Expect.waits(byAddress().mongod(1, sayingItIs(1, other, Scene.SET_ID)), "Waiting for mongo-1");
  }

  @Test
  void aPodOfAnotherSetIsNoMember() {
    Expect.refuses(
        byAddress().mongod(1, sayingItIs(1, OLD, "000000000000000000000000")),
        "mongo-1 belongs to another set");
  }

  @Test
  void aPodThatTerminatesKeepsItsOldName() {
    Expect.waits(
        byAddress().mongod(1, sayingItIs(1, OLD, Scene.SET_ID)).terminating(1),
        "Waiting for mongo-1");
  }

  private static HostPort routable(int ordinal) {
    return new HostPort("192.0.2.7", 30_000 + ordinal);
  }

  private static Scene withRoutableNames() {
    Scene scene = new Scene();
    for (int i = 0; i < 3; i++) {
      scene.pod(i).member(Member.voter(i, routable(i))).answersAs(i, i);
    }
    return scene.highestId(2);
  }

  private static Scene joining(Scene scene) {
    return scene.record(
        new PersistedState.Initiated("7", Scene.SET_ID, 2)
            .with(new Join(Join.Phase.FINISH, List.of(OLD), List.of(), Set.of())));
  }

  @Test
  void anEmptyMemberThatWasNeverReachedGetsItsRoutableName() {
    Scene scene =
        withRoutableNames()
            .replicas(4)
            .pod(3)
            .member(Member.newcomer(3, Scene.host(3)))
            .down(3)
            .empty(3)
            .highestId(3)
            .memberNames(NAMES);

    assertThat(Expect.reconfig(scene).member(3)).contains(Member.newcomer(3, routable(3)));
  }

  @Test
  void thePrimaryGetsItsRoutableNameFirst() {
    Scene scene =
        Scene.wholeSetOf(3)
            .sees(0, MemberState.SECONDARY, Scene.HEAD)
            .sees(1, MemberState.PRIMARY, Scene.HEAD)
            .self(1)
            .answersAs(0, 0)
            .answersAs(1, 1)
            .memberNames(NAMES);

    assertThat(Expect.reconfig(scene).members())
        .extracting(Member::host)
        .containsExactly(Scene.host(0), routable(1), Scene.host(2));
  }

  @Test
  void aScaledDownMemberIsKnownByItsRoutableNameAfterItsPodIsGone() {
    Scene scene =
        withRoutableNames().member(Member.newcomer(3, routable(3))).highestId(3).memberNames(NAMES);

    assertThat(Expect.reconfig(scene).member(3)).isEmpty();
  }

  @Test
  void withoutTheAnnotationTheMembersReturnToClusterNamesOneByOne() {
    assertThat(Expect.reconfig(withRoutableNames()).members())
        .extracting(Member::host)
        .containsExactly(Scene.host(0), routable(1), routable(2));
  }

  @Test
  void anAnnotationThatIsLostDuringAMigrationRemovesNoMember() {
    Expect.refuses(joining(withRoutableNames()), "restore the annotation");
  }

  @Test
  void aSourceMemberWithThePodsNameIsNotThatPod() {
    Member namesake = Member.voter(7, HostPort.parse("mongo-1.mongo.old.svc.cluster.local"));

    assertThat(MemberNames.isPod(joining(Scene.wholeSetOf(3)).snapshot(), namesake, "mongo-1"))
        .isFalse();
  }
}

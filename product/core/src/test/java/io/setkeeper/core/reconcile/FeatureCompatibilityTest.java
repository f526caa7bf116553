package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.SourceTargets;
import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.CompatibilityRequest;
import io.setkeeper.core.state.DefaultWriteConcern;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FeatureCompatibilityTest {
  private static final MongoVersion V5 = new MongoVersion(5, 0);
  private static final MongoVersion V6 = new MongoVersion(6, 0);
  private static final MongoVersion V7 = new MongoVersion(7, 0);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final CompatibilityRequest TO_6 = new CompatibilityRequest.Exactly(V6);

  /** Three members that run 6.0 on data of 5.0. */
  private static Scene upgraded() {
    Scene scene = Scene.wholeSetOf(3).versions(new Compatibility(V6, V5, false));
    for (int i = 0; i < 3; i++) {
      scene.runs(i, "mongo@6", HOUR);
    }
    return scene;
  }

  private static AnnotationSpec asked(CompatibilityRequest order) {
    return AnnotationSpec.NONE.withCompatibility(order);
  }

  @Test
  void withoutAnOrderTheSidecarPrintsTheCommand() {
    Expect.rests(upgraded());
    assertThat(upgraded().decision().reason().toString())
        .contains(
            "still 5.0",
            "kubectl annotate --overwrite --field-manager=flux-client-side-apply -n default statefulset/mongo setkeeper.io/feature-compatibility-version=6.0");
  }

  @Test
  void anOrderIsCarriedOutWhenAllMembersRunTheSameImage() {
    assertThat(
            Expect.action(upgraded().annotations(asked(TO_6)), Action.RaiseCompatibility.class)
                .to())
        .isEqualTo(V6);
  }

  @Test
  void aMemberThatMayRunTheFormerReleaseIsWaitedFor() {
    Expect.waits(
        upgraded().runs(2, "mongo@5", HOUR).annotations(asked(TO_6)),
        "mongo-2 runs a different image");
    Expect.waits(upgraded().terminating(2).annotations(asked(TO_6)), "mongo-2 is terminating");
  }

  @Test
  void aMemberThatIsNoPodIsLeftToAPerson() {
    HostPort outside = new HostPort("db.example.com", 27017);
    Scene scene =
        Scene.wholeSetOf(2)
            .runs(0, "mongo@6", HOUR)
            .runs(1, "mongo@6", HOUR)
            .versions(new Compatibility(V6, V5, false))
            .member(Member.voter(2, outside))
            .highestId(2);

    assertThat(scene.annotations(asked(TO_6)).decision().reason().toString())
        .contains("db.example.com", "db.adminCommand({setFeatureCompatibilityVersion: \"6.0\"})");
  }

  @Test
  void aCachedViewIsReadAgainFirst() {
    Expect.looksAgain(upgraded().cached().annotations(asked(TO_6)));
  }

  @Test
  void everythingElseThatIsDueComesFirst() {
    Expect.reconfig(upgraded().replicas(4).pod(3).empty(3).annotations(asked(TO_6)));
    Expect.waits(upgraded().down(2).annotations(asked(TO_6)), "Waiting for mongo-2");
  }

  @Test
  void anOrderWithATimeWaitsUntilTheYoungestMongodHasRunForIt() {
    AnnotationSpec after = asked(new CompatibilityRequest.After(HOUR));

    Expect.action(upgraded().annotations(after), Action.RaiseCompatibility.class);
    Expect.rests(upgraded().runs(1, "mongo@6", HOUR.minusSeconds(1)).annotations(after));
  }

  @Test
  void anOrderForAReleaseThatIsStillToComeWaitsQuietly() {
    Expect.rests(upgraded().annotations(asked(new CompatibilityRequest.Exactly(V7))));
  }

  @Test
  void anOrderForThePresentVersionKeepsIt() {
    Scene scene = upgraded().annotations(asked(new CompatibilityRequest.Exactly(V5)));

    Expect.rests(scene);
    assertThat(scene.decision().reason().what()).contains("still 5.0");
  }

  @Test
  void anEarlyOrderDoesNotHideThatTheNextReleaseWouldNotStart() {
    Scene scene =
        upgraded()
            .annotations(asked(new CompatibilityRequest.Exactly(V7)))
            .writeConcern(
                new DefaultWriteConcern(
                    DefaultWriteConcern.Source.FIXED, Optional.of("{\"w\": 2}")));

    assertThat(scene.decision().reason().why()).contains("settings.getLastErrorDefaults");
  }

  @Test
  void theVersionIsNeverLowered() {
    Expect.refuses(
        upgraded()
            .versions(new Compatibility(V6, V6, false))
            .annotations(asked(new CompatibilityRequest.Exactly(V5))),
        "never lowers it");
  }

  private static Scene upgradedShard() {
    return upgraded().versions(new Compatibility(V6, V5, false, true));
  }

  @Test
  void aSetOfAShardedClusterRefusesEveryOrderThatWouldChangeTheVersion() {
    Expect.refuses(upgradedShard().annotations(asked(TO_6)), "run on a mongos");
    Expect.refuses(
        upgradedShard().annotations(asked(new CompatibilityRequest.After(HOUR))),
        "sharded cluster");
    Expect.refuses(
        upgradedShard().annotations(asked(new CompatibilityRequest.Exactly(V7))),
        "sharded cluster");
  }

  @Test
  void anOrderFromBeforeTheSetWasAShardDoesNoHarm() {
    Expect.rests(
        upgraded().versions(new Compatibility(V6, V6, false, true)).annotations(asked(TO_6)));
  }

  @Test
  void theAdviceForAShardNamesMongosInsteadOfTheAnnotation() {
    Expect.rests(upgradedShard());
    assertThat(upgradedShard().decision().reason().why())
        .contains("run on a mongos: db.adminCommand({setFeatureCompatibilityVersion: \"6.0\"})")
        .doesNotContain("kubectl annotate");
  }

  @Test
  void aChangeThatWasInterruptedIsCompleted() {
    Expect.action(
        upgraded().versions(new Compatibility(V6, V6, true)).annotations(asked(TO_6)),
        Action.RaiseCompatibility.class);
  }

  private static final HostPort STANDBY = new HostPort("mongo-1.example.com", 27017);

  private static Scene activeSite() {
    return upgraded().annotations(asked(TO_6)).withRole(SiteRole.ACTIVE).highestId(3);
  }

  private static Scene withStandby() {
    return activeSite()
        .member(SiteRole.STANDBY.assign(AnnotatedSettings.hide(Member.newcomer(3, STANDBY))));
  }

  private static Decision whenStandbyRuns(MongoVersion release) {
    Snapshot snapshot = withStandby().snapshot();
    Mongod answer =
        ((Mongod.InSet) snapshot.ownMongod())
            .withWritable(false)
            .with(new Compatibility(release, V5, false));
    return Reconciler.decide(
        snapshot.withSources(Map.of(STANDBY, answer)), Policy.of("rs0"), Scene.NOW);
  }

  @Test
  void theVersionIsRaisedWhenTheStandbyReportsTheNewRelease() {
    assertThat(whenStandbyRuns(V6))
        .matches(it -> it instanceof Decision.Act(Action.RaiseCompatibility _, _));
  }

  @Test
  void anOldLostOrMissingStandbyPostponesTheRaiseAndLeavesTheSetConverged() {
    assertThat(
            List.of(whenStandbyRuns(V5), withStandby().down(3).decision(), activeSite().decision()))
        .allMatch(
            it -> it instanceof Decision.Converged && it.reason().what().endsWith("the standby"));
  }

  @Test
  void theStandbyIsAskedOnlyWhileARaiseIsRequestedAndItIsReachable() {
    assertThat(SourceTargets.next(withStandby().snapshot())).containsExactly(STANDBY);
    assertThat(SourceTargets.next(withStandby().down(3).snapshot())).isEmpty();
    assertThat(SourceTargets.next(withStandby().annotations(AnnotationSpec.NONE).snapshot()))
        .isEmpty();
  }
}

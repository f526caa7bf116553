package io.setkeeper.core.reconcile;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.FailoverSettings;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuickFailoverTest {
  private static final FailoverSettings QUICK = settings(4_000, 200, 1);

  @Test
  void aSetOnSeveralNodesWaitsFourSecondsAndKeepsItsMembers() {
    Scene scene = spread();

    assertThat(Expect.reconfig(scene)).isEqualTo(scene.config().withFailover(QUICK));
    Expect.rests(scene.failover(QUICK));
  }

  @Test
  void theExplanationNamesTheThreeSettings() {
    DryRun explanation = spread().explanation();

    assertThat(explanation.diff())
        .isEqualTo(explanation.toTheEnd())
        .containsExactly(
            "settings: electionTimeoutMillis 10000 -> 4000, heartbeatIntervalMillis 2000 -> 200, heartbeatTimeoutSecs 10 -> 1");
  }

  @Test
  void aSetOnOneNodeOrOnUnknownNodesKeepsItsSettings() {
    Expect.rests(Scene.wholeSetOf(3));
    Expect.rests(Scene.wholeSetOf(3).onNodes("a", "a", "a"));
    Expect.rests(Scene.wholeSetOf(3).onNodes("a", "a", "a").failover(QUICK));
  }

  @ParameterizedTest
  @CsvSource({
    "5000,2000,10",
    "30000,2000,10",
    "10000,2000,20",
    "10000,1000,10",
    "3000,200,1",
    "4000,200,2",
    "4400,220,1"
  })
  void settingsThatAPersonMadeStay(int election, int interval, int timeout) {
    Expect.rests(spread().failover(settings(election, interval, timeout)));
  }

  @Test
  void theLimitOfTheCatchUpStaysAsAPersonSetIt() {
    FailoverSettings limited =
        new FailoverSettings(
            ofSeconds(10), ofSeconds(2), ofSeconds(10), Optional.of(ofSeconds(60)));

    assertThat(Expect.reconfig(spread().failover(limited)).failover())
        .isEqualTo(
            new FailoverSettings(
                ofSeconds(4), ofMillis(200), ofSeconds(1), Optional.of(ofSeconds(60))));
  }

  @Test
  void theAnnotationAlsoAppliesOnOneNodeAndToAPersonsSettings() {
    Scene scene = Scene.wholeSetOf(3).failover(settings(5_000, 2_000, 10)).annotations(asking(3));

    assertThat(Expect.reconfig(scene).failover()).isEqualTo(settings(3_000, 150, 1));
  }

  @Test
  void aSetThatCanCommitNoChangeIsNotHeldUp() {
    Expect.rests(
        Scene.wholeSetOf(1)
            .replicas(2)
            .arbiter(1)
            .highestId(1)
            .annotations(Asked.arbiter(1))
            .onNodes("a", "b"));
  }

  @Test
  void tenSecondsAreMongodbsDefaults() {
    Expect.rests(spread().annotations(asking(10)));
    assertThat(Expect.reconfig(spread().failover(QUICK).annotations(asking(10))).failover())
        .isEqualTo(FailoverSettings.MONGODB);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5, 6, 7, 8, 9, 10})
  void withoutTheAnnotationTheSetWaitsFourSecondsAgain(int before) {
    Scene scene = spread().failover(FailoverSettings.MONGODB.waiting(ofSeconds(before)));

    assertThat(Expect.reconfig(scene).failover()).isEqualTo(QUICK);
  }

  @Test
  void anAnnotationThatCantBeReadChangesNothing() {
    Expect.refuses(
        spread().annotations(Asked.unreadable(Annotations.ELECTION_TIMEOUT)),
        Annotations.ELECTION_TIMEOUT);
  }

  private static Scene spread() {
    return Scene.wholeSetOf(3).onNodes("a", "b", "c");
  }

  private static AnnotationSpec asking(int seconds) {
    return AnnotationSpec.NONE.withElectionTimeout(Optional.of(ofSeconds(seconds)));
  }

  private static FailoverSettings settings(int election, int interval, int timeout) {
    return new FailoverSettings(
        ofMillis(election), ofMillis(interval), ofSeconds(timeout), Optional.empty());
  }
}

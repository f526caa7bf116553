package io.setkeeper.core.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.stall.StallTimeout;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RouterRestartsTest {
  private static final HostPort DEAD = HostPort.parse("shard-0.shard");
  private static final RouterPools STUCK = pools(true, DEAD);
  private static final RouterPools FREE = pools(true, HostPort.parse("shard-1.shard"));

  private RouterRestarts memory = RouterRestarts.START;
  private int second;
  private Pod member = pod("shard", 0);
  private String paused = "";
  private boolean isReadable = true;
  private StallTimeout timeout = StallTimeout.DEFAULT;

  @Test
  void aSingleRouterRestartsAfterFourSeconds() {
    assertThat(poll(5, STUCK)).containsExactly("router-0 at 4");
    assertThat(poll(600, FREE)).isEmpty();
  }

  @Test
  void theReasonNamesTheRouterAndTheMembersPod() {
    poll(4, STUCK);

    assertThat(decide(Map.of("router-0", STUCK)).getFirst().reason().toString())
        .contains("restart the router router-0", "hang on shard-0,");
  }

  @Test
  void aRetryWouldFindNoPrimary() {
    assertThat(poll(60, pools(false, DEAD))).isEmpty();
  }

  @Test
  void anAnswerWithoutEvidenceStartsTheTimeAgain() {
    poll(3, STUCK);
    poll(1, FREE);

    assertThat(poll(5, STUCK)).containsExactly("router-0 at 8");
  }

  @Test
  void aSilentRouterIsNotRestartedAndItsEvidenceExpires() {
    poll(4, STUCK);

    assertThat(poll(10)).isEmpty();
    assertThat(poll(5, STUCK)).containsExactly("router-0 at 18");
  }

  @Test
  void oneMissedAnswerKeepsTheEvidence() {
    poll(3, STUCK);
    poll(1);

    assertThat(poll(1, STUCK)).containsExactly("router-0 at 4");
  }

  @Test
  void aTerminatingMemberGetsMoreThanItsQuiesceTime() {
    member = member.ending(Duration.ofMinutes(1));

    assertThat(poll(46, STUCK)).containsExactly("router-0 at 45");
  }

  @Test
  void aPodThatTerminatesOnADeadNodeGetsNoMoreTime() {
    member =
        member
            .ending(Duration.ofMinutes(1))
            .withPlacement(
                new Placement(
                    Optional.of("a"),
                    Optional.of(Instant.EPOCH),
                    Optional.empty(),
                    Optional.empty()));

    assertThat(poll(5, STUCK)).containsExactly("router-0 at 4");
  }

  @Test
  void halfOfTheRoutersRestartAndEachThatIsBackAdmitsAnother() {
    assertThat(poll(5, STUCK, STUCK, STUCK, STUCK))
        .containsExactly("router-0 at 4", "router-1 at 4");
    assertThat(poll(3, Map.of("router-2", STUCK, "router-3", STUCK))).isEmpty();
    assertThat(poll(1, Map.of("router-0", FREE, "router-2", STUCK, "router-3", STUCK)))
        .containsExactly("router-2 at 8");
  }

  @Test
  void aRouterThatDoesNotReturnHoldsUpTheNextForTenSeconds() {
    poll(5, STUCK, STUCK);

    assertThat(poll(10, Map.of("router-1", STUCK))).containsExactly("router-1 at 14");
  }

  @Test
  void aRouterOnTheDeadNodeHoldsUpNoOther() {
    assertThat(poll(5, Map.of("router-1", STUCK))).containsExactly("router-1 at 4");
  }

  @Test
  void aRouterThatGetsStuckAgainAndAgainRestartsThreeTimesUntilTheBackOffIsReset() {
    assertThat(poll(690, STUCK))
        .containsExactly("router-0 at 4", "router-0 at 14", "router-0 at 24", "router-0 at 685");
  }

  @ParameterizedTest
  @ValueSource(strings = {"config", "router"})
  void nothingRestartsWhileTheClusterIsPaused(String statefulSet) {
    paused = statefulSet;

    assertThat(poll(60, STUCK)).isEmpty();
    assertThat(memory.mayRestart(layout())).isFalse();
  }

  @Test
  void nothingRestartsIfTheStallTimeoutIsOff() {
    timeout = StallTimeout.OFF;

    assertThat(poll(60, STUCK)).isEmpty();
  }

  @Test
  void nothingRestartsWithoutTheApiServer() {
    isReadable = false;

    assertThat(poll(60, STUCK)).isEmpty();
  }

  @Test
  void onlyASuspectMakesTheNextPollReadTheLayout() {
    poll(1, FREE);
    assertThat(memory.mayRestart(layout())).isFalse();
    poll(1, STUCK);
    assertThat(memory.mayRestart(layout())).isTrue();
  }

  private List<String> poll(int seconds, RouterPools... byOrdinal) {
    Map<String, RouterPools> answers = new HashMap<>();
    for (RouterPools answer : byOrdinal) {
      answers.put("router-" + answers.size(), answer);
    }
    return poll(seconds, answers);
  }

  /** Polls once a second, and returns the restarts. */
  private List<String> poll(int seconds, Map<String, RouterPools> answers) {
    List<String> restarts = new ArrayList<>();
    for (int end = second + seconds; second < end; second++) {
      decide(answers).forEach(it -> restarts.add(it.router().name() + " at " + second));
    }
    return restarts;
  }

  private List<RouterRestarts.Restart> decide(Map<String, RouterPools> answers) {
    RouterRestarts.Step step = memory.decide(layout(), answers, Instant.ofEpochSecond(second));
    memory = step.next();
    return step.due();
  }

  private ClusterLayout layout() {
    List<Pod> routers = IntStream.range(0, 4).mapToObj(i -> pod("router", i)).toList();
    return isReadable
        ? ClusterLayout.of(
            "db",
            List.of(
                part(ClusterRole.CONFIG, "config", List.of(pod("config", 0))),
                part(ClusterRole.SHARD, "shard", List.of(member)),
                part(ClusterRole.ROUTER, "router", routers)))
        : ClusterLayout.unreadable("db", "no answer");
  }

  private ClusterPart part(ClusterRole role, String name, List<Pod> pods) {
    return new ClusterPart(
        role,
        new StatefulSetView.Known(
            "test",
            name,
            pods.size(),
            0,
            false,
            true,
            AnnotationSpec.NONE.withPaused(name.equals(paused)).withStallTimeout(timeout)),
        name,
        "",
        ClusterRequests.of(Map.of()),
        pods.stream().map(Pod::host).toList(),
        pods);
  }

  private static Pod pod(String set, int ordinal) {
    String name = set + "-" + ordinal;
    HostPort host = HostPort.parse("%s.%s.test.svc.cluster.local".formatted(name, set));
    return new Pod(
        name, ordinal, name, host, Optional.empty(), true, Optional.empty(), Optional.empty());
  }

  private static RouterPools pools(boolean hasPrimary, HostPort inUse) {
    return new RouterPools(
        List.of(new RouterPools.SetView(hasPrimary, List.of(DEAD))), Set.of(inUse));
  }
}

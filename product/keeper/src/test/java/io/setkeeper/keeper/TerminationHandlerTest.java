package io.setkeeper.keeper;

import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.keeper.prestop.PodTermination;
import io.setkeeper.kubernetes.InCluster;
import io.setkeeper.kubernetes.OwnPod.Fate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TerminationHandlerTest {
  private static final Mongod ANSWERS = Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY);
  private static final Mongod GONE = new Mongod.Unknown("Connection refused", true);
  private static final Mongod SILENT = new Mongod.Unknown("no answer in time", false);
  private static final List<Pod> ENDS = List.of(Sets.ending(0), Sets.pod(1), Sets.pod(2));

  private final List<Duration> stays = new ArrayList<>();
  private Fate fate = new Fate.Stays();
  private final PodTermination podTermination = new PodTermination(() -> fate, Duration.ZERO);
  private final TerminationHandler handler = new TerminationHandler(podTermination, stays::add);
  private boolean stopped;

  private void pass(List<Pod> pods, Mongod own) {
    Reconciliation step = Sets.rests(Sets.snapshot(pods, own));
    podTermination.taken(step, Instant.EPOCH);
    handler.taken(step, Instant.EPOCH);
  }

  private void sigterm() {
    handler.asked(() -> stopped = true);
  }

  @Test
  void aRestartOfTheSidecarAloneEndsItAtOnce() {
    pass(Sets.pods(), ANSWERS);
    sigterm();
    assertThat(stopped).isTrue();
    assertThat(stays).last().isEqualTo(Shutdown.LAST_STEP);
  }

  @Test
  void itRunsOnWhileTheApiServerIsSlow() {
    List<Duration> whenAsked = new ArrayList<>();
    TerminationHandler slow =
        new TerminationHandler(
            new PodTermination(
                () -> {
                  whenAsked.addAll(stays);
                  return new Fate.Ends(Sets.GRACE);
                },
                Duration.ZERO),
            stays::add);
    slow.asked(() -> stopped = true);
    assertThat(whenAsked).singleElement().matches(time -> time.compareTo(InCluster.REQUEST) > 0);
    assertThat(stays).last().isEqualTo(Sets.GRACE);
    assertThat(stopped).isFalse();
  }

  @Test
  void theSidecarOfATerminatingPodOutlivesItsMongod() {
    pass(ENDS, ANSWERS);
    sigterm();
    pass(ENDS, ANSWERS);
    assertThat(stopped).isFalse();
    pass(ENDS, GONE);
    assertThat(stopped).isTrue();
  }

  @Test
  void aScaledDownPodIsHeldUntilItsMemberIsRemoved() {
    Mongod others = Sets.inSet(1, PRIMARY, SECONDARY, SECONDARY);
    scaledDown(others);
    sigterm();
    assertThat(stopped).isFalse();
    scaledDown(new Mongod.Unknown("no answer in time", false));
    assertThat(stopped).isTrue();
  }

  /** Ordinals start at 1 now, mongo-0 has ended, and the mongod of mongo-1 has the given state. */
  private void scaledDown(Mongod others) {
    Reconciliation step =
        Sets.rests(Sets.scaledDown(ENDS, Map.of("mongo-0", GONE, "mongo-1", others)));
    podTermination.taken(step, Instant.EPOCH);
    handler.taken(step, Instant.EPOCH);
  }

  @Test
  void theGracePeriodLimitsTheHold() {
    pass(ENDS, ANSWERS);
    sigterm();
    assertThat(stays).last().isEqualTo(Sets.GRACE);
  }

  @Test
  void aTerminationMayBeKnownOnlyToTheApiServer() {
    fate = new Fate.Ends(Sets.GRACE);
    pass(Sets.pods(), ANSWERS);
    sigterm();
    assertThat(stopped).isFalse();
  }

  @Test
  void aMongodThatDoesNotAnswerHasNotEnded() {
    pass(ENDS, ANSWERS);
    sigterm();
    pass(ENDS, SILENT);
    assertThat(stopped).isFalse();
  }

  @Test
  void withoutAMongodTheSidecarExitsAtOnce() {
    pass(ENDS, GONE);
    sigterm();
    assertThat(stopped).isTrue();
  }

  @Test
  void withoutTheApiServerAndWithoutOtherSignsItExits() {
    fate = new Fate.Unknown("the API server can't be reached");
    pass(Sets.pods(), ANSWERS);
    sigterm();
    assertThat(stopped).isTrue();
  }
}

package io.setkeeper.keeper.prestop;

import static io.setkeeper.core.state.MemberState.PRIMARY;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.reconcile.PreStopCheck;
import io.setkeeper.keeper.Sets;
import io.setkeeper.kubernetes.OwnPod.Fate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class PodTerminationTest {
  private static final Fate BY_NODE = new Fate.Ends(PreStopCheck.GRACE_BY_KUBELET);

  /** A pod for which the API server shows no deletion. */
  private static PodTermination notDeleted(Duration together) {
    return new PodTermination(Fate.Stays::new, together);
  }

  private static FutureTask<Fate> begin(Callable<Fate> question) {
    FutureTask<Fate> asked = new FutureTask<>(question);
    Thread.ofVirtual().start(asked);
    return asked;
  }

  private static Fate answer(FutureTask<Fate> question) {
    await().atMost(1, MINUTES).until(question::isDone);
    return question.resultNow();
  }

  @Test
  void aHookAndASignalTogetherMeanThatThePodIsTerminating() {
    PodTermination end = notDeleted(Duration.ofMinutes(1));
    FutureTask<Fate> signal = begin(end::signalled);
    FutureTask<Fate> hook = begin(end::hookAsks);
    assertThat(answer(signal)).isEqualTo(BY_NODE);
    assertThat(answer(hook)).isEqualTo(BY_NODE);
  }

  @Test
  void aRequestJustBeforeTheDeletionDoesNotShortenTheGracePeriod() throws InterruptedException {
    Fate deleted = new Fate.Ends(Duration.ofSeconds(60));
    Queue<Fate> answers = new ConcurrentLinkedQueue<>(List.of(new Fate.Stays()));
    PodTermination end =
        new PodTermination(
            () -> requireNonNullElse(answers.poll(), deleted), Duration.ofMinutes(1));
    FutureTask<Fate> stranger = begin(end::hookAsks);
    await().until(answers::isEmpty);

    assertThat(end.signalled()).isEqualTo(deleted);
    assertThat(answer(stranger)).isEqualTo(deleted);
  }

  @Test
  void aSignalAloneMeansThatTheContainerIsRestarted() throws InterruptedException {
    assertThat(notDeleted(Duration.ZERO).hookAsks()).isEqualTo(new Fate.Stays());
    assertThat(notDeleted(Duration.ZERO).signalled()).isEqualTo(new Fate.Stays());
  }

  @Test
  void aTerminationThatTheWatchShowedNeedsNoRequest() throws InterruptedException {
    PodTermination end =
        new PodTermination(
            () -> {
              throw new AssertionError("asked");
            },
            Duration.ZERO);
    end.taken(
        Sets.rests(Sets.snapshot(List.of(Sets.ending(0)), Sets.inSet(0, PRIMARY))), Instant.EPOCH);
    assertThat(end.hookAsks()).isEqualTo(new Fate.Ends(Sets.GRACE));
  }
}

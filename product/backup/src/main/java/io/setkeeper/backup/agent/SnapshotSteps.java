package io.setkeeper.backup.agent;

import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.backup.SnapshotAnswer;
import io.setkeeper.core.backup.SnapshotAnswer.State;
import io.setkeeper.core.backup.SnapshotRequest;
import io.setkeeper.core.backup.SnapshotRequest.Step;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of one attempt to take a base backup from a VolumeSnapshot, as the sidecar takes them.
 *
 * @param attempt a word that no other attempt has
 */
record SnapshotSteps(Function<SnapshotRequest, SnapshotAnswer> sidecar, String attempt) {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotSteps.class);
  private static final Duration PROGRESS = Duration.ofMinutes(5);

  /** What is done between two requests. */
  interface Meanwhile {
    /** Returns whether the wait continues. */
    boolean shouldContinue() throws InterruptedException;
  }

  /** Waits until a step is done. */
  void await(Step step, List<String> arguments) throws InterruptedException {
    var _ = await(step, arguments, () -> true);
  }

  /**
   * Repeats a request until its step is done, or until the caller ends the wait.
   *
   * @return whether it is done
   * @throws SnapshotFailure if it has failed, or takes too long
   */
  boolean await(Step step, List<String> arguments, Meanwhile meanwhile)
      throws InterruptedException {
    SnapshotWait wait = SnapshotWait.of(step);
    long begun = System.nanoTime();
    long untroubled = begun;
    long logged = begun;
    while (meanwhile.shouldContinue()) {
      SnapshotAnswer answer = ask(step, arguments);
      Interruption.check();
      if (answer.state() == State.DONE) {
        return true;
      }
      untroubled = answer.state() == State.TROUBLED ? untroubled : System.nanoTime();
      Optional<String> failure = wait.failure(answer, since(begun), since(untroubled));
      if (failure.isPresent()) {
        throw new SnapshotFailure(failure.get());
      }
      if (since(logged).compareTo(PROGRESS) >= 0) {
        logged = System.nanoTime();
        LOG.info("Waiting for {} min: {}", since(begun).toMinutes(), answer.detail());
      }
      Thread.sleep(wait.interval());
    }
    return false;
  }

  /**
   * Starts the pod. Some CSI drivers, such as vSphere's, provision only volumes of the snapshot's
   * own size, and a quota may refuse more. So that size is the second choice.
   *
   * @param isLate whether the wait for the wanted size is over
   */
  void start(long wantedBytes, List<String> job, BooleanSupplier isLate)
      throws InterruptedException {
    try {
      if (await(Step.START, withSize(wantedBytes, job), () -> !isLate.getAsBoolean())) {
        return;
      }
    } catch (SnapshotFailure e) {
      LOG.info("Retrying with a volume of the snapshot's size: {}", e.getMessage());
    }
    await(Step.START, withSize(0, job));
  }

  private static List<String> withSize(long leastBytes, List<String> job) {
    return Stream.concat(Stream.of(Long.toString(leastBytes)), job.stream()).toList();
  }

  /** Repeats the end of the pod's log in this log, because it is deleted with its pod. */
  void repeatLog() {
    SnapshotAnswer log = ask(Step.LOG, List.of());
    if (log.state() == State.DONE) {
      log.detail().lines().forEach(line -> LOG.info("The snapshot's pod: {}", line));
    }
  }

  /** Has the objects of this pod deleted. Returns false if that must be tried again. */
  boolean remove() {
    SnapshotAnswer answer = ask(Step.REMOVE, List.of());
    if (answer.state() == State.FAILED) {
      LOG.warn(
          "The temporary objects of a VolumeSnapshot backup can't be listed or deleted: {}",
          answer.detail());
    }
    return answer.state() != State.TROUBLED;
  }

  private SnapshotAnswer ask(Step step, List<String> arguments) {
    return sidecar.apply(new SnapshotRequest(step, attempt, arguments));
  }

  private static Duration since(long nanoTime) {
    return Duration.ofNanos(System.nanoTime() - nanoTime);
  }

  /**
   * The wait for one step of a base backup from a VolumeSnapshot. Pure.
   *
   * @param limit how long the step may take
   * @param troubleLimit how long an error may last
   * @param interval the time between two requests
   */
  record SnapshotWait(Duration limit, Duration troubleLimit, Duration interval) {
    static SnapshotWait of(Step step) {
      Duration second = Duration.ofSeconds(1);
      return switch (step) {
        case PREPARE, LOG, REMOVE ->
            new SnapshotWait(Duration.ofMinutes(5), Duration.ofMinutes(1), second);
        // The member is locked.
        case CUT ->
            new SnapshotWait(
                Duration.ofSeconds(60), Duration.ofSeconds(10), Duration.ofMillis(200));
        // A cloud copies the whole volume into its object storage, and does not say how far it is.
        case READY -> new SnapshotWait(Duration.ofHours(4), Duration.ofMinutes(10), second);
        case START -> new SnapshotWait(Duration.ofMinutes(30), Duration.ofMinutes(10), second);
        // The pod limits its own waits, and needs neither the sidecar nor the API server.
        case FINISH -> new SnapshotWait(Duration.ofHours(24), Duration.ofHours(1), second);
      };
    }

    /**
     * Why the step is given up; empty if it is done, or the wait continues.
     *
     * @param waited the time since the first request
     * @param troubled the time since the last answer without an error
     */
    Optional<String> failure(SnapshotAnswer answer, Duration waited, Duration troubled) {
      Optional<String> late =
          Optional.of("after %s, %s".formatted(DurationText.exact(limit), answer.detail()))
              .filter(_ -> waited.compareTo(limit) >= 0);
      return switch (answer.state()) {
        case DONE -> Optional.empty();
        case WAITING -> late;
        case TROUBLED ->
            troubled.compareTo(troubleLimit) >= 0 ? Optional.of(answer.detail()) : late;
        case FAILED -> Optional.of(answer.detail());
      };
    }
  }
}

package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.engine.StepResult;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.restore.CredentialCommands;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.newset.RestoreProcedure;
import io.setkeeper.restore.newset.RestoredDeployment;
import io.setkeeper.status.view.StatusWatch;
import io.setkeeper.system.Poll;
import io.setkeeper.system.ShutdownSignal;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** The restore into a new set, which is the default mode of {@code setkeeper restore}. */
final class NewSetRestore {
  /** After this time, the wait for the set's health says what is wrong. */
  private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(1);

  private NewSetRestore() {}

  static int run(RestoreArguments arguments) throws InterruptedException {
    Streams streams = arguments.streams();
    return arguments
        .options()
        .run(
            arguments.set(),
            arguments.request(),
            arguments.permanent()::checkOutput,
            streams.out(),
            (restored, delete) -> awaitHealthy(restored, delete, arguments));
  }

  private static int awaitHealthy(
      RestoredDeployment restored, Runnable delete, RestoreArguments arguments)
      throws InterruptedException {
    Streams streams = arguments.streams();
    Duration timeout = arguments.timeout();
    MongoDeployment at = restored.deployment();
    PrintWriter display =
        restored.isSharded() ? new PrintWriter(Writer.nullWriter()) : streams.out();
    try (ShutdownSignal.Action _ = ShutdownSignal.unlessHangUp("abort", delete);
        StatusWatch watch =
            StatusWatch.of(
                at.kube(), at.runtime(), restored.set(), restored.access(), false, display)) {
      Duration limit = Collections.min(List.of(timeout, ANSWERS_WITHIN));
      var _ =
          Poll.of(Duration.ofMillis(250), limit).until(() -> restored.answers(watch.observer()));
      MemberWait members =
          new MemberWait(
              restored,
              line -> {
                watch.display().end();
                streams.println(line);
              });
      List<String> summary;
      if (at instanceof MongoDeployment.Sharded sharded) {
        StatusWatch.untilHealthy(at, restored.access(), timeout, members::isBusy, streams.out());
        summary = restored.summary(sharded.cluster());
      } else {
        summary = restored.summary(watch.untilHealthy(timeout, members::isBusy));
      }
      restored.faultTolerance(watch.observer()).forEach(streams::println);
      arguments.permanent().finish(restored, streams);
      List<String> commands =
          LeakedCredentials.in(restored.state())
              .map(it -> CredentialCommands.read(at, _ -> restored.access(), it, false).lines())
              .orElse(List.of());
      restored.complete().forEach(streams.err()::println);
      commands.forEach(streams::println);
      summary.forEach(streams::println);
      return ExitCode.OK;
    } catch (RuntimeException e) {
      if (!ShutdownSignal.received()) {
        restored.remainingCredentials().forEach(streams.err()::println);
      }
      throw e;
    }
  }

  /** The further members, while they restore their volumes. */
  private static final class MemberWait {
    private final RestoredDeployment restored;
    private final Consumer<String> out;
    private Poll pull = Poll.of(Duration.ZERO, RestoreProcedure.TIMEOUT);

    MemberWait(RestoredDeployment restored, Consumer<String> out) {
      this.restored = restored;
      this.out = out;
    }

    /** A restore may take any time, and an image as long as for the first member. */
    boolean isBusy() {
      List<StepResult.Waiting> waits = restored.followMembers(out);
      if (waits.isEmpty() || waits.stream().anyMatch(StepResult.Waiting::isUnbounded)) {
        pull = Poll.of(Duration.ZERO, RestoreProcedure.TIMEOUT);
      }
      return !waits.isEmpty() && !pull.isOver();
    }
  }
}

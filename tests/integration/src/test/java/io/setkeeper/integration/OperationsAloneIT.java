package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.StepResult;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.operations.upgrade.TargetVersion;
import io.setkeeper.operations.upgrade.UpgradeOperation;
import io.setkeeper.operations.upgrade.UpgradeReason;
import io.setkeeper.operations.upgrade.UpgradeRequest;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.server.SandboxBinaries;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A front end that is not the command. It drives an upgrade through the module {@code operations},
 * with no terminal and no variable of the process. The command only starts and stops the sandbox.
 */
@Tag("long")
@Needs({Need.MONGOD, Need.FORMER_MONGOD})
class OperationsAloneIT {
  @RegisterExtension
  private final TestSet sandbox =
      TestSet.inSandbox().mongod(Need.FORMER_MONGOD).modernized().build();

  @Test
  void aCallerOfPlanAndStepUpgradesASetToTheEnd() {
    MongoVersion former = InstalledVersion.of(Need.FORMER_MONGOD);
    MongoVersion next = InstalledVersion.of(Need.MONGOD);
    StateDirectory state = new StateDirectory(sandbox.cli().state());
    SandboxTarget place = new SandboxTarget(state, new Environment(Map.of()));
    UpgradeRequest request =
        new UpgradeRequest(
            Optional.of(new TargetVersion(next, next.toString(), Optional.empty())),
            true,
            new SandboxBinaries(place, Optional.of(Cli.MONGOD), _ -> {})::provide);

    try (Kube kube = Kube.open(state.kubeconfig());
        Operation upgrade = UpgradeOperation.of(target(kube, place), request)) {
      Plan before = upgrade.plan();
      assertThat(before.blocked()).isEmpty();
      assertThat(before.state())
          .containsExactly(UpgradeReason.PRESENT_RELEASE.with(former, former));
      assertThat(before.steps()).hasSize(2);

      List<StepResult> results = stepsToTheEnd(upgrade);

      assertThat(results.getLast())
          .isInstanceOfSatisfying(
              StepResult.Done.class,
              done -> assertThat(done.summary()).contains(UpgradeReason.FINISHED.with(next)));
      assertThat(results.stream().filter(StepResult.Applied.class::isInstance))
          .map(result -> ((StepResult.Applied) result).what())
          .containsExactly(
              UpgradeReason.REPLACING_PODS.with("mongo:" + next),
              UpgradeReason.RAISING_FEATURES.with(next));
      Plan after = upgrade.plan();
      assertThat(after.state()).containsExactly(UpgradeReason.PRESENT_RELEASE.with(next, next));
      assertThat(after.steps()).isEmpty();
    }
  }

  private static OperationTarget target(Kube kube, SandboxTarget place) {
    MongoSet set = MongoSet.in(kube, "default").getFirst();
    return new OperationTarget(kube, place, set, () -> MongodAccess.OPEN, InstantSource.system());
  }

  /** The whole loop of a front end. */
  private static List<StepResult> stepsToTheEnd(Operation operation) {
    List<StepResult> results = new ArrayList<>();
    await()
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofSeconds(1))
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .until(
            () -> {
              results.add(operation.step());
              return results.getLast();
            },
            result -> result instanceof StepResult.Done || result instanceof StepResult.Blocked);
    return results;
  }
}

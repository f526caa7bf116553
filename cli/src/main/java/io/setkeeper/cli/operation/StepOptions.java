package io.setkeeper.cli.operation;

import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.operations.backup.RepositoryProcedure;
import io.setkeeper.remote.cluster.KubeSession;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/** The options of a command that changes a running set in steps, with those that choose the set. */
public final class StepOptions {
  @Mixin private SetOption set = new SetOption();
  @Mixin private RunOptions steps = new RunOptions();
  @Mixin private ManifestOption manifests = new ManifestOption();

  /**
   * Runs an operation on the chosen set, or prints its plan.
   *
   * @param aspect what it changes of that which manifests declare
   * @param permissions the permissions that it needs, for the message if one is missing
   * @return the exit code
   */
  public int run(Aspect aspect, String permissions, Function<OperationTarget, Operation> of)
      throws InterruptedException {
    return set.with(permissions, opened -> steps.run(opened, of, manifests.of(opened, aspect)));
  }

  /** Does the same after a change that comes before the choice of the set. A dry run omits it. */
  public int run(
      Aspect aspect,
      String permissions,
      BiConsumer<KubeSession, Optional<String>> first,
      Function<OperationTarget, Operation> of)
      throws InterruptedException {
    return steps.isDryRun()
        ? run(aspect, permissions, of)
        : set.with(
            permissions, first, opened -> steps.run(opened, of, manifests.of(opened, aspect)));
  }

  /** Changes the backup repositories of the chosen deployment. */
  public int run(RepositoryProcedure.Request request) throws InterruptedException {
    return runOnDeployment(
        Aspect.REPOSITORIES,
        KubernetesPermissions.TO_CHANGE_REPOSITORY,
        it -> RepositoryProcedure.of(it, request, manifests.directory()));
  }

  /** Runs an operation on the chosen replica set or sharded cluster. */
  public int runOnDeployment(
      Aspect aspect, String permissions, Function<OperationTarget, Operation> of)
      throws InterruptedException {
    return runAfter(aspect, (_, _) -> {}, permissions, of);
  }

  /** Does the same after a prelude. */
  public int runAfter(
      Aspect aspect,
      RunOptions.Prelude prelude,
      String permissions,
      Function<OperationTarget, Operation> of)
      throws InterruptedException {
    return set.withAny(
        permissions, opened -> steps.run(opened, of, prelude, manifests.of(opened, aspect)));
  }
}

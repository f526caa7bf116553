package io.setkeeper.cli.option;

import io.setkeeper.engine.OperationTarget;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.DeploymentSelector;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BiConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that choose the replica set, or the sharded cluster, for a command. */
public final class SetOption {

  @Mixin private TargetOptions runtime = new TargetOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "STATEFULSET",
      description =
          "The StatefulSet: mongo, or statefulset/mongo. A sharded cluster is shop, or"
              + " cluster/shop. Required if there are several.")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--statefulset",
      paramLabel = "STATEFULSET",
      description = "The same as the argument STATEFULSET.")
  private Optional<String> option = Optional.empty();

  /** Work that needs a deployment. */
  @FunctionalInterface
  public interface Work<D extends MongoDeployment, T> {
    T with(D deployment) throws InterruptedException;
  }

  /** The target of an operation, with the user's credentials and this machine's clock. */
  public static OperationTarget target(MongoDeployment it) {
    return OperationTarget.of(it, () -> Access.of(it.environment()), InstantSource.system());
  }

  /** Does the work with the selected replica set, as {@link TargetOptions#with} does. */
  public <T> T with(String permissions, Work<MongoDeployment.ReplicaSet, T> work)
      throws InterruptedException {
    return with(permissions, (_, _) -> {}, work);
  }

  /** Does the same after a step that precedes the selection, and that gets the given name. */
  public <T> T with(
      String permissions,
      BiConsumer<KubeSession, Optional<String>> first,
      Work<MongoDeployment.ReplicaSet, T> work)
      throws InterruptedException {
    return runtime.with(
        permissions,
        at -> {
          first.accept(at, named());
          return work.with(DeploymentSelector.read(at).replicaSet(name()));
        });
  }

  /** Does the work with the selected replica set or sharded cluster. */
  public <T> T withAny(String permissions, Work<MongoDeployment, T> work)
      throws InterruptedException {
    return runtime.with(permissions, at -> work.with(select(at)));
  }

  /** Does the same for work that changes nothing: without a sandbox, in the current context. */
  public <T> T readingAny(String permissions, Work<MongoDeployment, T> work)
      throws InterruptedException {
    return runtime.reading(permissions, at -> work.with(select(at)));
  }

  /** Does one work for a replica set, and the other for a sharded cluster. */
  public <T> T withEither(
      String permissions,
      Work<MongoDeployment.ReplicaSet, T> onSet,
      Work<MongoDeployment.Sharded, T> onCluster)
      throws InterruptedException {
    return withAny(permissions, either(onSet, onCluster));
  }

  /** The work that fits the kind of deployment. */
  public static <T> Work<MongoDeployment, T> either(
      Work<MongoDeployment.ReplicaSet, T> onSet, Work<MongoDeployment.Sharded, T> onCluster) {
    return deployment ->
        switch (deployment) {
          case MongoDeployment.ReplicaSet it -> onSet.with(it);
          case MongoDeployment.Sharded it -> onCluster.with(it);
        };
  }

  /** The selected deployment in an open session. */
  public MongoDeployment select(KubeSession at) {
    return DeploymentSelector.read(at).deployment(name());
  }

  public TargetOptions runtime() {
    return runtime;
  }

  public DeploymentSelector.Name name() {
    return DeploymentSelector.Name.parse(name, option);
  }

  /** The name of the StatefulSet or the sharded cluster, if the user gives one. */
  public Optional<String> named() {
    return name().value();
  }
}

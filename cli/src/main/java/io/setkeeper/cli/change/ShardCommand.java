package io.setkeeper.cli.change;

import io.setkeeper.cli.operation.ManifestOption;
import io.setkeeper.cli.operation.RunOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.engine.ManifestSync;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.operations.sharding.convert.ConversionProcedure;
import io.setkeeper.operations.sharding.convert.ConversionRequest;
import io.setkeeper.operations.sharding.convert.FinishConversionProcedure;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.server.RecordedMongod;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.server.mongod.Mongos;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper shard}. */
@Command(
    name = "shard",
    description = {
      "Turns a running replica set into the first shard of a sharded cluster, with its users. If"
          + " it is interrupted, run the same command to resume.",
      KubernetesPermissions.WHICH_CLUSTER
    })
public final class ShardCommand implements Callable<Integer> {
  private static final int MOST_ROUTERS = 50;

  @Mixin private SetOption set = new SetOption();
  @Mixin private RunOptions steps = new RunOptions();
  @Mixin private ManifestOption manifests = new ManifestOption();

  @Option(
      names = "--routers",
      paramLabel = "N",
      description = "The number of routers. The default is 2.")
  private Optional<Integer> routers = Optional.empty();

  @Option(
      names = {"-o", "--output-dir"},
      paramLabel = "DIR",
      description =
          "The directory for the cluster's manifests. The default is that of -f, or else STATEFULSET-cluster.")
  private Optional<Path> directory = Optional.empty();

  @Option(
      names = "--suspended",
      description =
          "Confirms that Argo CD, Flux or your own Helm chart does not apply the StatefulSet until it has the new manifests.")
  private boolean isSuspended;

  @Option(
      names = "--finish",
      description =
          "After the clients have moved to the routers: lets further shards join, unless a client is still connected directly.")
  private boolean finishes;

  @Option(
      names = "--ignore-client",
      paramLabel = "NAME",
      description =
          "With --finish: a client that may stay connected directly, such as an exporter. Can be repeated.")
  private List<String> ignored = new ArrayList<>();

  @Override
  public Integer call() throws InterruptedException {
    if (finishes && (routers.isPresent() || directory.isPresent() || isSuspended)) {
      throw new CommandException(
          "--routers, --output-dir and --suspended have no effect with --finish", "Omit them");
    }
    if (!finishes && !ignored.isEmpty()) {
      throw new CommandException(
          "--ignore-client has an effect only with --finish", "Omit it, or add --finish");
    }
    if (routers.filter(it -> it < 1 || it > MOST_ROUTERS).isPresent()) {
      throw new CommandException(
          "A cluster can't have %d routers".formatted(routers.get()),
          "Give --routers a number from 1 to " + MOST_ROUTERS);
    }
    return set.withEither(
        KubernetesPermissions.TO_SHARD, this::run, cluster -> run(converted(cluster)));
  }

  /** The name of the set means its cluster as soon as the config servers exist. */
  private static MongoDeployment.ReplicaSet converted(MongoDeployment.Sharded opened) {
    ShardedCluster cluster = opened.cluster();
    return MongoSet.in(opened.kube(), cluster.namespace()).stream()
        .filter(it -> it.name().equals(cluster.name()))
        .findFirst()
        .map(opened::open)
        .orElseThrow(() ->
            new CommandException(
                cluster.name() + " is already a sharded cluster",
                "To add a shard: setkeeper add shard "
                    + cluster.name()
                    + opened.runtime().options(cluster.namespace())));
  }

  private int run(MongoDeployment.ReplicaSet opened) throws InterruptedException {
    if (opened.runtime() instanceof SandboxTarget sandbox) {
      Mongos.require(RecordedMongod.running(sandbox.directory()));
    }
    ManifestSync sync = manifests.of(opened, Aspect.SHARDING, Aspect.CERTIFICATES);
    ConversionRequest request =
        new ConversionRequest(
            routers,
            directory.or(manifests::directory).orElse(Path.of(opened.set().name() + "-cluster")),
            isSuspended,
            manifests.isGiven());
    return steps.run(
        opened,
        it ->
            finishes
                ? FinishConversionProcedure.of(it, ignored)
                : ConversionProcedure.of(it, request),
        sync);
  }
}

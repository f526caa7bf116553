package io.setkeeper.cli.change;

import io.setkeeper.cli.operation.ManifestOption;
import io.setkeeper.cli.operation.RunOptions;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.RescueOption;
import io.setkeeper.cli.option.TargetOptions;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.sharding.drain.DrainProcedure;
import io.setkeeper.operations.sharding.drain.DrainRequest;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ObjectArgument;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code setkeeper drain}. */
@Command(
    name = "drain",
    description = "Removes a shard from a sharded cluster.",
    subcommands = DrainCommand.Shard.class)
public final class DrainCommand {

  @Command(
      name = "shard",
      description = {
        "Moves a shard's data to the other shards, removes it from the cluster, and says when you"
            + " may delete it. The drain continues if you stop this command.",
        KubernetesPermissions.WHICH_CLUSTER
      })
  static final class Shard implements Callable<Integer> {
    @Mixin private TargetOptions runtime = new TargetOptions();

    @Parameters(
        paramLabel = "NAME",
        description = "The shard, or its StatefulSet, such as shop-shard-1.")
    private String shard = "";

    @Option(
        names = "--ignore-room",
        description =
            "Drains even if the other shards' volumes seem too small, or do not report their size.")
    private boolean ignoresRoom;

    @Option(
        names = "--allow-blocked-writes",
        description =
            "Accepts that writes fail while a database moves: to its encrypted collections, before MongoDB 8.0.10 to its time series, and before 8.0 to all its unsharded collections.")
    private boolean allowsBlockedWrites;

    @Option(
        names = "--remove",
        negatable = true,
        description =
            "--no-remove moves the data, but keeps the empty shard. --remove removes it, even if change streams are open. They can't resume from before the removal.")
    private Optional<Boolean> removes = Optional.empty();

    @Mixin private RescueOption rescue = new RescueOption();
    @Mixin private RunOptions steps = new RunOptions();
    @Mixin private ManifestOption manifests = new ManifestOption();

    @Override
    public Integer call() throws InterruptedException {
      String name =
          shard.contains("/") ? ObjectArgument.parse(shard, Kind.STATEFUL_SET, "").name() : shard;
      return runtime.with(KubernetesPermissions.TO_DRAIN, at -> drain(at, name));
    }

    private int drain(KubeSession at, String name) throws InterruptedException {
      List<ShardedCluster> clusters = ShardedCluster.in(at.kube(), at.namespace());
      List<MongoSet> shards = clusters.stream().flatMap(it -> it.shards().stream()).toList();
      List<MongoSet> meant =
          shards.stream()
              .filter(it -> it.name().equals(name))
              .findFirst()
              .map(List::of)
              .orElseGet(() -> shards.stream().filter(it -> it.setName().equals(name)).toList());
      if (meant.size() != 1) {
        throw new CommandException(
            "%s StatefulSet in namespace '%s' runs a shard '%s'"
                .formatted(meant.isEmpty() ? "No" : "More than one", at.namespace(), name),
            shards.isEmpty()
                ? "Specify the namespace of its cluster: -n NAMESPACE"
                : "Specify one of " + shards.stream().map(MongoSet::name).toList());
      }
      MongoSet set = meant.getFirst();
      ShardedCluster cluster =
          clusters.stream().filter(it -> it.has(set)).findFirst().orElseThrow();
      DrainRequest request = new DrainRequest(ignoresRoom, allowsBlockedWrites, removes);
      MongoDeployment.ReplicaSet opened =
          new MongoDeployment.ReplicaSet(at.kube(), at.runtime(), set);
      return steps.run(
          opened,
          it -> DrainProcedure.of(it, cluster, request, rescue.options()),
          manifests.removing(opened));
    }
  }
}

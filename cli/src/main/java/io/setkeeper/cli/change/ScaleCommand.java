package io.setkeeper.cli.change;

import io.setkeeper.cli.operation.ManifestOption;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.RescueOption;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.cli.option.TargetOptions;
import io.setkeeper.engine.ManifestSync;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.storage.resize.Scaling;
import io.setkeeper.operations.writeback.LiveSets;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.ObjectArgument;
import io.setkeeper.remote.cluster.Ref;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code setkeeper scale}. */
@Command(
    name = "scale",
    description = {
      "Sets the number of a StatefulSet's pods. The replica set's members follow. It also scales"
          + " the routers of a sharded cluster.",
      KubernetesPermissions.WHICH_CLUSTER
    })
public final class ScaleCommand implements Callable<Integer> {
  @Mixin private Streams streams = new Streams();
  @Mixin private TargetOptions runtime = new TargetOptions();
  @Mixin private RescueOption rescue = new RescueOption();
  @Mixin private ManifestOption manifests = new ManifestOption();

  @Parameters(paramLabel = "statefulset/NAME", description = "For example statefulset/mongo.")
  private String target = "";

  @Option(names = "--replicas", required = true, paramLabel = "N", description = "0 to 50.")
  private int replicas;

  @Option(names = "--dry-run", description = "Prints the notes and warnings, and changes nothing.")
  private boolean isDryRun;

  @Override
  public Integer call() throws InterruptedException {
    Scaling.check(replicas);
    return runtime.with(KubernetesPermissions.TO_SCALE, this::scale);
  }

  private int scale(KubeSession opened) {
    Ref ref = ObjectArgument.parse(target, Kind.STATEFUL_SET, opened.namespace());
    Scaling scaling = Scaling.of(opened.kube(), ref, replicas);
    scaling.checkMigration(opened.runtime());
    ManifestSync sync =
        manifests.of(
            new LiveSets(
                opened.kube(),
                opened.runtime(),
                ref.namespace(),
                List.of(Aspect.REPLICAS),
                () -> List.of(scaling.scaled())));
    scaling
        .rescue(
            it ->
                SetOption.target(
                    new MongoDeployment.ReplicaSet(opened.kube(), opened.runtime(), it)),
            rescue.options(),
            isDryRun)
        .forEach(streams.err()::println);
    scaling.sideEffects(opened.runtime()).forEach(streams.err()::println);
    scaling.forecast(opened.runtime(), Instant.now()).ifPresent(streams.err()::println);
    scaling.faultTolerance(opened.runtime(), Instant.now()).ifPresent(streams.err()::println);
    if (isDryRun) {
      streams.println(ref + " scaled (dry run)");
      scaling.warnings().forEach(streams.err()::println);
      return ExitCode.OK;
    }
    scaling.apply();
    streams.println(ref + " scaled");
    if (manifests.isGiven()) {
      sync.finish().forEach(streams::println);
    } else if (!opened.runtime().isLocal()) {
      // Standard output stays that of kubectl scale.
      sync.finish().forEach(streams.err()::println);
    }
    scaling.warnings().forEach(streams.err()::println);
    return ExitCode.OK;
  }
}

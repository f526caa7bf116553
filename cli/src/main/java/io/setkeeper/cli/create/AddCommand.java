package io.setkeeper.cli.create;

import io.setkeeper.authoring.create.GrowingCluster;
import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.create.NewShardManifest;
import io.setkeeper.authoring.create.ShardSteps;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.cli.option.TargetOptions;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.server.manifest.Manifests;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code setkeeper add}. */
@Command(
    name = "add",
    description = "Writes the manifest of another shard for a sharded cluster.",
    subcommands = AddCommand.Shard.class)
public final class AddCommand {

  @Command(
      name = "shard",
      description = {
        "Writes the manifest of another shard, with the images, authentication, TLS and backups of"
            + " the last one. It does not change the cluster: the shard joins when you apply the"
            + " file.",
        "With -f, it reads the cluster's files. Otherwise it reads the running cluster.",
        KubernetesPermissions.WHICH_CLUSTER_TO_READ
      },
      exitCodeList = {"0:the file is written", "2:failed; nothing was written"})
  static final class Shard implements Callable<Integer> {
    @Mixin private Streams streams = new Streams();
    @Mixin private TargetOptions runtime = new TargetOptions();

    @Parameters(
        arity = "0..1",
        paramLabel = "CLUSTER",
        description = "The cluster: shop, or cluster/shop. Required if there are several.")
    private Optional<String> name = Optional.empty();

    @Option(
        names = {"-f", "--filename"},
        paramLabel = "FILE|DIR",
        description = "The cluster's manifests. It can be repeated.")
    private List<String> paths = List.of();

    @Option(
        names = {"-o", "--output-dir"},
        paramLabel = "DIR",
        description =
            "The directory for the file. The default is that of -f, or else the current one.")
    private Optional<Path> output = Optional.empty();

    @Option(
        names = "--number",
        paramLabel = "N",
        description = "The number in the shard's name. The default is the next free one.")
    private Optional<Integer> number = Optional.empty();

    @Option(
        names = "--replicas",
        paramLabel = "N",
        description = "The number of its members. The default is that of the last shard.")
    private Optional<Integer> replicas = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
      replicas.ifPresent(MemberOptions::checkReplicas);
      if (output.filter(path -> path.toString().matches("-|(.*\\.)?(ya?ml|json)")).isPresent()) {
        throw new CommandException(
            "--output-dir names a directory; the file gets the shard's name",
            "Name one, such as -o .");
      }
      streams.print(
          paths.isEmpty()
              ? runtime.reading(KubernetesPermissions.TO_ADD_A_SHARD, this::ofRunning)
              : ofFiles());
      return ExitCode.OK;
    }

    private String ofRunning(KubeSession at) {
      ShardedCluster cluster =
          choose(
              ShardedCluster.in(at.kube(), at.namespace()),
              it -> it,
              "namespace '%s'".formatted(at.namespace()));
      if (cluster
          .config()
          .flatMap(it -> cluster.part(it.name()))
          .filter(it -> !Meta.annotation(it.statefulSet(), WellKnownKeys.HELM_RELEASE).isEmpty())
          .isPresent()) {
        throw new CommandException(
            "%s belongs to a Helm release, which would not manage this shard".formatted(cluster),
            "Raise the value sharding.shards, and run helm upgrade");
      }
      return write(GrowingCluster.of(at.kube(), cluster), Path.of(""), Optional.of(at.runtime()));
    }

    private String ofFiles() {
      if (runtime.isNamed()) {
        throw new CommandException(
            "-f reads files, and --context, --kubeconfig and --state name a running cluster",
            "Use only one of them. To choose the output directory for a running cluster: -o DIR");
      }
      List<SourceFile> files = new ArrayList<>(SourceReader.read(paths));
      files.addAll(SourceReader.read(ManifestDirectory.unreadSecrets(paths, files)));
      Bundle objects =
          SourceReader.objects(files, runtime.givenNamespace().orElse(Manifests.DEFAULT_NAMESPACE));
      GrowingCluster growing =
          choose(GrowingCluster.in(objects), GrowingCluster::cluster, String.join(", ", paths));
      return write(
          growing,
          files.getFirst().path().map(it -> it.resolveSibling("")).orElse(Path.of("")),
          Optional.empty());
    }

    private <T> T choose(List<T> all, Function<T, ShardedCluster> cluster, String where) {
      if (all.isEmpty()) {
        throw new CommandException(
            "There is no sharded cluster in " + where,
            "Specify its namespace with -n, or its files with -f. To convert a replica set:"
                + " setkeeper shard");
      }
      Optional<String> given = name.map(it -> it.replaceFirst("^cluster/", ""));
      List<T> meant =
          all.stream()
              .filter(it -> given.map(cluster.apply(it).name()::equals).orElse(true))
              .toList();
      if (meant.size() != 1) {
        throw new CommandException(
            meant.isEmpty()
                ? "There is no sharded cluster '%s' in %s".formatted(name.orElseThrow(), where)
                : "There are several sharded clusters in " + where,
            "Specify one of " + all.stream().map(cluster).toList());
      }
      return meant.getFirst();
    }

    private String write(GrowingCluster growing, Path usual, Optional<RuntimeTarget> running) {
      NewShardManifest shard = NewShardManifest.of(growing, number, replicas);
      Path file = new ManifestDirectory(output.orElse(usual)).add(shard.file().source());
      return new ShardSteps(growing.cluster(), shard, file, running).text();
    }
  }
}

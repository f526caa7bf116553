package io.setkeeper.cli.operation;

import io.setkeeper.cli.option.Streams;
import io.setkeeper.engine.ManifestSync;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.operations.writeback.EditedFiles;
import io.setkeeper.operations.writeback.LiveSets;
import io.setkeeper.operations.writeback.PrintedChange;
import io.setkeeper.operations.writeback.RemovedShard;
import io.setkeeper.remote.cluster.MongoDeployment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The option that names the files in which a command repeats its change. */
public final class ManifestOption {
  @Mixin private Streams streams = new Streams();

  @Option(
      names = {"-f", "--filename"},
      paramLabel = "FILE|DIR",
      description =
          "Makes the same change in these manifests, or in this Helm values file. Comments are kept. Can be repeated.")
  private List<String> paths = List.of();

  public boolean isGiven() {
    return !paths.isEmpty();
  }

  /** The first directory among the names. */
  public Optional<Path> directory() {
    return paths.stream().map(Path::of).filter(Files::isDirectory).findFirst();
  }

  /** Edits the files, or prints the change if there are none. Call it before the first change. */
  public ManifestSync of(LiveSets live) {
    return paths.isEmpty()
        ? new PrintedChange(live)
        : new EditedFiles(paths, live, streams.environment());
  }

  public ManifestSync of(MongoDeployment opened, Aspect... aspects) {
    return of(live(opened, aspects));
  }

  /** Removes a shard from the files when it has been drained. */
  public ManifestSync removing(MongoDeployment.ReplicaSet shard) {
    return paths.isEmpty()
        ? ManifestSync.NONE
        : new RemovedShard(paths, live(shard), streams.environment());
  }

  private static LiveSets live(MongoDeployment opened, Aspect... aspects) {
    return LiveSets.of(opened.kube(), opened.runtime(), opened.statefulSets(), List.of(aspects));
  }
}

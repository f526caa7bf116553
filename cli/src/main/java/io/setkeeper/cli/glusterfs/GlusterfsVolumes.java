package io.setkeeper.cli.glusterfs;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubeconfigOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.glusterfs.gluster.Gluster;
import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.provisioner.VolumeFailure;
import io.setkeeper.glusterfs.provisioner.VolumeServiceClient;
import io.setkeeper.glusterfs.volume.PoolVolume;
import io.setkeeper.glusterfs.volume.Volume;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.KubernetesTarget;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper glusterfs volumes}. */
@Command(
    name = "volumes",
    description = {
      "Lists the volumes of a volume service, and marks those that no PersistentVolume of the"
          + " cluster refers to. That happens if a response to Kubernetes was lost, another"
          + " cluster uses the volume, or its data was retained.",
      "It deletes nothing. To delete a volume that nobody needs, if the service has no key: curl -X"
          + " DELETE RESTURL/volumes/ID"
    })
final class GlusterfsVolumes implements Callable<Integer> {
  @Mixin private Streams streams = new Streams();
  @Mixin private KubeconfigOption kubeconfig = new KubeconfigOption();
  @Mixin private ServiceAccessOptions access = new ServiceAccessOptions();

  @Option(
      names = "--resturl",
      paramLabel = "URL",
      description =
          "The resturl of the StorageClass. By default, this asks the glusterd on this machine.")
  private Optional<URI> url = Optional.empty();

  @Option(
      names = "--context",
      paramLabel = "CONTEXT",
      description = "The kubeconfig context of the cluster. The default is the current one.")
  private Optional<String> context = Optional.empty();

  @Override
  public Integer call() throws InterruptedException {
    List<Volume> volumes = url.isPresent() ? ofService(url.get()) : ofThisMachine();
    VolumeTable.render(volumes, persistentVolumes(), Instant.now()).forEach(streams::println);
    return ExitCode.OK;
  }

  private List<Volume> ofService(URI service) {
    try {
      return VolumeServiceClient.list(service, access.key());
    } catch (VolumeFailure e) {
      throw new CommandException(
          "The volumes can't be listed: " + e.getMessage(),
          "Check --resturl, and the log of setkeeper glusterfs serve on that machine");
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          String.valueOf(e.getMessage()), "Use the URL from the StorageClass: --resturl URL");
    }
  }

  private List<Volume> ofThisMachine() throws InterruptedException {
    try {
      return new Gluster("gluster", access.socket())
          .volumes().stream()
              .map(info -> PoolVolume.of(info, Path.of("/")))
              .filter(PoolVolume.Complete.class::isInstance)
              .map(volume -> ((PoolVolume.Complete) volume).volume())
              .toList();
    } catch (GlusterFailure e) {
      throw new CommandException(e.reason(), "On another machine, name the service: --resturl URL");
    }
  }

  /** A storage machine often has no kubeconfig. Then nothing is known, and no volume is marked. */
  private Optional<VolumeTable.PersistentVolumes> persistentVolumes() {
    try {
      KubeContext cluster = KubeContext.read(kubeconfig.file(), context, streams.environment());
      try (Kube kube = cluster.open()) {
        return Optional.of(
            new VolumeTable.PersistentVolumes(kube.list(Kind.PERSISTENT_VOLUME, "")));
      } catch (ApiException e) {
        throw new KubernetesTarget(cluster).refusal(e, "list on persistentvolumes");
      }
    } catch (CommandException e) {
      if (kubeconfig.file().isPresent() || context.isPresent()) {
        throw e;
      }
      streams
          .err()
          .println("The PersistentVolumes are unknown, so no volume is marked: " + e.getMessage());
      return Optional.empty();
    }
  }
}

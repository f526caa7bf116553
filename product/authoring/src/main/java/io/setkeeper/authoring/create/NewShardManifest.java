package io.setkeeper.authoring.create;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.NetworkSettings;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.BackupIdentity;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.sharding.PartFile;
import io.setkeeper.manifests.sharding.PartNames;
import io.setkeeper.manifests.template.BackupSupport;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The manifest of another shard for a cluster: an empty copy of its last shard.
 *
 * @param model the StatefulSet that it is a copy of
 * @param hasModelsPorts whether the model's NetworkPolicy could be read
 * @param newIdentity the pods' ServiceAccount, if it is new and the backups use it with a cloud
 */
public record NewShardManifest(
    MongoSet set,
    String model,
    PartFile file,
    ShardCertificate certificate,
    boolean hasModelsPorts,
    Optional<String> newIdentity) {
  /**
   * Makes the manifest.
   *
   * @param number by default, the next one of which nothing is left
   * @param replicas by default, those of the model
   * @throws CommandException if the number is taken, or if no shard can be the model
   */
  public static NewShardManifest of(
      GrowingCluster growing, Optional<Integer> number, Optional<Integer> replicas) {
    ShardedCluster cluster = growing.cluster();
    ShardedCluster.Part model = model(cluster);
    ObjectNode statefulSet =
        new ClusterParts(
                cluster.namespace(), cluster.name(), model.statefulSet(), growing.configMaps())
            .shard(number(growing, number), replicas.orElse(Math.max(1, model.set().replicas())));
    PodTemplate pod = new StatefulSetObject(statefulSet).template(growing.configMaps());
    if (replicas.filter(it -> it < 3).isPresent()
        && !BackupSupport.pausesWrites(pod)
        && BackupContainer.in(statefulSet).isPresent()) {
      throw new CommandException(
          "%s has backups, which need three members in each set".formatted(cluster),
          "Use --replicas 3");
    }

    MongoSet set = MongoSet.of(statefulSet, pod).orElseThrow();
    Optional<List<Integer>> ports = growing.allowedPorts(model.set());
    PartFile file =
        PartFile.of(
            statefulSet,
            Optional.empty(),
            new NetworkSettings(false, false, ports.orElse(List.of())),
            Optional.empty());
    return new NewShardManifest(
        set,
        model.name(),
        file,
        ShardCertificate.of(growing, set, pod),
        ports.isPresent(),
        pod.backup()
            .flatMap(BackupIdentity::storage)
            .map(_ -> DeclaredSet.recordName(set.name()))
            .filter(_ ->
                !pod.serviceAccount()
                    .equals(PodTemplate.of(model.statefulSet()).serviceAccount())));
  }

  /** During an upgrade, a copy could get the release that the cluster is leaving. */
  private static ShardedCluster.Part model(ShardedCluster cluster) {
    for (ShardedCluster.Part config : cluster.parts(ClusterRole.CONFIG)) {
      String hold = Meta.annotation(config.statefulSet(), Annotations.CLUSTER_HOLD);
      if (!hold.isEmpty()) {
        throw new CommandException(
            "An operation is in progress in %s: %s".formatted(cluster, hold), "Finish it first");
      }
    }
    return cluster.stayingShards().reversed().stream()
        .findFirst()
        .orElseThrow(() ->
            new CommandException(
                "%s has no shard to use as a template for the new one".formatted(cluster),
                "Specify the files with a shard that is not drained: -f DIR"));
  }

  private static int number(GrowingCluster growing, Optional<Integer> wanted) {
    PartNames names = new PartNames(growing.cluster().name());
    int free = growing.freeNumbers().findFirst().orElseThrow();
    // A renewal of the certificate reaches only so far.
    int last = growing.nextNumber() + SetNames.SPARE_SHARDS - 1;
    if (wanted.filter(it -> it < 0 || it > last).isPresent()) {
      throw new CommandException(
          "--number can't be " + wanted.get(), "Use 0 to %d; %d is free".formatted(last, free));
    }
    Optional<String> remnant = wanted.map(names::shard).flatMap(growing::remnantOf);
    if (remnant.isPresent()) {
      throw new CommandException(
          "The number %d is taken: %s exists".formatted(wanted.orElseThrow(), remnant.get()),
          "Use --number " + free);
    }
    return wanted.orElse(free);
  }
}

package io.setkeeper.restore.inplace;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.sharding.ClusterAddresses;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.restore.common.RestoreWindows;
import io.setkeeper.restore.common.RestoringContainer;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.common.VolumeSizes;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The target time and the containers of a restore that keeps the original's host names. It only
 * reads.
 *
 * @param asked when the user asked for the restore
 */
public record StagingJobs(
    RestoreSource source, RestoreRequest request, Instant asked, ZoneId zone) {

  /**
   * The work for one replica set.
   *
   * @param statefulSet the original, with the sizes of its PVCs
   * @param restore the init container; empty for a shard that was added after the target time
   */
  public record Job(
      MongoSet set, ObjectNode statefulSet, int members, Optional<ObjectNode> restore) {}

  /** Checks that a replica set has backups, and volumes of its own. */
  public void check(Kube kube, MongoSet set) {
    Original original = read(kube, set);
    if (BackupContainer.in(original.statefulSet()).isEmpty()) {
      throw new BlockedException(RestoreReason.NO_BACKUPS.with(set.name()));
    }
    if (!source.isSharded() && original.template().role().isPresent()) {
      String flag =
          original
              .template()
              .member()
              .flatMap(it -> it.option("--shardsvr", "--configsvr"))
              .orElseThrow()
              .flag();
      throw new BlockedException(RestoreReason.SHARDED_ROLE.with(flag));
    }
    original.checkVolumes();
  }

  /** Chooses the point to restore; empty while it is not archived yet. */
  public Optional<RestorePoint> choose(Instant now) {
    RestoreSource.Archive archive = source.archive();
    if (request.to() instanceof RestoreTarget.Latest && !archive.silent().isEmpty()) {
      throw new BlockedException(RestoreReason.LATEST_UNKNOWN.with(archive.silent()));
    }
    RestoreWindows windows = new RestoreWindows(archive, asked, now, zone);
    var _ = windows.whichSet(request);
    return windows.choose(request.to());
  }

  /** The StatefulSets that had data at a point: the replica set, or config servers and shards. */
  public List<String> setsAt(RestorePoint point) {
    List<String> names = new ArrayList<>();
    if (source.isSharded()) {
      source
          .archive()
          .cluster()
          .orElseThrow()
          .topology()
          .shardsAt(point.second().getEpochSecond())
          .forEach(it -> names.add(it.statefulSet()));
    }
    if (names.contains(source.set().name())) {
      throw new BlockedException(RestoreReason.CONFIG_SHARD.with());
    }
    names.addFirst(source.set().name());
    return names;
  }

  /**
   * The job of each replica set. The config servers come first.
   *
   * @param term and {@code version} as for {@link StagingContainer}
   */
  public List<Job> of(Kube kube, List<MongoSet> sets, RestorePoint point, long term, long version) {
    List<String> restored = setsAt(point);
    List<String> addresses =
        sets.stream()
            .filter(it -> restored.contains(it.name()))
            .map(it -> it.setName() + "/" + it.host(it.podNames().getFirst()))
            .toList();
    List<Job> jobs = new ArrayList<>();
    for (MongoSet set : sets) {
      Original original = read(kube, set);
      ObjectNode restore =
          StagingContainer.of(
              new RestoringContainer(original, request, set.namespace()).of(point, zone),
              term,
              version);
      if (source.isSharded()) {
        ClusterAddresses cluster =
            new ClusterAddresses(addresses.getFirst(), addresses.subList(1, addresses.size()));
        PodEditor.env(restore).put(PodEditor.variable(ClusterAddresses.VARIABLE, cluster.text()));
      }
      jobs.add(
          new Job(
              set,
              original.statefulSet(),
              request.members(original.statefulSet()),
              Optional.of(restore).filter(_ -> restored.contains(set.name()))));
    }
    return jobs;
  }

  /** Nothing is copied, so only the ConfigMaps that may have mongod's options are read. */
  private static Original read(Kube kube, MongoSet set) {
    ObjectNode statefulSet = kube.find(set.ref()).orElseThrow(set::gone);
    new VolumeSizes(statefulSet)
        .growToClaims(kube.list(Kind.PERSISTENT_VOLUME_CLAIM, set.namespace()));
    return new Original(
        set,
        statefulSet,
        kube.list(Kind.CONFIG_MAP, set.namespace()).stream()
            .map(it -> Original.manifest(Kind.CONFIG_MAP, it.asObject()))
            .toList());
  }

  /** Whether a pod has filled its volume, has failed, or waits. */
  public static StepResult result(JsonNode pod) {
    return new RestoringPod(pod).result();
  }
}

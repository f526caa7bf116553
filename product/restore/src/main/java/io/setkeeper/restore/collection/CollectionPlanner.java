package io.setkeeper.restore.collection;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationKind;
import io.setkeeper.engine.Plan;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.restore.common.RestoreWindows;
import io.setkeeper.restore.common.VolumeSizes;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The checks, the target time and the objects of a new collection restore. It only reads.
 *
 * @param asked when the user asked for the restore
 */
record CollectionPlanner(
    MongoDeployment deployment,
    RestoreSource source,
    LiveCollections live,
    CollectionRequest request,
    Instant asked,
    ZoneId zone) {
  private static final int NAMES_SHOWN = 10;

  /** Makes the checks that need no backup. The worker repeats those of the targets. */
  void check() {
    Original original = read(source.set());
    if (BackupContainer.in(original.statefulSet()).isEmpty()) {
      throw new BlockedException(RestoreReason.NO_BACKUPS.with(original.set().name()));
    }
    if (!source.isSharded() && original.template().role().isPresent()) {
      throw new BlockedException(CollectionReason.PART_OF_CLUSTER.with());
    }
    new OperationGuard(deployment.kube(), source.set())
        .admit(OperationKind.COLLECTION_RESTORE, "restore --collection");
    CollectionSelection selection = request.selection();
    CollectionName target = selection.target();
    List<String> taken =
        live
            .names(target.database())
            .orElseThrow(
                () -> new BlockedException(CollectionReason.UNAVAILABLE.with(target.database())))
            .stream()
            .filter(selection::mayWrite)
            .limit(NAMES_SHOWN)
            .toList();
    if (!taken.isEmpty() && !selection.onlyMissing()) {
      String other = ShellWord.of(CollectionRequest.beside(target).toString());
      throw new BlockedException(
          target.isWildcard()
              ? CollectionReason.DATABASE_IN_USE.with(target.database(), taken, other)
              : CollectionReason.EXISTS.with(target.toString(), other));
    }
  }

  /** Reads the archive. */
  RestoreWindows windows(Instant now) {
    RestoreSource.Archive archive = source.archive();
    if (request.restore().to() instanceof RestoreTarget.Latest && !archive.silent().isEmpty()) {
      throw new BlockedException(RestoreReason.LATEST_UNKNOWN.with(archive.silent()));
    }
    return new RestoreWindows(archive, asked, now, zone);
  }

  /** The worker's objects. */
  List<Manifest> objects(String id, RestoreWindows windows, RestorePoint point) {
    Original original = read(source.set());
    List<String> parts = new ArrayList<>();
    long shardBytes = 0;
    Optional<ClusterBackups> cluster = windows.archive().cluster();
    if (cluster.isPresent()) {
      parts.add(original.of() + "=" + original.set().setName());
      List<MongoSet> sets = deployment.replicaSets();
      for (Topology.Shard shard :
          cluster.get().topology().shardsAt(point.second().getEpochSecond())) {
        if (shard.statefulSet().equals(original.set().name())) {
          throw new BlockedException(RestoreReason.CONFIG_SHARD.with());
        }
        parts.add("%s/%s=%s".formatted(deployment.namespace(), shard.statefulSet(), shard.set()));
        // A shard that was deleted since gets the size of another one.
        MongoSet model =
            sets.stream()
                .filter(it -> it.name().equals(shard.statefulSet()))
                .findFirst()
                .orElseGet(sets::getLast);
        shardBytes += VolumeSizes.size(WorkerManifests.dataClaim(read(model))).bytes();
      }
    }
    MongoSet servers = deployment.servers();
    List<String> hosts = servers.podNames().stream().map(servers::host).toList();
    return new WorkerManifests(id, original, parts, shardBytes, hosts, request).at(point, zone);
  }

  /** The worker uses the namespace's objects in place, so only mongod's config file is read. */
  private Original read(MongoSet set) {
    Kube kube = deployment.kube();
    ObjectNode statefulSet = kube.find(set.ref()).orElseThrow(set::gone);
    new VolumeSizes(statefulSet)
        .growToClaims(kube.list(Kind.PERSISTENT_VOLUME_CLAIM, set.namespace()));
    List<Manifest> files =
        kube.list(Kind.CONFIG_MAP, set.namespace()).stream()
            .map(it -> Original.manifest(Kind.CONFIG_MAP, it.asObject()))
            .toList();
    return new Original(set, statefulSet, files, Optional.empty());
  }

  /** The steps of the whole restore. A time that is not archived yet is planned as if it were. */
  Plan plan(Instant now) {
    check();
    RestoreTarget to = request.restore().to();
    RestoreWindows windows = windows(now);
    List<StepReason> notes = windows.whichSet(request.restore()).stream().toList();
    Optional<RestorePoint> archived = windows.choose(to);
    RestorePoint point = archived.orElse(RestorePoint.of(to, asked));
    CollectionSelection selection = request.selection();
    List<StepReason> steps = new ArrayList<>();
    if (archived.isEmpty()) {
      steps.add(RestoreReason.AWAIT_ARCHIVE.with());
    }
    steps.add(
        RestoreReason.CREATE_OBJECTS.with(
            objects("ID", windows, point).stream().map(Manifest::ref).toList()));
    steps.add(
        to instanceof RestoreTarget.Latest
            ? RestoreReason.RESTORE_LATEST.with()
            : RestoreReason.RESTORE_DATA.with(new ReportText(now, zone).words(point.limit())));
    steps.add(
        (selection.onlyMissing() ? CollectionReason.INSERT_MISSING : CollectionReason.COPY)
            .with(selection.source().toString(), selection.target().toString()));
    steps.add(CollectionReason.REMOVE_WORKER.with());
    return new Plan(
            List.of(), List.of(), List.of(), notes, List.of(CollectionReason.CHECKED_LATER.with()))
        .after(steps);
  }
}

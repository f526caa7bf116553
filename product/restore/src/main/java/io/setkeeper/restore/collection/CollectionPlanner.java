package io.setkeeper.restore.collection;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.Plan;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.restore.common.TargetTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The checks, the target time and the objects of a new collection restore. It only reads. */
record CollectionPlanner(
    MongoDeployment deployment,
    RestoreSource source,
    LiveCollections live,
    CollectionRequest request,
    TargetTime time) {
  private static final int NAMES_SHOWN = 10;

  /** Makes the checks that need no backup. The worker repeats those of the targets. */
  void check() {
    Original original = Original.read(deployment.kube(), source.set());
    original.checkBackups();
    if (!source.isSharded() && original.template().role().isPresent()) {
      throw new BlockedException(CollectionReason.PART_OF_CLUSTER.with());
    }
    new OperationGuard(deployment.kube(), source.set())
        .admit(OperationKind.COLLECTION_RESTORE, "restore --collection");
    CollectionSelection selection = request.selection();
    if (selection.undo().isPresent()) {
      return;
    }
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

  /** The worker's objects. */
  List<Manifest> objects(String id, TargetTime.Choice choice) {
    RestorePoint point = choice.point();
    Original original = Original.read(deployment.kube(), source.set());
    List<String> parts = new ArrayList<>();
    long shardBytes = 0;
    Original withData = original;
    if (choice.topology().isPresent()) {
      parts.add(original.of() + "=" + original.set().setName());
      List<MongoSet> sets = deployment.replicaSets();
      for (Topology.Shard shard :
          choice.topology().get().shardsAt(point.second().getEpochSecond())) {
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
        withData = Original.read(deployment.kube(), model);
        shardBytes += Pvcs.requested(WorkerManifests.dataPvc(withData)).bytes();
      }
    }
    MongoSet servers = deployment.servers();
    List<String> hosts = servers.podNames().stream().map(servers::host).toList();
    Container mongod = withData.template().member().orElseThrow().container();
    Original pattern = source.withRepository(original, WorkerManifests.name(id));
    return Stream.concat(
            pattern.credentialsSecret().map(it -> Original.manifest(Kind.SECRET, it)).stream(),
            new WorkerManifests(id, pattern, mongod, parts, shardBytes, hosts, request)
                .at(point, time.zone()).stream())
        .toList();
  }

  /** The steps of the whole restore. A time that is not archived yet is planned as if it were. */
  Plan plan() {
    check();
    RestoreTarget to = request.restore().to();
    TargetTime.Choice choice = time.choose();
    CollectionSelection selection = request.selection();
    List<StepReason> steps = new ArrayList<>();
    if (!choice.isArchived()) {
      steps.add(RestoreReason.AWAIT_ARCHIVE.with());
    }
    steps.add(
        RestoreReason.CREATE_OBJECTS.with(
            objects("ID", choice).stream().map(Manifest::ref).toList()));
    steps.add(
        to instanceof RestoreTarget.Latest
            ? RestoreReason.RESTORE_LATEST.with()
            : RestoreReason.RESTORE_DATA.with(time.words(choice.point())));
    steps.add(
        (selection.onlyMissing() ? CollectionReason.INSERT_MISSING : CollectionReason.COPY)
            .with(selection.source().toString(), selection.target().toString()));
    steps.add(CollectionReason.REMOVE_WORKER.with());
    List<StepReason> closing = List.of(CollectionReason.CHECKED_LATER.with());
    return new Plan(List.of(), List.of(), List.of(), choice.notes(), closing).after(steps);
  }

  /** A collection that does not exist gets its name by a rename. */
  List<StepReason> sideEffects() {
    CollectionName target = request.selection().target();
    return live.names(target.database()).orElse(List.of()).contains(target.collection())
        ? List.of()
        : List.of(CollectionReason.CHANGE_STREAMS.with());
  }
}

package io.setkeeper.operations.restore;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.backup.BackupContainer;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.operations.BlockedException;
import io.setkeeper.operations.OperationTarget;
import io.setkeeper.operations.StepResult;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Creation;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import java.net.HttpURLConnection;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The restore of a replica set into a new one beside it. The original stays as it is.
 *
 * <p>A front end calls {@link #start}, and then {@link #step} until the result is done or blocked.
 * Unlike an {@link io.setkeeper.operations.Operation}, a restore is not continued: a front end that
 * stops early calls {@link #delete}. Only that method may be called by another thread. Errors of
 * the API server are thrown as {@link ApiRefusal}.
 */
public final class Restore {
  private final OperationTarget target;
  private final Kube kube;
  private final RestoreRequest request;
  private final ZoneId zone;
  private final RestoreWindows windows;
  private final Ref namespace;
  private Optional<ObjectNode> original = Optional.empty();
  private Optional<RestoreManifests> manifests = Optional.empty();
  private Optional<MongoSet> copy = Optional.empty();
  private List<String> log = List.of();

  /** The namespace that this restore has created. Another one may have the same name. */
  private volatile Optional<ObjectNode> created = Optional.empty();

  /**
   * @param environment the variables for restic, which reads a sandbox's repository
   * @param zone the user's, for the name of the namespace and for the times in the log
   */
  public Restore(
      OperationTarget target, RestoreRequest request, Environment environment, ZoneId zone) {
    this.target = target;
    this.kube = target.kube();
    this.request = request;
    this.zone = zone;
    this.windows = new RestoreWindows(target, environment, zone);
    this.namespace = Ref.to(Kind.NAMESPACE, "", request.namespace(target.set(), zone));
  }

  /** Checks the original, and changes nothing. The result is begun or blocked. */
  public StepResult start() {
    try {
      ObjectNode found = kube.find(target.set().ref()).orElseThrow(target.set()::gone);
      Optional<StepReason> obstacle = obstacle(found);
      if (obstacle.isPresent()) {
        return StepResult.Blocked.refused(obstacle.get());
      }
      original = Optional.of(found);
      return new StepResult.Begun(List.of());
    } catch (Refusal e) {
      return StepResult.Blocked.by(e);
    }
  }

  /**
   * {@link io.setkeeper.backup.mongod.ShardedData} says why no part of a sharded cluster is
   * restored, and finds the sets whose manifests do not show their role.
   */
  private Optional<StepReason> obstacle(ObjectNode statefulSet) {
    return MongoSet.template(kube, statefulSet)
        .member()
        .flatMap(member -> member.option("--shardsvr", "--configsvr"))
        .map(role -> RestoreReason.SHARDED_ROLE.with(role.flag()))
        .or(
            () ->
                BackupContainer.in(statefulSet).isEmpty()
                    ? Optional.of(RestoreReason.NO_BACKUPS.with())
                    : Optional.empty());
  }

  /** Makes one step. The result is done when the first member has the data. */
  public StepResult step() throws InterruptedException {
    try {
      if (created.isEmpty()) {
        return createNamespace(original.orElseThrow());
      }
      return copy.isEmpty() ? createSet(manifests.orElseThrow()) : readPod();
    } catch (BlockedException e) {
      return e.blocked();
    } catch (Refusal e) {
      return StepResult.Blocked.by(e);
    }
  }

  /** Creates the namespace before all else. Of two restores of a second, only one can do so. */
  private StepResult createNamespace(ObjectNode statefulSet) throws InterruptedException {
    Optional<ObjectNode> there = kube.find(namespace);
    if (there.isPresent()) {
      // An earlier restore of the same second may have ended a moment ago.
      return Json.terminating(there.get())
          ? new StepResult.Waiting(RestoreReason.NAMESPACE_ENDING.with(namespace.name()), true)
          : restoredBefore();
    }
    Optional<StepResult> missing = windows.missing(statefulSet, request.to());
    if (missing.isPresent()) {
      return missing.get();
    }
    ReferencedObjects around = new ReferencedObjects(kube, target.set().namespace());
    around.namePullSecrets(statefulSet);
    RestoreManifests restored =
        RestoreManifests.of(target.set(), statefulSet, around.of(statefulSet), request, zone);
    manifests = Optional.of(restored);
    try {
      created = Optional.of(kube.createNew(namespace, restored.inNamespace().object()));
      return new StepResult.Applied(RestoreReason.NAMESPACE_CREATED.with(namespace.name()));
    } catch (ApiRefusal e) {
      if (e.code() == HttpURLConnection.HTTP_CONFLICT) {
        return restoredBefore();
      }
      throw e;
    }
  }

  private StepResult restoredBefore() {
    RestoreReason code =
        request.readOnly() ? RestoreReason.ALREADY_OPEN : RestoreReason.ALREADY_RESTORED;
    return StepResult.Blocked.refused(code.with(namespace.name()));
  }

  private StepResult createSet(RestoreManifests restored) {
    // Only a sidecar says what the domain of the cluster is.
    ObjectNode withSidecar = restored.statefulSet().deepCopy();
    request.applyTo(restored.statefulSet());
    List<String> report = new ArrayList<>();
    new Creation(kube, report::add).create(restored.manifests());
    copy = Optional.of(MongoSet.of(kube, withSidecar).orElseThrow());
    return new StepResult.Applied(RestoreReason.OBJECTS_CREATED.with(String.join("\n", report)));
  }

  private StepResult readPod() {
    int first = new StatefulSetObject(original.orElseThrow()).firstOrdinal();
    Ref ref = Ref.to(Kind.POD, namespace.name(), target.set().name() + "-" + first);
    RestoringPod pod = new RestoringPod(kube.find(ref).orElseGet(Json::object));
    if (pod.hasLog()) {
      log = kube.logs(ref, RestoreManifests.RESTORE).lines().toList();
    }
    return pod.result();
  }

  /** The log of the container that restores the data, as of the last step. */
  public List<String> log() {
    return log;
  }

  /** The restored set; empty until its objects are created. */
  public Optional<MongoSet> copy() {
    return copy;
  }

  /** Deletes what this restore has created, with the restored data. */
  public void delete() {
    created
        .filter(own -> kube.find(namespace).map(Json::uid).equals(Optional.of(Json.uid(own))))
        .ifPresent(own -> kube.delete(namespace, own));
  }
}

package io.setkeeper.restore.newset;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.desired.RestoreTestFields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.text.Patch;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.ObjectCreation;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.restore.state.ResumeReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The namespace of a restored set: a new one, or one that the user has prepared.
 *
 * <p>A namespace that the user has named is not marked as the restore's, even if the restore has
 * created it. The user may deploy other things there.
 *
 * <p>Another thread may call {@link #stop} at any time. Nothing is created after that.
 */
final class Destination {
  private final Optional<Kube> kube;
  private final RestoreRequest request;
  private volatile Optional<RestoreState> state = Optional.empty();
  private boolean isStopped;

  Destination(Optional<Kube> kube, RestoreRequest request) {
    this.kube = kube;
    this.request = request;
  }

  Kube kube() {
    return kube.orElseThrow();
  }

  /** Whether there is an API server. The dry run of a restore that starts a sandbox has none. */
  boolean isRunning() {
    return kube.isPresent();
  }

  Optional<ObjectNode> find(Ref ref) {
    return kube.flatMap(it -> it.find(ref));
  }

  /** Whether {@link #open} would use an existing namespace. It refuses what that would refuse. */
  boolean reuses(RestoreManifests restored) {
    Optional<ObjectNode> there =
        find(restored.inNamespace().ref()).filter(it -> !Json.terminating(it));
    there.filter(_ -> request.into().isEmpty()).ifPresent(it -> checkUnused(it, restored));
    return there.isPresent();
  }

  /** Refuses a namespace in which another restore has, or may yet create, a StatefulSet's name. */
  void checkNoRestore(String namespace, String statefulSet) {
    String path = Ref.to(Kind.STATEFUL_SET, namespace, statefulSet).path();
    for (RestoreState other :
        kube.map(it -> new RestoreStore(it).in(namespace)).orElse(List.of())) {
      if (other.objects().contains(path)) {
        throw new BlockedException(ResumeReason.IN_PROGRESS.with(namespace, other.commands()));
      }
    }
  }

  /** A command may have been killed directly after it created the namespace. */
  private void checkUnused(ObjectNode namespace, RestoreManifests restored) {
    String name = restored.namespace();
    checkNoRestore(name, Json.name(restored.statefulSet()));
    if (Meta.annotation(namespace, Annotations.RESTORE_ID).isEmpty()
        || Stream.of(Kind.STATEFUL_SET, Kind.PERSISTENT_VOLUME_CLAIM, Kind.POD, Kind.SERVICE)
            .anyMatch(it -> !kube().list(it, name).isEmpty())) {
      RestoreReason code =
          request.readOnly() ? RestoreReason.ALREADY_OPEN : RestoreReason.ALREADY_RESTORED;
      throw new BlockedException(code.with(name));
    }
  }

  /** The restore, once it has a namespace. */
  Optional<StartedRestore> restore() {
    return state.map(it -> new StartedRestore(kube(), it));
  }

  /** Continues with the namespace of an earlier command. */
  void reopen(RestoreState stored) {
    state = Optional.of(stored);
  }

  /** Takes or creates the namespace, and stores the restore's state in it. */
  synchronized StepResult open(RestoreManifests restored, RestoreState planned) {
    checkNotStopped();
    Manifest namespace = restored.inNamespace();
    String name = restored.namespace();
    Optional<ObjectNode> there = find(namespace.ref());
    if (there.filter(Json::terminating).isPresent()) {
      // An earlier restore of the same second may have ended a moment ago.
      return new StepResult.Waiting(RestoreReason.NAMESPACE_ENDING.with(name));
    }
    RestoreState own = planned;
    if (there.isEmpty()) {
      // If another command is faster, the conflict repeats this step.
      kube()
          .create(
              namespace.ref(),
              request.into().isPresent() ? namespace.object() : own.marked(namespace.object()));
    } else if (request.into().isEmpty()) {
      checkUnused(there.get(), restored);
      own = planned.withId(Meta.annotation(there.get(), Annotations.RESTORE_ID));
    }
    state = Optional.of(own);
    RestoreStore store = new RestoreStore(kube());
    store.begin(own);
    if (!store.reread(own).orElse(own).equals(own)) {
      state = Optional.empty(); // two commands have taken the empty namespace, and the other won
      return new StepResult.Waiting(OperationReason.CONFLICT.with());
    }
    return new StepResult.Applied(
        (there.isEmpty() ? RestoreReason.NAMESPACE_CREATED : RestoreReason.NAMESPACE_KEPT)
            .with(name));
  }

  /** Creates the objects of all parts, and returns a line for each. */
  synchronized List<String> create(List<RestoredPart> parts) {
    checkNotStopped();
    RestoreState own = state.orElseThrow();
    // A restore whose StatefulSets exist is resumed without creating anything, so they come last.
    List<String> maintenance = new ArrayList<>();
    for (RestoredPart part : parts) {
      List<Manifest> all = part.requested().maintenance();
      Predicate<Manifest> isTest = it -> RestoreTestCronJob.owns(it.object());
      maintenance.addAll(
          createOptional(all.stream().filter(isTest.negate()).toList(), "maintenance", own));
      maintenance.addAll(
          createOptional(all.stream().filter(isTest).toList(), "the restore test", own));
      if (all.stream().noneMatch(isTest) && needsRestoreTest(part)) {
        maintenance.add(
            "You may not list CronJobs, so the restore test starts only after you apply the set's manifests");
      }
    }
    List<String> report = new ArrayList<>();
    for (RestoredPart part : parts) {
      RestoreManifests restored = part.requested().withoutMaintenance();
      if (request.into().isPresent()) {
        report.addAll(
            new PreparedNamespace(kube(), own.namespace(), part.original().set())
                .create(restored, own));
      } else {
        new ObjectCreation(kube(), report::add)
            .create(
                restored.manifests().stream()
                    .map(it -> new Manifest(it.file(), it.ref(), own.marked(it.object())))
                    .toList());
      }
    }
    report.addAll(maintenance);
    new RestoreStore(kube()).markStarted(own);
    return report;
  }

  /** A user who may not grant the CronJob's permissions must still get the data back. */
  private List<String> createOptional(List<Manifest> objects, String work, RestoreState own) {
    List<String> report = new ArrayList<>();
    for (Manifest object : objects) {
      try {
        boolean isOwn = new RestoreStore(kube()).create(own, object.ref(), object.object());
        report.add(object.ref() + (isOwn ? " created" : adapt(object)));
      } catch (ApiException e) {
        if (!e.isForbidden() && !e.isNotFound()) {
          throw e;
        }
        report.add(
            "%s was refused, so %s starts only after you apply the set's manifests"
                .formatted(object.ref(), work));
        break;
      }
    }
    return report;
  }

  private static boolean needsRestoreTest(RestoredPart part) {
    return !part.request().readOnly()
        && RestoreTestCronJob.nameFor(part.manifests().statefulSet()).isPresent()
        && !part.original().template().role().equals(Optional.of(ClusterRole.SHARD));
  }

  /** A restore test that a former set has left must use the restored set's repository. */
  private String adapt(Manifest kept) {
    Optional<Patch> patch =
        kube()
            .find(kept.ref())
            .map(it -> RestoreTestFields.ACCESS.compare(it, kept.object()))
            .filter(Patch::changes);
    patch.ifPresent(it -> kube().patch(kept.ref(), it.forApiServer()));
    return patch.isPresent() ? " configured" : " kept";
  }

  synchronized void createUnlessStopped(Runnable creation) {
    checkNotStopped();
    creation.run();
  }

  synchronized void checkNotStopped() {
    if (isStopped) {
      throw new BlockedException(RestoreReason.STOPPED.with());
    }
  }

  /** Waits for a creation that is in progress, and prevents further ones. */
  synchronized void stop() {
    isStopped = true;
  }
}

package io.setkeeper.kubernetes.snapshot;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.backup.SnapshotAnswer;
import io.setkeeper.core.backup.SnapshotRequest;
import io.setkeeper.kubernetes.ApiErrors;
import io.setkeeper.kubernetes.ApiRequests;
import io.setkeeper.kubernetes.snapshot.SnapshotApi.Resource;
import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.model.ApiException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The steps of a base backup from a VolumeSnapshot of this pod's volume. Each can be repeated, and
 * reads all that it needs from the API server.
 *
 * <p>Why a base backup has the files of its lock: only {@code CUT} creates a snapshot, and the
 * backup process asks for it only while mongod is locked. Every step fails unless the snapshot has
 * the word of this attempt. So the snapshot of an earlier attempt, or of another member, is never
 * taken for this one.
 */
public final class VolumeSnapshots {
  private final SnapshotApi api;
  private final String pod;

  /**
   * @param pod the name of the sidecar's own pod
   */
  public VolumeSnapshots(KubernetesClient client, String namespace, String pod) {
    this.api = new SnapshotApi(new ApiRequests(client, ApiErrors::brief), namespace);
    this.pod = pod;
  }

  /** Takes a step as far as it can be taken without waiting. */
  public synchronized SnapshotAnswer take(SnapshotRequest request) {
    try {
      return api.get(Resource.POD, pod)
          .map(member -> take(request, new SnapshotObjects(member, request.attempt())))
          .orElseGet(() -> deleted(Resource.POD, pod));
    } catch (ApiException e) {
      return answer(e);
    }
  }

  private SnapshotAnswer take(SnapshotRequest request, SnapshotObjects objects) {
    List<String> arguments = request.arguments();
    return switch (request.step()) {
      case PREPARE -> withSource(objects, pvc -> prepare(objects, pvc, arguments.getFirst()));
      case CUT -> {
        ensure(Resource.SNAPSHOT, objects.snapshot(arguments.getFirst()));
        yield with(Resource.SNAPSHOT, objects, SnapshotStatus::cut);
      }
      case READY -> with(Resource.SNAPSHOT, objects, SnapshotStatus::ready);
      case START ->
          withSource(
              objects,
              pvc -> with(Resource.SNAPSHOT, objects, it -> start(objects, pvc, it, arguments)));
      case FINISH ->
          with(
              Resource.SNAPSHOT,
              objects,
              _ -> with(Resource.POD, objects, SnapshotStatus::finished));
      case LOG -> with(Resource.POD, objects, this::log);
      case REMOVE -> delete(objects.name(), objects::isOfMember);
    };
  }

  private SnapshotAnswer prepare(SnapshotObjects objects, JsonNode source, String snapshotClass) {
    SnapshotAnswer deleted = delete(objects.name(), objects::isOfSet);
    if (deleted.equals(SnapshotAnswer.DONE)) {
      api.tryOut(Resource.SNAPSHOT, objects.snapshot(snapshotClass));
      api.tryOut(Resource.PVC, objects.pvc(source, Json.object(), 1));
      api.tryOut(Resource.POD, objects.pod(List.of()));
    }
    return deleted;
  }

  private SnapshotAnswer start(
      SnapshotObjects objects, JsonNode source, JsonNode snapshot, List<String> arguments) {
    ObjectNode pvc = objects.pvc(source, snapshot, Long.parseLong(arguments.getFirst()));
    if (api.get(Resource.PVC, objects.name())
        .filter(objects::isOfMember)
        .filter(it -> isOversized(it, pvc))
        .isPresent()) {
      // The pod goes first, so that the next PVC gets a new one.
      Resource next =
          api.get(Resource.POD, objects.name()).isPresent() ? Resource.POD : Resource.PVC;
      api.get(next, objects.name())
          .filter(objects::isOfAttempt)
          .ifPresent(it -> api.delete(next, it));
      return SnapshotAnswer.waiting(
          Resource.PVC.named(objects.name()) + " is being replaced by a smaller one");
    }
    ensure(Resource.PVC, pvc);
    // The pod changes the files of its PVC, so it must not get any other one.
    return with(
        Resource.PVC,
        objects,
        _ -> {
          ensure(Resource.POD, objects.pod(arguments.subList(1, arguments.size())));
          return with(Resource.POD, objects, SnapshotStatus::started);
        });
  }

  /** Whether a PVC has no volume, and requests more than is now wanted. */
  private static boolean isOversized(JsonNode pvc, JsonNode wanted) {
    return !Json.text(pvc, "status", "phase").equals("Bound")
        && Pvcs.requested(pvc).bytes() > Pvcs.requested(wanted).bytes();
  }

  private SnapshotAnswer log(JsonNode saving) {
    return new SnapshotAnswer(
        SnapshotAnswer.State.DONE, api.log(Json.name(saving), SnapshotStatus.container(saving)));
  }

  private SnapshotAnswer delete(String name, Predicate<JsonNode> isOurs) {
    SnapshotAnswer answer = SnapshotAnswer.DONE;
    for (Resource resource : Resource.values()) {
      Optional<ObjectNode> object = api.get(resource, name).filter(isOurs);
      if (object.isPresent()) {
        if (!Json.terminating(object.get())) {
          api.delete(resource, object.get());
        }
        answer = SnapshotAnswer.waiting(resource.named(name) + " is still being deleted");
      }
    }
    return answer;
  }

  private void ensure(Resource resource, ObjectNode object) {
    if (api.get(resource, Json.name(object)).isEmpty()) {
      api.create(resource, object);
    }
  }

  private SnapshotAnswer with(
      Resource resource, SnapshotObjects objects, Function<JsonNode, SnapshotAnswer> step) {
    return api.get(resource, objects.name())
        .filter(objects::isOfAttempt)
        .map(step)
        .orElseGet(() -> deleted(resource, objects.name()));
  }

  private SnapshotAnswer withSource(
      SnapshotObjects objects, Function<JsonNode, SnapshotAnswer> step) {
    return objects
        .source()
        .flatMap(api::findPvc)
        .map(step)
        .orElseGet(() -> SnapshotAnswer.failed("the data is not in a PersistentVolumeClaim"));
  }

  private static SnapshotAnswer deleted(Resource resource, String name) {
    return SnapshotAnswer.deleted(resource.named(name));
  }

  private static SnapshotAnswer answer(ApiException e) {
    if (e.isUnanswered()) {
      return SnapshotAnswer.troubled("the API server can't be reached");
    }
    if (e.isNotFound()) {
      return SnapshotAnswer.failed(
          "the Kubernetes cluster has no VolumeSnapshots of %s/v1: install their CRDs and the snapshot controller"
              .formatted(SnapshotObjects.GROUP));
    }
    String why = "the API server refuses: " + e.getMessage();
    return e.isTransient() ? SnapshotAnswer.troubled(why) : SnapshotAnswer.failed(why);
  }
}

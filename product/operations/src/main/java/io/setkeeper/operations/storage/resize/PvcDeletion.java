package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The deletion of a member's PVCs and pod, so that the StatefulSet makes them again. */
public record PvcDeletion(Kube kube, String namespace) {
  /** Asks whether the API server would create a pod's new PVCs, before the old ones go. */
  public void askForSuccessors(JsonNode statefulSet, String pod) {
    for (ObjectNode template : new StatefulSetObject(statefulSet).claimTemplates()) {
      ObjectNode pvc = template.deepCopy();
      pvc.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim").remove("status");
      String name = "%s-%s-trial".formatted(Json.name(template), pod);
      Json.with(pvc, "metadata").put("name", name).put("namespace", namespace);
      try {
        kube.askToCreate(pvc(name), pvc);
      } catch (ApiException e) {
        throw PvcExpansion.quotaRefusal(e);
      }
    }
  }

  /** Deletes the PVCs and then their pod. Kubernetes keeps a PVC until the pod is gone. */
  public void delete(List<JsonNode> pvcs, String pod) {
    Optional<ObjectNode> user = kube.find(pod(pod));
    releaseFromTrials(pvcs);
    pvcs.forEach(old -> unlessGone(() -> kube.delete(pvc(Json.name(old)), old)));
    user.ifPresent(old -> unlessGone(() -> kube.delete(pod(pod), old)));
  }

  /**
   * A trial pod that an interrupted {@code spread} has left would keep a PVC, even if it has ended.
   */
  private void releaseFromTrials(List<JsonNode> pvcs) {
    List<String> names = pvcs.stream().map(Json::name).toList();
    kube.list(Kind.POD, namespace, Labels.TRIAL_OF).stream()
        .filter(it -> Meta.labels(it).containsKey(Labels.TRIAL_OF))
        .filter(it -> !Collections.disjoint(new PodObject(it).pvcs(), names))
        .forEach(this::forceDelete);
  }

  /** Removes a pod without waiting for its kubelet. A successor of the same name stays. */
  public void forceDelete(JsonNode pod) {
    unlessGone(() -> kube.deleteNow(pod(Json.name(pod)), pod));
  }

  private static void unlessGone(Runnable deletion) {
    try {
      deletion.run();
    } catch (ApiException e) {
      if (!e.isNotFound()) {
        throw e;
      }
    }
  }

  private Ref pvc(String name) {
    return Ref.to(Kind.PERSISTENT_VOLUME_CLAIM, namespace, name);
  }

  private Ref pod(String name) {
    return Ref.to(Kind.POD, namespace, name);
  }
}

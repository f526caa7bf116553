package io.setkeeper.operations;

import io.setkeeper.core.plan.SetState;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The pod at which a replacement of pods has stopped. After the template was mended or changed
 * back, Kubernetes still waits for this pod to be ready, and does not replace it by itself.
 *
 * @param patience how long to wait until a deleted pod is gone
 */
public record OldStuckPod(Kube kube, Ref statefulSet, Duration patience) {
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** With the patience that the verbs have by default. */
  public OldStuckPod(Kube kube, Ref statefulSet) {
    this(kube, statefulSet, Duration.ofMinutes(10));
  }

  /**
   * Deletes the pod if it is not of the present template. All other pods must be ready, so the set
   * can do without this one.
   *
   * @return whether the pod is going, now or already before
   */
  public boolean delete(ObservedSet set) {
    if (set.forPlan().rollOut().isEmpty() || !set.isSeenByController()) {
      return false;
    }
    List<JsonNode> unready = unready(set);
    if (unready.size() != 1) {
      return false;
    }
    if (isOutdated(unready.getFirst(), set)) {
      kube.delete(Ref.to(Kind.POD, statefulSet.namespace(), Json.name(unready.getFirst())));
      return true;
    }
    return Json.terminating(unready.getFirst());
  }

  /**
   * Replaces the pod if it has a problem, and the StatefulSet was mended since.
   *
   * @return what the change waits for; empty if there is no such pod
   */
  public Optional<String> replaceIfMended(ObservedSet set) {
    return replaceIf(!set.status().problems().isEmpty() && isGivenUp(set), set);
  }

  /**
   * Does the same, and also replaces a failing pod that has not had its turn yet. That is not for
   * an upgrade: a mongod that has crashed must recover with its own release.
   */
  public Optional<String> replaceIfOutdated(ObservedSet set) {
    return isHalted(set) ? replaceIf(true, set) : replaceIfMended(set);
  }

  private Optional<String> replaceIf(boolean isDue, ObservedSet set) {
    return isDue && delete(set)
        ? Optional.of("  The pod that could not start is replaced")
        : Optional.empty();
  }

  private static boolean isHalted(ObservedSet set) {
    return set.forPlan().rollOut().flatMap(SetState.RollOut::halted).isPresent();
  }

  private boolean isGivenUp(ObservedSet set) {
    return unready(set).stream().anyMatch(pod -> isGivenUp(pod, set));
  }

  private static boolean isGivenUp(JsonNode pod, ObservedSet set) {
    return isOutdated(pod, set) && !revision(pod).equals(set.revision("currentRevision"));
  }

  /**
   * Deletes the pod if its template was given up: it is neither the present one nor the one from
   * which the replacement began. Returns when the pod is gone.
   *
   * @return whether there was such a pod
   */
  public boolean deleteGivenUp(ObservedSet set) throws InterruptedException {
    return set.isSeenByController() && replace(set, pod -> isGivenUp(pod, set));
  }

  /**
   * Deletes the pod, whatever its template is. The new one finds what was mended elsewhere, such as
   * a Secret, without the pause that the node makes between two starts. Returns when the pod is
   * gone.
   *
   * @return whether there was such a pod
   */
  public boolean startAgain(ObservedSet set) throws InterruptedException {
    return replace(set, pod -> !Json.terminating(pod));
  }

  private boolean replace(ObservedSet set, Predicate<JsonNode> which) throws InterruptedException {
    List<JsonNode> unready = unready(set);
    if (unready.size() != 1 || !which.test(unready.getFirst())) {
      return false;
    }
    Ref pod = Ref.to(Kind.POD, statefulSet.namespace(), Json.name(unready.getFirst()));
    kube.delete(pod);
    String uid = Json.uid(unready.getFirst());
    Instant end = Instant.now().plus(patience);
    while (kube.find(pod).filter(now -> Json.uid(now).equals(uid)).isPresent()) {
      if (Instant.now().isAfter(end)) {
        throw Refusal.notHealthy(
            "Pod %s was deleted, and is still there after %d s"
                .formatted(pod.name(), patience.toSeconds()),
            "Its node may be gone (kubectl get nodes). If it never comes back: kubectl delete pod %s -n %s --force. Then run the same command again"
                .formatted(pod.name(), pod.namespace()));
      }
      Thread.sleep(PAUSE);
    }
    return true;
  }

  private List<JsonNode> unready(ObservedSet set) {
    return kube.list(Kind.POD, statefulSet.namespace()).stream()
        .filter(pod -> belongs(pod, set))
        .filter(pod -> Json.terminating(pod) || !isReady(pod))
        .toList();
  }

  private static boolean isOutdated(JsonNode pod, ObservedSet set) {
    return !Json.terminating(pod) && !revision(pod).equals(set.revision("updateRevision"));
  }

  private static String revision(JsonNode pod) {
    return Json.text(pod, "metadata", "labels", "controller-revision-hash");
  }

  private static boolean belongs(JsonNode pod, ObservedSet set) {
    return Fields.objects(pod, "metadata", "ownerReferences").stream()
        .anyMatch(
            owner ->
                Json.text(owner, "uid").equals(Json.text(set.statefulSet(), "metadata", "uid")));
  }

  private static boolean isReady(JsonNode pod) {
    return Fields.objects(pod, "status", "conditions").stream()
        .anyMatch(
            c -> Json.text(c, "type").equals("Ready") && Json.text(c, "status").equals("True"));
  }
}

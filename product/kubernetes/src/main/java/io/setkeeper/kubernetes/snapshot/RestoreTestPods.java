package io.setkeeper.kubernetes.snapshot;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.backup.RestoreTestPod;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.kubernetes.ApiErrors;
import io.setkeeper.kubernetes.ApiRequests;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.PodObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The reader of the pods of the restore test's CronJob, for a member's backup process. */
public final class RestoreTestPods {
  /** A report is an annotation, and the scheduler's message can name every node. */
  private static final int LONGEST_STATE = 400;

  private final SnapshotApi api;
  private final String pod;

  /**
   * @param pod the name of the sidecar's own pod
   */
  public RestoreTestPods(KubernetesClient client, String namespace, String pod) {
    this.api = new SnapshotApi(new ApiRequests(client, ApiErrors::brief), namespace);
    this.pod = pod;
  }

  /** Reads those of this pod's set or sharded cluster. */
  public RestoreTestPod read() {
    try {
      String owner =
          api.get(SnapshotApi.Resource.POD, pod)
              .map(it -> Meta.labels(it).get(Labels.CLUSTER))
              .orElse(pod.replaceFirst("-[0-9]+$", ""));
      return of(api.pods(Labels.RESTORE_TEST_OF + "=" + owner));
    } catch (ApiException e) {
      return RestoreTestPod.UNKNOWN;
    }
  }

  static RestoreTestPod of(List<? extends JsonNode> pods) {
    // A pod on a failed node keeps its last phase.
    Optional<JsonNode> running =
        newest(pods.stream().filter(it -> isWorking(new PodObject(it))).toList(), "Running");
    Optional<JsonNode> failed = newest(pods, "Failed");
    String state =
        running
            .map(it -> "pod/%s is running".formatted(Json.name(it)))
            .or(() -> newest(pods, "Running").map(it -> stuck(new PodObject(it))))
            .or(() -> newest(pods, "Pending").map(it -> SnapshotStatus.started(it).detail()))
            .or(() -> failed.map(it -> SnapshotStatus.finished(it).detail()))
            .orElse(RestoreTestPod.NONE.state());
    return new RestoreTestPod(
        running.map(Json::name).orElse(""),
        failed.map(Json::name).orElse(""),
        state.substring(0, Math.min(state.length(), LONGEST_STATE)));
  }

  private static boolean isWorking(PodObject pod) {
    return pod.isReady() && !pod.isTerminating();
  }

  private static String stuck(PodObject pod) {
    return "pod/%s is %s on node %s"
        .formatted(
            pod.name(), pod.isTerminating() ? "terminating" : "not ready", pod.node().orElse("?"));
  }

  private static Optional<JsonNode> newest(List<? extends JsonNode> pods, String phase) {
    Stream<JsonNode> all = pods.stream().map(it -> it);
    return all.filter(it -> Json.text(it, "status", "phase").equals(phase))
        .max(Comparator.comparing(it -> Json.text(it, "metadata", "creationTimestamp")));
  }
}

package io.setkeeper.restore.common;

import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import java.util.HashMap;
import java.util.Map;

/**
 * The limit on the failed attempts of restoring containers. An attempt that failed before this
 * command first saw the pod does not count, as long as the container runs again.
 */
public final class RestoreAttempts {
  private final int retries;
  private final Map<String, RestoringPod> firstSeen = new HashMap<>();

  /**
   * @param retries how many later failures are tolerated in the same way
   */
  public RestoreAttempts(int retries) {
    this.retries = retries;
  }

  /** What the pod of this name means for the restore. */
  public StepResult result(String name, RestoringPod pod) {
    RestoringPod first = firstSeen.computeIfAbsent(name, _ -> pod);
    int earlier = Json.uid(first.pod()).equals(Json.uid(pod.pod())) ? first.restarts() : 0;
    return pod.result(pod.restarts() <= earlier + retries);
  }
}

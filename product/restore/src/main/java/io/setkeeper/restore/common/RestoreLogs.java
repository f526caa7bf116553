package io.setkeeper.restore.common;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.state.ResumeReason;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The follower of the logs of restoring pods. A log is unavailable as long as the kubelet can't be
 * reached. That is reported once and does not stop a restore, because only a pod's status decides.
 */
public final class RestoreLogs {
  private final Kube kube;
  private final Set<String> unreadable = new HashSet<>();

  /** The number of lines that were passed on, for each run of a container. */
  private final Map<String, Integer> logged = new HashMap<>();

  public RestoreLogs(Kube kube) {
    this.kube = kube;
  }

  /**
   * Passes on the lines that a pod has logged since the last call.
   *
   * @return the whole log; empty if there is none, or if it can't be read
   */
  public List<String> follow(RestoringPod pod, String prefix, Consumer<StepReason> out) {
    if (!pod.hasLog()) {
      return List.of();
    }
    Ref ref = Ref.to(Kind.POD, Json.namespace(pod.pod()), Json.name(pod.pod()));
    try {
      List<String> log = kube.logs(ref, RestoringContainer.NAME).lines().toList();
      log.stream()
          .skip(logged.getOrDefault(pod.run(), 0))
          .forEach(it -> out.accept(RestoreReason.LOG.with(prefix + it)));
      logged.merge(pod.run(), log.size(), Math::max);
      unreadable.remove(ref.name());
      return log;
    } catch (ApiException e) {
      if (unreadable.add(ref.name())) {
        out.accept(ResumeReason.NO_LOG.with(ref.name(), String.valueOf(e.getMessage())));
      }
      return List.of();
    }
  }

  /** Whether the log of the pod's current container has been read before. */
  public boolean isFollowing(RestoringPod pod) {
    return logged.containsKey(pod.run());
  }
}

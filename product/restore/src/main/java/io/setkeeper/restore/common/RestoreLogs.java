package io.setkeeper.restore.common;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.RestoreFailure;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.state.ResumeReason;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The follower of the logs of restoring pods. A log is unavailable as long as the kubelet can't be
 * reached. That is reported once and does not stop a restore.
 */
public final class RestoreLogs {
  private final Kube kube;
  private final List<String> results;
  private final Set<String> unreadable = new HashSet<>();

  /** The lines that were passed on, for each run of a container. */
  private final Map<String, List<String>> logged = new HashMap<>();

  /**
   * @param results the prefixes of the lines in which a pod reports its result, if its status does
   *     not. They are not passed on, and the user must have the permission to read the log.
   */
  public RestoreLogs(Kube kube, String... results) {
    this.kube = kube;
    this.results = List.of(results);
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
      String text = kube.logs(ref, RestoringContainer.NAME);
      // A running container may be in the middle of a line.
      List<String> log =
          (pod.isRunning() ? text.substring(0, text.lastIndexOf('\n') + 1) : text).lines().toList();
      unseen(pod.run(), log).stream()
          .filter(it -> !it.startsWith(RestoreFailure.PREFIX))
          .filter(it -> !it.equals(RestoreProtocol.ALL_MEMBERS))
          .filter(it -> !it.startsWith(RestoreProtocol.OPLOG_END))
          .filter(it -> results.stream().noneMatch(it::startsWith))
          .forEach(it -> out.accept(RestoreReason.LOG.with(prefix + it)));
      unreadable.remove(ref.name());
      return log;
    } catch (ApiException e) {
      if (e.isForbidden() && !results.isEmpty()) {
        throw e;
      }
      if (unreadable.add(ref.name())) {
        out.accept(ResumeReason.NO_LOG.with(ref.name(), String.valueOf(e.getMessage())));
      }
      return List.of();
    }
  }

  /** The log begins again when the kubelet rotates it. */
  private List<String> unseen(String run, List<String> log) {
    List<String> seen = logged.getOrDefault(run, List.of());
    logged.put(run, log.isEmpty() ? seen : log);
    return Collections.indexOfSubList(log, seen) == 0 ? log.subList(seen.size(), log.size()) : log;
  }

  /** Whether the log of the pod's current container has been read before. */
  public boolean isFollowing(RestoringPod pod) {
    return logged.containsKey(pod.run());
  }
}

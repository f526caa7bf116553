package io.setkeeper.restore.newset;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.common.RestoreAttempts;
import io.setkeeper.restore.common.RestoreLogs;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** The reader of the restoring pods and of their logs. */
final class RestoreWatch {
  private final StartedRestore restore;
  private final boolean isResumed;
  private final PodProtection protection;
  private final List<String> firstPods;
  private final Set<String> done = new HashSet<>();

  /** The StatefulSets whose other members can restore too, and those whose pods were started. */
  private final Set<String> parallel = new HashSet<>();

  private final Set<String> started = new HashSet<>();
  private final RestoreLogs logs;
  private final RestoreAttempts attempts = new RestoreAttempts(0);
  private boolean isFinished;
  private volatile Optional<StepReason> otherData = Optional.empty();

  RestoreWatch(StartedRestore restore, boolean isResumed) {
    this.restore = restore;
    this.isResumed = isResumed;
    this.protection = new PodProtection(restore.kube());
    this.logs = new RestoreLogs(restore.kube());
    this.firstPods = restore.state().names(RestoreState.PODS);
  }

  StartedRestore restore() {
    return restore;
  }

  /** The volume with data from elsewhere that a read has found. */
  Optional<StepReason> otherData() {
    return otherData;
  }

  /** Reads the first pod of each set, and returns the first failure, or else the first wait. */
  StepResult readFirstPods(Consumer<StepReason> out) {
    List<JsonNode> pods = readPods();
    StepResult all = new StepResult.Done(List.of());
    for (String name : firstPods.stream().filter(it -> !done.contains(it)).toList()) {
      StepResult result = readFirst(name, RestoringPod.among(pods, name), out);
      if (otherData.isPresent()) {
        return StepResult.Blocked.refused(otherData.get());
      }
      if (result instanceof StepResult.Blocked) {
        return result;
      }
      if (result instanceof StepResult.Done) {
        done.add(name);
      }
      all = all instanceof StepResult.Done ? result : all;
    }
    return all;
  }

  private StepResult readFirst(String name, RestoringPod pod, Consumer<StepReason> out) {
    String set = StartedRestore.withoutOrdinal(name);
    if (pod.pod().isEmpty()) {
      var _ = restore.sets(); // fails if the StatefulSet is gone, too
    }
    readLog(pod, firstPods.size() == 1 ? "" : set + ": ", out);
    if (isResumed && restore.hasFormed(set)) {
      return new StepResult.Done(List.of());
    }
    return attempts.result(name, pod);
  }

  /** Starts the other pods of each set whose first pod has asked for that. */
  void startOtherPods(Consumer<StepReason> out) {
    for (String set : parallel) {
      if (!started.contains(set)
          && new ParallelStart(restore).run(set) instanceof StepResult.Done(var notes)) {
        started.add(set);
        notes.forEach(out);
      }
    }
  }

  /** Reads the other pods, and returns what those wait for that have not restored their volumes. */
  List<StepResult.Waiting> readOtherPods(Consumer<StepReason> out) {
    List<StepResult.Waiting> waits = new ArrayList<>();
    for (JsonNode object : readPods()) {
      RestoringPod pod = new RestoringPod(object);
      String name = Json.name(object);
      boolean hasFinishedEarly =
          pod.isDone() && started.contains(StartedRestore.withoutOrdinal(name));
      if (!done.contains(name) && (pod.isRunning() || hasFinishedEarly || logs.isFollowing(pod))) {
        readLog(pod, name + ": ", out);
        if (pod.isDone()) {
          done.add(name);
        }
      }
      pod.retriedError().map(StepResult.Waiting::new).ifPresent(waits::add);
      if (pod.isRunning()) {
        waits.add(new StepResult.Waiting(pod.stage(), true));
      }
    }
    return waits;
  }

  private List<JsonNode> readPods() {
    List<JsonNode> pods = restore.pods();
    pods.forEach(protection::add);
    if (otherData.isEmpty()) {
      otherData = restore.otherData(pods);
    }
    return pods;
  }

  private void readLog(RestoringPod pod, String prefix, Consumer<StepReason> out) {
    List<String> log = logs.follow(pod, prefix, out);
    if (log.contains(RestoreProtocol.ALL_MEMBERS)) {
      parallel.add(StartedRestore.withoutOrdinal(Json.name(pod.pod())));
    }
  }

  /** Lets autoscalers evict the pods again, and forgets the restore. */
  void finish() {
    restore.pods().forEach(protection::remove);
    new RestoreStore(restore.kube()).finish(restore.state());
    isFinished = true;
  }

  boolean isFinished() {
    return isFinished;
  }
}

package io.setkeeper.remote.connect;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.mongodb.connection.HelloStream.News;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The search for pods that should be reachable but are not.
 *
 * @param failure the reason why a pod can't be reached, given the pod's name and the client's error
 */
record MissingPods(BiFunction<String, Mongod.Unknown, String> failure, boolean areRouters) {

  /**
   * The unreachable pods, with the reasons.
   *
   * @param pods the existing pods
   * @param heard the last answer of each pod's mongod
   * @param before the previous result; a pod that runs again stays in it until its mongod has
   *     answered
   */
  NavigableMap<String, String> of(
      List<Pod> pods,
      Map<String, News> heard,
      Optional<Membership> membership,
      Map<String, String> before) {
    NavigableMap<String, String> unavailable = new TreeMap<>();
    membership.stream()
        .flatMap(known -> known.pods().values().stream())
        .flatMap(Optional::stream)
        .forEach(pod -> unavailable.put(pod, "it is not there"));
    for (Pod pod : pods) {
      boolean matters = membership.map(m -> m.member(pod.name()).isPresent()).orElse(true);
      Optional<String> why = matters ? why(pod, heard, before) : Optional.empty();
      why.ifPresentOrElse(
          words -> unavailable.put(pod.name(), words), () -> unavailable.remove(pod.name()));
    }
    return unavailable;
  }

  private Optional<String> why(Pod pod, Map<String, News> heard, Map<String, String> before) {
    if (!pod.running()) {
      return Optional.of(areRouters ? "its mongos is not running" : "its mongod is not running");
    }
    News news = heard.get(pod.name());
    if (news == null) {
      return Optional.ofNullable(before.get(pod.name()));
    }
    return switch (news) {
      case News.Hello hello ->
          areRouters || hello.set().isPresent()
              ? Optional.empty()
              : Optional.of("it is not in a replica set yet");
      case News.Silence(Mongod.Unknown why) -> Optional.of(failure.apply(pod.name(), why));
    };
  }
}

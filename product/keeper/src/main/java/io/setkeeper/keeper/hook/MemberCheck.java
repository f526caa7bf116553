package io.setkeeper.keeper.hook;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.kubernetes.StatefulSetAndPods;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What {@code helm test} asks of a set: each pod is ready, has the newest template and can be
 * reached by its name, and one is the primary. A pod is ready when its sidecar finds a working
 * member in it, so the test needs no authentication.
 *
 * @param domain the domain of the pods' names
 * @param answers whether the mongod with a host name accepts a connection
 */
record MemberCheck(StatefulSetAndPods set, String domain, Predicate<String> answers) {
  /** A sentence for each fault; empty if the set works. */
  List<String> faults() {
    List<String> faults = new ArrayList<>(podFaults());
    if (set.pods().stream().noneMatch(pod -> "primary".equals(pod.label(Labels.ROLE)))) {
      faults.add("No pod is the primary.");
    }
    return faults;
  }

  /** The faults of single pods. */
  List<String> podFaults() {
    List<String> faults = new ArrayList<>();
    for (int ordinal = 0; ordinal < set.statefulSet().replicas(); ordinal++) {
      fault(set.statefulSet().name() + "-" + ordinal).ifPresent(faults::add);
    }
    return faults;
  }

  private Optional<String> fault(String name) {
    var pod = set.pods().stream().filter(it -> it.name().equals(name)).findFirst();
    if (pod.isEmpty()) {
      return Optional.of("The pod %s does not exist.".formatted(name));
    }
    if (pod.get().isTerminating() || !pod.get().isReady()) {
      return Optional.of("The pod %s is not ready.".formatted(name));
    }
    if (!pod.get().revision().equals(set.statefulSet().updateRevision())) {
      return Optional.of("The rollout has not replaced the pod %s.".formatted(name));
    }
    String host = name + "." + domain;
    return answers.test(host)
        ? Optional.empty()
        : Optional.of(
            "%s accepts no connection: check clusterDomain and the NetworkPolicies."
                .formatted(host));
  }
}

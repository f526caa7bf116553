package io.setkeeper.operations.security.auth;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The reasons why no sidecar can drain the primary's writes ({@link
 * io.setkeeper.mongodb.WriteDrain}) before a member of another authentication mode takes over.
 * Pure.
 */
final class StepDownRisk {
  private StepDownRisk() {}

  /** The first one; empty if none is known. */
  static Optional<StepReason> of(ObservedSet set, PodTemplate template) {
    Optional<MongoVersion> old =
        set.versions().map(Compatibility::release).filter(it -> !it.isSince(8, 0));
    if (old.isPresent()) {
      return Optional.of(AuthReason.OLD_RELEASE.with(old.get()));
    }
    if (!Json.has(
        template.member().orElseThrow().container().tree(), "lifecycle", "preStop", "httpGet")) {
      return Optional.of(AuthReason.NO_HOOK.with());
    }
    List<String> outdated =
        set.podObjects().stream().filter(StepDownRisk::hasOldSidecar).map(Json::name).toList();
    if (!outdated.isEmpty()) {
      return Optional.of(AuthReason.OLD_SIDECARS.with(outdated));
    }
    return set.primary().flatMap(primary -> ofPriorities(priorities(set, primary.config())));
  }

  /** The sidecar of a pod that is not ready may not have written on it yet. */
  private static boolean hasOldSidecar(JsonNode pod) {
    return new PodObject(pod).isReady()
        && !new PodObject(pod).hasCapability(SidecarContract.DRAINS_WRITES);
  }

  /** The priorities of the electable members, by ordinal. */
  private static List<Double> priorities(ObservedSet set, ReplicaSetConfig config) {
    return set.snapshot().pods().stream()
        .sorted(Comparator.comparingInt(Pod::ordinal))
        .flatMap(pod -> config.member(pod.host()).stream())
        .map(Member::priority)
        .filter(it -> it > 0)
        .toList();
  }

  /**
   * The highest ordinal is replaced first. A member of the highest priority takes over by itself
   * when it is back, perhaps from one of a lower ordinal, which has the former mode.
   */
  private static Optional<StepReason> ofPriorities(List<Double> priorities) {
    if (priorities.size() < 2) {
      return Optional.of(AuthReason.NO_SUCCESSOR.with());
    }
    Double highest = Collections.max(priorities);
    return priorities.stream().dropWhile(highest::equals).anyMatch(highest::equals)
        ? Optional.of(AuthReason.TAKEOVER.with())
        : Optional.empty();
  }
}

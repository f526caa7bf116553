package io.setkeeper.operations.standby;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.SiteRequest;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.migrate.MigrateReason;
import io.setkeeper.remote.cluster.PodInfo;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The annotations with which a command asks the sidecars to change the sites. They are withdrawn
 * however the command exits, because a request that a sidecar refuses now could be carried out days
 * later.
 */
final class SiteRequests {
  /** A sidecar's refusal may be from before the request, or be about a pod that restarts. */
  private static final Duration REFUSAL_TIMEOUT = Duration.ofSeconds(20);

  private final StatefulSetPatches patches;
  private final InstantSource clock;
  private final Set<String> keys = new HashSet<>();
  private final Map<Reason, Instant> refusals = new HashMap<>();
  private boolean isWithdrawn;

  SiteRequests(StatefulSetPatches patches, InstantSource clock) {
    this.patches = patches;
    this.clock = clock;
  }

  /** Takes responsibility for the annotations that a killed command has left. */
  synchronized void adopt(ObservedSet set, String... annotations) {
    Stream.of(annotations).filter(it -> set.annotation(it).isPresent()).forEach(keys::add);
  }

  synchronized StepResult send(ObservedSet set, String key, String value, StepReason step) {
    if (!isWithdrawn) {
      keys.add(key);
      patches.annotate(set, AnnotationPatch.set(key, value));
    }
    refusals.clear();
    return new StepResult.Applied(MigrateReason.STEP.with(step));
  }

  /** Removes one request, which the command may send again. */
  void cancel(ObservedSet set, String key) {
    set.annotation(key).ifPresent(_ -> patches.annotate(set, AnnotationPatch.remove(key)));
  }

  static boolean isPending(ObservedSite site, SiteRequest.Kind kind) {
    return site.set()
        .annotation(Annotations.SITE_REQUEST)
        .equals(Optional.of(new SiteRequest(kind, site.version()).toString()));
  }

  /** Whether there is such a request for any config version. */
  static boolean exists(ObservedSet set, SiteRequest.Kind kind) {
    return set.annotation(Annotations.SITE_REQUEST)
        .filter(it -> it.matches(SiteRequest.PATTERN) && SiteRequest.parse(it).kind() == kind)
        .isPresent();
  }

  /** Makes the request for the current config version, or waits for it. */
  StepResult request(ObservedSite site, SiteRequest.Kind kind, StepReason step) {
    return isPending(site, kind)
        ? await(site, _ -> true)
        : send(
            site.set(),
            Annotations.SITE_REQUEST,
            new SiteRequest(kind, site.version()).toString(),
            step);
  }

  /** Waits for the sidecars of these pods, unless one keeps refusing. */
  StepResult await(ObservedSite site, Predicate<String> pods) {
    return await(site, pods, site.waiting());
  }

  /** Does the same, and returns a given result while none refuses. */
  StepResult await(ObservedSite site, Predicate<String> pods, StepResult waiting) {
    for (PodInfo pod : site.set().podObjects().stream().map(PodInfo::of).toList()) {
      if (pods.test(pod.name())
          && pod.decision().orElse(null) instanceof Decision.Refuse(Reason reason)) {
        Instant now = clock.instant();
        return now.isAfter(refusals.computeIfAbsent(reason, _ -> now).plus(REFUSAL_TIMEOUT))
            ? StepResult.Blocked.refused(
                StandbyReason.SIDECAR_REFUSES.with(pod.name(), reason.what(), reason.why()))
            : new StepResult.Waiting(
                MigrateReason.SIDECAR.with(pod.name(), reason.what(), reason.why()));
      }
    }
    refusals.clear();
    return waiting;
  }

  /** Removes the annotations, and sends no more. Any thread may call it. */
  synchronized void withdraw() {
    isWithdrawn = true;
    if (!keys.isEmpty()) {
      patches
          .kube()
          .patch(patches.statefulSet(), AnnotationPatch.remove(keys).addTo(Json.object()));
      keys.clear();
    }
  }

  /** How to remove the annotations that could not be withdrawn. */
  synchronized List<StepReason> leftovers() {
    return keys.stream().sorted().map(it -> StandbyReason.STILL_REQUESTED.with(it)).toList();
  }
}

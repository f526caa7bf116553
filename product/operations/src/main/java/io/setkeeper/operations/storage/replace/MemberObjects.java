package io.setkeeper.operations.storage.replace;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toUnmodifiableSet;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.storage.ReplaceState;
import io.setkeeper.core.plan.storage.ReplaceState.Stage;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.operations.storage.resize.SeedExclusion;
import io.setkeeper.operations.storage.resize.VoteHold;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The pod and the PVCs of the member that is replaced, at one moment. Their successors have the
 * same names, so an annotation of the StatefulSet records the UIDs of the old ones. Pure.
 *
 * @param pvcs those of the member's PVCs that exist
 * @param isNodeSilent whether the pod's node is known to be gone, or to have stopped reporting
 */
public record MemberObjects(
    ObservedSet set, int ordinal, List<JsonNode> pvcs, boolean isNodeSilent) {
  /** A kubelet that works has removed a pod this long after its grace period. */
  private static final Duration OVERDUE = Duration.ofSeconds(30);

  /** Finds the member's PVCs among those of the namespace. Its node counts as working. */
  static MemberObjects among(ObservedSet set, int ordinal, List<JsonNode> all) {
    List<String> names =
        set.view().claimTemplates().stream()
            .map(it -> Json.name(it) + "-" + set.podName(ordinal))
            .toList();
    return new MemberObjects(
        set, ordinal, all.stream().filter(it -> names.contains(Json.name(it))).toList(), false);
  }

  /** Whether none of the old PVCs was condemned or deleted yet. */
  public boolean hasOldData() {
    return stage() != Stage.RENEWED
        && pvcs.size() == set.view().claimTemplates().size()
        && pvcs.stream().noneMatch(Json::terminating)
        && !hasCondemnedPvc();
  }

  /** Whether the decision to delete the old volumes is still to come. */
  boolean awaitsDeletion(Stage stage) {
    return (stage == Stage.NOT_BEGUN || stage == Stage.BEGUN) && !hasCondemnedPvc();
  }

  public boolean hasCondemnedPvc() {
    return pvcs.stream().anyMatch(it -> VoteHold.isCondemned(set, ordinal, it));
  }

  /** Whether the current pod has shown that the member can't rejoin with its data. */
  boolean hasFault() {
    return set.status().dataFaults().stream()
        .anyMatch(fault -> pod().map(Json::uid).equals(Optional.of(fault.podUid())));
  }

  /** The name of the member's pod. */
  String name() {
    return set.podName(ordinal);
  }

  Optional<JsonNode> pod() {
    return set.pod(name());
  }

  Optional<String> node() {
    return pod().flatMap(it -> new PodObject(it).node());
  }

  /** Kubernetes needs most of a minute to notice a dead node. Until then, its pods look ready. */
  boolean seemsCutOff() {
    boolean looksReady = node().isPresent() && pod().filter(MemberObjects::isAvailable).isPresent();
    return isNodeSilent || (looksReady && set.snapshot().mongod(name()) instanceof Mongod.Unknown);
  }

  boolean isWanted() {
    return set.ordinals().anyMatch(wanted -> wanted == ordinal);
  }

  /** A pod that keeps an ordered StatefulSet from creating this member's. */
  Optional<String> unreadyLowerPod() {
    boolean isOrdered =
        !Json.text(set.statefulSet(), "spec", "podManagementPolicy").equals("Parallel");
    return set.ordinals()
        .filter(lower -> isOrdered && lower < ordinal)
        .filter(lower -> set.pod(set.podName(lower)).filter(MemberObjects::isAvailable).isEmpty())
        .mapToObj(set::podName)
        .findFirst();
  }

  private static boolean isAvailable(JsonNode pod) {
    return new PodObject(pod).isReady() && !Json.terminating(pod);
  }

  /** The annotations that record the present objects as the old ones, and take the vote. */
  AnnotationPatch begun() {
    String uids = objects().map(Json::uid).collect(joining(","));
    return VoteHold.begun(set, ordinal)
        .and(AnnotationPatch.set(key(), uids.isEmpty() ? "none" : uids));
  }

  /** The annotations that end the replacement. */
  AnnotationPatch ended() {
    return AnnotationPatch.remove(key()).and(exclusion().ended());
  }

  SeedExclusion exclusion() {
    return new SeedExclusion(set.statefulSet(), ordinal);
  }

  /**
   * If somebody has given the vote back while the old objects exist, nothing has begun. A PVC that
   * another command has condemned counts as an old one.
   */
  public Stage stage() {
    Optional<List<String>> old = set.annotation(key()).map(uids -> List.of(uids.split(",", -1)));
    if (old.isEmpty()) {
      return Stage.NOT_BEGUN;
    }
    List<JsonNode> left =
        objects()
            .filter(
                it -> old.get().contains(Json.uid(it)) || VoteHold.isCondemned(set, ordinal, it))
            .toList();
    if (left.isEmpty()) {
      return Stage.RENEWED;
    }
    if (!VoteHold.isInForce(set, ordinal)) {
      return Stage.NOT_BEGUN;
    }
    // A pod that was created since uses the old PVCs, too.
    return Stream.concat(left.stream(), pod().stream()).allMatch(Json::terminating)
        ? Stage.DELETED
        : Stage.BEGUN;
  }

  /** The state as the plan needs it. */
  public ReplaceState forPlan(Stage stage, Instant now) {
    boolean isOverdue =
        pod()
            .flatMap(it -> Fields.optional(it, "metadata", "deletionTimestamp"))
            .filter(deadline -> Instant.parse(deadline).plus(OVERDUE).isBefore(now))
            .isPresent();
    Optional<Instant> withoutPvc =
        pod()
            .filter(it -> new PodObject(it).phase().equals("Pending") && !Json.terminating(it))
            .filter(_ -> pvcs.size() < set.view().claimTemplates().size())
            .map(Meta::created);
    return new ReplaceState(
        set.withActiveSite(),
        ordinal,
        name(),
        stage,
        set.ordinals().filter(it -> VoteHold.isOn(set, it)).boxed().collect(toUnmodifiableSet()),
        isNodeSilent || isOverdue,
        Duration.between(withoutPvc.orElse(now), now));
  }

  private String key() {
    return Annotations.REPLACED_MEMBER + ordinal;
  }

  private Stream<JsonNode> objects() {
    return Stream.concat(pvcs.stream(), pod().stream());
  }
}

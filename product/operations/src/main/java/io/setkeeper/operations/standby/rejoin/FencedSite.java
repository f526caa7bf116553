package io.setkeeper.operations.standby.rejoin;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.reconcile.SiteRules;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.storage.replace.ReplaceReason;
import io.setkeeper.operations.storage.rescue.VolumeRescue;
import io.setkeeper.remote.cluster.PodInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A site after its standby was promoted, and the choice of the volumes to replace. Pure.
 *
 * <p>MongoDB can't roll back what a majority of the old site has acknowledged, so its members need
 * an initial sync. Their volumes are deleted only under these conditions:
 *
 * <ul>
 *   <li>A sidecar reports {@link SiteRules#FENCED}. It decides that only with an answer of the
 *       active site's writable primary, so the volumes are not the last copy of the data.
 *   <li>No mongod runs with the old config. So none can write after the oplog was saved, or draw an
 *       emptied pod into the old replica set.
 *   <li>A volume that has rejoined stays. Its mongod shows that or, if it is down, the state
 *       ConfigMap.
 * </ul>
 *
 * @param pvcs the set's PVCs, read before the mongods, so that no answer is older than its PVC
 */
record FencedSite(List<JsonNode> pvcs, ObservedSet set) {
  /** Where the two sites' histories part; none if no member knows. */
  OpTime promotedAt() {
    return set.snapshot().mongods().values().stream()
        .flatMap(it ->
            switch (it) {
              case Mongod.InSet in -> Stream.of(in.config());
              case Mongod.Removed removed -> removed.config().stream();
              case Mongod.Uninitiated _, Mongod.Unknown _ -> Stream.<ReplicaSetConfig>empty();
            })
        .map(StandbyPromotion::promotedAt)
        .max(Comparator.naturalOrder())
        .orElse(OpTime.NONE);
  }

  /** The fenced member with the most writes. */
  Optional<Pod> mostAdvanced() {
    return pods().filter(this::isFenced).max(Comparator.comparing(this::written));
  }

  OpTime written(Pod pod) {
    return mongod(pod.ordinal()) instanceof Mongod.Removed it ? it.written() : OpTime.NONE;
  }

  private boolean isFenced(Pod pod) {
    return mongod(pod.ordinal()) instanceof Mongod.Removed it
        && it.config().filter(config -> config.member(pod.host()).isEmpty()).isPresent()
        && StandbyPromotion.epoch(it.written().term())
            <= StandbyPromotion.epoch(promotedAt().term());
  }

  Optional<StepReason> obstacle() {
    if (!isStandby() || mostAdvanced().isEmpty()) {
      return Optional.of(RejoinReason.NOT_FENCED.with());
    }
    if (pvcs.isEmpty()) {
      return mostAdvanced().map(it -> ReplaceReason.NO_PVCS.with(it.name()));
    }
    if (set.snapshot().statefulSet().paused() || pods().noneMatch(this::reachesActiveSite)) {
      return Optional.of(RejoinReason.NO_ACTIVE_SITE.with(set.status().obstacle()));
    }
    return pods().flatMap(it -> mayHaveOldConfig(it).stream()).findFirst();
  }

  private boolean isStandby() {
    Situation situation = Situation.of(set.snapshot());
    return situation.role().isPresent()
        && situation.join().filter(it -> it.phase() != Join.Phase.LEAVE).isPresent();
  }

  /** Whether an interrupted deletion may continue, because the active site still has a primary. */
  boolean seesActiveSite() {
    return pods()
        .anyMatch(it ->
            reachesActiveSite(it)
                || (mongod(it.ordinal()) instanceof Mongod.InSet in
                    && in.primary().filter(SiteRole.ACTIVE::includes).isPresent()
                    && mayHaveOldConfig(it).isEmpty()));
  }

  /** The last decision of a sidecar that has stopped does not count. */
  private boolean reachesActiveSite(Pod pod) {
    return isUp(pod)
        && set.pod(pod.name())
            .map(PodInfo::of)
            .filter(it -> it.status().equals("Running"))
            .flatMap(PodInfo::decision)
            .filter(it -> it.reason().rule().equals(SiteRules.FENCED))
            .isPresent();
  }

  private Optional<StepReason> mayHaveOldConfig(Pod pod) {
    return switch (mongod(pod.ordinal())) {
      case Mongod.InSet in when !StandbyPromotion.promotedAt(in.config()).equals(promotedAt()) ->
          Optional.of(RejoinReason.OLD_CONFIG.with(pod.name()));
      case Mongod.Removed it
          when !isFenced(pod)
              && !it.config().map(StandbyPromotion::promotedAt).equals(Optional.of(promotedAt())) ->
          Optional.of(RejoinReason.OLD_CONFIG.with(pod.name()));
      case Mongod.Unknown it when isUp(pod) && mayHaveMore(pod.ordinal()) ->
          Optional.of(RejoinReason.SILENT.with(pod.name(), it.why()));
      default -> Optional.empty();
    };
  }

  private static boolean isUp(Pod pod) {
    return pod.running() && pod.placement().unreportedSince().isEmpty();
  }

  /** The PVCs to replace. Once any pod has rejoined, a scaled-down one may have done so too. */
  List<JsonNode> diverged() {
    return pvcsOf(
        it -> set.snapshot().pod(it).filter(this::isFenced).isPresent() || isReplacedUnread(it));
  }

  /** The pods of those PVCs. */
  List<JsonNode> divergedPods() {
    return VolumeRescue.pods(set, diverged().stream().map(it -> set.podName(ordinal(it))).toList());
  }

  /** The PVCs whose oplog can't be read, and may have writes that the others lack. */
  List<JsonNode> unread() {
    return pvcsOf(this::mayHaveMore);
  }

  /** The PersistentVolumes that may have the last writes. */
  List<String> volumesToKeep() {
    int source = mostAdvanced().orElseThrow().ordinal();
    return pvcsOf(it -> it == source || mayHaveMore(it)).stream()
        .flatMap(it -> Fields.optional(it, "spec", "volumeName").stream())
        .toList();
  }

  private boolean mayHaveMore(int ordinal) {
    boolean hidesOplog =
        set.snapshot().pod(ordinal).filter(it -> isFenced(it) && written(it).isNone()).isPresent();
    return (hidesOplog || isReplacedUnread(ordinal))
        && !(set.snapshot().statefulSet() instanceof StatefulSetView.Known known
            && known.annotations().member(ordinal).arbiter());
  }

  private boolean isReplacedUnread(int ordinal) {
    return mongod(ordinal) instanceof Mongod.Unknown
        && !rejoined().contains(ordinal)
        && (isWanted(ordinal) || rejoined().isEmpty());
  }

  private Set<Integer> rejoined() {
    return set.snapshot().join().map(Join::added).orElse(Set.of());
  }

  /**
   * Whether the deletion has begun. Until it has, a new call saves the writes and asks again. An
   * annotation from an earlier promotion does not count.
   */
  boolean hasBegun() {
    List<JsonNode> left = remaining();
    return isStandby()
        && left.stream().filter(it -> !Json.terminating(it)).count() < recorded().size()
        && (!left.isEmpty() || mostAdvanced().isEmpty());
  }

  /** The recorded PVCs that still exist. Their successors have other UIDs. */
  List<JsonNode> remaining() {
    return pvcs.stream().filter(it -> recorded().contains(Json.uid(it))).toList();
  }

  /** Whether a PVC or its pod is still to be deleted. */
  boolean needsDeletion(JsonNode pvc) {
    return !Json.terminating(pvc)
        || set.pod(set.podName(ordinal(pvc))).filter(it -> !Json.terminating(it)).isPresent();
  }

  private List<String> recorded() {
    return set.annotation(Annotations.REJOIN)
        .map(it -> List.of(it.split(",", -1)))
        .orElse(List.of());
  }

  static int ordinal(JsonNode pvc) {
    return Integer.parseInt(Json.name(pvc).substring(Json.name(pvc).lastIndexOf('-') + 1));
  }

  private List<JsonNode> pvcsOf(IntPredicate ordinals) {
    return pvcs.stream().filter(it -> ordinals.test(ordinal(it))).toList();
  }

  private boolean isWanted(int ordinal) {
    return set.ordinals().anyMatch(it -> it == ordinal);
  }

  private Stream<Pod> pods() {
    return set.snapshot().pods().stream();
  }

  private Mongod mongod(int ordinal) {
    return set.snapshot().mongod(set.podName(ordinal));
  }
}

package io.setkeeper.restore.inplace;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreTarget;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The progress of an in-place restore. It is stored as JSON, with the names of these components and
 * constants. Pure.
 *
 * @param id part of the names of the restore's objects, so that storage which names directories
 *     after PVCs gives each restore new ones
 * @param active the data to which the members' PVC names lead
 * @param goal the data that the user has last asked for
 * @param parts each StatefulSet, once for each side
 * @param staged the epoch with which the restored data begins
 * @param required the epoch that the set needs after this switch
 */
record InPlaceState(
    String id,
    Target target,
    InPlacePhase phase,
    Side active,
    Side goal,
    List<Part> parts,
    List<Volume> volumes,
    Epoch staged,
    Epoch required) {

  /** The label of the staging objects, and of the PVCs that are not in use. Its value is the ID. */
  static final String LABEL = Labels.IN_PLACE_RESTORE;

  /** Whose data a volume has. */
  enum Side {
    PREVIOUS,
    RESTORED,
    /** A second volume that appeared for a member during a switch. It is kept, but never used. */
    UNEXPECTED;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The target time.
   *
   * @param requested the value of {@code --to}
   * @param orLater whether the pods restore the repository's latest time instead
   */
  record Target(String requested, long second, long increment, boolean orLater) {
    static Target of(RestoreTarget requested, RestorePoint point) {
      return new Target(
          requested.argument(), point.limit().second(), point.limit().increment(), point.orLater());
    }

    RestorePoint point() {
      return new RestorePoint(
          new Limit(second, increment).withSetOf(requested),
          Optional.of(Instant.ofEpochSecond(second)).filter(_ -> orLater));
    }
  }

  /**
   * A StatefulSet as it was when one side's data was last in use, or was restored.
   *
   * @param revision of its pod template
   * @param state the data of its state ConfigMap; empty if there was none
   */
  record Part(Side side, String name, int replicas, String revision, Map<String, String> state) {}

  /**
   * A PersistentVolume.
   *
   * @param reclaimPolicy the one that it had before the switch
   * @param claim the member's PVC, which has the size, the labels and the annotations
   * @param spareClaim the name of its PVC while it is not in use
   */
  record Volume(
      Side side,
      String name,
      String reclaimPolicy,
      String claim,
      String spareClaim,
      String size,
      Map<String, String> labels,
      Map<String, String> annotations) {
    Volume withReclaimPolicy(String policy) {
      return new Volume(side, name, policy, claim, spareClaim, size, labels, annotations);
    }
  }

  /** The name of the PVC to which a volume belongs. */
  String pvcOf(Volume volume) {
    return volume.side() == active ? volume.claim() : volume.spareClaim();
  }

  List<Volume> volumesOf(Side side) {
    return volumes.stream().filter(it -> it.side() == side).toList();
  }

  List<Part> partsOf(Side side) {
    return parts.stream().filter(it -> it.side() == side).toList();
  }

  /** The number of pods to start. Fewer than the data's config has might be no majority. */
  int replicas(String statefulSet) {
    return parts.stream()
        .filter(it -> it.name().equals(statefulSet))
        .mapToInt(Part::replicas)
        .max()
        .orElse(0);
  }

  /** Whether the members have used the active data before. */
  boolean hasReturned() {
    return partsOf(active).stream().anyMatch(it -> !it.state().isEmpty());
  }

  boolean owns(JsonNode object) {
    return id.equals(Meta.labels(object).get(LABEL));
  }

  InPlaceState in(InPlacePhase next) {
    return new InPlaceState(id, target, next, active, goal, parts, volumes, staged, required);
  }

  InPlaceState towards(Side side, Epoch epoch) {
    return new InPlaceState(id, target, phase, active, side, parts, volumes, staged, epoch);
  }

  InPlaceState withGoalActive() {
    return new InPlaceState(id, target, phase, goal, goal, parts, volumes, staged, required);
  }

  InPlaceState withVolumes(List<Volume> all) {
    return new InPlaceState(
        id, target, phase, active, goal, parts, List.copyOf(all), staged, required);
  }

  /** The same state with other parts for the active side. */
  InPlaceState withActiveParts(Stream<Part> changed) {
    List<Part> all =
        Stream.concat(parts.stream().filter(it -> it.side() != active), changed).toList();
    return new InPlaceState(id, target, phase, active, goal, all, volumes, staged, required);
  }
}

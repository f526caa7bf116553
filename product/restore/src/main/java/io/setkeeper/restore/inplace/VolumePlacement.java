package io.setkeeper.restore.inplace;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.NodeSelector;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.StatusConditions;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The zones or nodes of the members' volumes. Pure.
 *
 * <p>A volume stays where it is provisioned, and its member must follow it. The pods of a
 * StatefulSet share one affinity, so the staging PVCs are created in advance instead, with the
 * annotation by which the scheduler names a node to the provisioner. A zonal disk is then in that
 * node's zone, and the pod can run on any node there.
 *
 * @param nodes empty if the user may not list them
 */
record VolumePlacement(InPlaceState state, ObservedRestore seen, Optional<List<JsonNode>> nodes) {
  /** The missing PVCs of a staging StatefulSet that can be placed. It creates the others itself. */
  List<Write> stagingPvcs(MongoSet set, StatefulSetObject staging) {
    List<Write> writes = new ArrayList<>();
    for (String pod : StagingSet.pods(set, state)) {
      String member = StagingSet.member(set, pod);
      for (ObjectNode template : staging.claimTemplates()) {
        String name = Json.name(template) + "-" + pod;
        // The scheduler binds no static PV to a PVC that names a node.
        Optional<String> node =
            seen.pvc(Json.name(template) + "-" + member)
                .filter(Pvcs::isProvisioned)
                .flatMap(seen::volumeOf)
                .filter(it -> !NodeSelector.ofVolume(it).isUnrestricted())
                .flatMap(it -> nodeFor(member, it));
        if (node.isPresent() && seen.pvc(name).isEmpty()) {
          ObjectNode pvc = template.deepCopy().retain("metadata", "spec");
          pvc.put("apiVersion", "v1").put("kind", Kind.PERSISTENT_VOLUME_CLAIM.kind());
          Json.with(pvc, "metadata").put("namespace", set.namespace()).put("name", name);
          staging.selector().forEach(Json.with(pvc, "metadata", "labels")::put);
          Json.with(pvc, "metadata", "annotations").put(WellKnownKeys.SELECTED_NODE, node.get());
          writes.add(new Write.Create(Kind.PERSISTENT_VOLUME_CLAIM, pvc));
        }
      }
    }
    return writes;
  }

  /** A working node with access to a volume, preferably the member's. */
  private Optional<String> nodeFor(String member, JsonNode volume) {
    Optional<PodObject> pod = ObservedRestore.named(seen.pods(), member).map(PodObject::new);
    if (nodes.isEmpty()) {
      return pod.filter(PodObject::isReady).flatMap(PodObject::node);
    }
    List<String> usable =
        nodesOf(volume).filter(VolumePlacement::isUsable).map(Json::name).toList();
    return pod.flatMap(PodObject::node)
        .filter(usable::contains)
        .or(() -> usable.stream().findFirst());
  }

  /** The zone or node of a member's PVC before and after a switch. */
  private record Move(String pvc, Set<String> from, Set<String> to) {}

  /** A warning for each member that a switch moves. */
  List<StepReason> warnings(Side goal) {
    return seen.sets().stream()
        .flatMap(set -> moves(set, goal).stream())
        .map(it -> InPlaceReason.MOVED.with(it.pvc(), List.copyOf(it.from()), List.copyOf(it.to())))
        .toList();
  }

  /** Whether the members of each replica set at most exchange their places. */
  boolean keepsPlaces(Side goal) {
    return seen.sets().stream()
        .map(set -> moves(set, goal))
        .allMatch(it -> count(it, Move::from).equals(count(it, Move::to)));
  }

  private static Map<Set<String>, Long> count(List<Move> moves, Function<Move, Set<String>> place) {
    return moves.stream().collect(Collectors.groupingBy(place, Collectors.counting()));
  }

  private List<Move> moves(MongoSet set, Side goal) {
    return state.volumesOf(goal).stream()
        .filter(it -> set.ownsPvc(it.claim()))
        .map(it ->
            new Move(
                it.claim(),
                place(seen.pvc(it.claim()).flatMap(seen::volumeOf)),
                place(seen.volume(it.name()))))
        .filter(it -> !it.from().isEmpty() && !it.to().isEmpty() && !it.from().equals(it.to()))
        .toList();
  }

  /** Only the values count, because a CSI driver has other keys than its in-tree predecessor. */
  private static Set<String> place(Optional<JsonNode> volume) {
    return volume.stream()
        .flatMap(VolumePlacement::expressions)
        .flatMap(it -> Fields.texts(it, "values").stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Why a pod could not stop, or no majority could start with the volumes of a side. */
  Optional<StepReason> obstacle(Side goal) {
    for (JsonNode pod : seen.podsOf(seen.parts().toList()).toList()) {
      String node = Json.text(pod, "spec", "nodeName");
      if (nodes
          .flatMap(it -> ObservedRestore.named(it, node))
          .filter(it -> StatusConditions.has(it, "Ready", "Unknown"))
          .isPresent()) {
        return Optional.of(InPlaceReason.NODE_DOWN.with(Json.name(pod), node));
      }
    }
    for (MongoSet set : seen.sets()) {
      List<String> members =
          StagingSet.pods(set, state).stream().map(it -> StagingSet.member(set, it)).toList();
      List<String> stranded = members.stream().filter(it -> isStranded(set, it, goal)).toList();
      if (!stranded.isEmpty()) {
        boolean isParallel =
            Json.text(seen.statefulSet(set).tree(), "spec", "podManagementPolicy")
                .equals("Parallel");
        int starting =
            isParallel ? members.size() - stranded.size() : members.indexOf(stranded.getFirst());
        if (2 * starting <= members.size()) {
          return Optional.of(InPlaceReason.NO_NODES.with(stranded, goal.word()));
        }
      }
    }
    return Optional.empty();
  }

  private boolean isStranded(MongoSet set, String member, Side goal) {
    return state.volumesOf(goal).stream()
        .filter(it -> set.ownsPvc(it.claim()) && it.claim().endsWith("-" + member))
        .flatMap(it -> seen.volume(it.name()).stream())
        .anyMatch(this::hasNoNode);
  }

  /** An autoscaler may add a node to a zone that has none. */
  private boolean hasNoNode(JsonNode volume) {
    if (nodes.isEmpty() || NodeSelector.ofVolume(volume).isUnrestricted()) {
      return false;
    }
    boolean mayGetOne =
        nodesOf(volume).findAny().isEmpty()
            && expressions(volume).allMatch(it -> Json.text(it, "key").endsWith("zone"));
    return !mayGetOne && nodesOf(volume).noneMatch(VolumePlacement::isUsable);
  }

  private Stream<JsonNode> nodesOf(JsonNode volume) {
    return nodes.orElse(List.of()).stream().filter(NodeSelector.ofVolume(volume)::matches);
  }

  private static Stream<ObjectNode> expressions(JsonNode volume) {
    return NodeSelector.ofVolume(volume)
        .requirements()
        .filter(it -> !Json.text(it, "key").endsWith("region"));
  }

  private static boolean isUsable(JsonNode node) {
    return StatusConditions.has(node, "Ready", "True")
        && !Fields.flag(node, "spec", "unschedulable");
  }
}

package io.setkeeper.operations.storage.spread;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.spread.Move;
import io.setkeeper.core.plan.spread.Placeholder;
import io.setkeeper.core.plan.spread.Placeholder.Role;
import io.setkeeper.core.plan.spread.Placeholder.State;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.StatusConditions;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.pod.PlaceholderPod;
import io.setkeeper.operations.storage.resize.PvcDeletion;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The placeholder pods of one StatefulSet. Their names are fixed, so that a Role can list them: the
 * trial pods have the numbers 0 and 1, and the blockers follow.
 *
 * @param isAutomatic whether {@code maintain} creates them
 */
record Placeholders(Kube kube, Ref statefulSet, boolean isAutomatic) {
  private static final int FIRST_BLOCKER = 2;

  /** An autoscaler has noticed a pending pod by then. */
  private static final Duration NOTICED = Duration.ofSeconds(20);

  /** The Events by which the Cluster Autoscaler and Karpenter promise a node. */
  private static final Set<String> NODE_PROMISED = Set.of("TriggeredScaleUp", "Nominated");

  List<Placeholder> read(Instant now) {
    return pods().stream()
        .map(pod -> {
          Duration age = Duration.between(Meta.created(pod), now);
          Optional<Move> move =
              RecordedMove.move(Meta.annotation(pod, Annotations.PLACEHOLDER_FOR));
          return new Placeholder(move, role(pod), state(new PodObject(pod), age), age);
        })
        .toList();
  }

  /** Whether a person's command may be using them. Two commands would delete each other's. */
  boolean areOfPerson(Instant now) {
    return pods().stream()
        .filter(it -> Meta.created(it).plus(Placeholder.LIFETIME).isAfter(now))
        .map(it -> Meta.annotation(it, Annotations.PLACEHOLDER_FOR))
        .anyMatch(
            it -> RecordedMove.move(it).isPresent() && !Fields.flag(Json.parse(it), "automatic"));
  }

  private State state(PodObject pod, Duration age) {
    if (pod.hasEnded() || pod.isTerminating()) {
      return State.FAILED;
    }
    if (role(pod.tree()) == Role.BLOCKER) {
      return pod.phase().equals("Running") ? State.PLACED : State.PENDING;
    }
    if (pod.node().isPresent()) {
      return State.PLACED;
    }
    return age.compareTo(NOTICED) > 0 && rejection(pod.tree()).isPresent() && !isPromisedNode(pod)
        ? State.FAILED
        : State.PENDING;
  }

  private boolean isPromisedNode(PodObject pod) {
    return kube.listIfAllowed(Kind.EVENT, statefulSet.namespace()).orElse(List.of()).stream()
        .filter(it -> Json.text(it, "involvedObject", "uid").equals(Json.uid(pod.tree())))
        .anyMatch(it -> NODE_PROMISED.contains(Json.text(it, "reason")));
  }

  /** Why a trial pod has found no room, in the words of the scheduler or the kubelet. */
  String rejection() {
    return pods().stream()
        .flatMap(it -> rejection(it).or(() -> Fields.optional(it, "status", "message")).stream())
        .findFirst()
        .orElse("the pod stays Pending");
  }

  private static Optional<String> rejection(JsonNode pod) {
    return Fields.objects(pod, "status", "conditions").stream()
        .filter(it -> Json.text(it, "reason").equals("Unschedulable"))
        .map(it -> Json.text(it, "message").replaceFirst("\\.( .*)?$", ""))
        .findFirst();
  }

  void createBlockers(ObservedSet set, Move move) {
    int number = FIRST_BLOCKER;
    for (String node : move.avoided().values()) {
      create(builder(set, move).blocker(name(number++), node, move.pod()), move);
    }
  }

  /**
   * Creates the blockers again that a kubelet has rejected, mostly for lack of room. They request
   * nothing then, and try their own node, and then the others of their zone. The plan checks them
   * as it did the first ones.
   *
   * @param tried the nodes of earlier calls, to which this one adds
   * @return whether a node was left to try
   */
  boolean retryBlockers(ObservedSet set, Set<String> tried) {
    boolean hasRetried = false;
    for (JsonNode pod : pods()) {
      Move move = RecordedMove.move(Meta.annotation(pod, Annotations.PLACEHOLDER_FOR)).orElse(null);
      if (move == null || role(pod) != Role.BLOCKER || !new PodObject(pod).hasEnded()) {
        continue;
      }
      Optional<String> node = nodesLike(pod, move).filter(it -> !tried.contains(it)).findFirst();
      if (node.isEmpty()) {
        return false;
      }
      tried.add(node.get());
      new PvcDeletion(kube, statefulSet.namespace()).forceDelete(pod);
      try {
        create(builder(set, move).blockerForFullNode(Json.name(pod), node.get(), move.pod()), move);
      } catch (BlockedException _) {
        // A LimitRange demands requests.
        tried.remove(node.get());
        Optional<String> other = nodesLike(pod, move).skip(1).filter(tried::add).findFirst();
        if (other.isEmpty()) {
          return false;
        }
        create(builder(set, move).blocker(Json.name(pod), other.get(), move.pod()), move);
      }
      hasRetried = true;
    }
    return hasRetried;
  }

  /** The node of a blocker, and then the others on which it would have the same effect. */
  private Stream<String> nodesLike(JsonNode blocker, Move move) {
    String own = Json.text(blocker, "spec", "nodeName");
    List<JsonNode> nodes =
        move.kind() == SinglePoint.Kind.ZONE
            ? kube.listIfAllowed(Kind.NODE, "").orElse(List.of())
            : List.of();
    Map<String, String> wanted = Fields.strings(blocker, "spec", "nodeSelector");
    Optional<String> zone =
        nodes.stream()
            .filter(it -> Json.name(it).equals(own))
            .findFirst()
            .map(it -> Meta.labels(it).get(WellKnownKeys.ZONE));
    Stream<String> others =
        nodes.stream()
            .filter(it ->
                zone.isPresent() && zone.get().equals(Meta.labels(it).get(WellKnownKeys.ZONE)))
            .filter(it -> Fields.matches(wanted, Meta.labels(it)))
            .filter(it ->
                StatusConditions.find(it, "Ready").stream()
                    .allMatch(ready -> Json.text(ready, "status").equals("True")))
            .map(Json::name);
    return Stream.concat(Stream.of(own), others).distinct();
  }

  void createTrials(ObservedSet set, Move move, VolumeReach reach) {
    for (int number = 0; number < move.needed(); number++) {
      create(builder(set, move).trial(name(number), reach.pvcs(), reach.topologies()), move);
    }
  }

  /** They hold no state, so they need no grace period, and a dead node can't keep them. */
  void delete(Role... roles) {
    PvcDeletion deletion = new PvcDeletion(kube, statefulSet.namespace());
    pods().stream().filter(it -> List.of(roles).contains(role(it))).forEach(deletion::forceDelete);
  }

  private static PlaceholderPod builder(ObservedSet set, Move move) {
    String key = move.kind() == SinglePoint.Kind.ZONE ? WellKnownKeys.ZONE : WellKnownKeys.HOSTNAME;
    return new PlaceholderPod(set.statefulSet(), key, Placeholder.LIFETIME);
  }

  private void create(ObjectNode pod, Move move) {
    Json.with(pod, "metadata", "annotations")
        .put(Annotations.PLACEHOLDER_FOR, Json.of(move).put("automatic", isAutomatic).toString());
    try {
      kube.create(Ref.to(Kind.POD, statefulSet.namespace(), Json.name(pod)), pod);
    } catch (ApiException e) {
      if (e.isTransient()) {
        throw e;
      }
      throw new BlockedException(SpreadReason.PLACEHOLDER_REFUSED.with(e.getMessage()));
    }
  }

  private String name(int number) {
    return statefulSet.name() + "-spread-" + number;
  }

  private List<JsonNode> pods() {
    String name = statefulSet.name();
    return kube.list(Kind.POD, statefulSet.namespace(), Labels.PLACEHOLDER_OF + "=" + name).stream()
        .filter(it -> new PodObject(it).label(Labels.PLACEHOLDER_OF).equals(name))
        .toList();
  }

  private static Role role(JsonNode pod) {
    return new PodObject(pod).label(Labels.TRIAL_OF).isEmpty() ? Role.BLOCKER : Role.TRIAL;
  }
}

package io.setkeeper.manifests.drift;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The annotations and NetworkPolicies that a StatefulSet needs only while it joins a replica set.
 */
public final class JoinObjects {
  private JoinObjects() {}

  /** The keys of those annotations that a StatefulSet has. */
  public static List<String> annotationsOf(JsonNode statefulSet) {
    return Fields.strings(statefulSet, "metadata", "annotations").entrySet().stream()
        .filter(it ->
            it.getKey().startsWith(Annotations.JOIN_PREFIX)
                || it.equals(Map.entry(Annotations.SIZE, Annotations.SIZE_OF_REPLICAS)))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Whether a live StatefulSet has none of these annotations. */
  static boolean areGoneFrom(JsonNode statefulSet) {
    return annotationsOf(statefulSet).isEmpty();
  }

  /**
   * The StatefulSets in which Bitnami's chart runs the arbiter and the hidden members of a source.
   */
  public static List<String> companionsOf(String source) {
    return List.of(source + "-arbiter", source + "-hidden");
  }

  /** The name of the policy that admits the source members. */
  public static String policyName(String statefulSet) {
    return statefulSet + "-join";
  }

  /** Whether this is that policy. */
  public static boolean isPolicyOf(JsonNode policy, JsonNode statefulSet) {
    return Json.name(policy).equals(policyName(Json.name(statefulSet)))
        && PodSelector.policyAppliesTo(policy, new StatefulSetObject(statefulSet).podLabels());
  }

  /** Whether a policy is one of those that open the source to the new members. */
  public static boolean isPolicyOfSource(JsonNode policy, JsonNode statefulSet) {
    return Json.name(policy).startsWith(policyName(Json.name(statefulSet)) + "-")
        && peers(policy).findAny().isPresent()
        && peers(policy)
            .allMatch(it ->
                selectsPods(it)
                    && PodSelector.matches(
                        it.path("podSelector"), new StatefulSetObject(statefulSet).podLabels()));
  }

  /**
   * Whether a policy can be deleted. A peer that is a whole namespace or network may include
   * clients.
   */
  public static boolean admitsOnlyMembers(JsonNode policy) {
    return peers(policy).allMatch(JoinObjects::selectsPods);
  }

  static boolean selectsPods(JsonNode peer) {
    return !peer.path("podSelector").isEmpty();
  }

  private static Stream<JsonNode> peers(JsonNode policy) {
    return Stream.of("from", "to")
        .flatMap(it -> policy.path("spec").findValues(it).stream())
        .flatMap(JsonNode::valueStream);
  }

  /** The manifests of the policies that a finished migration leaves behind. */
  public static List<Item> obsolete(Bundle files, JsonNode statefulSet) {
    return Stream.concat(
            Drift.beside(files, "NetworkPolicy", statefulSet)
                .filter(it -> isPolicyOf(it.tree(), statefulSet) && admitsOnlyMembers(it.tree())),
            files.items("NetworkPolicy").filter(it -> isPolicyOfSource(it.tree(), statefulSet)))
        .filter(_ -> areGoneFrom(statefulSet))
        .toList();
  }
}

package io.setkeeper.manifests.pod;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.PodPaths;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The scheduling rules with which Setkeeper keeps the pods of a StatefulSet apart, as the chart's
 * {@code _spread.tpl} writes them. A rule is ours if it has exactly that form and selects only
 * these pods. All others are the user's, and are never changed.
 *
 * <p>Before Kubernetes 1.28, a constraint has no {@code minDomains}, so it is also satisfied by a
 * single zone. There, up to three pods each require a zone of their own instead.
 *
 * @param statefulSet is changed in place by the methods that return nothing
 */
public record SpreadRules(JsonNode statefulSet) {
  public static final String CONSTRAINTS = "topologySpreadConstraints";

  private static final int ZONES = 3;
  private static final String NODE = WellKnownKeys.HOSTNAME;
  private static final String ZONE = WellKnownKeys.ZONE;
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
  private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
  private static final String KEY = "topologyKey";
  private static final String SELECTOR = "labelSelector";
  private static final String MIN_DOMAINS = "minDomains";
  private static final String OTHERWISE = "whenUnsatisfiable";
  private static final String STRICT = "DoNotSchedule";

  /** Whether each pod needs a node of its own. */
  public boolean isRequired() {
    return requires(NODE);
  }

  /** Whether the rules are required, in the form for Kubernetes before 1.28. */
  public boolean lacksMinDomains() {
    return isRequired() && strictConstraint().filter(it -> !it.has(MIN_DOMAINS)).isPresent();
  }

  /** Whether the user has a constraint for zones. Our rules then cover only the nodes. */
  public boolean leavesZonesToUser() {
    return Fields.objects(pod(), CONSTRAINTS).stream()
        .anyMatch(it -> Json.text(it, KEY).equals(ZONE) && !isOurConstraint(it));
  }

  /**
   * Makes the rules required.
   *
   * @param labels those that new rules select
   */
  public void require(Map<String, String> labels, boolean hasMinDomains) {
    if (hasMinDomains && needsZonePerPod()) {
      remove(REQUIRED, it -> isOurTerm(it, ZONE));
    }
    remove(PREFERRED, this::isOurPreference);
    requireSeparate(NODE, labels);
    if (leavesZonesToUser()) {
      return;
    }
    if (!hasMinDomains && replicas() <= ZONES) {
      requireSeparate(ZONE, labels);
    }
    if (constraint().isEmpty()) {
      Json.list(pod(), CONSTRAINTS).add(term(ZONE, labels).put("maxSkew", 1));
    }
    ObjectNode constraint = constraint().orElseThrow().put(OTHERWISE, STRICT);
    if (hasMinDomains) {
      constraint.put(MIN_DOMAINS, ZONES);
    } else {
      constraint.remove(MIN_DOMAINS);
    }
  }

  /** Turns the rules that are required into preferences. */
  public void prefer(Map<String, String> labels) {
    if (needsZonePerPod()) {
      remove(REQUIRED, it -> isOurTerm(it, ZONE));
    }
    if (isRequired() && terms(PREFERRED).stream().noneMatch(this::isOurPreference)) {
      Json.list(antiAffinity(), PREFERRED)
          .addObject()
          .put("weight", 100)
          .set("podAffinityTerm", term(NODE, labels));
    }
    remove(REQUIRED, it -> isOurTerm(it, NODE));
    constraint().ifPresent(it -> it.put(OTHERWISE, "ScheduleAnyway").remove(MIN_DOMAINS));
  }

  /** Lets a copy with more pods than its original fit into the same zones. */
  public void fitInto(int originalReplicas) {
    if (needsZonePerPod() && replicas() > Math.max(ZONES, originalReplicas)) {
      remove(REQUIRED, it -> isOurTerm(it, ZONE));
    }
  }

  /** Why the required rules would leave a pod pending. Taints and resources are not considered. */
  public Optional<String> shortage(List<? extends JsonNode> all) {
    if (all.isEmpty() || !isRequired()) {
      return Optional.empty();
    }
    List<Map<String, String>> nodes =
        all.stream()
            .map(Meta::labels)
            .filter(it -> Fields.matches(Fields.strings(pod(), "nodeSelector"), it))
            .toList();
    if (nodes.size() < replicas()) {
      return Optional.of(
          "required spreading needs %d nodes, but the cluster has %d for these pods"
              .formatted(replicas(), nodes.size()));
    }
    long zones =
        nodes.stream()
            .filter(it -> it.containsKey(ZONE))
            .map(it -> it.get(ZONE))
            .distinct()
            .count();
    return zones < neededZones()
        ? Optional.of(
            "required spreading needs %d zone%s, but the nodes' label %s names %d"
                .formatted(neededZones(), neededZones() == 1 ? "" : "s", ZONE, zones))
        : Optional.empty();
  }

  private int neededZones() {
    return needsZonePerPod()
        ? replicas()
        : strictConstraint()
            .map(it -> Math.min(replicas(), Fields.number(it, 1, MIN_DOMAINS)))
            .orElse(0);
  }

  private boolean needsZonePerPod() {
    return lacksMinDomains() && requires(ZONE);
  }

  private boolean requires(String key) {
    return terms(REQUIRED).stream().anyMatch(it -> isOurTerm(it, key));
  }

  private void requireSeparate(String key, Map<String, String> labels) {
    if (!requires(key)) {
      Json.list(antiAffinity(), REQUIRED).add(term(key, labels));
    }
  }

  private void remove(String list, Predicate<JsonNode> isUnwanted) {
    if (terms(list).stream().anyMatch(isUnwanted)) {
      ArrayNode rest = Json.list(antiAffinity(), list).removeIf(isUnwanted);
      if (rest.isEmpty()) {
        antiAffinity().remove(list);
      }
    }
  }

  private Optional<ObjectNode> constraint() {
    return Fields.objects(pod(), CONSTRAINTS).stream().filter(this::isOurConstraint).findFirst();
  }

  private Optional<ObjectNode> strictConstraint() {
    return constraint().filter(it -> Json.text(it, OTHERWISE).equals(STRICT));
  }

  private boolean isOurConstraint(ObjectNode constraint) {
    return Fields.number(constraint, 0, "maxSkew") == 1
        && Fields.number(constraint, ZONES, MIN_DOMAINS) == ZONES
        && isOurTerm(
            constraint.deepCopy().without(List.of("maxSkew", MIN_DOMAINS, OTHERWISE)), ZONE);
  }

  private boolean isOurPreference(JsonNode preference) {
    return Fields.number(preference, 0, "weight") == 100
        && isOurTerm(preference.path("podAffinityTerm"), NODE);
  }

  private boolean isOurTerm(JsonNode term, String key) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    Map<String, String> labels = Fields.strings(term, SELECTOR, "matchLabels");
    return Json.same(term, term(key, labels))
        && Fields.matches(set.selector(), labels)
        && Fields.matches(labels, set.podLabels());
  }

  private static ObjectNode term(String key, Map<String, String> labels) {
    ObjectNode term = Json.object().put(KEY, key);
    labels.forEach(Json.with(term, SELECTOR, "matchLabels")::put);
    return term;
  }

  private List<ObjectNode> terms(String list) {
    return Fields.objects(pod(), "affinity", "podAntiAffinity", list);
  }

  private ObjectNode antiAffinity() {
    return Json.with(pod(), "affinity", "podAntiAffinity");
  }

  private ObjectNode pod() {
    return statefulSet.at(PodPaths.POD).asObject();
  }

  private int replicas() {
    return new StatefulSetObject(statefulSet).replicas();
  }
}

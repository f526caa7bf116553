package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Spreading;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.SpreadRules;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.TreeDiff;
import io.setkeeper.manifests.text.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/**
 * The rule that spreads the members over nodes and zones. By default this is a preference, so a set
 * of three also starts on a single node. Existing {@link SpreadRules} change only on request.
 */
final class SchedulingRules implements Rule.OfSet {
  private static final KubernetesVersion MIN_DOMAINS = KubernetesVersion.v1(28);

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return nodes(set)
        .or(() -> zones(set))
        .or(() -> options.spread().flatMap(wanted -> conversion(set, wanted, options)))
        .stream();
  }

  private static Optional<Step> conversion(
      DeclaredSet set, Spreading wanted, ModernizeOptions options) {
    JsonNode before = set.item().tree();
    SpreadRules after = new SpreadRules(before.deepCopy());
    switch (wanted) {
      case preferred -> after.prefer(set.ownLabels());
      case required ->
          after.require(
              set.ownLabels(),
              options.kubernetes().map(it -> it.has(MIN_DOMAINS)).orElse(!after.lacksMinDomains()));
    }
    List<Edit> edits = edits(before, after.statefulSet());
    return edits.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Step(
                set.item(),
                edits,
                "makes the spreading over nodes and zones " + wanted,
                "requested with --spread"));
  }

  /** A constraint is edited instead of replaced, so that it keeps its comments. */
  private static List<Edit> edits(JsonNode before, JsonNode after) {
    JsonPointer affinity = PodPaths.POD.appendProperty("affinity");
    JsonPointer list = PodPaths.POD.appendProperty(SpreadRules.CONSTRAINTS);
    List<Edit> edits =
        new ArrayList<>(TreeDiff.between(affinity, before.at(affinity), after.at(affinity)));
    for (int i = 0; i < after.at(list).size(); i++) {
      JsonPointer item = list.appendIndex(i);
      if (i < before.at(list).size()) {
        edits.addAll(TreeDiff.between(item, before.at(item), after.at(item)));
      } else {
        edits.add(new Edit.Append(list, Yaml.item(after.at(item))));
      }
    }
    return edits;
  }

  private static Optional<Step> nodes(DeclaredSet set) {
    if (Json.has(set.pod(), "affinity", "podAntiAffinity")) {
      return Optional.empty();
    }
    String rule =
        """
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
        """
            + Yaml.map(set.ownLabels(), 10)
            + "\n";
    Edit edit =
        set.pod().path("affinity").isObject()
            ? new Edit.Put(PodPaths.POD.appendProperty("affinity"), rule, Optional.empty())
            : new Edit.Put(PodPaths.POD, "affinity:\n" + rule.indent(2), Optional.of("containers"));
    return Optional.of(
        Step.of(
            set.item(),
            edit,
            "podAntiAffinity by node, preferred",
            "the loss of one node must not stop a majority"));
  }

  private static Optional<Step> zones(DeclaredSet set) {
    if (Json.has(set.pod(), "topologySpreadConstraints")) {
      return Optional.empty();
    }
    String constraint =
        """
        topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
        """
            + Yaml.map(set.ownLabels(), 6)
            + "\n";
    return Optional.of(
        Step.of(
            set.item(),
            new Edit.Put(PodPaths.POD, constraint, Optional.of("containers")),
            "topologySpreadConstraints by zone, ScheduleAnyway",
            "the loss of one zone must not stop a majority"));
  }
}

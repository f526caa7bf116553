package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.desired.Grant;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.Edit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that lets the sidecar's Role patch the set's own pods, and no others. Whoever may patch
 * a pod can replace its image.
 */
public final class OwnPodsOnly implements Rule.OfSet {
  private static final JsonPointer RULES = JsonPointer.compile("/rules");
  private static final String PATCH = "patch";
  private static final String NAMES = "resourceNames";

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return step(set, bundle).stream();
  }

  /** The change that the set's Role needs; empty if there is none. */
  public static Optional<Step> step(DeclaredSet set, Bundle bundle) {
    return bundle
        .find("Role", set.addedName(), set.item())
        .map(role ->
            new Step(
                role,
                List.copyOf(edits(role.tree(), set.item().tree())),
                "may patch only the pods of " + set.name(),
                "a sidecar writes only to its own pod"))
        .filter(step -> !step.edits().isEmpty());
  }

  /** A Role after that change. */
  public static ObjectNode applyTo(JsonNode role, JsonNode statefulSet) {
    JsonNode edited = role;
    for (Edit.Within edit : edits(role, statefulSet)) {
      edited = edit.applied(edited);
    }
    return edited.asObject();
  }

  /** The Roles and ClusterRoles in the files with which the set's pods may patch any pod. */
  public static Stream<JsonNode> broadRoles(DeclaredSet set, Bundle bundle) {
    return MissingPermissions.bound(set, bundle)
        .filter(role ->
            Fields.objects(role, "rules").stream()
                .anyMatch(it -> patchesPods(it) && it.path(NAMES).isEmpty()));
  }

  private static boolean patchesPods(ObjectNode rule) {
    return Grant.allow(List.of(rule), "", "pods", PATCH);
  }

  /** A rule with wildcards or with further resources is the user's, and stays. */
  private static List<Edit.Within> edits(JsonNode role, JsonNode statefulSet) {
    List<ObjectNode> rules = Fields.objects(role, "rules");
    List<String> pods = Grant.pods(statefulSet);
    List<String> named =
        rules.stream()
            .filter(OwnPodsOnly::patchesPods)
            .flatMap(it -> Fields.texts(it, NAMES).stream())
            .toList();
    boolean namesAll =
        named.containsAll(
            pods.stream().limit(new StatefulSetObject(statefulSet).replicas()).toList());
    for (int i = 0; i < rules.size(); i++) {
      ObjectNode rule = rules.get(i);
      List<String> verbs = Fields.texts(rule, "verbs");
      if (Fields.texts(rule, "resources").equals(List.of("pods"))
          && verbs.contains(PATCH)
          && (rule.path(NAMES).isEmpty() || !namesAll)) {
        String own = Grant.named("", "pods", pods, PATCH).yaml().strip();
        JsonPointer at = RULES.appendIndex(i);
        return List.of(
            i + 1 < rules.size()
                ? new Edit.Insert(RULES.appendIndex(i + 1), own)
                : new Edit.Append(RULES, own),
            new Edit.Remove(
                verbs.size() == 1
                    ? at
                    : at.appendProperty("verbs").appendIndex(verbs.indexOf(PATCH))));
      }
    }
    return List.of();
  }
}

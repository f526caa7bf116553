package io.setkeeper.manifests.rule;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.Edit;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that lets the sidecars of config servers find the other StatefulSets of their cluster.
 */
public final class CoordinatorRights implements Rule.OfSet {
  static final String RULE =
      """
   apiGroups: [apps]
   resources: [statefulsets]
   verbs: [get, list, watch]
   """;

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    if (!set.is(ClusterRole.CONFIG) || areGranted(set, bundle)) {
      return Stream.empty();
    }
    return bundle
        .find("Role", Names.of("Role", set), set.item())
        .filter(role -> !role.tree().path("rules").isEmpty() && !areIn(List.of(role.tree())))
        .map(
            role ->
                Step.of(
                    role,
                    new Edit.Append(JsonPointer.compile("/rules"), RULE),
                    "may read all StatefulSets of the namespace",
                    "the sidecar of the config servers finds shards and routers by their label"))
        .stream();
  }

  /** Whether the files give the pods' account these rights. */
  public static boolean areGranted(DeclaredSet set, Bundle bundle) {
    return areIn(
        Stream.concat(
                RelatedObjects.of("RoleBinding", set, bundle), bundle.items("ClusterRoleBinding"))
            .map(Item::tree)
            .filter(
                binding ->
                    Fields.objects(binding, "subjects").stream()
                        .anyMatch(
                            it -> Json.text(it, "name").equals(set.account().orElse("default"))))
            .flatMap(
                binding ->
                    bundle
                        .items(Json.text(binding, "roleRef", "kind"))
                        .filter(role -> role.name().equals(Json.text(binding, "roleRef", "name"))))
            .filter(role -> role.is("ClusterRole") || bundle.together(role, set.item()))
            .map(Item::tree)
            .toList());
  }

  private static boolean areIn(List<JsonNode> roles) {
    List<ObjectNode> rules =
        roles.stream()
            .flatMap(role -> Fields.objects(role, "rules").stream())
            .filter(
                rule ->
                    has(rule, "apiGroups", "apps")
                        && has(rule, "resources", "statefulsets")
                        && rule.path("resourceNames").isEmpty())
            .toList();
    return Stream.of("list", "watch")
        .allMatch(verb -> rules.stream().anyMatch(rule -> has(rule, "verbs", verb)));
  }

  private static boolean has(JsonNode rule, String field, String value) {
    return Fields.texts(rule, field).stream().anyMatch(it -> it.equals(value) || it.equals("*"));
  }
}

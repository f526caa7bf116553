package io.setkeeper.manifests.rule;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.desired.Grant;
import io.setkeeper.manifests.desired.Permissions;
import io.setkeeper.manifests.desired.RelatedObjects;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that adds missing permissions to the sidecar's existing Role: those that a newer sidecar
 * needs, and those with which config servers find the other StatefulSets of their cluster.
 */
public final class MissingPermissions implements Rule.OfSet {
  private static final JsonPointer RULES = JsonPointer.compile("/rules");

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return Stream.concat(
        ofCoordinator(set, bundle),
        role(set, bundle).stream().flatMap(it -> ofSidecar(it, set, bundle)));
  }

  private static Optional<Item> role(DeclaredSet set, Bundle bundle) {
    return bundle
        .find("Role", set.addedName(), set.item())
        .filter(role -> !role.tree().path("rules").isEmpty());
  }

  /** A verb that the user has restricted to certain names stays restricted. */
  private static Stream<Step> ofSidecar(Item role, DeclaredSet set, Bundle bundle) {
    List<ObjectNode> granted =
        rules(Stream.concat(Stream.of(role.tree()), bound(set, bundle))).toList();
    List<Step> steps = new ArrayList<>();
    for (ObjectNode rule :
        Fields.objects(new Permissions(set, bundle).sidecarRole().tree(), "rules")) {
      String group = Fields.texts(rule, "apiGroups").getFirst();
      String resource = Fields.texts(rule, "resources").getFirst();
      Json.list(rule, "verbs")
          .removeIf(verb -> Grant.allow(granted, group, resource, verb.asString()));
      String verbs = String.join(", ", Fields.texts(rule, "verbs"));
      if (!verbs.isEmpty()) {
        steps.add(
            Step.of(
                role,
                new Edit.Append(RULES, Yaml.block(rule)),
                "may %s %s".formatted(verbs, resource),
                "this version of the sidecar needs the permission"));
      }
    }
    return steps.stream();
  }

  private static Stream<Step> ofCoordinator(DeclaredSet set, Bundle bundle) {
    if (!set.is(ClusterRole.CONFIG) || mayCoordinate(set, bundle)) {
      return Stream.empty();
    }
    return role(set, bundle)
        .filter(role -> !areIn(Stream.of(role.tree())))
        .map(role ->
            Step.of(
                role,
                new Edit.Append(RULES, Permissions.OF_COORDINATOR.yaml()),
                "may read all StatefulSets of the namespace",
                "the sidecar of the config servers finds shards and routers by their label"))
        .stream();
  }

  /** Whether the files give the pods' ServiceAccount the permissions of config servers. */
  public static boolean mayCoordinate(DeclaredSet set, Bundle bundle) {
    return areIn(bound(set, bundle));
  }

  /** The Roles and ClusterRoles of the pods' ServiceAccount. */
  static Stream<JsonNode> bound(DeclaredSet set, Bundle bundle) {
    return Stream.concat(
            RelatedObjects.of("RoleBinding", set, bundle), bundle.items("ClusterRoleBinding"))
        .map(Item::tree)
        .filter(binding ->
            Fields.objects(binding, "subjects").stream()
                .anyMatch(it -> Json.text(it, "name").equals(set.account().orElse("default"))))
        .flatMap(binding ->
            bundle
                .items(Json.text(binding, "roleRef", "kind"))
                .filter(role -> role.name().equals(Json.text(binding, "roleRef", "name"))))
        .filter(role -> role.is("ClusterRole") || bundle.together(role, set.item()))
        .map(Item::tree);
  }

  private static Stream<ObjectNode> rules(Stream<JsonNode> roles) {
    return roles.flatMap(role -> Fields.objects(role, "rules").stream());
  }

  private static boolean areIn(Stream<JsonNode> roles) {
    List<ObjectNode> rules = rules(roles).filter(it -> it.path("resourceNames").isEmpty()).toList();
    return Stream.of("list", "watch")
        .allMatch(verb -> Grant.allow(rules, "apps", "statefulsets", verb));
  }
}

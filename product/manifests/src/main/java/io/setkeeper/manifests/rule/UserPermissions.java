package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.users.UserObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The rule that gives declared users their connection Secrets, and the sidecar its permissions for
 * them.
 */
final class UserPermissions implements Rule.OfSet {
  private static final String WHY =
      "the StatefulSet declares users or roles; the sidecar may read their Secrets, and no others";

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    UserAnnotations declared =
        UserAnnotations.of(Fields.strings(set.item().tree(), "metadata", "annotations"));
    UserObjects objects = new UserObjects(set.item().namespace(), set.name());
    String name = objects.roleName();
    List<Step> steps = new ArrayList<>();
    Optional<Item> role = bundle.find("Role", name, set.item());
    role.flatMap(it -> update(it, objects, declared)).ifPresent(steps::add);
    if (declared.declarations().isEmpty()) {
      return steps.stream();
    }
    if (role.isEmpty()) {
      steps.add(add(set, objects.role(declared), "Role " + name, WHY));
    }
    if (bundle.find("RoleBinding", name, set.item()).isEmpty()) {
      steps.add(
          add(
              set,
              objects.bindingHead() + Permissions.grant(name, set, options),
              "RoleBinding " + name,
              WHY));
    }
    for (String secret : declared.secrets(Principal.Kind.USER)) {
      String connection = UserAnnotations.connectionOf(secret);
      if (bundle.find("Secret", connection, set.item()).isEmpty()) {
        steps.add(
            add(
                set,
                objects.connectionSecret(secret),
                "Secret " + connection,
                "the sidecar writes the user's connection string into it"));
      }
    }
    return steps.stream();
  }

  private static Step add(DeclaredSet set, String yaml, String what, String why) {
    return Step.adding(set.item(), yaml, what, "", why);
  }

  /** A Role with the label follows the annotations. Any other is a person's. */
  private static Optional<Step> update(Item role, UserObjects objects, UserAnnotations declared) {
    if (!Json.has(role.tree(), "metadata", "labels", Labels.USERS_OF)) {
      if (UserObjects.notAllowed(declared, List.of(role.tree())).isEmpty()) {
        return Optional.empty();
      }
      throw new UnusableManifest(
          "%s in %s has a name that is reserved for the sidecar's permissions on user Secrets"
              .formatted(role, role.file()),
          "Rename it. If modernize may replace its rules, give it the label %s: %s"
              .formatted(Labels.USERS_OF, objects.statefulSet()));
    }
    JsonNode wanted = ParsedFile.of("", objects.role(declared)).trees().getFirst();
    if (wanted.path("rules").equals(role.tree().path("rules"))) {
      return Optional.empty();
    }
    List<Edit> edits = Permissions.replaceRules(role, UserObjects.rules(declared));
    return Optional.of(
        new Step(role, edits, "names the Secrets of the declared users and roles", WHY));
  }
}

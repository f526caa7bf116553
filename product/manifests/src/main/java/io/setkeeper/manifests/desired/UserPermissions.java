package io.setkeeper.manifests.desired;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.users.UserObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The connection Secrets of the declared users, and the sidecar's permissions for them. */
public record UserPermissions(DeclaredSet set, Bundle bundle) {
  private static final String WHY =
      "the StatefulSet declares users or roles; the sidecar may read their Secrets, and no others";
  private static final List<String> READ = List.of("get", "list", "watch");
  private static final List<String> WRITE = List.of("get", "list", "watch", "patch");

  Stream<DesiredObject> desired() {
    UserAnnotations declared =
        UserAnnotations.of(Fields.strings(set.item().tree(), "metadata", "annotations"));
    Permissions permissions = new Permissions(set, bundle);
    String name = set.name() + "-users";
    Optional<JsonNode> existing = bundle.find("Role", name, set.item()).map(Item::tree);
    boolean isCovered =
        existing.isPresent()
            && !Meta.labels(existing.get()).containsKey(Labels.USERS_OF)
            && notAllowed(declared, List.of(existing.get())).isEmpty();
    List<DesiredObject> objects = new ArrayList<>();
    // After the last user has gone, the Role loses its rules.
    if (existing.isPresent() || !declared.declarations().isEmpty()) {
      objects.add(
          permissions
              .role(name, () -> grants(declared), WHY)
              .withIsCovered(isCovered)
              .withReservedFor(Optional.of("the sidecar's permissions on user Secrets"))
              .withOwned(
                  List.of(
                      Permissions.rules(
                          "names the Secrets of the declared users and roles", WHY))));
    }
    if (!declared.declarations().isEmpty()) {
      objects.add(permissions.binding(name, permissions.serviceAccountName(), WHY));
    }
    declared.connections().forEach(it -> objects.add(connectionSecret(it)));
    return objects.stream().map(it -> it.labelled(Labels.USERS_OF, set.name()));
  }

  private static List<Grant> grants(UserAnnotations declared) {
    return List.of(
        Grant.named("", "secrets", declared.declarations(), String.join(", ", READ)),
        Grant.named("", "secrets", declared.connections(), String.join(", ", WRITE)));
  }

  /** It has no data, so no tool writes any back. */
  private DesiredObject connectionSecret(String name) {
    return DesiredObject.of(
        DesiredObject.head("v1", "Secret", name, set),
        () ->
            "# The sidecar writes the data when the user exists.\ntype: %s\n"
                .formatted(UserObjects.CONNECTION_TYPE),
        "the sidecar writes the user's connection string into it");
  }

  /** The Secrets for which some Roles lack a right that the sidecar needs. */
  public static List<String> notAllowed(UserAnnotations declared, List<JsonNode> roles) {
    List<ObjectNode> rules =
        roles.stream().flatMap(role -> Fields.objects(role, "rules").stream()).toList();
    return Stream.concat(
            declared.declarations().stream().filter(it -> !allow(rules, it, READ)),
            declared.connections().stream().filter(it -> !allow(rules, it, WRITE)))
        .toList();
  }

  private static boolean allow(List<ObjectNode> rules, String secret, List<String> verbs) {
    List<ObjectNode> matching =
        rules.stream()
            .filter(rule ->
                rule.path("resourceNames").isEmpty()
                    || Fields.texts(rule, "resourceNames").contains(secret))
            .toList();
    return verbs.stream().allMatch(verb -> Grant.allow(matching, "", "secrets", verb));
  }
}

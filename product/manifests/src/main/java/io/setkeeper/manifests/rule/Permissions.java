package io.setkeeper.manifests.rule;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Scalars;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JsonPointer;

/**
 * The permissions that the sidecar needs at the API server. docs/security/rbac.md has the reasons.
 */
final class Permissions {
  static final String RBAC = "rbac.authorization.k8s.io/v1";

  private Permissions() {}

  static boolean hasAccount(DeclaredSet set, Bundle bundle) {
    return bundle.find("ServiceAccount", Names.account(set), set.item()).isPresent();
  }

  static String account(DeclaredSet set, ModernizeOptions options) {
    return Names.head("v1", "ServiceAccount", set);
  }

  static boolean hasRole(DeclaredSet set, Bundle bundle) {
    return bundle.find("Role", Names.of("Role", set), set.item()).isPresent();
  }

  /**
   * The Role. Its rules name their objects where Kubernetes can restrict access by name. It can't
   * do so for objects that are created, or found by their labels.
   */
  static String role(DeclaredSet set, ModernizeOptions options) {
    return Names.head(RBAC, "Role", set)
        + """
        rules:
        # Reads the desired state of the set.
        - apiGroups: [apps]
          resources: [statefulsets]
          resourceNames: [SET]
          verbs: [get, list, watch]
        # Reads the pods.
        - apiGroups: [""]
          resources: [pods]
          verbs: [get, list, watch]
        # Writes the role label and the newest decision on its own pod. The names cover every size of the set.
        OWN_PODS
        # Finds volumes that may hold a config. Until that is known, no set is initiated.
        - apiGroups: [""]
          resources: [persistentvolumeclaims]
          verbs: [list]
        # Maintains the state ConfigMap.
        - apiGroups: [""]
          resources: [configmaps]
          resourceNames: [SET-setkeeper]
          verbs: [get, list, watch, update]
        - apiGroups: [""]
          resources: [configmaps]
          verbs: [create]
        # Decides which sidecar initiates the set.
        - apiGroups: [coordination.k8s.io]
          resources: [leases]
          resourceNames: [SET-setkeeper]
          verbs: [get, update]
        - apiGroups: [coordination.k8s.io]
          resources: [leases]
          verbs: [create]
        # Events, which kubectl describe shows.
        - apiGroups: [""]
          resources: [events]
          verbs: [get, create, patch]
        """
            .replace("SET", set.name())
            .replace(
                "OWN_PODS\n",
                ResourceNames.item("", "pods", ResourceNames.pods(set.item().tree()), "patch"))
        + (set.is(ClusterRole.CONFIG)
            ? "# Finds the shards and the routers of the cluster.\n- "
                + MissingPermissions.COORDINATOR_RULE.indent(2).stripLeading()
            : "");
  }

  static boolean hasBinding(DeclaredSet set, Bundle bundle) {
    String role = Names.of("Role", set);
    return bundle
        .items("RoleBinding")
        .filter(b -> bundle.together(b, set.item()))
        .anyMatch(b -> Json.text(b.tree(), "roleRef", "name").equals(role));
  }

  static String binding(DeclaredSet set, ModernizeOptions options) {
    return Names.head(RBAC, "RoleBinding", set) + grant(Names.of("Role", set), set, options);
  }

  /** The part of a RoleBinding after its metadata, which gives a Role to the pods' account. */
  static String grant(String role, DeclaredSet set, ModernizeOptions options) {
    return grant(role, Names.account(set), set, options);
  }

  /** The same for another ServiceAccount in the set's namespace. */
  static String grant(String role, String account, DeclaredSet set, ModernizeOptions options) {
    String namespace =
        set.item().namespace().isEmpty() ? options.namespace() : set.item().namespace();
    return """
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: Role
      name: %s
    subjects:
    - kind: ServiceAccount
      name: %s
      namespace: %s
    """
        .formatted(role, Scalars.text(account), Scalars.text(namespace));
  }

  /** The edits that replace the entry {@code rules} of a Role. */
  static List<Edit> replaceRules(Item role, String rules) {
    Edit put = new Edit.Put(JsonPointer.empty(), rules.strip(), Optional.empty());
    return role.tree().has("rules")
        ? List.of(new Edit.Remove(JsonPointer.compile("/rules")), put)
        : List.of(put);
  }
}

package io.setkeeper.manifests.desired;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Scalars;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.node.ObjectNode;

/**
 * The permissions of the pods' ServiceAccount at the API server. docs/security/rbac.md has the
 * reasons.
 */
public record Permissions(DeclaredSet set, Bundle bundle) {
  /** What config servers need beside the sidecar's other permissions. */
  public static final Grant OF_COORDINATOR =
      Grant.all("apps", "statefulsets", "get, list, watch")
          .because("Finds the shards and the routers of the cluster.");

  private static final String RBAC = "rbac.authorization.k8s.io/v1";
  private static final String SNAPSHOTS = "snapshot.storage.k8s.io";
  private static final String LEASES = "coordination.k8s.io";

  /** The name of the pods' ServiceAccount. */
  String serviceAccountName() {
    return set.account().orElseGet(set::addedName);
  }

  Stream<DesiredObject> ofSidecar() {
    boolean isBound =
        RelatedObjects.of("RoleBinding", set, bundle)
            .anyMatch(it -> Json.text(it.tree(), "roleRef", "name").equals(set.addedName()));
    return Stream.of(
        serviceAccount(serviceAccountName(), "the identity of the pods"),
        sidecarRole(),
        binding(
                set.addedName(),
                serviceAccountName(),
                "it grants the Role to the pods' ServiceAccount")
            .withIsCovered(isBound));
  }

  public DesiredObject sidecarRole() {
    return role(
        set.addedName(),
        this::sidecarGrants,
        "the permissions that the sidecar needs, and no others");
  }

  /**
   * The rules name their objects where Kubernetes can restrict access by name. It can't do so for
   * objects that are created, or found by their labels.
   */
  public List<Grant> sidecarGrants() {
    List<String> state = List.of(set.addedName());
    List<Grant> grants = new ArrayList<>();
    Collections.addAll(
        grants,
        Grant.named("apps", "statefulsets", List.of(set.name()), "get, list, watch")
            .because("Reads the desired state of the set."),
        Grant.all("", "pods", "get, list, watch").because("Reads the pods."),
        Grant.named("", "pods", Grant.pods(set.item().tree()), "patch")
            .because(
                "Writes the role label and the newest decision on its own pod. The names cover"
                    + " every size of the set."),
        Grant.all("", "persistentvolumeclaims", "list")
            .because(
                "Finds volumes that may hold a config. Until that is known, no set is initiated."),
        Grant.named("", "configmaps", state, "get, list, watch, update")
            .because("Maintains the state ConfigMap."),
        Grant.all("", "configmaps", "create"),
        Grant.named(LEASES, "leases", state, "get, update")
            .because("Decides which sidecar initiates the set."),
        Grant.all(LEASES, "leases", "create"),
        Grant.all("", "events", "get, create, patch")
            .because("Events, which kubectl describe shows."));
    if (set.is(ClusterRole.CONFIG)) {
      grants.add(OF_COORDINATOR);
    }
    return grants;
  }

  /** The {@link ActiveTlsSecret}, with its permissions. Config servers maintain a cluster's. */
  Stream<DesiredObject> ofActiveTls() {
    Optional<ActiveTlsSecret> active = ActiveTlsSecret.of(PodTemplate.ofSpec(set.pod()));
    if (active.isEmpty() || set.is(ClusterRole.SHARD)) {
      return Stream.empty();
    }
    String name = set.name() + "-tls-active";
    String why =
        "the sidecars copy the issued certificate to the active TLS Secret; a new CA is trusted before it is used";
    List<Grant> grants =
        List.of(
            Grant.named("", "secrets", List.of(active.get().issued()), "get, list, watch"),
            Grant.named("", "secrets", List.of(active.get().name()), "get, list, watch, patch"));
    ObjectNode secret = DesiredObject.head("v1", "Secret", active.get().name(), set);
    Json.with(secret, "metadata", "labels").put(Labels.ACTIVE_TLS_FOR, set.name());
    Json.with(secret, "metadata", "annotations").put(WellKnownKeys.RELOADER_IGNORE, "true");
    return Stream.of(
            role(name, () -> grants, why),
            binding(name, serviceAccountName(), why),
            DesiredObject.of(secret, () -> "type: Opaque\n", why))
        .map(it -> it.labelled(Labels.ACTIVE_TLS_FOR, set.name()));
  }

  /** What the sidecar needs to take the backups from VolumeSnapshots. */
  Stream<DesiredObject> ofSnapshots() {
    if (set.template().backup().flatMap(it -> it.variable(SnapshotObjects.CLASS)).isEmpty()) {
      return Stream.empty();
    }
    String name = SnapshotObjects.nameFor(set.name());
    String why =
        "requested with --backup-snapshots: a member is locked only until its volume has a snapshot";
    List<Grant> grants =
        List.of(
            Grant.all(SNAPSHOTS, "volumesnapshots", "create")
                .because(
                    """
                    Whoever may create pods can read every Secret of the namespace.
                    Kubernetes can't restrict `create` by name.
                    """),
            Grant.all("", "persistentvolumeclaims, pods", "create"),
            Grant.named(SNAPSHOTS, "volumesnapshots", List.of(name), "get, delete"),
            Grant.named("", "persistentvolumeclaims, pods", List.of(name), "get, delete"),
            Grant.named("", "pods/log", List.of(name), "get"));
    return Stream.of(role(name, () -> grants, why), binding(name, serviceAccountName(), why))
        .map(it -> it.withDetail("so that the pods' ServiceAccount may create pods"))
        .map(it -> it.labelled(Labels.SNAPSHOT_OF, set.name()));
  }

  DesiredObject serviceAccount(String name, String why) {
    return DesiredObject.of(DesiredObject.head("v1", "ServiceAccount", name, set), () -> "", why);
  }

  DesiredObject role(String name, Supplier<List<Grant>> grants, String why) {
    return DesiredObject.of(
        DesiredObject.head(RBAC, "Role", name, set), () -> Grant.rules(grants.get()), why);
  }

  /** The RoleBinding that gives the Role of its name to a ServiceAccount. */
  DesiredObject binding(String name, String account, String why) {
    return DesiredObject.of(
        DesiredObject.head(RBAC, "RoleBinding", name, set),
        () ->
            """
            roleRef:
              apiGroup: rbac.authorization.k8s.io
              kind: Role
              name: %s
            subjects:
            - kind: ServiceAccount
              name: %s
              namespace: %s
            """
                .formatted(
                    Scalars.text(name),
                    Scalars.text(account),
                    Scalars.text(bundle.namespace(set.item()))),
        why);
  }

  /** The rules of a Role. They stay as they are written if they allow the same. */
  static OwnedFields rules(String what, String why) {
    return new OwnedFields(
        what,
        why,
        (patch, desired) -> {
          if (!Grant.allowedBy(patch.original()).equals(Grant.allowedBy(desired))) {
            patch.copy(JsonPointer.compile("/rules"), desired);
          }
        });
  }
}

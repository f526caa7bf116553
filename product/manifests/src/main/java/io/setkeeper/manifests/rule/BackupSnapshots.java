package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that has the backups taken from VolumeSnapshots, if the user asks for it. It names the
 * class in the backup container, and gives the pods' account the permissions.
 */
final class BackupSnapshots implements Rule.OfSet {
  private static final String WHY =
      "requested with --backup-snapshots: a member is locked only until its volume has a snapshot";

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return options.snapshotClass().stream()
        .flatMap(name -> Stream.concat(variable(set, name), permissions(set, bundle, options)));
  }

  private static Stream<Step> variable(DeclaredSet set, String snapshotClass) {
    Container backup =
        set.template().containers().stream()
            .filter(Container::isBackup)
            .findFirst()
            .orElseThrow(() ->
                new UnusableManifest(
                    "%s in %s has no backups, so --backup-snapshots has nothing to change"
                        .formatted(set.item(), set.item().file()),
                    "Add them: --backup REPOSITORY"));
    if (backup.variable(SnapshotObjects.CLASS).equals(Optional.of(snapshotClass))) {
      return Stream.empty();
    }
    JsonPointer variables = backup.at().appendProperty("env");
    List<Edit> edits = new ArrayList<>();
    ObjectNode variable =
        Json.object().put("name", SnapshotObjects.CLASS).put("value", snapshotClass);
    edits.add(new Edit.Append(variables, Yaml.block(variable)));
    JsonNode before = backup.tree().path("env");
    for (int i = before.size() - 1; i >= 0; i--) {
      if (Json.text(before.path(i), "name").equals(SnapshotObjects.CLASS)) {
        edits.add(new Edit.Remove(variables.appendIndex(i)));
      }
    }
    return Stream.of(
        new Step(set.item(), edits, "backups from snapshots of class " + snapshotClass, WHY));
  }

  private static Stream<Step> permissions(
      DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    String name = SnapshotObjects.nameFor(set.name());
    return Stream.of("Role", "RoleBinding")
        .filter(kind -> bundle.find(kind, name, set.item()).isEmpty())
        .map(kind ->
            Step.adding(
                set.item(),
                head(kind, name, set)
                    + (kind.equals("Role") ? rules(name) : Permissions.grant(name, set, options)),
                kind + " " + name,
                "so that the pods' ServiceAccount may create pods",
                WHY));
  }

  private static String head(String kind, String name, DeclaredSet set) {
    return Names.head(Permissions.RBAC, kind, name, set)
        + "  labels:\n    %s: %s\n".formatted(Labels.SNAPSHOT_OF, Scalars.text(set.name()));
  }

  private static String rules(String name) {
    return
"""
rules:
# Whoever may create pods can read every Secret of the namespace.
# Kubernetes can't restrict `create` by name.
- apiGroups: [snapshot.storage.k8s.io]
  resources: [volumesnapshots]
  verbs: [create]
- apiGroups: [""]
  resources: [persistentvolumeclaims, pods]
  verbs: [create]
- apiGroups: [snapshot.storage.k8s.io]
  resources: [volumesnapshots]
  resourceNames: [NAME]
  verbs: [get, delete]
- apiGroups: [""]
  resources: [persistentvolumeclaims, pods]
  resourceNames: [NAME]
  verbs: [get, delete]
- apiGroups: [""]
  resources: [pods/log]
  resourceNames: [NAME]
  verbs: [get]
"""
        .replace("NAME", name);
  }
}

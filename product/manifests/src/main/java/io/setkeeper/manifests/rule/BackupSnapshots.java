package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.Container;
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
 * The rule that has the backups taken from VolumeSnapshots, if the user asks for it. It names the
 * class in the backup container.
 */
final class BackupSnapshots implements Rule.OfSet {
  private static final String WHY =
      "requested with --backup-snapshots: a member is locked only until its volume has a snapshot";

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return options.snapshotClass().stream().flatMap(name -> variable(set, name));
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
}

package io.setkeeper.manifests.rule;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.model.BackupOptions;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.Container;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule for the options of new backups if a set has backups already. It changes the retention,
 * and refuses what only an operation can change. {@link BackupProcess} adds new backups.
 *
 * @param kept the Secrets that are kept apart from the manifests
 */
public record RequestedBackups(Bundle kept) implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    if (options.backup().isEmpty()) {
      if (options.backupImage().isPresent()
          && bundle.sets().allMatch(it -> it.template().backup().isEmpty())) {
        throw new UnusableManifest(
            "%s has no backups, so --backup-image has nothing to change".formatted(set.item()),
            "Add them: --backup REPOSITORY");
      }
      return Stream.empty();
    }
    Optional<Container> container = set.template().backup();
    if (container.isEmpty()) {
      return Stream.empty();
    }
    BackupOptions wanted = options.backup().get();
    Optional<String> repository = repository(set, container.get(), bundle);
    // These two options need --backup to name the present repository.
    if (repository.isEmpty() && wanted.keep().isEmpty() && options.backupIdentity().isEmpty()) {
      throw new UnusableManifest(
          "%s has backups already, whose Secret is not among the files, so --backup can't take effect"
              .formatted(set.item()),
          "Omit --backup. To move them: setkeeper backup move (docs/backup/repositories.md)");
    }
    if (repository.filter(it -> !it.equals(wanted.repository())).isPresent()) {
      throw new UnusableManifest(
          "%s has backups in another repository than that of --backup".formatted(set.item()),
          "To move them: setkeeper backup move (docs/backup/repositories.md)");
    }
    if (wanted
        .ca()
        .filter(it -> !new PodReferences(set.pod()).contains("Secret", it))
        .isPresent()) {
      throw new UnusableManifest(
          "%s has backups already, so --backup-ca can't take effect".formatted(set.item()),
          "Mount the CA in the container backup, and name it in RESTIC_CACERT");
    }
    return wanted.keep().stream()
        .filter(it -> !container.get().variable(Retention.VARIABLE).equals(Optional.of(it)))
        .map(it -> retention(set, it));
  }

  private Optional<String> repository(DeclaredSet set, Container backup, Bundle bundle) {
    ContainerVariables.Sources sources =
        (kind, name) ->
            bundle
                .find(kind.kind(), name, set.item())
                .or(() -> kept.find(kind.kind(), name, set.item()))
                .map(Item::tree);
    Map<String, String> variables =
        ContainerVariables.of(backup.tree(), sources).values(Map.of(), _ -> Optional.empty());
    return Optional.ofNullable(variables.get("RESTIC_REPOSITORY"));
  }

  private static Step retention(DeclaredSet set, String keep) {
    return PodEditor.step(
        set,
        editor ->
            PodEditor.env(editor.pod().backup().orElseThrow().tree().asObject())
                .put(PodEditor.variable(Retention.VARIABLE, keep)),
        "the retention %s for the backups, which stay in their repository".formatted(keep),
        "requested with --backup-keep");
  }
}

package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.BackupOptions;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.SeedContainer;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.BackupImageName;
import io.setkeeper.manifests.template.BackupSupport;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rule that adds the {@link BackupContainer} and its Secrets, if the user asks for backups. */
final class BackupProcess implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return set.template().containers().stream().anyMatch(Container::isBackup)
        ? Stream.empty()
        : options.backup().stream().map(backup -> step(set, bundle, backup, options));
  }

  /** Adds the {@link SeedContainer}, or lets it follow the changes of the backup container. */
  static Stream<Step> seed(DeclaredSet set) {
    Step step =
        PodEditor.step(
            set,
            editor -> SeedContainer.addTo(editor, new StatefulSetObject(set.item().tree())),
            "init container seed, with the settings of the backup container",
            "a new member starts from the backup, which is faster than an initial sync");
    return step.edits().isEmpty() ? Stream.empty() : Stream.of(step);
  }

  private static Step step(
      DeclaredSet set, Bundle bundle, BackupOptions backup, ModernizeOptions options) {
    BackupSupport.obstacle(set.pod(), set.member())
        .ifPresent(why -> {
          throw new UnusableManifest(
              "%s in %s can't be backed up: %s".formatted(set.item(), set.item().file(), why),
              "Omit --backup");
        });

    List<String> present = presentSecrets(set, bundle);
    List<String> secrets = present.isEmpty() ? List.of(set.backupSecret(), password(set)) : present;
    PodEditor editor = PodEditor.ofCopy(set.template());
    BackupContainer.addTo(editor, set, backup, image(set, backup, options), secrets);
    boolean hasJob = options.choosesRestoreTestJob(set.mongod().image());
    if (hasJob) {
      BackupContainer.moveRestoreTest(editor);
    }
    boolean isTestedInPod = !hasJob && !options.disablesRestoreTest();
    Optional<Quantity> work =
        BackupDisk.volumeFor(set.pvcs())
            .filter(_ -> options.choosesWorkVolume() && !set.hasStaticStorage())
            .filter(_ -> BackupDisk.needsCopy(isTestedInPod, set.mongod().image()));
    work.ifPresent(size -> BackupWorkVolume.change(set, editor, size, options));
    List<Edit> edits = new ArrayList<>(editor.edits());
    if (present.isEmpty()) {
      edits.add(new Edit.AddObjects(List.of(storage(set, backup, options), password(set, backup))));
    }
    return new Step(
        set.item(),
        edits,
        "container backup, and Secret %s with the repository".formatted(set.backupSecret())
            + work.map(
                    "; a work volume of %s for each pod, unless you pass --backup-work-volume none"
                        ::formatted)
                .orElse(""),
        "requested with --backup: it takes backups, and verifies that they can be restored");
  }

  /** The Secrets that another set of the same cluster uses, or else those that the files have. */
  private static List<String> presentSecrets(DeclaredSet set, Bundle bundle) {
    List<String> shared =
        bundle
            .clusterOf(set)
            .flatMap(other -> BackupContainer.in(other.item().tree()).stream())
            .limit(1)
            .flatMap(it -> Fields.objects(it, "envFrom").stream())
            .filter(source -> !source.has("prefix"))
            .flatMap(source -> Fields.optional(source, "secretRef", "name").stream())
            .toList();
    return shared.isEmpty()
        ? Stream.of(set.backupSecret(), password(set))
            .takeWhile(name -> bundle.find("Secret", name, set.item()).isPresent())
            .toList()
        : shared;
  }

  private static String image(DeclaredSet set, BackupOptions backup, ModernizeOptions options) {
    String sidecar = set.keeper().map(Container::image).orElse(options.image());
    return options
        .backupImage()
        .or(() -> BackupImageName.beside(sidecar, backup.version()))
        .orElseThrow(() ->
            new UnusableManifest(
                ("The sidecar of %s in %s has the image %s, and the backup image can't be"
                        + " derived from that name")
                    .formatted(set.item(), set.item().file(), sidecar),
                "Specify the image that you pushed: --backup-image IMAGE"
                    + " (docs/deploy/images.md#push-the-images)"));
  }

  private static String storage(DeclaredSet set, BackupOptions backup, ModernizeOptions options) {
    if (options.backupIdentity().isPresent()) {
      return secret(set.backupSecret(), set)
          + "stringData:\n  RESTIC_REPOSITORY: %s\n".formatted(Scalars.text(backup.repository()))
          + options.backupIdentity().get().storageVariables(backup.repository()).entrySet().stream()
              .map(it -> "  %s: %s\n".formatted(it.getKey(), Scalars.text(it.getValue())))
              .collect(Collectors.joining());
    }
    return secret(set.backupSecret(), set)
        + """
        # Add the credentials of the storage, such as AWS_ACCESS_KEY_ID. Don't commit them.
        stringData:
          RESTIC_REPOSITORY: %s
        """
            .formatted(Scalars.text(backup.repository()));
  }

  private static String secret(String name, DeclaredSet set) {
    return Yaml.block(Meta.create("v1", "Secret", set.item().namespace(), name)) + "\n";
  }

  private static String password(DeclaredSet set) {
    return set.backupSecret() + "-password";
  }

  /**
   * The Secret with the password. It can't be changed, because another run of {@code modernize}
   * makes another password, and nobody could read the backups with that.
   */
  private static String password(DeclaredSet set, BackupOptions backup) {
    return secret(password(set), set)
        + """
        # Nobody can read the backups without this password: keep a copy of it outside the cluster. Don't commit it. Kubernetes
        # refuses to change it.
        immutable: true
        stringData:
          RESTIC_PASSWORD: %s
        """
            .formatted(Scalars.text(backup.password()));
  }
}

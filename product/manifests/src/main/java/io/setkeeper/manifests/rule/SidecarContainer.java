package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.BackupImageName;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Scalars;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/**
 * The rule that puts Setkeeper's sidecar in the place of the old one, with its environment. If
 * there is none, the sidecar is added beside mongod.
 */
final class SidecarContainer implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return set.keeper()
        .map(sidecar ->
            Stream.of(
                    backupImage(set, sidecar, options),
                    image(set, sidecar, options),
                    command(set, sidecar))
                .flatMap(steps -> steps))
        .orElseGet(() -> Stream.of(added(set, options)));
  }

  /**
   * Replaces the image of an existing backup process. If the user names none, an image beside the
   * sidecar's follows that. So this step comes first, while the sidecar has its former image.
   */
  private static Stream<Step> backupImage(
      DeclaredSet set, Container sidecar, ModernizeOptions options) {
    return set.template().initContainers().stream()
        .filter(Container::installsBackup)
        .flatMap(program ->
            options.backupImage().or(() -> following(program, sidecar, options)).stream()
                .filter(image -> !image.equals(program.image()))
                .map(image ->
                    replacement(
                        set,
                        program,
                        image,
                        options.backupImage().isPresent()
                            ? "requested with --backup-image"
                            : "it is derived from the sidecar's image, as before")));
  }

  private static Optional<String> following(
      Container program, Container sidecar, ModernizeOptions options) {
    return BackupImageName.beside(sidecar.image())
        .filter(beside -> options.imageGiven() && beside.equals(program.image()))
        .flatMap(_ -> BackupImageName.beside(options.image()));
  }

  private static Step replacement(DeclaredSet set, Container container, String image, String why) {
    return Step.of(
        set.item(),
        new Edit.Replace(container.at().appendProperty("image"), StringNode.valueOf(image)),
        "container %s: image %s in place of %s"
            .formatted(container.name(), image, container.image()),
        why);
  }

  private static Stream<Step> image(DeclaredSet set, Container sidecar, ModernizeOptions options) {
    if (sidecar.image().equals(options.image())
        || (sidecar.isSetkeeper() && !options.imageGiven())) {
      return Stream.empty();
    }
    return Stream.of(
        replacement(
            set,
            sidecar,
            options.image(),
            sidecar.isSetkeeper()
                ? "requested with --sidecar-image"
                : "the old sidecar can cause two primaries, and MongoDB 5.1 and later refuse its"
                    + " driver; its variables are kept, and Setkeeper reads them"));
  }

  /** Removes the command. It belongs to the old image, and does not exist in the new one. */
  private static Stream<Step> command(DeclaredSet set, Container sidecar) {
    List<Edit> edits =
        Stream.of("command", "args", "workingDir")
            .filter(field -> sidecar.tree().has(field))
            .<Edit>map(field -> new Edit.Remove(sidecar.at().appendProperty(field)))
            .toList();
    return edits.isEmpty()
        ? Stream.empty()
        : Stream.of(
            new Step(
                set.item(),
                edits,
                "container %s without a command".formatted(sidecar.name()),
                "the sidecar's image has its own command, and no shell"));
  }

  private static Step added(DeclaredSet set, ModernizeOptions options) {
    List<String> lines = new ArrayList<>();
    lines.add("name: setkeeper");
    lines.add("image: " + Scalars.text(options.image()));
    lines.add("env:");
    lines.add("- name: MONGO_SIDECAR_POD_LABELS");
    lines.add("  value: " + Scalars.text(SidecarContract.text(set.selector())));
    return Step.of(
        set.item(),
        new Edit.Append(PodPaths.POD.appendProperty("containers"), String.join("\n", lines)),
        "container setkeeper, image " + options.image(),
        "nothing maintained the replica set: its members did not follow the pods");
  }
}

package io.setkeeper.operations.writeback;

import io.setkeeper.authoring.files.Kustomization;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ManifestSync;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.drift.Drift;
import io.setkeeper.manifests.drift.ObsoleteObjects;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.operations.migrate.MigrateReason;
import io.setkeeper.operations.security.rotate.RotationReason;
import io.setkeeper.operations.security.user.UserPasswordReason;
import io.setkeeper.operations.sharding.ConversionReason;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ShellWord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The files of {@code -f}, which follow an operation. They are read again for each edit, because
 * the user may change them while it runs.
 */
public final class EditedFiles implements ManifestSync {
  private final List<String> paths;
  private final LiveSets live;
  private final Set<String> written = new LinkedHashSet<>();
  private final Set<String> editedSecrets = new HashSet<>();
  private final KustomizedResult kustomized;
  private boolean hasMovedSecrets;
  private boolean hasAskedForEdit;

  /**
   * Validates the files, and writes nothing.
   *
   * @throws CommandException if they do not declare the sets, or can't be edited
   */
  public EditedFiles(List<String> paths, LiveSets live, Environment environment) {
    this.kustomized = new KustomizedResult(paths, live, environment);
    this.paths = paths;
    this.live = live;
    ManifestFiles files = read();
    for (ObjectNode set : live.reader().get()) {
      values(files, set)
          .ifPresent(it -> files.requireEditable(it, live.values(it.tree(), List.of(set))));
      for (Aspect aspect : live.aspects()) {
        for (Drift drift : Drift.of(aspect, files.objects(), set, live)) {
          files.requireEditable(drift.item(), drift.patch());
          if (drift.item().is("Secret") && drift.isWritable()) {
            editedSecrets.add(drift.item().name());
          }
        }
      }
    }
  }

  /**
   * A sandbox has credentials of its own, which must not replace those in the private directory.
   */
  private ManifestFiles read() {
    return ManifestFiles.read(
        paths,
        live.namespace(),
        !live.runtime().isLocal() && live.aspects().stream().anyMatch(Aspect::isSecret));
  }

  /** For a rotation, the files need only have the Secrets. */
  private Optional<Item> values(ManifestFiles files, JsonNode set) {
    boolean isRotation = live.aspects().stream().allMatch(Aspect::isSecret);
    return isRotation && hasSecrets(files) ? Optional.empty() : files.valuesOf(set, paths);
  }

  private boolean hasSecrets(ManifestFiles files) {
    return live.reader().get().stream()
        .anyMatch(set ->
            live.aspects().stream()
                .anyMatch(it -> !Drift.secrets(it, files.objects(), set, live).isEmpty()));
  }

  @Override
  public List<String> paths() {
    return paths;
  }

  @Override
  public void changed() {
    try {
      var _ = update();
    } catch (CommandException | UnusableManifest | ApiException e) {
      // A file must not stop an operation halfway. finish() tries again, and reports the error.
    }
  }

  /** Returns why a file was left as it is. */
  private List<String> update() {
    ManifestFiles files = read();
    List<String> obstacles = new ArrayList<>();
    for (ObjectNode set : live.reader().get()) {
      values(files, set)
          .ifPresent(it ->
              live.valuesObstacle(set)
                  .ifPresentOrElse(
                      obstacles::add, () -> files.apply(it, live.values(it.tree(), List.of(set)))));
      live.aspects().forEach(it -> files.copy(it, set, live));
      if (live.aspects().contains(Aspect.SHARDING)) {
        List<Item> moved = ObsoleteObjects.ofConverted(files.objects(), set);
        moved.forEach(files::remove);
        hasMovedSecrets |= !moved.isEmpty();
      }
    }
    written.addAll(files.write());
    return obstacles;
  }

  @Override
  public List<String> finish() {
    List<String> lines = new ArrayList<>();
    try {
      lines.addAll(update());
    } catch (CommandException e) {
      throw notUpdated(e.what());
    } catch (UnusableManifest e) {
      throw notUpdated(e.what());
    }
    lines.addAll(written);
    lines.addAll(kustomized.differences());
    if (Kustomization.around(paths).isEmpty() && hasOnlyPatches()) {
      lines.add(
          "The files have only a patch of the StatefulSet, so its base may undo this operation. Check the result: "
              + Kustomization.checkCommand("DIRECTORY")
              + options());
    }
    if (lines.isEmpty()) {
      lines.add(
          (hasAskedForEdit ? "No file was edited in " : "Nothing to change in ")
              + String.join(", ", paths));
    }
    return lines;
  }

  private boolean hasOnlyPatches() {
    Bundle objects = read().objects();
    return live.reader().get().stream()
        .map(it -> Drift.manifests(objects, it))
        .anyMatch(it -> !it.isEmpty() && it.stream().allMatch(ManifestFiles::isPatch));
  }

  private CommandException notUpdated(String why) {
    return new CommandException(
        "The operation has finished, but the files are not up to date: " + why,
        live.reader().get().stream().anyMatch(ChartValues::isOfChart)
            ? "Correct that. helm upgrade names the values that are out of date"
            : "Correct that, then run: " + fixCommand(paths, options()));
  }

  private String options() {
    return live.runtime().options(live.namespace());
  }

  /** The command that copies the live values into files. */
  public static String fixCommand(List<String> paths, String options) {
    return paths.stream()
        .map(it -> it.equals("-") ? "DIRECTORY" : ShellWord.of(it))
        .collect(Collectors.joining(" ", "setkeeper check ", " --fix" + options));
  }

  @Override
  public Optional<StepReason> remaining(StepReason line) {
    if (line.code() == ConversionReason.KEEP_MANIFESTS) {
      return Optional.of(new StepReason(ConversionReason.KEEP_PARTS, line.facts()));
    }
    boolean isDone =
        switch (line.code()) {
          case RotationReason.UPDATE_SECRET, UserPasswordReason.UPDATE_MANIFEST ->
              editedSecrets.contains(String.valueOf(line.facts().get("secret")));
          case ConversionReason.REMOVE_USER_OBJECTS -> hasMovedSecrets;
          case MigrateReason.UPDATE_MANIFESTS -> true;
          default -> false;
        };
    hasAskedForEdit |=
        !isDone
            && (line.code() == RotationReason.UPDATE_SECRET
                || line.code() == UserPasswordReason.UPDATE_MANIFEST);
    return Optional.of(line).filter(_ -> !isDone);
  }
}

package io.setkeeper.operations.writeback;

import io.setkeeper.authoring.files.Kustomization;
import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.drift.Drift;
import io.setkeeper.manifests.drift.PatchText;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The check of what the kustomizations around edited files render. A base, a patch or a transformer
 * can hold a field that the files lack. Those are not edited, because other overlays may share
 * them.
 */
record KustomizedResult(List<String> paths, LiveSets live, Environment environment) {

  /** What the user must still change, so that an apply keeps the sets as they are. */
  List<String> differences() {
    if (Kustomization.around(paths).isEmpty()) {
      return List.of();
    }
    List<ObjectNode> sets = live.reader().get();
    return compare(
        rendered -> sets.stream().flatMap(it -> differences(rendered, it)),
        sets.stream()
            .flatMap(set ->
                live.aspects().stream().flatMap(it -> PatchText.manifest(it, set, set).stream()))
            .toList());
  }

  /** The same for drained shards, which an apply must not create again. */
  List<String> remainsOf(List<ObjectNode> shards) {
    return compare(
        rendered ->
            shards.stream()
                .filter(it -> !Drift.manifests(rendered, it).isEmpty())
                .map(it -> "Remove StatefulSet %s and its objects".formatted(Json.name(it))),
        List.of());
  }

  private Stream<String> differences(Bundle rendered, ObjectNode set) {
    return live.aspects().stream()
        .flatMap(it -> Drift.of(it, rendered, set, live).stream())
        .filter(it -> it.patch().changes())
        .map(it -> text(it, set));
  }

  /** The values of a Secret are never printed. */
  private static String text(Drift drift, ObjectNode set) {
    String names = drift.item() + ": " + String.join(", ", PatchText.changedFields(drift.patch()));
    return drift.item().is("Secret")
        ? names
        : PatchText.manifest(drift.aspect(), drift.item().tree(), set)
            .map(it -> "---\n" + it)
            .orElse(names);
  }

  private List<String> compare(Function<Bundle, Stream<String>> differences, List<String> fields) {
    List<String> lines = new ArrayList<>();
    for (String directory : Kustomization.around(paths)) {
      try {
        Bundle rendered =
            SourceReader.objects(
                List.of(Kustomization.render(directory, environment)), live.namespace());
        List<String> found = differences.apply(rendered).toList();
        if (!found.isEmpty()) {
          lines.add(
              "Applying the kustomization in %s would undo this operation, or fail. First make this change in it, or in its base:"
                  .formatted(directory));
          lines.addAll(found);
        }
      } catch (CommandException | UnusableManifest e) {
        lines.add(
            "The kustomization in %s could not be rendered, and may undo this operation. Check it before the next apply: %s%s"
                .formatted(
                    directory,
                    Kustomization.checkCommand(directory),
                    live.runtime().options(live.namespace())));
        fields.forEach(it -> lines.add("It must render these fields:\n" + it));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return List.of("The kustomization in %s was not checked".formatted(directory));
      }
    }
    return List.copyOf(lines);
  }
}

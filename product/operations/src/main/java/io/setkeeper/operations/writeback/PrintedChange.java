package io.setkeeper.operations.writeback;

import io.setkeeper.engine.ManifestSync;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.drift.PatchText;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.text.Patch;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.remote.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The change that a command without {@code -f} asks the user to make in manifests or Helm values.
 */
public final class PrintedChange implements ManifestSync {
  private final LiveSets live;
  private final List<ObjectNode> before;

  /** Reads the sets, before they are changed. */
  public PrintedChange(LiveSets live) {
    this.live = live;
    this.before = live.reader().get();
  }

  @Override
  public List<String> finish() {
    try {
      return lines();
    } catch (ApiException e) {
      // The change has been made, and may need fewer permissions than its description.
      return List.of(
          "Update your manifests or Helm values. The change can't be shown: " + e.getMessage());
    }
  }

  private List<String> lines() {
    Map<Boolean, List<ObjectNode>> ofChart =
        live.reader().get().stream().collect(Collectors.partitioningBy(ChartValues::isOfChart));
    return Stream.concat(
            values(ofChart.getOrDefault(true, List.of())).stream(),
            manifests(ofChart.getOrDefault(false, List.of())).stream())
        .toList();
  }

  private List<String> values(List<ObjectNode> sets) {
    Patch patch = live.values(Json.object(), sets);
    List<String> obstacles = sets.stream().flatMap(it -> live.valuesObstacle(it).stream()).toList();
    if (!patch.changes() || !obstacles.isEmpty()) {
      return List.copyOf(obstacles);
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "Set these values of the Helm release %s before its next upgrade:"
            .formatted(ChartValues.release(sets.getFirst()).orElse("")));
    lines.add(Yaml.block(patch.result()));
    lines.add(
        "Or add to helm upgrade:"
            + PatchText.assignments(patch).stream()
                .map(it -> " --set " + ShellWord.of(it))
                .collect(Collectors.joining()));
    sets.stream()
        .flatMap(set -> flags(former(set)).filter(it -> flags(set).noneMatch(it::equals)))
        .reduce((all, one) -> all + ", " + one)
        .ifPresent(it -> lines.add("If mongod.args has any of these options, remove them: " + it));
    return List.copyOf(lines);
  }

  private Stream<String> flags(JsonNode set) {
    return live.template(set).server().stream()
        .flatMap(it -> it.options().stream())
        .map(MongodOption::flag);
  }

  private List<String> manifests(List<ObjectNode> sets) {
    String documents =
        sets.stream()
            .flatMap(set ->
                live.aspects().stream()
                    // A conversion writes the shard's complete manifest, and migrate prints a
                    // command.
                    .filter(it -> it != Aspect.SHARDING && it != Aspect.JOIN)
                    .flatMap(it -> PatchText.manifest(it, former(set), set).stream()))
            .collect(Collectors.joining("\n---\n"));
    if (documents.isEmpty()) {
      return List.of();
    }
    Optional<String> release = ChartValues.release(sets.getFirst());
    if (release.isPresent()) {
      return List.of(
          "Change the values of the Helm release %s so that its chart renders these fields:"
              .formatted(release.get()),
          documents);
    }
    List<String> lines =
        new ArrayList<>(
            List.of("Set these fields in your manifests before the next apply:", documents));
    if (!live.runtime().isLocal()) {
      lines.add(
          "Or let Setkeeper edit the files: "
              + EditedFiles.fixCommand(
                  List.of("DIRECTORY"), live.runtime().options(live.namespace())));
    }
    return List.copyOf(lines);
  }

  private JsonNode former(ObjectNode set) {
    return before.stream()
        .filter(it -> Json.name(it).equals(Json.name(set)))
        .findFirst()
        .orElse(set);
  }
}

package io.setkeeper.operations.writeback;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ManifestSync;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.drift.ObsoleteObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.text.Patch;
import io.setkeeper.operations.sharding.drain.DrainReason;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The removal of a drained shard from the files of {@code -f}. It waits for the end of the drain,
 * because a tool that prunes would delete the shard.
 */
public final class RemovedShard implements ManifestSync {
  private final List<String> paths;
  private final LiveSets live;
  private final Environment environment;
  private final List<ObjectNode> shards;

  /**
   * Validates the files, and writes nothing.
   *
   * @throws CommandException if they do not declare the shard, or can't be edited
   */
  public RemovedShard(List<String> paths, LiveSets live, Environment environment) {
    this.environment = environment;
    this.paths = paths;
    this.live = live;
    this.shards = live.reader().get();
    var _ = edited();
  }

  private ManifestFiles edited() {
    ManifestFiles files = ManifestFiles.read(paths, live.namespace(), false);
    for (ObjectNode shard : shards) {
      files.valuesOf(shard, paths).ifPresent(it -> omit(files, it, shard));
      for (Item item : ObsoleteObjects.ofDrained(files.objects(), shard)) {
        files.requireEditable(item, new Patch(item.tree()));
        files.remove(item);
      }
    }
    return files;
  }

  private void omit(ManifestFiles files, Item values, JsonNode shard) {
    Patch patch = new Patch(values.tree());
    if (!new ChartValues(patch, shard, live).omit()) {
      throw new CommandException(
          "The chart has no value that removes the converted shard " + Json.name(shard), "Omit -f");
    }
    files.requireEditable(values, patch);
    files.apply(values, patch);
  }

  @Override
  public List<String> finish() {
    List<String> lines = new ArrayList<>(edited().write());
    lines.addAll(new KustomizedResult(paths, live, environment).remainsOf(shards));
    return lines;
  }

  @Override
  public Optional<StepReason> remaining(StepReason line) {
    return Optional.of(
        switch (line.code()) {
          case DrainReason.DELETE -> DrainReason.DELETE_STATEFUL_SET.with();
          case DrainReason.DELETE_BY_HELM ->
              DrainReason.UPGRADE_RELEASE.with(String.valueOf(line.facts().get("release")));
          default -> line;
        });
  }
}

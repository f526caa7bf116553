package io.setkeeper.operations.inventory;

import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * An unfinished operation of a replica set or a sharded cluster, as {@code status} shows it.
 *
 * @param sets the replica sets that it changes
 */
public record UnfinishedOperation(List<MongoSet> sets, OperationProgress progress, Wording words) {

  /** The text for a terminal. */
  public List<String> lines() {
    List<String> lines =
        new ArrayList<>(List.of("Unfinished operation: " + words.of(progress.what())));
    command().ifPresent(it -> lines.add("  If no command is running, continue with: " + it));
    progress.note().ifPresent(it -> lines.add("  " + words.of(it)));
    return lines;
  }

  /** The command that continues it; empty if none is needed, or if it is not known. */
  private Optional<String> command() {
    return progress.command().map(words::of);
  }

  public ObjectNode json() {
    ObjectNode json = Json.object().put("title", words.of(progress.what()));
    sets.stream().map(MongoSet::name).forEach(json.putArray("statefulSets")::add);
    return json.put("resume", command().orElse(null))
        .put("note", progress.note().map(words::of).orElse(null));
  }
}

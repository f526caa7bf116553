package io.setkeeper.status.backup;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.system.Columns;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The backups of a sharded cluster, for people and for programs. Pure. */
public record StoredCluster(String namespace, ClusterBackups backups) {
  public String name() {
    return backups.topology().cluster();
  }

  /** Whether a StatefulSet has its config servers, or has been one of its shards. */
  public boolean has(StoredSet set) {
    return set.namespace().equals(namespace)
        && (set.name().equals(backups.config())
            || backups.topology().shards().stream()
                .anyMatch(it -> it.statefulSet().equals(set.name())));
  }

  /** The lines for people. */
  public List<String> lines(ReportText text) {
    List<List<String>> rows = new ArrayList<>();
    List<Window> windows = backups.windows();
    for (Window window : windows.reversed()) {
      rows.add(
          List.of(
              rows.isEmpty() ? "Restorable" : "",
              text.words(window) + ", with " + String.join(", ", shards(window))));
      if (!window.equals(windows.getFirst())) {
        backups
            .obstacle(window.from() - 1)
            .ifPresent(
                why -> rows.add(List.of("", "the time just before can't be restored: " + why)));
      }
    }
    List<String> lines =
        new ArrayList<>(List.of("cluster/%s of the namespace %s".formatted(name(), namespace)));
    if (!rows.isEmpty()) {
      Columns.aligned(rows).forEach(line -> lines.add("  " + line));
    }
    lines.add("  " + backups.sentence(text));
    return lines;
  }

  private List<String> shards(Window window) {
    return backups.topology().shardsAt(window.to()).stream()
        .map(Topology.Shard::statefulSet)
        .toList();
  }

  /** The same as JSON. Times are seconds since 1970. */
  public ObjectNode json() {
    ObjectNode json =
        Json.object()
            .put("namespace", namespace)
            .put("name", name())
            .put("configServers", backups.config());
    List<Window> windows = backups.windows();
    StoredSets.put(json, windows, backups.restoreTest());
    for (int i = 0; i < windows.size(); i++) {
      shards(windows.get(i))
          .forEach(((ObjectNode) json.path("windows").path(i)).putArray("shards")::add);
    }
    return json;
  }
}

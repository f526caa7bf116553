package io.setkeeper.status.diagnosis;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.status.problem.RemedyCommands;
import tools.jackson.databind.JsonNode;

/**
 * The replica set or sharded cluster that a remedy names.
 *
 * @param kind {@code statefulset} or {@code cluster}
 */
record Subject(String kind, String name, RemedyCommands commands) {
  /**
   * The parts of a sharded cluster share their Secrets, so these are rotated for the whole cluster.
   */
  static Subject of(JsonNode statefulSet, RemedyCommands commands) {
    return new StatefulSetObject(statefulSet)
        .cluster()
        .map(it -> new Subject("cluster", it, commands))
        .orElseGet(() -> new Subject("statefulset", Json.name(statefulSet), commands));
  }

  String command(String words) {
    return commands.setkeeper(words, kind + "/" + name);
  }
}

package io.setkeeper.restore.inplace;

import io.setkeeper.manifests.model.Kind;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One request to the API server. */
sealed interface Write {
  record Create(Kind kind, ObjectNode object) implements Write {}

  /** A strategic merge patch. Those of a switch have the {@code resourceVersion} that was read. */
  record Patch(Kind kind, String name, ObjectNode patch) implements Write {}

  /** A deletion with the UID that was read. */
  record Delete(Kind kind, JsonNode seen) implements Write {}

  record Scale(String statefulSet, int replicas) implements Write {}

  /** Stores the restore's state by compare-and-set. */
  record Save(InPlaceState state) implements Write {}

  /** Deletes the restore's state. */
  record Forget() implements Write {}
}

package io.setkeeper.sandbox.controller;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * A change that a controller wants to make. Changes are applied in order; the first one that fails
 * ends the batch.
 */
public sealed interface Change {
  /** Creates the object, and then writes the Events. */
  record Create(ObjectNode object, List<Note> notes) implements Change {}

  /** Replaces the object if its resourceVersion has not changed. */
  record Update(ObjectNode object) implements Change {}

  /** Replaces the object's status if its resourceVersion has not changed. */
  record UpdateStatus(ObjectNode object) implements Change {}

  /** Deletes the object if it still has the same uid, and then writes the Events. */
  record Delete(ObjectNode object, List<Note> notes) implements Change {}

  /** Creates the directory of a volume if it is missing, in the storage of its provisioner. */
  record MakeDirectory(Path directory, String provisioner) implements Change {}

  /** Deletes the directory of a volume with all its contents. */
  record DeleteDirectory(Path directory, String provisioner) implements Change {}

  /** Changes nothing, and requests another pass at this time. */
  record Requeue(Instant at) implements Change {}

  /** Writes an Event. */
  record Say(Note note) implements Change {}
}

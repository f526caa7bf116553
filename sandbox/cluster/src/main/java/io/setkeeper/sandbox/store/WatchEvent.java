package io.setkeeper.sandbox.store;

import tools.jackson.databind.node.ObjectNode;

/**
 * An event of a watch.
 *
 * @param type the type of the event
 * @param object the object after the change; for DELETED its last known state; for BOOKMARK only
 *     its {@code metadata.resourceVersion}. It is shared and must not be changed.
 */
public record WatchEvent(Type type, ObjectNode object) {
  /** The type of an event. */
  public enum Type {
    ADDED,
    MODIFIED,
    DELETED,
    BOOKMARK
  }
}

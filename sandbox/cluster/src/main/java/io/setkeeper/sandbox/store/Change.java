package io.setkeeper.sandbox.store;

import io.setkeeper.manifests.json.Json;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A completed write.
 *
 * @param version the version of the write
 * @param before the object before the write; empty if it was created
 * @param after the object after the write; for a removal, its last state with the removal's version
 * @param removed whether the object was removed
 */
record Change(long version, Optional<ObjectNode> before, ObjectNode after, boolean removed) {
  /**
   * The event for a watch on a namespace and selector; empty if the watch does not see this write.
   */
  Optional<WatchEvent> seenBy(String namespace, Selector selector) {
    if (!namespace.isEmpty() && !namespace.equals(Json.namespace(after))) {
      return Optional.empty();
    }
    boolean was = before.filter(selector).isPresent();
    boolean is = !removed && selector.test(after);
    if (is) {
      return Optional.of(
          new WatchEvent(was ? WatchEvent.Type.MODIFIED : WatchEvent.Type.ADDED, after));
    }
    return was ? Optional.of(new WatchEvent(WatchEvent.Type.DELETED, after)) : Optional.empty();
  }
}

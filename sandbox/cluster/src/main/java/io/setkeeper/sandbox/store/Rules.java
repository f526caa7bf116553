package io.setkeeper.sandbox.store;

import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rules for the objects of a kind: defaults, validation and deletion. The methods read or
 * change the given object, and keep no reference to it.
 */
public interface Rules {
  /** The rules of a kind without special behaviour. */
  Rules NONE = new Rules() {};

  /** Sets missing fields to their defaults. Repeated calls have no further effect. */
  default void defaults(ObjectNode object) {}

  /** Sets the fields that only a new object needs, such as a Pod's {@code status.phase}. */
  default void onCreate(ObjectNode object) {}

  /** Copies fields that a client may omit in an update from the previous object. */
  default void onUpdate(ObjectNode now, ObjectNode before) {}

  /** Adds the errors in the object. */
  default void validate(ObjectNode object, Causes causes) {}

  /** Adds an error for each change that is not allowed. */
  default void validateUpdate(ObjectNode now, ObjectNode before, Causes causes) {}

  /**
   * The grace period in seconds. During this time a deleted object stays and is marked as
   * terminating, until the component that runs it deletes it with a grace period of 0. With 0, the
   * object is removed at once.
   */
  default long graceSeconds(ObjectNode object) {
    return 0;
  }

  /** Whether the kind itself, apart from finalizers, keeps a deleted object. */
  default boolean isHeld(ObjectNode object) {
    return false;
  }

  /** The reason why the object must not be deleted, if there is one. */
  default Optional<String> undeletable(ObjectNode object) {
    return Optional.empty();
  }
}

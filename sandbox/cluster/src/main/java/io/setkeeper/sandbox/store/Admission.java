package io.setkeeper.sandbox.store;

import tools.jackson.databind.node.ObjectNode;

/** The admission check of a write, which may depend on other objects. */
@FunctionalInterface
public interface Admission {
  /** Admits every object unchanged. */
  Admission OPEN = (store, type, object) -> {};

  /**
   * Checks an object before it is created. The check may change or refuse it.
   *
   * @param store the store with the other objects; no other write happens during the check
   * @throws StatusException the object is refused
   */
  void admit(ObjectStore store, ResourceType type, ObjectNode object);

  /**
   * Checks an object before it is replaced.
   *
   * @param before the object as it is stored
   * @throws StatusException the change is refused
   */
  default void admitUpdate(
      ObjectStore store, ResourceType type, ObjectNode now, ObjectNode before) {}
}

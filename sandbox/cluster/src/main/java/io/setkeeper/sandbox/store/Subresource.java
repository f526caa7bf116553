package io.setkeeper.sandbox.store;

/** The subresources of an object. */
public enum Subresource {
  STATUS,
  SCALE,
  LOG,
  PORTFORWARD,
  EVICTION
}

package io.setkeeper.sandbox.store;

/**
 * The part of an object that a write changes. Kinds without a status subresource make no
 * difference.
 */
public enum Part {
  /** The whole object except its status. */
  MAIN,
  /** Only the status. */
  STATUS
}

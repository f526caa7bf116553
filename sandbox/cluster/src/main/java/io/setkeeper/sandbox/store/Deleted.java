package io.setkeeper.sandbox.store;

import tools.jackson.databind.node.ObjectNode;

/**
 * The result of a delete.
 *
 * @param object the object after the delete
 * @param gone whether the object is removed; if not, it is marked, and is removed when its grace
 *     period is over and its finalizers are done
 */
public record Deleted(ObjectNode object, boolean gone) {}

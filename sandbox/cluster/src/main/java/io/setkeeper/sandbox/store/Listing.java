package io.setkeeper.sandbox.store;

import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects of a list request, all from the same moment.
 *
 * @param version the resourceVersion of that moment, from which a watch can continue
 * @param items the objects, sorted by namespace and name; they are shared and must not be changed
 */
public record Listing(long version, List<ObjectNode> items) {}

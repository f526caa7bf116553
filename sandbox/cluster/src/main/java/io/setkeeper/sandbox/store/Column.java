package io.setkeeper.sandbox.store;

import java.time.Instant;
import java.util.function.BiFunction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A column of {@code kubectl get}.
 *
 * @param name the heading, such as {@code Ready}
 * @param type {@code string}, {@code integer} or {@code date}
 * @param wide whether the column appears only with {@code -o wide}
 * @param value computes an object's cell at a given time
 */
public record Column(
    String name, String type, boolean wide, BiFunction<ObjectNode, Instant, JsonNode> value) {}

package io.setkeeper.sandbox.api;

import io.setkeeper.sandbox.api.schema.FieldCheck;
import io.setkeeper.sandbox.store.Served;
import io.setkeeper.sandbox.store.StatusException;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The handling of unknown fields, as the query's {@code fieldValidation} asks for it. */
final class Strictness {
  private Strictness() {}

  /**
   * Checks an object that a client wants to write. A value of the wrong type is always refused.
   * Unknown fields are refused (Strict), dropped with a warning (Warn, the default) or dropped
   * silently (Ignore).
   */
  static void check(Exchange exchange, Target target, ObjectNode object) {
    check(exchange, target.type().kind(), target.served(), object);
  }

  /** Does the same check for an object of a given kind and version. */
  static void check(Exchange exchange, String kind, Served served, ObjectNode object) {
    List<String> unknown = FieldCheck.unknownFields(kind, served, object);
    switch (exchange.query("fieldValidation")) {
      case "Ignore" -> {}
      case "Strict" -> {
        if (!unknown.isEmpty()) {
          throw StatusException.badRequest(
              "%1$s in version \"%2$s\" cannot be handled as a %1$s: strict decoding error: %3$s"
                  .formatted(kind, served.version(), String.join(", ", unknown)));
        }
      }
      default -> unknown.forEach(exchange::warn);
    }
  }
}

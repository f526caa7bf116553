package io.setkeeper.sandbox.api;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.store.DeleteOptions;
import io.setkeeper.sandbox.store.DeleteOptions.Propagation;
import io.setkeeper.sandbox.store.Mode;
import io.setkeeper.sandbox.store.StatusException;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/** The options of write requests, from the query and the body. */
final class Queries {
  private Queries() {}

  static Mode mode(Exchange exchange) {
    return mode(exchange.query("dryRun"));
  }

  /** The mode of a delete request. kubectl sends {@code dryRun} with the options in the body. */
  static Mode mode(Exchange exchange, JsonNode body) {
    String query = exchange.query("dryRun");
    JsonNode sent = body.path("dryRun");
    return mode(query.isEmpty() ? (sent.isArray() ? sent.path(0) : sent).asString("") : query);
  }

  private static Mode mode(String dryRun) {
    return switch (dryRun) {
      case "" -> Mode.STORE;
      case "All" -> Mode.DRY_RUN;
      default ->
          throw StatusException.badRequest(
              "dryRun: Unsupported value: \"%s\": supported values: \"All\"".formatted(dryRun));
    };
  }

  /** The options of a delete request. The query takes precedence over the body. */
  static DeleteOptions delete(Exchange exchange, JsonNode body) {
    String grace = either(exchange.query("gracePeriodSeconds"), body, "gracePeriodSeconds");
    String propagation = either(exchange.query("propagationPolicy"), body, "propagationPolicy");
    String orphan = either(exchange.query("orphanDependents"), body, "orphanDependents");
    return new DeleteOptions(
        grace.isEmpty()
            ? OptionalLong.empty()
            : OptionalLong.of(number(grace, "gracePeriodSeconds")),
        switch (propagation) {
          case "" -> orphan.equals("true") ? Propagation.ORPHAN : Propagation.BACKGROUND;
          case "Background" -> Propagation.BACKGROUND;
          case "Foreground" -> Propagation.FOREGROUND;
          case "Orphan" -> Propagation.ORPHAN;
          default -> throw StatusException.badRequest("unknown propagationPolicy: " + propagation);
        },
        Fields.optional(body, "preconditions", "uid"),
        Fields.optional(body, "preconditions", "resourceVersion"));
  }

  private static String either(String query, JsonNode body, String property) {
    return query.isEmpty() ? Json.text(body, property) : query;
  }

  static long number(String text, String what) {
    try {
      long number = Long.parseLong(text);
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Refused below.
    }
    throw StatusException.badRequest(
        "%s: Invalid value: \"%s\": must be a whole number, 0 or more".formatted(what, text));
  }
}

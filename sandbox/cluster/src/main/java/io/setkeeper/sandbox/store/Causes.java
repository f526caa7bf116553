package io.setkeeper.sandbox.store;

import io.setkeeper.manifests.json.Json;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The errors found in an object. They are collected, so that the user sees all of them at once. */
public final class Causes {
  private final List<Cause> causes = new ArrayList<>();

  /** Adds an error for a required field that is missing. */
  public void required(String field, String why) {
    add("FieldValueRequired", field, why.isEmpty() ? "Required value" : "Required value: " + why);
  }

  /** Adds an error for an invalid value. */
  public void invalid(String field, JsonNode value, String why) {
    add("FieldValueInvalid", field, "Invalid value: %s: %s".formatted(value.toString(), why));
  }

  /** Adds an error for an invalid value. */
  public void invalid(String field, String value, String why) {
    add("FieldValueInvalid", field, "Invalid value: \"%s\": %s".formatted(value, why));
  }

  /** Adds an error for a value that is not in the list of supported ones. */
  public void notSupported(String field, String value, List<String> supported) {
    String values = String.join("\", \"", supported);
    add(
        "FieldValueNotSupported",
        field,
        "Unsupported value: \"%s\": supported values: \"%s\"".formatted(value, values));
  }

  /** Adds an error for a duplicate value. */
  public void duplicate(String field, String value) {
    add("FieldValueDuplicate", field, "Duplicate value: \"%s\"".formatted(value));
  }

  /** Adds an error for a reference to something that does not exist. */
  public void missing(String field, String value) {
    add("FieldValueNotFound", field, "Not found: \"%s\"".formatted(value));
  }

  /** Adds an error for a field that must not be set or changed. */
  public void forbidden(String field, String why) {
    add("FieldValueForbidden", field, "Forbidden: " + why);
  }

  /** Adds an error if an immutable field has changed. */
  public void immutable(String field, JsonNode now, JsonNode before) {
    if (!Json.same(now, before)) {
      invalid(field, now, "field is immutable");
    }
  }

  private void add(String reason, String field, String message) {
    causes.add(new Cause(reason, field, message));
  }

  /** The errors in the order in which they were added. */
  public List<Cause> all() {
    return List.copyOf(causes);
  }
}

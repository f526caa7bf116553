package io.setkeeper.sandbox.store;

/**
 * An error in an object.
 *
 * @param reason Kubernetes' name for the error, such as {@code FieldValueRequired}
 * @param field the field, such as {@code spec.template.spec.containers[0].name}
 * @param message the message for the user, without the field
 */
public record Cause(String reason, String field, String message) {
  /** The error as it appears in the message of a Status. */
  public String line() {
    return field + ": " + message;
  }
}

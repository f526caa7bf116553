package io.setkeeper.manifests.model;

import io.setkeeper.core.decision.Outcome;
import java.net.HttpURLConnection;

/** An error that the API server returned, or the failure to reach it (code 0). */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int TOO_MANY_REQUESTS = 429;
  private final int code;

  /**
   * Creates the exception.
   *
   * @param code the HTTP status; 0 if there was no answer
   * @param message the server's own message, or the sidecar's explanation of it
   */
  public ApiException(int code, String message) {
    super(message);
    this.code = code;
  }

  /** The HTTP status; 0 if there was no answer. */
  public int code() {
    return code;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }

  /** Whether there was no answer. A write may have been carried out. */
  public boolean isUnanswered() {
    return code == 0;
  }

  /** Whether RBAC or an admission controller forbids the request. */
  public boolean isForbidden() {
    return code == HttpURLConnection.HTTP_FORBIDDEN;
  }

  public boolean isNotFound() {
    return code == HttpURLConnection.HTTP_NOT_FOUND;
  }

  /** Whether the object exists already, or has another version. */
  public boolean isConflict() {
    return code == HttpURLConnection.HTTP_CONFLICT;
  }

  /** Whether another attempt may succeed without anybody's intervention. */
  public boolean isTransient() {
    return isUnanswered()
        || isConflict()
        || code == TOO_MANY_REQUESTS
        || code >= HttpURLConnection.HTTP_INTERNAL_ERROR;
  }

  /** What the failure of a write means to the control loop. */
  public Outcome outcome() {
    if (isUnanswered()) {
      return new Outcome.Unknown(getMessage());
    }
    return isConflict() || isNotFound()
        ? new Outcome.Stale(getMessage())
        : new Outcome.Refused(getMessage());
  }
}

package io.setkeeper.remote.cluster;

import io.fabric8.kubernetes.client.KubernetesClientException;

/** An error that the API server returned, or the failure to reach it (code 0). */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final int code;

  /**
   * Creates the exception.
   *
   * @param code the HTTP status; 0 if there was no answer
   * @param message the server's own message
   */
  public ApiException(int code, String message) {
    super(message);
    this.code = code;
  }

  /** The HTTP status; 0 if there was no answer. */
  public int code() {
    return code;
  }

  /** Converts an exception of fabric8. */
  public static ApiException of(KubernetesClientException e) {
    if (e.getStatus() != null && e.getStatus().getMessage() != null) {
      return new ApiException(e.getCode(), e.getStatus().getMessage());
    }
    // fabric8's own code is -1 if there was no answer
    return e.getCode() > 0
        ? new ApiException(e.getCode(), String.valueOf(e.getMessage()))
        : new ApiException(0, rootCause(e));
  }

  private static String rootCause(Throwable thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    String message = cause.getMessage();
    return message == null ? cause.getClass().getSimpleName() : message;
  }
}

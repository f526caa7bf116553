package io.setkeeper.glusterfs.service;

import java.net.HttpURLConnection;
import java.util.Map;

/**
 * An answer over HTTP.
 *
 * @param headers besides those for the body
 * @param body JSON if the status is 200, or else text
 */
record Reply(int status, Map<String, String> headers, String body) {
  /** heketi's header for an operation that has not ended. */
  private static final String PENDING = "X-Pending";

  static Reply json(String body) {
    return new Reply(HttpURLConnection.HTTP_OK, Map.of(), body);
  }

  static Reply text(int status, String text) {
    return new Reply(status, Map.of(), text + "\n");
  }

  /** The answer to a request that takes a while: the client asks again at this place. */
  static Reply accepted(QueuedOperation operation) {
    return new Reply(
        HttpURLConnection.HTTP_ACCEPTED, Map.of("Location", "/queue/" + operation), "");
  }

  static Reply pending() {
    return new Reply(HttpURLConnection.HTTP_OK, Map.of(PENDING, "true"), "{}");
  }

  /** The end of a creation or expansion: the client follows to the volume. */
  static Reply seeVolume(String id) {
    return new Reply(HttpURLConnection.HTTP_SEE_OTHER, Map.of("Location", "/volumes/" + id), "");
  }

  static Reply noContent() {
    return new Reply(HttpURLConnection.HTTP_NO_CONTENT, Map.of(), "");
  }

  boolean isError() {
    return status >= HttpURLConnection.HTTP_BAD_REQUEST;
  }
}

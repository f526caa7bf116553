package io.setkeeper.keeper.http;

/**
 * An HTTP response.
 *
 * @param status the HTTP status code
 * @param contentType the type of the body
 */
public record EndpointResponse(int status, String contentType, String body) {
  /** Any status with a line of text. */
  public static EndpointResponse text(int status, String line) {
    return new EndpointResponse(status, "text/plain; charset=utf-8", line + "\n");
  }

  /** 200 with a line of text. */
  public static EndpointResponse ok(String line) {
    return text(200, line);
  }

  /** 400 with a line that says what is wrong with the request. */
  public static EndpointResponse refused(String line) {
    return text(400, line);
  }

  /** 503 with a line that says what is missing. */
  public static EndpointResponse unavailable(String line) {
    return text(503, line);
  }
}

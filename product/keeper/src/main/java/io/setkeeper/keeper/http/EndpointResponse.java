package io.setkeeper.keeper.http;

/**
 * An HTTP response.
 *
 * @param status the HTTP status code
 * @param contentType the type of the body
 */
public record EndpointResponse(int status, String contentType, String body) {
  private static final String TEXT = "text/plain; charset=utf-8";

  /** 200 with a line of text. */
  public static EndpointResponse ok(String line) {
    return new EndpointResponse(200, TEXT, line + "\n");
  }

  /** 400 with a line that says what is wrong with the request. */
  public static EndpointResponse refused(String line) {
    return new EndpointResponse(400, TEXT, line + "\n");
  }

  /** 503 with a line that says what is missing. */
  public static EndpointResponse unavailable(String line) {
    return new EndpointResponse(503, TEXT, line + "\n");
  }
}

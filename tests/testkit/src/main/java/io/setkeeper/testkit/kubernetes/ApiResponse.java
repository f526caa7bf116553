package io.setkeeper.testkit.kubernetes;

/** A response of the API server, with a body in JSON. */
public record ApiResponse(int code, String body) {
  public static final ApiResponse NOT_FOUND = failure(404, "NotFound", "not found");

  /** A response with a {@code Status} object. */
  public static ApiResponse failure(int code, String reason, String message) {
    return new ApiResponse(
        code,
        """
        {"kind":"Status","apiVersion":"v1","status":"Failure","code":%d,"reason":"%s","message":"%s"}
        """
            .formatted(code, reason, message.replace("\"", "\\\"")));
  }
}

package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The conversion of fabric8's exceptions to {@link ApiException}. */
public final class ApiErrors {

  private static final Pattern USER =
      Pattern.compile("\"system:serviceaccount:([^:\"]+):([^\"]+)\"");

  private ApiErrors() {}

  /** The error with the server's own message. */
  public static ApiException of(KubernetesClientException e) {
    if (code(e) > 0 || statusMessage(e).isPresent()) {
      return new ApiException(code(e), reason(e));
    }
    Throwable cause = rootCause(e);
    return new ApiException(
        0, Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName()));
  }

  /** The same, but only the code stands in for a missing message. */
  public static ApiException brief(KubernetesClientException e) {
    return new ApiException(code(e), statusMessage(e).orElse("status " + e.getCode()));
  }

  /** The error with a message that names the verb, the object and the remedy. */
  static ApiException explained(
      String verb, Kind kind, String namespace, String name, KubernetesClientException e) {
    ApiException error = new ApiException(code(e), message(verb, kind, namespace, name, e));
    error.initCause(e);
    return error;
  }

  /** The message for a failed watch or request. */
  static String message(
      String verb, Kind kind, String namespace, String name, KubernetesClientException e) {
    String object = name.isEmpty() ? kind.resource() : kind.resource() + " " + name;
    if (code(e) == 0) {
      Throwable cause = rootCause(e);
      String detail = cause.getMessage() == null ? "" : ": " + cause.getMessage();
      return "the API server can't be reached to %s %s: %s"
          .formatted(verb, object, cause.getClass().getSimpleName() + detail);
    }
    return switch (e.getCode()) {
      case HttpURLConnection.HTTP_FORBIDDEN -> forbidden(verb, kind, namespace, object, e);
      case HttpURLConnection.HTTP_UNAUTHORIZED -> "the API server rejected the credentials (401)";
      default ->
          "the API server refused to %s %s%s: %d %s"
              .formatted(verb, object, place(kind, namespace), e.getCode(), reason(e));
    };
  }

  /** fabric8 reports a missing answer as -1, or as 0 if it does not know the code. */
  private static int code(KubernetesClientException e) {
    return Math.max(0, e.getCode());
  }

  private static String forbidden(
      String verb, Kind kind, String namespace, String object, KubernetesClientException e) {
    return "%s may not %s %s%s: give it a %s with the rule %s"
        .formatted(
            who(e),
            verb,
            object,
            place(kind, namespace),
            kind.namespaced() ? "Role" : "ClusterRole",
            kind.rule(verb.replace(" and ", ", ")));
  }

  private static String place(Kind kind, String namespace) {
    return kind.namespaced() ? " in namespace " + namespace : "";
  }

  /** The service account, as the API server names it in its message. */
  private static String who(KubernetesClientException e) {
    Matcher user = USER.matcher(reason(e));
    return user.find()
        ? "ServiceAccount %s of namespace %s".formatted(user.group(2), user.group(1))
        : "the ServiceAccount";
  }

  private static String reason(KubernetesClientException e) {
    return statusMessage(e).orElse(String.valueOf(e.getMessage()));
  }

  private static Optional<String> statusMessage(KubernetesClientException e) {
    return Optional.ofNullable(e.getStatus()).map(it -> it.getMessage());
  }

  private static Throwable rootCause(Throwable e) {
    Throwable cause = e;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }
}

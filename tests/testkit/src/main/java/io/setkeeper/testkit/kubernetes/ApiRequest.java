package io.setkeeper.testkit.kubernetes;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A request to the API server. */
public record ApiRequest(String method, URI uri, String body) {
  private static final Pattern PATH =
      Pattern.compile("/(?:api|apis/[^/]+)/[^/]+(?:/namespaces/[^/]+)?/([^/]+)(/.+)?");

  /** The verb, as RBAC names it. */
  public String verb() {
    return switch (method) {
      case "GET" -> parameter("watch").isPresent() ? "watch" : isForCollection() ? "list" : "get";
      case "POST" -> "create";
      case "PUT" -> "update";
      case "PATCH" -> "patch";
      default -> "delete";
    };
  }

  /** The verb and the resource, such as {@code list pods}. */
  public String permission() {
    Matcher path = PATH.matcher(uri.getPath());
    return verb() + " " + (path.matches() ? path.group(1) : uri.getPath());
  }

  /** The two names by which a test refers to the request: method and path, or its permission. */
  public List<String> names() {
    return List.of(method + " " + uri.getPath(), permission());
  }

  /** A parameter of the query. */
  public Optional<String> parameter(String name) {
    return Stream.of(String.valueOf(uri.getRawQuery()).split("&", -1))
        .filter(it -> it.startsWith(name + "="))
        .map(it -> URLDecoder.decode(it.substring(name.length() + 1), StandardCharsets.UTF_8))
        .findFirst();
  }

  private boolean isForCollection() {
    Matcher path = PATH.matcher(uri.getPath());
    return path.matches() && path.group(2) == null;
  }
}

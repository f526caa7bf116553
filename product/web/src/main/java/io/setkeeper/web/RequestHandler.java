package io.setkeeper.web;

import io.setkeeper.remote.CommandException;
import io.setkeeper.status.Redaction;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The answers to the web UI's requests. All data leaves through here, without its credentials. */
final class RequestHandler extends Handler.Abstract {
  private record Answer(int status, String type, String body) {}

  private final Guard guard;
  private final Map<String, Function<Query, JsonNode>> routes;
  private final Consumer<Request> onToken;

  /**
   * @param onToken is told of each request that has the token
   */
  RequestHandler(
      Guard guard, Map<String, Function<Query, JsonNode>> routes, Consumer<Request> onToken) {
    this.onToken = onToken;
    this.guard = guard;
    this.routes = routes;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    Answer answer = answer(request, response);
    response.setStatus(answer.status());
    Guard.HEADERS.forEach(response.getHeaders()::put);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, answer.type() + "; charset=utf-8");
    response.write(true, StandardCharsets.UTF_8.encode(answer.body()), callback);
    return true;
  }

  private Answer answer(Request request, Response response) {
    if (!Guard.isOwn(
        header(request, HttpHeader.HOST).orElse(""), header(request, HttpHeader.ORIGIN))) {
      return text(
          HttpStatus.FORBIDDEN_403,
          "The web UI answers only its own requests to 127.0.0.1 or localhost.");
    }
    String path = request.getHttpURI().getPath().replaceFirst("^/", "");
    String[] parts = path.split("/", 2);
    if (!guard.accepts(parts[0])) {
      // The refusal needs the style sheets, too.
      return parts[0].equals("styles")
          ? file(HttpStatus.OK_200, path)
          : file(HttpStatus.FORBIDDEN_403, "refused.html");
    }
    onToken.accept(request);
    if (parts.length == 1) {
      response.getHeaders().put(HttpHeader.LOCATION, "/" + guard.token() + "/");
      return text(HttpStatus.FOUND_302, "");
    }
    Function<Query, JsonNode> route = routes.get(request.getMethod() + " " + parts[1]);
    return route == null
        ? file(HttpStatus.OK_200, parts[1].isEmpty() ? "index.html" : parts[1])
        : call(route, request);
  }

  private static Optional<String> header(Request request, HttpHeader name) {
    return Optional.ofNullable(request.getHeaders().get(name));
  }

  private static Answer call(Function<Query, JsonNode> route, Request request) {
    Map<String, String> parameters = new HashMap<>();
    Request.extractQueryParameters(request)
        .forEach(it -> parameters.put(it.getName(), it.getValue()));
    try {
      return json(HttpStatus.OK_200, route.apply(new Query(parameters)));
    } catch (RuntimeException e) {
      return json(
          e instanceof CommandException
              ? HttpStatus.BAD_REQUEST_400
              : HttpStatus.INTERNAL_SERVER_ERROR_500,
          FailureJson.json(FailureJson.explained(e)));
    }
  }

  private static Answer file(int status, String name) {
    return Assets.read(name)
        .map(body -> new Answer(status, Assets.type(name), body))
        .orElseGet(() -> text(HttpStatus.NOT_FOUND_404, "The web UI has no such path."));
  }

  private static Answer json(int status, JsonNode body) {
    JsonNode shown = Redaction.of(body, Optional.empty());
    for (Analyses.Kind kind : Analyses.Kind.values()) {
      if (shown instanceof ObjectNode fields && body.has(kind.field())) {
        fields.set(kind.field(), body.get(kind.field()));
      }
    }
    return new Answer(status, "application/json", shown.toString());
  }

  private static Answer text(int status, String body) {
    return new Answer(status, "text/plain", body);
  }

  /** The scripts and styles, which are resources of the jars. */
  private static final class Assets {
    private static final Pattern NAME = Pattern.compile("([a-z]+/)?[a-z]+\\.[a-z]+");
    private static final Map<String, String> TYPES =
        Map.of(
            "html",
            "text/html",
            "css",
            "text/css",
            "js",
            "text/javascript",
            "svg",
            "image/svg+xml");

    private Assets() {}

    static Optional<String> read(String name) {
      return switch (name) {
        case "uplot.js" -> ofUplot("uPlot.esm.js");
        case "uplot.css" -> ofUplot("uPlot.min.css");
        default -> NAME.matcher(name).matches() ? resource("page/" + name) : Optional.empty();
      };
    }

    static String type(String name) {
      return TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain");
    }

    /** A WebJar has its version in its paths. */
    private static Optional<String> ofUplot(String file) {
      return resource("/META-INF/maven/org.webjars.npm/uplot/pom.properties")
          .flatMap(text -> Pattern.compile("version=(\\S+)").matcher(text).results().findFirst())
          .flatMap(version ->
              resource(
                  "/META-INF/resources/webjars/uplot/%s/dist/%s"
                      .formatted(version.group(1), file)));
    }

    private static Optional<String> resource(String path) {
      try (InputStream in = Assets.class.getResourceAsStream(path)) {
        return in == null
            ? Optional.empty()
            : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}

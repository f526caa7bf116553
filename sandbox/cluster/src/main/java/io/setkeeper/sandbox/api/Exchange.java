package io.setkeeper.sandbox.api;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.api.schema.ProtobufReader;
import io.setkeeper.sandbox.store.Reason;
import io.setkeeper.sandbox.store.StatusException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;
import org.eclipse.jetty.websocket.server.WebSocketCreator;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** An HTTP request and its response. */
final class Exchange {
  private static final int LARGEST_BODY = 3 * 1024 * 1024;
  private static final int OK = 200;
  private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
  private final Request request;
  private final Response response;
  private final Callback callback;
  private final Fields query;
  private boolean upgraded;

  Exchange(Request request, Response response, Callback callback) {
    this.request = request;
    this.response = response;
    this.callback = callback;
    this.query = Request.extractQueryParameters(request);
  }

  String method() {
    return request.getMethod();
  }

  /** The segments of the path, without empty ones. */
  List<String> path() {
    return Arrays.stream(Request.getPathInContext(request).split("/", -1))
        .filter(part -> !part.isEmpty())
        .toList();
  }

  /** The value of a query parameter; empty if it is not given. */
  String query(String name) {
    String value = query.getValue(name);
    return value == null ? "" : value;
  }

  boolean asks(String flag) {
    return List.of("true", "1").contains(query(flag));
  }

  String header(String name) {
    String value = request.getHeaders().get(name);
    return value == null ? "" : value;
  }

  /** The whole Accept header. */
  String accept() {
    return String.join(",", request.getHeaders().getValuesList(HttpHeader.ACCEPT));
  }

  /** The media type of the body, without parameters. */
  String contentType() {
    String type = header("Content-Type");
    int semicolon = type.indexOf(';');
    return (semicolon < 0 ? type : type.substring(0, semicolon)).strip();
  }

  /** The parsed body. It may be JSON, YAML, or one of the small kinds in protocol buffers. */
  JsonNode body() throws IOException {
    byte[] bytes = bytes();
    if (contentType().equals(PROTOBUF)) {
      return ProtobufReader.read(bytes);
    }
    if (contentType().endsWith("cbor")) {
      throw StatusException.of(
          Reason.UNSUPPORTED_MEDIA_TYPE,
          "the body of the request was in an unknown format - accepted media types include:"
              + " application/json, application/yaml");
    }
    try {
      return contentType().endsWith("yaml")
          ? new YAMLMapper().readTree(bytes)
          : Json.MAPPER.readTree(bytes);
    } catch (JacksonException e) {
      throw StatusException.badRequest(
          "the object provided is unrecognized (must be of type Object): "
              + e.getOriginalMessage());
    }
  }

  /** The body as an object; empty if there is no body. */
  Optional<ObjectNode> object() throws IOException {
    return switch (body()) {
      case ObjectNode object -> Optional.of(object);
      case JsonNode other when other.isMissingNode() || other.isNull() -> Optional.empty();
      default ->
          throw StatusException.badRequest(
              "the object provided is unrecognized (must be of type Object)");
    };
  }

  private byte[] bytes() throws IOException {
    byte[] bytes = Content.Source.asInputStream(request).readNBytes(LARGEST_BODY + 1);
    if (bytes.length > LARGEST_BODY) {
      throw StatusException.badRequest("Request entity too large: limit is " + LARGEST_BODY);
    }
    return bytes;
  }

  /** Adds a warning for the user to the response. */
  void warn(String remark) {
    response
        .getHeaders()
        .add("Warning", "299 - \"" + remark.replace("\\", "\\\\").replace("\"", "\\\"") + "\"");
  }

  void send(JsonNode answer) throws IOException {
    send(OK, answer);
  }

  void send(int code, JsonNode answer) throws IOException {
    send(code, "application/json", Json.MAPPER.writeValueAsBytes(answer));
  }

  void send(int code, String type, byte[] bytes) throws IOException {
    response.setStatus(code);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, type);
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, bytes.length);
    Content.Sink.write(response, true, ByteBuffer.wrap(bytes));
  }

  /** Starts a response of unknown length. The client sees each flush at once. */
  OutputStream stream(String type) {
    response.setStatus(OK);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, type);
    return Content.Sink.asOutputStream(response);
  }

  /** Upgrades the connection to a WebSocket. From then on the container owns the exchange. */
  void upgrade(ServerWebSocketContainer sockets, WebSocketCreator creator) {
    if (!sockets.upgrade(creator, request, response, callback)) {
      throw StatusException.badRequest("the request does not ask for a WebSocket");
    }
    upgraded = true;
  }

  /** Completes the exchange. */
  void end() {
    if (!upgraded) {
      callback.succeeded();
    }
  }
}

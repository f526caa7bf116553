package io.setkeeper.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.utils.URLUtils;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.SidecarContract;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A reader of lists whose memory does not depend on the rest of the namespace. The client's own
 * lists hold the whole answer. This one reads it as a stream ({@link ListPage}), so it also works
 * with a server that ignores {@code limit} or the wish for only metadata.
 *
 * <p>The pages of a list show one moment, and that is no earlier than the first request, because
 * the request names no resourceVersion. If any page fails, the whole list fails.
 */
record Lister(KubernetesClient client, String namespace) {
  /** The number of objects in a page, as kubectl asks for. */
  static final long PAGE = 500;

  private static final String WHOLE = "application/json";
  private static final String METADATA =
      "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1," + WHOLE;

  /** How many bytes of an error's body are read. A Status is much shorter. */
  private static final int LONGEST_ERROR = 4096;

  /**
   * Lists the selected objects, and returns all pages as one.
   *
   * @throws KubernetesClientException if the API server refuses, or its answer is not complete
   */
  ListPage list(Selection selection) {
    ListPage page = page(selection, "");
    List<ObjectNode> items = new ArrayList<>(page.items());
    while (!page.next().isEmpty()) {
      page = page(selection, page.next());
      items.addAll(page.items());
    }
    return new ListPage(items, page.resourceVersion(), "");
  }

  /**
   * Reads one object; empty if it does not exist. The client's own way leads through its typed
   * models, whose inspection takes a new process longer than the request.
   *
   * @throws KubernetesClientException if the API server refuses, or its answer is no object
   */
  Optional<ObjectNode> get(Kind kind, String name) {
    return getDated(kind, name).object();
  }

  /** An object, and the server's time when it answered. */
  record Dated(Optional<ObjectNode> object, Optional<Instant> date) {}

  /** As {@link #get}, with the server's time. */
  Dated getDated(Kind kind, String name) {
    try (ResponseBody body = send(uri(kind) + "/" + URLEncoder.encode(name, UTF_8), WHOLE)) {
      if (body.code() == HttpURLConnection.HTTP_NOT_FOUND) {
        var _ = body.readNBytes(LONGEST_ERROR); // an unread body would cost the connection
        return new Dated(Optional.empty(), body.date());
      }
      requireOk(body);
      if (JsonMapper.shared().readTree(body.readAllBytes()) instanceof ObjectNode object) {
        return new Dated(Optional.of(object), body.date());
      }
      throw new IOException("the answer is not an object");
    } catch (IOException | JacksonException e) {
      throw new KubernetesClientException("the object can't be read", e);
    }
  }

  private ListPage page(Selection selection, String token) {
    try (ResponseBody body =
        send(uri(selection, token), selection.onlyMetadata() ? METADATA : WHOLE)) {
      requireOk(body);
      return ListPage.read(body, selection.names());
    } catch (IOException e) {
      throw new KubernetesClientException("the list can't be read", e);
    }
  }

  /** Reads the text at a path as a stream. */
  <T> T stream(String path, ApiRequests.BodyReader<T> reader) {
    try (ResponseBody body = send(URLUtils.join(client.getMasterUrl().toString(), path), "*/*")) {
      requireOk(body);
      return reader.read(body);
    } catch (IOException e) {
      throw new KubernetesClientException("the response is incomplete", e);
    }
  }

  private ResponseBody send(String uri, String accept) throws IOException {
    HttpRequest.Builder request =
        client.getHttpClient().newHttpRequestBuilder().uri(uri).header("Accept", accept);
    Duration timeout = Duration.ofMillis(client.getConfiguration().getRequestTimeout());
    return ResponseBody.of(client.getHttpClient(), request, timeout);
  }

  private static void requireOk(ResponseBody body) throws IOException {
    if (body.code() != HttpURLConnection.HTTP_OK) {
      String text = new String(body.readNBytes(LONGEST_ERROR), UTF_8);
      throw new KubernetesClientException(message(text), body.code(), null);
    }
  }

  private String uri(Kind kind) {
    return URLUtils.join(client.getMasterUrl().toString(), kind.path(namespace));
  }

  private String uri(Selection selection, String token) {
    String labels = SidecarContract.text(selection.labels());
    return uri(selection.kind())
        + "?limit="
        + PAGE
        + parameter("labelSelector", labels)
        + parameter("continue", token);
  }

  private static String parameter(String name, String value) {
    return value.isEmpty() ? "" : "&" + name + "=" + URLEncoder.encode(value, UTF_8);
  }

  /** The message of a Status, or else the text itself: a proxy answers in its own way. */
  private static String message(String error) {
    try {
      return JsonMapper.shared().readTree(error).path("message").stringValue(error.strip());
    } catch (JacksonException e) {
      return error.strip();
    }
  }
}

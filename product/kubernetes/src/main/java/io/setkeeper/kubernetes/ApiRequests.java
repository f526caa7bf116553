package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Requests to the API server by path, for the sidecar and the CLI.
 *
 * @param errors converts a failure, usually with {@link ApiErrors}
 */
public record ApiRequests(
    KubernetesClient client, Function<KubernetesClientException, RuntimeException> errors) {
  /** A consumer of a response's body. */
  @FunctionalInterface
  public interface BodyReader<T> {
    T read(InputStream body) throws IOException;
  }

  /** Reads the text at a path as it arrives, so that it may have any size. */
  public <T> T stream(String path, BodyReader<T> reader) {
    return call(() -> new Lister(client, "").stream(path, reader));
  }

  /** The text at a path; empty if it does not exist. */
  public Optional<String> get(String path) {
    try {
      return call(() -> Optional.ofNullable(client.raw(path)));
    } catch (ApiException e) {
      if (e.isNotFound()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** The time at which the server answers a request for an object, if it tells. */
  public Optional<Instant> time(Kind kind, String namespace, String name) {
    return call(() -> new Lister(client, namespace).getDated(kind, name).date());
  }

  /** The objects of a collection; none if the server does not know their kind. */
  public List<ObjectNode> list(String collection) {
    return get(collection).map(it -> Fields.objects(Json.parse(it), "items")).orElse(List.of());
  }

  /** Sends a request with a body, and returns the answer. */
  public String send(String path, String method, String body) {
    return call(() -> client.raw(path, method, body));
  }

  /** Deletes the object that was read, and no other one that has taken its name. */
  public void delete(String path, JsonNode seen) {
    send(path, "DELETE", deleteOptions(seen).toString());
  }

  /** Does the same, and accepts that the object is gone or has a successor. */
  public void deleteIfSame(String path, JsonNode seen) {
    try {
      delete(path, seen);
    } catch (ApiException e) {
      if (!e.isNotFound() && !e.isConflict()) {
        throw e;
      }
    }
  }

  /** The options of a deletion that applies only to the object that was read. */
  public static ObjectNode deleteOptions(JsonNode seen) {
    ObjectNode options = Json.object();
    options.putObject("preconditions").put("uid", Json.uid(seen));
    return options;
  }

  /** Makes any other request of the client. */
  public <T> T call(Supplier<T> request) {
    try {
      return request.get();
    } catch (KubernetesClientException e) {
      throw errors.apply(e);
    }
  }

  /** A kind, as the client's untyped operations need it. */
  public static ResourceDefinitionContext definition(Kind kind, String version) {
    return new ResourceDefinitionContext.Builder()
        .withGroup(kind.group().isEmpty() ? null : kind.group())
        .withVersion(version)
        .withKind(kind.kind())
        .withPlural(kind.plural())
        .withNamespaced(kind.namespaced())
        .build();
  }
}

package io.setkeeper.remote.cluster;

import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The API server's responses during one reading, including its refusals. Thread-safe. */
final class ResponseCache {
  private final Map<String, CompletableFuture<List<JsonNode>>> byPath = new ConcurrentHashMap<>();

  /** An object. It comes from the list of its collection, if that was read. */
  Optional<ObjectNode> find(Ref ref, Supplier<Optional<ObjectNode>> request) {
    return Optional.ofNullable(byPath.get(ref.collection()))
        .filter(it -> it.state() == Future.State.SUCCESS)
        .map(Future::resultNow)
        .orElseGet(
            () -> read(ref.path(), () -> request.get().map(List::<JsonNode>of).orElse(List.of())))
        .stream()
        .filter(it -> Json.name(it).equals(ref.name()))
        .map(ObjectNode.class::cast)
        .findFirst();
  }

  /** The objects at a path. The first caller sends the request, and the others wait for it. */
  List<JsonNode> read(String path, Supplier<List<JsonNode>> request) {
    CompletableFuture<List<JsonNode>> own = new CompletableFuture<>();
    CompletableFuture<List<JsonNode>> earlier = byPath.putIfAbsent(path, own);
    try {
      return (earlier == null ? own.completeAsync(request, Runnable::run) : earlier).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}

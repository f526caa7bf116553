package io.setkeeper.status.diagnosis;

import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.SecretEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The objects of a namespace, each read once. One that the caller may not read is not missing.
 * Thread-safe.
 */
final class ObjectLookup implements ContainerVariables.Sources {
  private record Key(Kind kind, String name) {}

  private record Result(Optional<? extends JsonNode> object, boolean isMissing) {}

  private final ContainerVariables.Sources api;
  private final Map<Key, Result> results = new HashMap<>();

  /**
   * @param api may throw an {@link ApiException}
   */
  ObjectLookup(ContainerVariables.Sources api) {
    this.api = api;
  }

  @Override
  public Optional<? extends JsonNode> find(Kind kind, String name) {
    return result(kind, name).object();
  }

  boolean isUnreadable(Kind kind, String name) {
    return find(kind, name).isEmpty() && !isMissing(kind, name);
  }

  boolean isMissing(Kind kind, String name) {
    return result(kind, name).isMissing();
  }

  /** The value of a Secret's key. */
  Optional<String> text(SecretEntry entry) {
    return ContainerVariables.data(
            new ContainerVariables.Source(Kind.SECRET, entry.secret(), false), this)
        .map(data -> data.get(entry.key()));
  }

  private synchronized Result result(Kind kind, String name) {
    return results.computeIfAbsent(new Key(kind, name), this::read);
  }

  private Result read(Key key) {
    try {
      Optional<? extends JsonNode> found = api.find(key.kind(), key.name());
      return new Result(found, found.isEmpty());
    } catch (ApiException _) {
      return new Result(Optional.empty(), false);
    }
  }
}

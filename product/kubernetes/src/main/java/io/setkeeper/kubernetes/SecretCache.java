package io.setkeeper.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import java.io.IOException;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Secrets that the StatefulSet names, for one thread. Each is read by its name, and again when
 * its watch reports a change or is not open. So an idle sidecar sends no request.
 */
public final class SecretCache implements AutoCloseable {
  private final NamespacedApi api;
  private final Runnable onChange;
  private final Map<String, Informer> watches = new HashMap<>();
  private final Map<String, ObjectNode> secrets = new HashMap<>();
  private final Set<String> current = ConcurrentHashMap.newKeySet();

  /**
   * @param onChange called from any thread when a Secret may have changed
   */
  public SecretCache(KubernetesClient client, String namespace, Runnable onChange) {
    this.api = new NamespacedApi(client, namespace);
    this.onChange = onChange;
  }

  /**
   * A Secret; empty if it does not exist.
   *
   * @throws IOException if that is not known; the message has the remedy
   */
  public Optional<ObjectNode> get(String name) throws IOException {
    Informer watch = watches.get(name);
    if (current.add(name) || watch == null || watch.deafFor().isPositive()) {
      try {
        api.get(Kind.SECRET, name)
            .ifPresentOrElse(it -> secrets.put(name, it), () -> secrets.remove(name));
      } catch (ApiException e) {
        invalidate(name);
        throw new IOException(words(e, "read", name), e);
      }
      watches.computeIfAbsent(name, this::watch);
    }
    return Optional.ofNullable(secrets.get(name));
  }

  /** Has the next {@link #get} ask the API server. */
  public void invalidate(String name) {
    current.remove(name);
  }

  /**
   * Changes a Secret, if it is still as it was read.
   *
   * @param metadata a merge patch of its labels and annotations
   * @param keys the keys that are removed unless the data has them
   */
  public Outcome write(
      String name, ObjectNode metadata, Map<String, String> data, Set<String> keys) {
    ObjectNode read = Objects.requireNonNull(secrets.get(name));
    ObjectNode entries = Json.object();
    keys.forEach(entries::putNull);
    data.forEach((key, value) ->
        entries.put(key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));
    invalidate(name);
    try {
      api.merge(
          Kind.SECRET,
          name,
          Map.of(
              "metadata",
              metadata
                  .deepCopy()
                  .put("resourceVersion", Json.text(read, "metadata", "resourceVersion")),
              "data",
              entries));
      return new Outcome.Done();
    } catch (ApiException e) {
      return e.outcome() instanceof Outcome.Refused
          ? new Outcome.Refused(words(e, "write", name))
          : e.outcome();
    }
  }

  /** The usual words would advise a right for all Secrets, and may quote the data of a patch. */
  private static String words(ApiException e, String verb, String name) {
    if (e.isForbidden()) {
      return "the sidecar may not %s Secret %s. Run setkeeper modernize on the manifests and apply them, or add the name to its Role (docs/security/rbac.md#sidecar-permissions)"
          .formatted(verb, name);
    }
    return verb.equals("read")
        ? e.getMessage()
        : "the API server refuses to change Secret %s. Check that it is not immutable, and that no admission policy forbids it"
            .formatted(name);
  }

  private Informer watch(String name) {
    Informer watch =
        new Informer(
            Kind.SECRET,
            api,
            api.informer(Kind.SECRET, name),
            System::nanoTime,
            () -> {
              invalidate(name);
              onChange.run();
            });
    watch.start();
    return watch;
  }

  /** Forgets all other Secrets, and closes their watches. */
  public void keepOnly(Collection<String> names) {
    watches.forEach((name, watch) -> {
      if (!names.contains(name)) {
        watch.close();
      }
    });
    watches.keySet().retainAll(names);
    secrets.keySet().retainAll(names);
    current.retainAll(names);
  }

  @Override
  public void close() {
    keepOnly(List.of());
  }
}

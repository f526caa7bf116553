package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.setkeeper.manifests.model.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The cached objects of one kind, which a watch keeps up to date. If the watch breaks, it is opened
 * again, as often as necessary.
 */
final class Informer implements AutoCloseable {
  private final SharedIndexInformer<GenericKubernetesResource> informer;
  private final TreeStore store;
  private final LongSupplier nanos;
  private volatile long openAt;
  private final String unread;
  private volatile Optional<String> trouble = Optional.empty();

  /**
   * @param nanos as {@link System#nanoTime}
   * @param onChange called from any thread when an object was added, changed or deleted, and when
   *     the first list has arrived
   */
  Informer(
      Kind kind,
      NamespacedApi api,
      SharedIndexInformer<GenericKubernetesResource> unstarted,
      LongSupplier nanos,
      Runnable onChange) {
    String namespace = api.namespace();
    this.store = new TreeStore(api::tree);
    this.nanos = nanos;
    this.openAt = nanos.getAsLong();
    this.unread = kind.resource() + " of namespace " + namespace + " have not been read yet";
    this.informer =
        unstarted
            .itemStore(store)
            .exceptionHandler((started, e) -> {
              trouble = Optional.of(words(kind, namespace, e));
              onChange.run();
              return true;
            })
            .addEventHandler(
                handler(
                    kind,
                    onChange,
                    () -> {
                      trouble = Optional.empty();
                      onChange.run();
                    }));
  }

  void start() {
    informer.start();
  }

  /** Whether the first list has arrived. From then on, no objects means that there are none. */
  boolean synced() {
    return informer.hasSynced();
  }

  /**
   * How long the watch has not been open, since the last call of this method that found it open.
   * The cached objects are kept, but may be out of date. If a connection dies without notice, the
   * client finds out when its pings are not answered. If a proxy does not let websockets through,
   * the watch counts as open from its first event or bookmark. The API server sends a bookmark
   * every minute.
   */
  Duration deafFor() {
    long now = nanos.getAsLong();
    if (informer.isWatching()) {
      openAt = now;
    }
    return Duration.ofNanos(now - openAt);
  }

  /** Why the objects are not known, until {@link #synced} is true. */
  String problem() {
    return trouble.orElse(unread);
  }

  /** Why the watch does not follow the API server now; empty while it does. */
  Optional<String> trouble() {
    return trouble;
  }

  /** The cached objects. Other threads read the same trees, so do not change them. */
  List<ObjectNode> objects() {
    return store.values().map(store::tree).toList();
  }

  @Override
  public void close() {
    informer.close();
  }

  private static String words(Kind kind, String namespace, Throwable e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      // An informer wraps the original exception.
      if (cause instanceof KubernetesClientException refused) {
        return ApiErrors.message("list and watch", kind, namespace, "", refused);
      }
    }
    return "%s of namespace %s can't be watched: %s".formatted(kind.resource(), namespace, e);
  }

  /**
   * Whether an update of the state ConfigMap counts as a change. Each attempt to initiate writes
   * the same record again, and that must not start the next attempt.
   */
  static boolean isNews(JsonNode before, JsonNode after) {
    return !before.path("data").equals(after.path("data"));
  }

  private ResourceEventHandler<GenericKubernetesResource> handler(
      Kind kind, Runnable onChange, Runnable onList) {
    return new ResourceEventHandler<>() {
      @Override
      public void onList(String resourceVersion, boolean remainedEmpty) {
        onList.run();
      }

      @Override
      public void onAdd(GenericKubernetesResource object) {
        onChange.run();
      }

      @Override
      public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource after) {
        if (kind != Kind.CONFIG_MAP || isNews(store.tree(before), store.tree(after))) {
          onChange.run();
        }
      }

      @Override
      public void onDelete(GenericKubernetesResource object, boolean lastStateUnknown) {
        onChange.run();
      }
    };
  }
}

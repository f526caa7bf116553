package io.setkeeper.kubernetes;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The zones of the nodes. From 1.35 on, Kubernetes copies a node's zone to the labels of its pods.
 * Before, the node is read, once, because it does not move. Nodes belong to the cluster, so the
 * sidecar can read them only with a ClusterRole. Without one, members have no zone, and everything
 * else works.
 */
public final class Zones {
  private static final Logger log = LoggerFactory.getLogger(Zones.class);

  private final NamespacedApi api;
  private final Map<String, Optional<String>> known = new ConcurrentHashMap<>();
  private volatile boolean stopped;
  private volatile boolean failed;

  Zones(NamespacedApi api) {
    this.api = api;
  }

  /** Reads no node from now on. */
  void stopAsking() {
    stopped = true;
  }

  /** The zone in the labels of a pod or a node. */
  public static Optional<String> of(JsonNode object) {
    return Optional.ofNullable(Meta.labels(object).get(WellKnownKeys.ZONE));
  }

  /** The zone of a node; empty if it has none or is not known. */
  Optional<String> of(String node) {
    Optional<String> zone = known.get(node);
    if (zone != null) {
      return zone;
    }
    return stopped || failed ? Optional.empty() : ask(node);
  }

  /**
   * Allows the requests again that failed the last time. Until then, no further node is read, so a
   * slow API server delays a pass only once.
   */
  void retry() {
    failed = false;
  }

  private Optional<String> ask(String node) {
    try {
      Optional<String> zone = api.get(Kind.NODE, node).flatMap(Zones::of);
      known.put(node, zone);
      return zone;
    } catch (ApiException e) {
      failed = true;
      if (e.isForbidden()) {
        stopAsking();
        log.warn("Zone tags are not set: {}", e.getMessage());
      }
      return Optional.empty();
    }
  }
}

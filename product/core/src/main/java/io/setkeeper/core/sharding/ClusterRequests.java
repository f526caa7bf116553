package io.setkeeper.core.sharding;

import io.setkeeper.core.keys.Annotations;
import java.util.Map;
import java.util.Optional;

/**
 * What the sharding annotations of one StatefulSet ask for. A value that can't be understood starts
 * nothing, and holds back whatever it might have meant to.
 *
 * @param drain whether the shard is to be drained and removed
 * @param staysOut whether it must not be added: any value for a drain but "false"
 * @param holdsRemoval whether it remains a shard when the drain has emptied it
 * @param hold the operation that is in progress
 */
public record ClusterRequests(
    boolean drain,
    boolean staysOut,
    boolean holdsRemoval,
    boolean directClients,
    Optional<String> hold) {
  /** No annotations. */
  public static final ClusterRequests NONE = of(Map.of());

  /** Reads the annotations of a StatefulSet. */
  public static ClusterRequests of(Map<String, String> annotations) {
    String drain = annotations.getOrDefault(Annotations.DRAIN, "false").strip();
    return new ClusterRequests(
        drain.equals("true"),
        isNotFalse(annotations, Annotations.DRAIN),
        isNotFalse(annotations, Annotations.HOLD_REMOVAL),
        isNotFalse(annotations, Annotations.DIRECT_CLIENTS),
        Optional.ofNullable(annotations.get(Annotations.CLUSTER_HOLD)));
  }

  private static boolean isNotFalse(Map<String, String> annotations, String key) {
    return !annotations.getOrDefault(key, "false").strip().equals("false");
  }
}

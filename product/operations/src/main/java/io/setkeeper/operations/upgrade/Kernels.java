package io.setkeeper.operations.upgrade;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.SetClient;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Ref;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The Linux kernels of the nodes that run a set's pods.
 *
 * @param versions as the nodes report them; empty if they can't be read
 */
record Kernels(List<String> versions) {
  /** From 6.19, the last one of its major version, to 7.0.13. */
  private static final Pattern REFUSED = Pattern.compile("(6\\.19|7\\.0\\.(\\d|1[0-3]))(\\D.*)?");

  private static final String RULE =
      "newer builds of MongoDB 8 do not start on the Linux kernels from 6.19 to 7.0.13";

  Kernels {
    versions = List.copyOf(versions);
  }

  /** Reads them with the caller's rights, which may end at the namespace. */
  static Kernels of(SetClient changed) {
    try {
      return new Kernels(
          changed.pods().stream()
              .map(pod -> Json.text(pod, "spec", "nodeName"))
              .filter(node -> !node.isEmpty())
              .distinct()
              .flatMap(node -> changed.kube().find(Ref.to(Kind.NODE, "", node)).stream())
              .map(node -> Json.text(node, "status", "nodeInfo", "kernelVersion"))
              .toList());
    } catch (ApiRefusal forbidden) {
      return new Kernels(List.of());
    }
  }

  /** What a person should know before these nodes run MongoDB 8. */
  Optional<String> warning() {
    if (versions.isEmpty()) {
      return Optional.of(RULE + ", and the nodes can't be read: kubectl get nodes -o wide");
    }
    return versions.stream()
        .filter(REFUSED.asMatchPredicate())
        .findFirst()
        .map(kernel -> "%s, and a node of the set has %s: update it first".formatted(RULE, kernel));
  }
}

package io.setkeeper.engine;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The Linux kernels of the nodes that run a set's pods.
 *
 * @param versions as the nodes report them; empty if they can't be read
 */
public record NodeKernels(List<String> versions) {
  /** From 6.19, the last one of its major version, to 7.0.13. */
  private static final Pattern REFUSED = Pattern.compile("(6\\.19|7\\.0\\.(\\d|1[0-3]))(\\D.*)?");

  /** Those after them. They have the fix, but many builds refuse every kernel from 6.19 on. */
  private static final Pattern LATER = Pattern.compile("([7-9]|\\d{2,})\\.\\d.*");

  public NodeKernels {
    versions = List.copyOf(versions);
  }

  /** Reads them with the caller's permissions, which may end at the namespace. */
  public static NodeKernels of(Kube kube, ObservedSet set) {
    return new NodeKernels(
        set.podObjects().stream()
            .map(pod -> Json.text(pod, "spec", "nodeName"))
            .filter(node -> !node.isEmpty())
            .distinct()
            .flatMap(node -> kube.findIfAllowed(Kind.NODE, node).stream())
            .map(NodeKernels::version)
            .toList());
  }

  /** Reads those of all nodes, for a set that has no pods yet. */
  public static NodeKernels ofAllNodes(Kube kube) {
    try {
      return new NodeKernels(
          kube.list(Kind.NODE, "").stream()
              .filter(node ->
                  !Json.text(node, "status", "nodeInfo", "operatingSystem").equals("windows"))
              .map(NodeKernels::version)
              .toList());
    } catch (ApiException forbidden) {
      return new NodeKernels(List.of());
    }
  }

  private static String version(JsonNode node) {
    return Json.text(node, "status", "nodeInfo", "kernelVersion");
  }

  /** Whether a build of MongoDB 8.0 or later may refuse to start on one of them. */
  public boolean mayBeRefused() {
    return refused().or(this::later).isPresent();
  }

  /** A kernel on which MongoDB 8.0 and later do not start. */
  public Optional<String> refused() {
    return first(REFUSED);
  }

  /** A kernel on which only some of their builds start. */
  public Optional<String> later() {
    return first(LATER);
  }

  private Optional<String> first(Pattern kernel) {
    return versions.stream().filter(kernel.asMatchPredicate()).findFirst();
  }
}

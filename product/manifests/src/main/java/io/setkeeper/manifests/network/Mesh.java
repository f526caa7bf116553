package io.setkeeper.manifests.network;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.template.PodPaths;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The service mesh of a set's pods, as far as the files show it.
 *
 * @param pod the metadata of the pods
 * @param namespace the metadata of their namespace; empty if the files lack it
 */
public record Mesh(JsonNode pod, JsonNode namespace) {
  /** In Istio's ambient mode, every connection from the mesh arrives at this port. */
  public static final int AMBIENT_PORT = 15008;

  /** In Istio's ambient mode, the kubelet's probes and hooks come from this address. */
  public static final String PROBES_IPV4 = "169.254.7.127/32";

  /** The same for pods whose first address is IPv6. */
  public static final String PROBES_IPV6 = "fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128";

  private static final int LINKERD_PORT = 4143;
  private static final String REVISION = "istio.io/rev";
  private static final String ISTIO_NATIVE = "sidecar.istio.io/nativeSidecar";
  private static final String LINKERD_NATIVE = "config.beta.linkerd.io/proxy-enable-native-sidecar";

  /**
   * The port at which the mesh delivers the connections to mongod.
   *
   * @param mesh the mesh's name, for a sentence
   */
  public record Tunnel(String mesh, int port) {}

  /**
   * A proxy in each pod.
   *
   * @param annotation the annotation that makes it a native sidecar
   */
  public record Proxy(String mesh, String annotation) {}

  /** Whether a mesh may deliver the connections for other ports at this one. */
  public static boolean isTunnel(int port) {
    return port == AMBIENT_PORT || port == LINKERD_PORT;
  }

  /** The mesh of a set. */
  public static Mesh of(DeclaredSet set, Bundle bundle) {
    return new Mesh(
        set.item().tree().at(PodPaths.TEMPLATE).path("metadata"),
        bundle
            .items("Namespace")
            .filter(it -> it.name().equals(bundle.namespace(set.item())))
            .map(Item::tree)
            .map(it -> it.path("metadata"))
            .findFirst()
            .orElseGet(Json::object));
  }

  /** Whether the pods are in Istio's ambient mode. A pod with Istio's proxy is not. */
  public boolean isAmbient() {
    return inherited("labels", "istio.io/dataplane-mode").equals("ambient") && !hasIstioProxy();
  }

  /** The tunnel to mongod's port; empty if connections arrive at that port itself. */
  public Optional<Tunnel> tunnel(int port) {
    if (isAmbient()) {
      return Optional.of(new Tunnel("Istio's ambient mode", AMBIENT_PORT));
    }
    return hasLinkerdProxy()
            && lists("config.linkerd.io/opaque-ports", port)
            && !lists("config.linkerd.io/skip-inbound-ports", port)
        ? Optional.of(new Tunnel("Linkerd", LINKERD_PORT))
        : Optional.empty();
  }

  /** The proxy that may end before mongod, because no annotation keeps it running. */
  public Optional<Proxy> shortLivedProxy() {
    if (hasIstioProxy()) {
      String config = Json.text(pod, "annotations", "proxy.istio.io/config");
      boolean lasts =
          Json.text(pod, "annotations", ISTIO_NATIVE).equals("true")
              || config.contains("terminationDrainDuration")
              || config.contains("EXIT_ON_ZERO_ACTIVE_CONNECTIONS");
      return lasts ? Optional.empty() : Optional.of(new Proxy("Istio", ISTIO_NATIVE));
    }
    boolean lasts =
        Stream.of(LINKERD_NATIVE, LINKERD_NATIVE.replace("beta", "alpha"))
                .anyMatch(key -> annotation(key).equals("true"))
            || !annotation("config.alpha.linkerd.io/proxy-wait-before-exit-seconds").isEmpty();
    return hasLinkerdProxy() && !lasts
        ? Optional.of(new Proxy("Linkerd", LINKERD_NATIVE))
        : Optional.empty();
  }

  /** A mark that switches the injection off wins over every other. */
  private boolean hasIstioProxy() {
    String ofNamespace = Json.text(namespace, "labels", "istio-injection");
    String ofPod = Json.text(pod, "labels", WellKnownKeys.ISTIO_INJECT);
    if (ofNamespace.equals("disabled")
        || List.of(ofPod, Json.text(pod, "annotations", WellKnownKeys.ISTIO_INJECT))
            .contains("false")) {
      return false;
    }
    return ofNamespace.equals("enabled")
        || ofPod.equals("true")
        || !inherited("labels", REVISION).isEmpty();
  }

  private boolean hasLinkerdProxy() {
    return annotation(WellKnownKeys.LINKERD_INJECT).equals("enabled");
  }

  /** Whether an annotation with ports and ranges, such as {@code 25,4000-4010}, has a port. */
  private boolean lists(String key, int port) {
    return Stream.of(annotation(key).split(",", -1))
        .map(String::strip)
        .filter(range -> range.matches("\\d{1,5}(-\\d{1,5})?"))
        .map(range -> Stream.of(range.split("-", -1)).map(Integer::valueOf).toList())
        .anyMatch(ends -> ends.getFirst() <= port && port <= ends.getLast());
  }

  private String annotation(String key) {
    return inherited("annotations", key);
  }

  private String inherited(String marks, String key) {
    return Json.text(Json.has(pod, marks, key) ? pod : namespace, marks, key);
  }
}

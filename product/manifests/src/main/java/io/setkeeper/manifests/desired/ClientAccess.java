package io.setkeeper.manifests.desired;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.network.Ipv6Options;
import io.setkeeper.manifests.network.Mesh;
import io.setkeeper.manifests.network.Port;
import io.setkeeper.manifests.text.Yaml;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The NetworkPolicy of a set. Once a pod has one, it accepts only the connections that the policy
 * lists. So none is added if the files show clients from outside the cluster, which a policy can't
 * name, and the ports of other containers, such as an exporter's, stay open for all.
 *
 * <p>The sidecar's port stays closed. No pod calls it: the kubelet and port forwarding pass every
 * policy, and Prometheus gets a policy of its own.
 *
 * <p>It always has the rules for Istio's ambient mode. A label of the namespace switches that mode
 * on, also later and for pods that run. Without the mesh, nothing uses these rules.
 */
public final class ClientAccess {
  private static final String CLIENTS =
      """
        - from:
          - podSelector: {}
          - namespaceSelector:
              matchLabels:
                setkeeper.io/client: "true"
          ports:
          - port: PORT
      """;

  private static final String CLUSTER =
      """
        - from:
          - podSelector:
              matchLabels:
                LABEL
          ports:
          - port: PORT
      """;

  private static final String AMBIENT =
      """
          # In Istio's ambient mode, every connection from the mesh arrives at this port.
          - port: TUNNEL
        # In Istio's ambient mode, the kubelet's probes and hooks come from this address.
        - from:
          - ipBlock:
              cidr: PROBES
      """
          .replace("TUNNEL", Integer.toString(Mesh.AMBIENT_PORT))
          .replace("PROBES", Mesh.PROBES_IPV4);
  private static final Set<String> OUTSIDE = Set.of("NodePort", "LoadBalancer");

  private ClientAccess() {}

  /** The Services that lead to the set's pods. */
  public static Stream<Item> services(DeclaredSet set, Bundle bundle) {
    return RelatedObjects.of("Service", set, bundle)
        .filter(service -> RelatedObjects.leadsTo(set, service));
  }

  /** The Services that let clients from outside the cluster in. */
  public static Stream<Item> outside(DeclaredSet set, Bundle bundle) {
    return services(set, bundle)
        .filter(service ->
            OUTSIDE.contains(Json.text(service.tree(), "spec", "type"))
                || !service.tree().path("spec").path("externalIPs").isEmpty());
  }

  /** The policies that cover the set's pods. */
  public static Stream<Item> policies(DeclaredSet set, Bundle bundle) {
    return RelatedObjects.of("NetworkPolicy", set, bundle)
        .filter(policy -> RelatedObjects.selects(set, policy));
  }

  /** Whether a policy selects by expressions, so that it may cover the set's pods, too. */
  public static boolean hasUnknownPolicy(DeclaredSet set, Bundle bundle) {
    return RelatedObjects.of("NetworkPolicy", set, bundle)
        .anyMatch(policy -> policy.text().selector().isEmpty());
  }

  /** The ports of the containers that run beside mongod and the sidecar, in ascending order. */
  public static List<Port> otherPorts(DeclaredSet set) {
    return Stream.concat(
            set.template().containers().stream(),
            set.template().initContainers().stream()
                .filter(it -> Json.text(it.tree(), "restartPolicy").equals("Always")))
        .filter(container -> !container.equals(set.mongod()) && !container.isSidecar())
        .flatMap(container -> Fields.objects(container.tree(), "ports").stream())
        .map(Port::of)
        .filter(port -> port.number() != 0)
        .distinct()
        .sorted(Comparator.comparingInt(Port::number))
        .toList();
  }

  /**
   * Whether a new policy lets only the pods of a sharded cluster reach mongod. Pods that have yet
   * to get its label may be running, and would be cut off from each other.
   */
  public static boolean isForClusterOnly(DeclaredSet set) {
    return set.isBehindRouters() && set.labels().containsKey(Labels.CLUSTER);
  }

  /** A rule that allows these ports for the clients, as an item of {@code ingress}. */
  public static String clientRule(List<Integer> ports) {
    String list = ports.stream().map(String::valueOf).collect(Collectors.joining("\n    - port: "));
    return CLIENTS.replace("PORT", list).replaceFirst("-", " ").indent(-4);
  }

  /** The first rule. Its text ends with mongod's port, so that more ports can follow. */
  private static String firstRule(DeclaredSet set) {
    String port = Integer.toString(set.port());
    if (!isForClusterOnly(set)) {
      return CLIENTS.replace("PORT", port);
    }
    return CLUSTER
        .replace("PORT", port)
        .replace("LABEL", Yaml.map(Map.of(Labels.CLUSTER, set.cluster().orElseThrow()), 0));
  }

  static DesiredObject policy(DeclaredSet set, Bundle bundle) {
    return DesiredObject.of(
            DesiredObject.head("networking.k8s.io/v1", "NetworkPolicy", set.name(), set),
            () -> spec(set),
            purpose(set))
        .withIsCovered(
            policies(set, bundle).findAny().isPresent()
                || outside(set, bundle).findAny().isPresent());
  }

  private static String purpose(DeclaredSet set) {
    if (isForClusterOnly(set)) {
      return "only the pods of the sharded cluster can connect to these mongods; a client that bypasses the routers can lose its writes";
    }
    String clients =
        "only pods in the same namespace, and in namespaces with the label setkeeper.io/client:"
            + " \"true\", can connect to the %s; label the namespaces of your clients";
    return set.is(ClusterRole.ROUTER)
        ? clients.formatted("routers")
        : clients.formatted("mongods") + ". Prometheus needs a policy of its own";
  }

  private static String spec(DeclaredSet set) {
    StringBuilder text =
        new StringBuilder("spec:\n  podSelector:\n    matchLabels:\n")
            .append(Yaml.map(set.ownLabels(), 6))
            .append("\n  policyTypes:\n  - Ingress\n  ingress:\n")
            .append(firstRule(set));
    text.append(AMBIENT);
    // Only with IPv6, because a network plugin without it may refuse the whole policy.
    if (new Ipv6Options(set.member()).isOn()) {
      text.append("    - ipBlock:\n        cidr: %s\n".formatted(Mesh.PROBES_IPV6));
    }
    List<Port> others = otherPorts(set);
    if (!others.isEmpty()) {
      text.append("  # The ports of the other containers are open for all.\n  - ports:\n");
      for (Port port : others) {
        text.append("    - port: %d\n".formatted(port.number()));
        if (!port.isTcp()) {
          text.append("      protocol: %s\n".formatted(port.protocol()));
        }
      }
    }
    return text.toString();
  }
}

package io.setkeeper.manifests.network;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A rule of a NetworkPolicy that covers a set's pods.
 *
 * @param at its place in the policy
 */
public record PolicyRule(DeclaredSet set, Item policy, Direction direction, JsonPointer at) {
  /** The connections that a rule is about. */
  public enum Direction {
    INGRESS("Ingress", "ingress", "from"),
    EGRESS("Egress", "egress", "to");

    private final String type;
    private final String rules;
    private final String peers;

    Direction(String type, String rules, String peers) {
      this.type = type;
      this.rules = rules;
      this.peers = peers;
    }

    /** The field with the rules. */
    public String field() {
      return rules;
    }

    /** Whether a policy limits these connections. */
    public boolean isLimitedBy(Item policy) {
      List<String> types = Fields.texts(policy.tree(), "spec", "policyTypes");
      return types.isEmpty()
          ? this == INGRESS || !Json.at(policy.tree(), "spec", rules).isEmpty()
          : types.contains(type);
    }
  }

  /** The rules of these policies for one direction. */
  public static List<PolicyRule> all(DeclaredSet set, List<Item> policies, Direction direction) {
    JsonPointer list = JsonPointer.compile("/spec").appendProperty(direction.rules);
    return policies.stream()
        .filter(direction::isLimitedBy)
        .flatMap(policy ->
            IntStream.range(0, policy.tree().at(list).size())
                .mapToObj(i -> new PolicyRule(set, policy, direction, list.appendIndex(i))))
        .toList();
  }

  /**
   * Whether it allows a TCP port, by its number, a range, or the name that a container gives it.
   */
  public boolean allows(int port) {
    return allows(new Port(port, Port.TCP));
  }

  /** The same for a port of any protocol. */
  public boolean allows(Port port) {
    return tree().path("ports").isEmpty()
        || Fields.objects(tree(), "ports").stream()
            .filter(entry -> Port.protocolOf(entry).equals(port.protocol()))
            .anyMatch(entry -> covers(entry, port));
  }

  private boolean covers(JsonNode entry, Port port) {
    JsonNode first = entry.path("port");
    if (first.isNumber()) {
      return first.asInt() <= port.number()
          && port.number() <= Fields.number(entry, first.asInt(), "endPort");
    }
    return first.isMissingNode()
        || set.template().allContainers().stream()
            .flatMap(container -> Fields.objects(container.tree(), "ports").stream())
            .filter(it -> Json.text(it, "name").equals(Json.text(entry, "port")))
            .anyMatch(it -> Port.of(it).equals(port));
  }

  /** Whether it is for everybody. */
  public boolean isForAll() {
    return tree().path(direction.peers).isEmpty();
  }

  /** Whether it may be for the set's own pods. Their addresses and namespace are not known. */
  public boolean mayBeForMembers() {
    return isForAll()
        || peers()
            .filter(peer -> !isProbe(peer))
            .map(peer -> Fields.strings(peer, "podSelector", "matchLabels"))
            .anyMatch(wanted -> Fields.matches(wanted, set.labels()));
  }

  /** Whether it is for the namespaces that are labeled as clients. */
  public boolean isForClientNamespaces() {
    return peers()
        .anyMatch(peer -> Json.has(peer, "namespaceSelector", "matchLabels", Labels.CLIENT));
  }

  /** Whether it may be for clients outside the cluster. Their addresses are not known. */
  public boolean mayBeForOutside() {
    return isForAll() || peers().anyMatch(peer -> peer.has("ipBlock") && !isProbe(peer));
  }

  /** Whether it is for nobody but the kubelet, in Istio's ambient mode. */
  public boolean isOnlyForProbes() {
    return !isForAll() && peers().allMatch(PolicyRule::isProbe);
  }

  private static boolean isProbe(JsonNode peer) {
    return List.of(Mesh.PROBES_IPV4, Mesh.PROBES_IPV6).contains(Json.text(peer, "ipBlock", "cidr"));
  }

  /**
   * Whether the kubelet's probes of mongod and the sidecar pass, from an address given as a CIDR.
   */
  public boolean letsProbesIn(String address) {
    return isFor(address)
        && allows(set.port())
        && (set.keeperPort() == 0 || allows(set.keeperPort()));
  }

  private boolean isFor(String address) {
    return isForAll()
        || peers()
            .map(peer -> peer.path("ipBlock"))
            .filter(block -> contains(Json.text(block, "cidr"), address))
            .anyMatch(block ->
                Fields.texts(block, "except").stream().noneMatch(it -> contains(it, address)));
  }

  private static boolean contains(String network, String address) {
    String[] parts = network.split("/", -1);
    if (parts.length != 2) {
      return false;
    }
    try {
      byte[] base = InetAddress.ofLiteral(parts[0]).getAddress();
      byte[] own = InetAddress.ofLiteral(address.split("/", -1)[0]).getAddress();
      BigInteger difference = new BigInteger(1, base).xor(new BigInteger(1, own));
      return base.length == own.length
          && difference.bitLength() <= base.length * Byte.SIZE - Integer.parseInt(parts[1]);
    } catch (IllegalArgumentException noNetwork) {
      return false;
    }
  }

  private Stream<ObjectNode> peers() {
    return Fields.objects(tree(), direction.peers).stream();
  }

  private JsonNode tree() {
    return policy.tree().at(at);
  }
}

package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.manifests.drift.JoinObjects;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The NetworkPolicy rules that let the members of a source and of a new StatefulSet reach each
 * other. Pure.
 */
record JoinNetwork(NewSet set, Optional<SourceWorkload> workload, ReplicaSetConfig config) {
  private static final Pattern SERVICE_NAME =
      Pattern.compile(".+\\.([-a-z0-9]+)\\.svc(?:\\.(.+?))?\\.?");

  /** The namespace in a name of the Kubernetes cluster's DNS. */
  static Optional<String> namespaceOf(String host) {
    return Optional.of(SERVICE_NAME.matcher(host)).filter(Matcher::matches).map(it -> it.group(1));
  }

  /** The cluster domain in such a name, if it is complete. */
  static Optional<String> domainOf(String host) {
    return Optional.of(SERVICE_NAME.matcher(host)).filter(Matcher::matches).map(it -> it.group(2));
  }

  /** Whether a member of a workload is named by a load balancer, a node or a public DNS record. */
  static boolean isExternal(String host, SourceWorkload workload) {
    String ip = host.replaceAll("[\\[\\]]", "");
    String last = host.substring(host.lastIndexOf('.') + 1);
    return !isLoopback(host)
        && (!last.equals(host) || cidr(host).isPresent())
        && namespaceOf(host).isEmpty()
        && !last.equals(workload.address().namespace())
        && workload.all(Kind.SERVICE).stream()
            .noneMatch(
                it -> Json.name(it).equals(last) || Json.text(it, "spec", "clusterIP").equals(ip))
        && workload.all(Kind.POD).stream()
            .noneMatch(it -> Json.text(it, "status", "podIP").equals(ip));
  }

  static boolean isLoopback(String host) {
    return new HostPort(host, HostPort.DEFAULT_PORT).isLoopback();
  }

  /**
   * Whether pods of a namespace can resolve the name of a workload's member, as far as the name
   * shows.
   */
  static boolean resolves(String host, SourceWorkload workload, String namespace) {
    List<String> labels = List.of(host.split("\\.", -1));
    String own = workload.address().namespace();
    List<String> services = workload.all(Kind.SERVICE).stream().map(Json::name).toList();
    if (labels.size() == 2
        && labels.getLast().equals(own)
        && services.contains(labels.getFirst())) {
      return true;
    }
    if (labels.size() <= 2 && services.contains(labels.getLast())) {
      return own.equals(namespace);
    }
    return !isLoopback(host) && (labels.size() > 1 || cidr(host).isPresent());
  }

  /** An IP address or a network as a CIDR; empty for anything else. */
  static Optional<String> cidr(String text) {
    String[] parts = text.replaceAll("[\\[\\]]", "").split("/", 2);
    try {
      int bits = InetAddress.ofLiteral(parts[0]).getAddress().length * Byte.SIZE;
      int prefix = parts.length == 1 ? bits : Integer.parseInt(parts[1]);
      return Optional.of(parts[0] + "/" + prefix)
          .filter(_ -> prefix >= 0 && prefix <= bits && parts[0].matches(".*:.*|\\d+(\\.\\d+){3}"));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /**
   * The source's members and these networks, as peers. A workload's clients are left out, because
   * they would lose their access when the policy is deleted.
   */
  List<ObjectNode> peers(List<String> networks) {
    Stream<ObjectNode> pods =
        workload
            .map(it ->
                memberLabels(it)
                    .map(labels -> peer(it.address().namespace(), identifying(labels, it))))
            .orElseGet(() ->
                hosts().flatMap(it -> namespaceOf(it).stream()).map(it -> peer(it, Map.of())));
    Stream<ObjectNode> blocks =
        Stream.concat(
                networks.stream(),
                hosts().filter(it -> !isLoopback(it)).flatMap(it -> cidr(it).stream()))
            .map(it -> Json.object().set("ipBlock", Json.object().put("cidr", it)));
    return Stream.concat(pods, blocks).distinct().toList();
  }

  private Stream<String> hosts() {
    return config.members().stream().map(it -> it.host().host());
  }

  /** The labels of the workload's pods, and of members from other workloads, such as an arbiter. */
  private Stream<Map<String, String>> memberLabels(SourceWorkload source) {
    return Stream.concat(
        Stream.of(source.podLabels()),
        source.all(Kind.POD).stream()
            .filter(pod ->
                hosts().anyMatch(it -> it.startsWith(Json.name(pod) + "."))
                    || JoinObjects.companionsOf(source.address().name()).stream()
                        .anyMatch(it -> StatefulSetObject.ordinal(Json.name(pod), it).isPresent()))
            .map(Meta::labels));
  }

  /** Other labels, such as a version, may change during the migration. */
  private static Map<String, String> identifying(
      Map<String, String> labels, SourceWorkload source) {
    Map<String, String> kept = new TreeMap<>(labels);
    kept.keySet().retainAll(source.selector().keySet());
    return kept;
  }

  private static ObjectNode peer(String namespace, Map<String, String> labels) {
    ObjectNode peer = Json.object();
    Json.with(peer, "namespaceSelector", "matchLabels")
        .put(WellKnownKeys.NAMESPACE_NAME, namespace);
    labels.forEach((key, value) -> Json.with(peer, "podSelector", "matchLabels").put(key, value));
    return peer;
  }

  /**
   * An additional policy for each one of the source that may block the new members. It has the same
   * pods and directions, because a policy for any other would cut off the source's clients.
   */
  List<ObjectNode> sourcePolicies() {
    return workload.stream()
        .flatMap(source ->
            source.all(Kind.NETWORK_POLICY).stream()
                .filter(policy ->
                    memberLabels(source).anyMatch(it -> PodSelector.policyAppliesTo(policy, it)))
                .flatMap(policy ->
                    addition(policy, source, set.name() + "-join-" + Json.name(policy)).stream()))
        .toList();
  }

  private Optional<ObjectNode> addition(JsonNode policy, SourceWorkload source, String name) {
    String namespace = source.address().namespace();
    ObjectNode added =
        Meta.create(Kind.NETWORK_POLICY.apiVersion(), "NetworkPolicy", namespace, name);
    ObjectNode spec = added.putObject("spec");
    spec.set(
        "podSelector",
        Json.has(policy, "spec", "podSelector")
            ? Json.at(policy, "spec", "podSelector")
            : Json.object());
    for (String type : Fields.texts(policy, "spec", "policyTypes")) {
      boolean isIngress = type.equals("Ingress");
      String rules = type.toLowerCase(Locale.ROOT);
      String peers = isIngress ? "from" : "to";
      int port = isIngress ? source.port() : HostPort.DEFAULT_PORT;
      if (Fields.objects(policy, "spec", rules).stream()
          .noneMatch(it -> admits(it, peers, port, namespace))) {
        Json.list(spec, "policyTypes").add(type);
        ObjectNode rule = spec.putArray(rules).addObject();
        rule.putArray(peers).add(peer(set.namespace(), set.podLabels()));
        rule.putArray("ports").addObject().put("port", port);
      }
    }
    return spec.has("policyTypes") ? Optional.of(added) : Optional.empty();
  }

  /** Whether a rule certainly admits the new pods. */
  private boolean admits(JsonNode rule, String peers, int port, String namespace) {
    return hasPort(rule, port)
        && (rule.path(peers).isEmpty()
            || Fields.objects(rule, peers).stream().anyMatch(it -> selectsNewPods(it, namespace)));
  }

  private boolean selectsNewPods(JsonNode peer, String namespace) {
    return !peer.has("ipBlock")
        && (!peer.has("podSelector")
            || PodSelector.matches(peer.path("podSelector"), set.podLabels()))
        && (peer.has("namespaceSelector")
            ? PodSelector.matches(
                peer.path("namespaceSelector"),
                Map.of(WellKnownKeys.NAMESPACE_NAME, set.namespace()))
            : namespace.equals(set.namespace()));
  }

  /** The policy that the active site needs for a standby in another namespace; empty if none. */
  List<ObjectNode> standbyPolicies() {
    return workload.flatMap(it -> addition(mergedPolicy(it), it, standbyPolicyName())).stream()
        .toList();
  }

  /**
   * The same for another Kubernetes cluster. Routable names come with their own ingress rule, so
   * that is not demanded before the source has them.
   */
  Optional<ObjectNode> remotePolicy() {
    SourceWorkload source = workload.orElseThrow();
    JsonNode present = mergedPolicy(source).path("spec");
    ObjectNode added =
        Meta.create(
            Kind.NETWORK_POLICY.apiVersion(),
            "NetworkPolicy",
            source.address().namespace(),
            standbyPolicyName());
    ObjectNode spec = added.putObject("spec").set("podSelector", present.path("podSelector"));
    for (String type : Fields.texts(present, "policyTypes")) {
      boolean isIngress = type.equals("Ingress");
      String rules = type.toLowerCase(Locale.ROOT);
      List<Integer> ports = isIngress ? List.of(source.port()) : routablePorts();
      List<ObjectNode> outside =
          Fields.objects(present, rules).stream()
              .filter(it ->
                  it.path(isIngress ? "from" : "to").isEmpty()
                      || !it.findValues("ipBlock").isEmpty())
              .filter(it -> !isForProbes(it))
              .toList();
      if (hosts().allMatch(it -> isExternal(it, source))
          && !ports.stream().allMatch(port -> outside.stream().anyMatch(it -> hasPort(it, port)))) {
        Json.list(spec, "policyTypes").add(type);
        ArrayNode allowed = spec.putArray(rules).addObject().putArray("ports");
        ports.forEach(it -> allowed.addObject().put("port", it));
      }
    }
    return spec.has("policyTypes") ? Optional.of(added) : Optional.empty();
  }

  /** Istio's ambient mode sends the kubelet's probes from a link-local address. */
  private static boolean isForProbes(JsonNode rule) {
    return rule.findValues("cidr").stream().anyMatch(it -> it.asString("").startsWith("169.254."));
  }

  private List<Integer> routablePorts() {
    return set.options().network().memberNames().flatMap(RoutableNames::inUse).stream()
        .flatMap(it -> IntStream.range(0, set.members().replicas()).mapToObj(it::address))
        .flatMap(Optional::stream)
        .map(HostPort::port)
        .distinct()
        .toList();
  }

  private String standbyPolicyName() {
    return workload.orElseThrow().address().name() + "-standby-" + set.namespace();
  }

  /** One policy with the directions and rules of all that apply to the source's pods. */
  private static ObjectNode mergedPolicy(SourceWorkload source) {
    ObjectNode spec = Json.object();
    source.selector().forEach(Json.with(spec, "podSelector", "matchLabels")::put);
    for (String type : List.of("Ingress", "Egress")) {
      String rules = type.toLowerCase(Locale.ROOT);
      source.all(Kind.NETWORK_POLICY).stream()
          .filter(it ->
              PodSelector.policyAppliesTo(it, source.podLabels())
                  && Fields.texts(it, "spec", "policyTypes").contains(type))
          .forEach(it -> Json.list(spec, rules).addAll(Fields.objects(it, "spec", rules)));
      if (spec.has(rules)) {
        Json.list(spec, "policyTypes").add(type);
      }
    }
    return Json.object().set("spec", spec);
  }

  private static boolean hasPort(JsonNode rule, int port) {
    return rule.path("ports").isEmpty()
        || Fields.objects(rule, "ports").stream()
            .anyMatch(it -> Json.text(it, "port").equals(Integer.toString(port)));
  }
}

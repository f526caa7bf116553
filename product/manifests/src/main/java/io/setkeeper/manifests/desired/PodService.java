package io.setkeeper.manifests.desired;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.text.Patch;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Service that leads to one pod from outside.
 *
 * @param address the pod's address by the pattern
 */
public record PodService(DeclaredSet set, AddressPattern pattern, int ordinal, HostPort address) {
  /** The annotations from which ExternalDNS makes a DNS record: before 0.22, and since. */
  private static final List<String> HOSTNAMES =
      List.of("external-dns.alpha.kubernetes.io/hostname", "external-dns.kubernetes.io/hostname");

  private static final JsonPointer ANNOTATIONS = JsonPointer.compile("/metadata/annotations");
  private static final JsonPointer TARGET_PORT = JsonPointer.compile("/spec/ports/0/targetPort");

  /** The fields that decide who can reach a Service. */
  private static final List<String> SHARED =
      List.of(
          "loadBalancerClass",
          "loadBalancerSourceRanges",
          "allocateLoadBalancerNodePorts",
          "externalTrafficPolicy",
          "ipFamilyPolicy",
          "ipFamilies");

  public static ExternalServices.Type typeOf(JsonNode service) {
    return Stream.of(ExternalServices.Type.values())
        .filter(it -> it.name().equals(Json.text(service, "spec", "type")))
        .findFirst()
        .orElse(ExternalServices.Type.ClusterIP);
  }

  /** A new Service. It leads to its pod before that is ready: an unready member may still serve. */
  ObjectNode of(ExternalServices.Type type) {
    ObjectNode service = Meta.create("v1", "Service", set.item().namespace(), all().name(ordinal));
    if (type == ExternalServices.Type.LoadBalancer
        && !pattern.sharesHost()
        && !AddressPattern.isIpAddress(address.host())) {
      HOSTNAMES.forEach(
          key -> Json.with(service, "metadata", "annotations").put(key, address.host()));
    }
    ObjectNode spec =
        service.putObject("spec").put("type", type.name()).put("publishNotReadyAddresses", true);
    ObjectNode port =
        spec.putArray("ports")
            .addObject()
            .put("name", "mongodb")
            .put("port", type == ExternalServices.Type.LoadBalancer ? address.port() : set.port())
            .put("targetPort", set.port());
    if (type == ExternalServices.Type.NodePort && ExternalServices.isNodePort(pattern, address)) {
      port.put("nodePort", address.port());
    }
    spec.putObject("selector").put(WellKnownKeys.POD_NAME, all().pod(ordinal));
    return service;
  }

  /**
   * A new Service like that of another pod. So a load balancer beside internal ones is internal
   * too.
   */
  ObjectNode like(JsonNode sibling) {
    int other = all().ordinalOf(sibling).orElseThrow();
    String host = pattern.address(other).orElse(address).host();
    Pattern names =
        Pattern.compile("%s|%s\\b".formatted(Pattern.quote(host), Pattern.quote(all().pod(other))));
    ObjectNode service = of(typeOf(sibling));
    ObjectNode metadata = Json.with(service, "metadata");
    metadata.remove("annotations");
    for (String field : List.of("labels", "annotations")) {
      Fields.strings(sibling, "metadata", field)
          .forEach((key, value) ->
              Json.with(metadata, field)
                  .put(
                      key,
                      names
                          .matcher(value)
                          .replaceAll(it ->
                              it.group().equals(host) ? address.host() : all().pod(ordinal))));
    }
    HOSTNAMES.stream()
        .filter(key -> Json.has(metadata, "annotations", key))
        .forEach(key -> Json.with(metadata, "annotations").put(key, address.host()));
    SHARED.stream()
        .filter(field -> Json.has(sibling, "spec", field))
        .forEach(field -> Json.with(service, "spec").set(field, Json.at(sibling, "spec", field)));
    return service;
  }

  /** The host and the port of the address, which an option has asked for. */
  OwnedFields ownedAddress(String option) {
    return new OwnedFields(
        "now for " + address, option + " gives its pod this address", PodService::copyAddress);
  }

  private static void copyAddress(Patch patch, JsonNode desired) {
    JsonNode service = patch.original();
    JsonPointer former = ANNOTATIONS.appendProperty(HOSTNAMES.getFirst());
    JsonPointer current = ANNOTATIONS.appendProperty(HOSTNAMES.getLast());
    if (service.at(current).isMissingNode()) {
      patch.set(current, service.at(former));
    }
    if (!Json.same(service.at(TARGET_PORT), desired.at(TARGET_PORT))) {
      return;
    }
    String port = typeOf(service) == ExternalServices.Type.LoadBalancer ? "port" : "nodePort";
    Stream.of(former, current, TARGET_PORT.head().appendProperty(port))
        .filter(it -> patch.result().at(it).isValueNode())
        .forEach(it -> patch.copy(it, desired));
  }

  private ExternalServices all() {
    return ExternalRoutes.of(set);
  }
}

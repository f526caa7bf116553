package io.setkeeper.manifests.model;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The Services that lead clients or members from outside to the pods of a StatefulSet: one for each
 * pod.
 */
public record ExternalServices(StatefulSetObject statefulSet) {

  private static final int MOST_MEMBERS = 50;

  /** The type of the Services. */
  public enum Type {
    LoadBalancer,
    NodePort,
    /** For a gateway that passes TLS through. */
    ClusterIP;

    /** The type that fits an address. Pods that share a host can't have a load balancer each. */
    public static Type of(AddressPattern pattern, HostPort address) {
      if (isNodePort(pattern, address)) {
        return NodePort;
      }
      return pattern.sharesHost() ? ClusterIP : LoadBalancer;
    }
  }

  /**
   * Whether each pod has a port of its own, and this one is in Kubernetes' default range for node
   * ports.
   */
  public static boolean isNodePort(AddressPattern pattern, HostPort address) {
    return pattern.hasOwnPorts() && address.port() >= 30_000 && address.port() <= 32_767;
  }

  /** What the annotation asks for; empty without it, or if it can't be read. */
  public Optional<ExternalAccess> access() {
    try {
      return Optional.of(
          ExternalAccess.parse(Meta.annotation(statefulSet.tree(), Annotations.EXTERNAL)));
    } catch (IllegalArgumentException reportedByCheck) {
      return Optional.empty();
    }
  }

  /** The routable names; none without their annotation, or if it can't be read. */
  public RoutableNames memberNames() {
    try {
      return RoutableNames.parse(Meta.annotation(statefulSet.tree(), Annotations.MEMBER_NAMES));
    } catch (IllegalArgumentException reportedByCheck) {
      return RoutableNames.NONE;
    }
  }

  /** The option of {@code modernize} that writes the Services, for a shell. */
  public String option() {
    return memberNames().pattern().isPresent()
        ? "--member-names '%s'".formatted(memberNames())
        : "--external '%s'".formatted(access().orElseThrow().toString().replace("'", "'\\''"));
  }

  /** The pattern that the Services follow; empty if the annotations ask for none. */
  public Optional<AddressPattern> pattern() {
    return memberNames().pattern().or(() -> access().flatMap(ExternalAccess::pattern));
  }

  /** The outside names that the members' certificate needs. */
  public List<String> certificateNames() {
    int first = statefulSet.firstOrdinal();
    return Stream.of(
            access().map(it -> it.certificateNames(first, statefulSet.replicas())),
            memberNames().pattern().map(it -> it.certificateNames(first, statefulSet.replicas())))
        .flatMap(Optional::stream)
        .flatMap(List::stream)
        .toList();
  }

  /** The ordinals of the wanted pods. */
  public List<Integer> ordinals() {
    return IntStream.range(0, Math.min(statefulSet.replicas(), MOST_MEMBERS))
        .mapToObj(i -> statefulSet.firstOrdinal() + i)
        .toList();
  }

  public String pod(int ordinal) {
    return statefulSet.name() + "-" + ordinal;
  }

  /** The name of the Service that Setkeeper writes for a pod. */
  public String name(int ordinal) {
    return pod(ordinal) + "-external";
  }

  /** The ordinal of the only pod that a Service of any name selects; empty for other Services. */
  public OptionalInt ordinalOf(JsonNode service) {
    Map<String, String> selector = Fields.strings(service, "spec", "selector");
    String pod =
        selector.getOrDefault(
            WellKnownKeys.POD_NAME,
            statefulSet.name() + "-" + selector.getOrDefault(WellKnownKeys.POD_INDEX, ""));
    selector.keySet().removeAll(List.of(WellKnownKeys.POD_NAME, WellKnownKeys.POD_INDEX));
    return Fields.matches(selector, statefulSet.podLabels())
        ? StatefulSetObject.ordinal(pod, statefulSet.name())
        : OptionalInt.empty();
  }

  /** The ordinals of the pods that need a Service, and have none among these. */
  public List<Integer> missing(List<? extends JsonNode> services) {
    // A sandbox's proxies need no Service.
    return pattern().filter(it -> !it.text().startsWith("127.0.0.1:")).isEmpty()
        ? List.of()
        : ordinals().stream()
            .filter(o -> services.stream().noneMatch(it -> ordinalOf(it).equals(OptionalInt.of(o))))
            .toList();
  }

  /** What follows from a pod that has no Service. */
  public String effectOfMissing() {
    if (memberNames().pattern().isPresent()) {
      return "the other members can't reach such a member by its routable name";
    }
    return PodTemplate.of(statefulSet.tree()).router().isPresent()
        ? "external clients can't use such a router"
        : "external clients can't write while such a member is primary";
  }

  /** Whether the StatefulSet has the annotation, with any value. */
  public boolean isAnnotated() {
    return Json.has(statefulSet.tree(), "metadata", "annotations", Annotations.EXTERNAL);
  }

  /**
   * The names of the Services that were made for access from outside. They lead to their pods with
   * or without horizons.
   */
  public List<String> open(List<? extends JsonNode> services) {
    return services.stream()
        .filter(it ->
            ordinalOf(it).stream()
                .anyMatch(ordinal ->
                    Json.name(it).equals(name(ordinal))
                        || (isAnnotated()
                            && Json.text(it, "spec", "type").matches("LoadBalancer|NodePort"))))
        .map(Json::name)
        .toList();
  }
}

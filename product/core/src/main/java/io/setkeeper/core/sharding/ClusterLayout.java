package io.setkeeper.core.sharding;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the API server has of a cluster.
 *
 * @param parts by name; none if they are unknown
 * @param unknown why the StatefulSets or their pods could not be read
 * @param failures the commands that fail, by StatefulSet, as the coordinator has reported them
 */
public record ClusterLayout(
    String name,
    List<ClusterPart> parts,
    Optional<String> unknown,
    Map<String, CommandFailure> failures) {
  public ClusterLayout {
    parts = parts.stream().sorted(Comparator.comparing(ClusterPart::name)).toList();
    failures = Map.copyOf(failures);
  }

  /** A cluster in which no command fails. */
  public static ClusterLayout of(String name, List<ClusterPart> parts) {
    return new ClusterLayout(name, parts, Optional.empty(), Map.of());
  }

  /** A cluster that could not be read. */
  public static ClusterLayout unreadable(String name, String why) {
    return new ClusterLayout(name, List.of(), Optional.of(why), Map.of());
  }

  /** The same cluster with other failures. */
  public ClusterLayout with(Map<String, CommandFailure> others) {
    return new ClusterLayout(name, parts, unknown, others);
  }

  /** The parts of a role. */
  public List<ClusterPart> parts(ClusterRole role) {
    return parts.stream().filter(part -> part.role() == role).toList();
  }

  /** The part with this StatefulSet. */
  public Optional<ClusterPart> part(String statefulSet) {
    return parts.stream().filter(part -> part.name().equals(statefulSet)).findFirst();
  }

  /** The part whose pods are the members of a shard. */
  public Optional<ClusterPart> partOf(Shard shard) {
    return parts.stream().filter(shard::runsIn).findFirst();
  }

  /** The name of a member's pod, or its host if it has none. */
  public String nameOf(HostPort member) {
    return podOf(member).map(Pod::name).orElse(member.toString());
  }

  /** Whether a member's pod terminates on a node that is not known to have failed. */
  public boolean isShuttingDown(HostPort member) {
    return podOf(member)
        .filter(pod -> pod.terminating() && pod.placement().unreportedSince().isEmpty())
        .isPresent();
  }

  private Optional<Pod> podOf(HostPort member) {
    return parts.stream().flatMap(part -> part.podOf(member).stream()).findFirst();
  }

  /** The hosts of all wanted routers. */
  public List<HostPort> routers() {
    return parts(ClusterRole.ROUTER).stream().flatMap(part -> part.hosts().stream()).toList();
  }

  /** Their addresses for clients outside Kubernetes, by the first pattern of each annotation. */
  public List<HostPort> externalRouters() {
    return parts(ClusterRole.ROUTER).stream().flatMap(ClusterPart::externalAddresses).toList();
  }
}

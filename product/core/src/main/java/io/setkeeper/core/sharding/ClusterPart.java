package io.setkeeper.core.sharding;

import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A StatefulSet with the label of a cluster.
 *
 * @param uid another one for each StatefulSet that has had this name
 * @param version its resourceVersion
 * @param hosts the hosts of the wanted pods, whether they exist or not
 */
public record ClusterPart(
    ClusterRole role,
    StatefulSetView.Known statefulSet,
    String uid,
    String version,
    ClusterRequests orders,
    List<HostPort> hosts,
    List<Pod> pods) {
  public ClusterPart {
    hosts = List.copyOf(hosts);
    pods = List.copyOf(pods);
  }

  /** The name of the StatefulSet. */
  public String name() {
    return statefulSet.name();
  }

  /** Whether a host is one of its pods: {@code POD[.SERVICE[.NAMESPACE...]]}, or a pod's IP. */
  public boolean owns(HostPort host) {
    List<String> labels = List.of(host.host().split("\\.", -1));
    boolean isHere = labels.size() < 3 || labels.get(2).equals(statefulSet.namespace());
    return (isHere && statefulSet.ordinalOf(host).isPresent())
        || pods.stream().anyMatch(pod -> pod.isAt(host));
  }

  /** The pod of a member, under any of its names. */
  Optional<Pod> podOf(HostPort member) {
    return pods.stream()
        .filter(pod ->
            pod.host().equals(member)
                || pod.isAt(member)
                || (owns(member) && (member.host() + ".").startsWith(pod.name() + ".")))
        .findFirst();
  }

  /** Whether data may be moved to it. */
  boolean takesData() {
    return !orders.staysOut() && !statefulSet.paused() && !statefulSet.removesAllPods();
  }

  Stream<HostPort> externalAddresses() {
    return statefulSet.annotations().external().flatMap(ExternalAccess::pattern).stream()
        .flatMap(pattern ->
            IntStream.range(0, hosts.size())
                .mapToObj(i -> pattern.address(statefulSet.firstOrdinal() + i))
                .flatMap(Optional::stream));
  }
}

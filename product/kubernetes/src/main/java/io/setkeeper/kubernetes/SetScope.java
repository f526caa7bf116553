package io.setkeeper.kubernetes;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.model.DeclaredSet;
import java.util.Map;

/**
 * The scope of a replica set: its StatefulSet, its pods, and the names of its members.
 *
 * @param namespace the namespace of the StatefulSet
 * @param statefulSet the name of the StatefulSet
 * @param podLabels the labels that all its pods have; if empty, only their names identify them
 * @param service the governing Service, which gives the pods their host names
 * @param domain the cluster's domain, cluster.local by default
 * @param port the port of every mongod
 */
public record SetScope(
    String namespace,
    String statefulSet,
    Map<String, String> podLabels,
    String service,
    String domain,
    int port) {

  public SetScope {
    podLabels = Map.copyOf(podLabels);
  }

  /** The member's host in the replica-set config. It stays the same when the pod is replaced. */
  public HostPort host(String pod) {
    return new HostPort("%s.%s.%s.svc.%s".formatted(pod, service, namespace, domain), port);
  }

  Selection pods() {
    return Selection.pods(statefulSet, podLabels);
  }

  /** The name of the set's record and of its Lease. */
  String recordName() {
    return DeclaredSet.recordName(statefulSet);
  }
}

package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.network.Ipv6Options;
import io.setkeeper.manifests.template.ConfigMaps;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The problem of a mongod that does not listen on its pod's address. Pure. */
final class NetworkProblems {
  private NetworkProblems() {}

  /** The kubelet and the sidecars use the first address of a pod. */
  static Optional<Diagnostic> of(SetObjects set, JsonNode object) {
    PodObject pod = new PodObject(object);
    return pod.ip()
        .filter(address -> address.contains(":"))
        .flatMap(_ -> pod.template(ConfigMaps.NONE).member())
        .flatMap(mongod -> new Ipv6Options(mongod).remedy())
        .map(remedy ->
            CheckCode.IPV6
                .error(
                    SetObjects.name(object),
                    "its address is IPv6, and mongod listens only with IPv4",
                    "%s in %s (the chart has mongod.ipv6). Then delete the pod"
                        .formatted(remedy, set.name()))
                .untilSolved());
  }
}

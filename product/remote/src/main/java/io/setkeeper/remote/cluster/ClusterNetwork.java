package io.setkeeper.remote.cluster;

import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.network.AddressFamilies;

/** The network of a cluster. */
public record ClusterNetwork(Kube kube) {
  /**
   * Whether IPv6 is the cluster's first or only address family. The Service of the API server
   * always has that one. False if the user may not read it.
   */
  public boolean beginsWithIpv6() {
    try {
      return kube.find(Ref.to(Kind.SERVICE, "default", "kubernetes"))
          .filter(service -> new AddressFamilies(service).beginWithIpv6())
          .isPresent();
    } catch (ApiException notAllowed) {
      return false;
    }
  }
}

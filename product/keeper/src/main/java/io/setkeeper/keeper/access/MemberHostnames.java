package io.setkeeper.keeper.access;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import io.setkeeper.observe.AddressResolver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The members' host names by address. The sidecar connects to pods by their IP, because a name may
 * not resolve yet. The certificate of a mongod is issued for its host name.
 */
public final class MemberHostnames {
  private final HostPort ownAddress;
  private final String ownName;
  private final Map<String, String> byAddress = new ConcurrentHashMap<>();

  /**
   * @param ownAddress the address of this pod's mongod
   * @param ownName the host name of this pod's member
   */
  public MemberHostnames(HostPort ownAddress, String ownName) {
    this.ownAddress = ownAddress;
    this.ownName = ownName;
  }

  void learn(List<Pod> pods) {
    for (Pod pod : pods) {
      AddressResolver.POD_ADDRESS
          .to(pod)
          .ifPresent(address -> byAddress.put(address.host(), pod.clusterHost().host()));
    }
  }

  /** The host name of the mongod at an address, or the address itself if it belongs to no pod. */
  public String of(HostPort address) {
    return address.equals(ownAddress)
        ? ownName
        : byAddress.getOrDefault(address.host(), address.host());
  }
}

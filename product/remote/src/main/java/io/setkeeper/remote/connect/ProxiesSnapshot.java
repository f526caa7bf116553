package io.setkeeper.remote.connect;

import io.setkeeper.proxy.ConnectionString;
import io.setkeeper.proxy.MemberAddress;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of the proxies at one moment.
 *
 * @param membership empty while no mongod has reported a replica set
 * @param proxies each member's port on 127.0.0.1
 * @param unavailable the reason why a pod's mongod can't be reached, by pod
 * @param trouble why the API server's changes can't be received; empty if they can
 */
record ProxiesSnapshot(
    Optional<Membership> membership,
    NavigableMap<MemberAddress, Integer> proxies,
    NavigableMap<String, String> unavailable,
    Optional<String> trouble) {

  /** The view before anything is known. */
  static final ProxiesSnapshot BLANK =
      new ProxiesSnapshot(Optional.empty(), new TreeMap<>(), new TreeMap<>(), Optional.empty());

  /** The connection string for clients on this machine, once there is a proxy. */
  Optional<String> uri() {
    return membership
        .filter(_ -> !proxies.isEmpty())
        .map(known ->
            known.areRouters()
                ? ConnectionString.ofRouterProxies(proxies)
                : ConnectionString.outside(known.set(), proxies));
  }
}

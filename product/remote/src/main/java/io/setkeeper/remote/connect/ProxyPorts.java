package io.setkeeper.remote.connect;

import io.setkeeper.proxy.MemberAddress;
import io.setkeeper.proxy.ReplicaSetProxy;
import io.setkeeper.remote.CommandException;
import java.util.Map;
import java.util.Optional;

/**
 * The ports for the proxies. A pod's port is the requested first port plus the pod's ordinal. If no
 * port is requested, free ports are used.
 */
public final class ProxyPorts {
  /** The first port in the search for free ones. The sandbox begins its search 100 below. */
  private static final int FIRST = 27_217;

  private static final int LAST = 65_535;
  private final Optional<Integer> first;
  private final ReplicaSetProxy proxies;

  /**
   * Creates the proxies. No port is open yet.
   *
   * @param first the port for ordinal 0; if empty, any free ports
   * @throws CommandException if the port is out of bounds
   */
  public ProxyPorts(Optional<Integer> first) {
    if (first.isPresent() && (first.get() < 1 || first.get() > LAST)) {
      throw new CommandException(
          "--port %d is not a valid port".formatted(first.get()), "Use 1 to " + LAST);
    }
    this.first = first;
    this.proxies = new ReplicaSetProxy(first.orElse(FIRST), Map.of());
  }

  ReplicaSetProxy proxies() {
    return proxies;
  }

  void prefer(Membership membership) {
    Map<MemberAddress, Integer> open = proxies.ports();
    membership
        .pods()
        .forEach((member, pod) ->
            pod.filter(_ -> !open.containsKey(member))
                .flatMap(this::port)
                .ifPresent(port -> proxies.prefer(member, port)));
  }

  /**
   * Checks that every pod's proxy has the requested port.
   *
   * @throws CommandException if another process uses one of them
   */
  void check(Membership membership) {
    Map<MemberAddress, Integer> open = proxies.ports();
    membership
        .pods()
        .forEach((member, pod) ->
            pod.flatMap(this::port)
                .filter(port -> !port.equals(open.get(member)))
                .ifPresent(port -> isInUse(port, pod.orElseThrow())));
  }

  private static void isInUse(int port, String pod) {
    throw new CommandException(
        "127.0.0.1:%d, the port for %s, is in use".formatted(port, pod),
        "Stop the process that uses it, or specify another port: --port N");
  }

  private Optional<Integer> port(String pod) {
    int ordinal = Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    return first.map(port -> port + ordinal).filter(port -> port <= LAST);
  }
}

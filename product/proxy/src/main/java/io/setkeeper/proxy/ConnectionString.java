package io.setkeeper.proxy;

import static java.util.stream.Collectors.joining;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * MongoDB connection strings for a replica set or for routers. Members are listed in their natural
 * order, so the same set always gives the same string.
 */
public final class ConnectionString {
  private ConnectionString() {}

  /**
   * The connection string for clients outside the cluster: {@code
   * mongodb://127.0.0.1:p0,127.0.0.1:p1/?replicaSet=rs0}.
   *
   * @param proxies the proxies' ports, as returned by {@link ReplicaSetProxy#ports}; at least one
   * @throws IllegalArgumentException if there are none
   */
  public static String outside(String set, Map<MemberAddress, Integer> proxies) {
    return ofRouterProxies(proxies) + option(set);
  }

  /**
   * The connection string for clients inside the cluster, with the members' own host names.
   *
   * @param members at least one
   * @throws IllegalArgumentException if there are none
   */
  public static String inside(String set, Collection<MemberAddress> members) {
    return ofRouters(members) + option(set);
  }

  /** The connection string for the proxies of routers, at least one. It names no replica set. */
  public static String ofRouterProxies(Map<MemberAddress, Integer> proxies) {
    return render(new TreeMap<>(proxies).values().stream().map(port -> Ports.ADDRESS + ":" + port));
  }

  /** The connection string with the routers' own host names, at least one. */
  public static String ofRouters(Collection<MemberAddress> routers) {
    return render(routers.stream().sorted().map(MemberAddress::toString));
  }

  private static String option(String set) {
    return "?replicaSet=" + URLEncoder.encode(set, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static String render(Stream<String> hosts) {
    String seeds = hosts.collect(joining(","));
    if (seeds.isEmpty()) {
      throw new IllegalArgumentException("A connection string needs at least one member");
    }
    return "mongodb://" + seeds + "/";
  }
}

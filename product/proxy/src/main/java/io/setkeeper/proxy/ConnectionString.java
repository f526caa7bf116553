package io.setkeeper.proxy;

import static java.util.stream.Collectors.joining;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * MongoDB connection strings for a replica set. Members are listed in their natural order, so the
 * same set always gives the same string.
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
    return render(
        set, new TreeMap<>(proxies).values().stream().map(port -> Ports.ADDRESS + ":" + port));
  }

  /**
   * The connection string for clients inside the cluster, with the members' own host names.
   *
   * @param members at least one
   * @throws IllegalArgumentException if there are none
   */
  public static String inside(String set, Collection<MemberAddress> members) {
    return render(set, members.stream().sorted().map(MemberAddress::toString));
  }

  private static String render(String set, Stream<String> hosts) {
    String seeds = hosts.collect(joining(","));
    if (seeds.isEmpty()) {
      throw new IllegalArgumentException("A connection string needs at least one member");
    }
    String name = URLEncoder.encode(set, StandardCharsets.UTF_8).replace("+", "%20");
    return "mongodb://" + seeds + "/?replicaSet=" + name;
  }
}

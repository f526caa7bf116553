package io.setkeeper.mongodb.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.users.ConnectionOptions;
import io.setkeeper.core.users.Declaration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * How applications reach a set, and the connection Secret that follows from it (servicebinding.io).
 *
 * @param setName empty for the routers of a sharded cluster
 * @param seeds members from which a driver learns the others; none if clients belong at routers
 *     that are unknown
 * @param primary the Service that follows the primary, for clients that take one host
 * @param outside the members' addresses outside the cluster, if they have any
 */
public record SetAddress(
    String setName,
    List<String> seeds,
    String primary,
    int port,
    List<String> outside,
    boolean tls) {

  /** The keys that the sidecar writes or removes. Any other key of the Secret stays. */
  public static final Set<String> KEYS =
      Set.of(
          "type",
          "provider",
          "username",
          "password",
          "database",
          "host",
          "port",
          "uri",
          "connectionString.standard",
          "uri-external",
          "ca.crt");

  public SetAddress {
    seeds = List.copyOf(seeds);
    outside = List.copyOf(outside);
  }

  /**
   * The address of a sharded cluster. A driver learns of no other routers, so all are listed. A
   * client that takes one host gets the first: a Service before several would break its cursors.
   */
  public static SetAddress ofRouters(List<HostPort> routers, List<HostPort> external, boolean tls) {
    HostPort first = routers.getFirst();
    return new SetAddress(
        "",
        routers.stream().map(HostPort::toString).toList(),
        first.host(),
        first.port(),
        external.stream().filter(_ -> tls).map(HostPort::toString).toList(),
        tls);
  }

  /** This set as one whose clients belong at routers. */
  public SetAddress withoutSeeds() {
    return new SetAddress(setName, List.of(), primary, port, List.of(), tls);
  }

  /**
   * Whether a connection Secret needs no change. While the routers are unknown, an address in this
   * namespace stays: applications use it during a failover of the config servers, and while their
   * set becomes a shard.
   *
   * @param present its data with one of the {@link #KEYS}
   */
  public boolean isIn(Map<String, String> present, Declaration.User user, Optional<String> ca) {
    Map<String, String> wanted = connection(user, ca);
    boolean stays =
        seeds.isEmpty()
            && present.getOrDefault("host", "").endsWith(primary.replaceFirst("^[^.]*", ""));
    return stays ? present.entrySet().containsAll(wanted.entrySet()) : present.equals(wanted);
  }

  /**
   * The data of a user's connection Secret.
   *
   * @param ca the certificates that the members' are checked with; empty if every system has them
   */
  public Map<String, String> connection(Declaration.User user, Optional<String> ca) {
    Map<String, String> data = new TreeMap<>();
    data.put("type", "mongodb");
    data.put("provider", "setkeeper");
    data.put("username", user.principal().name());
    data.put("password", user.password());
    data.put("database", user.principal().database());
    ca.ifPresent(it -> data.put("ca.crt", it));
    if (seeds.isEmpty()) {
      return data;
    }
    String file =
        ca.flatMap(_ -> user.caFile())
            .map(it -> "&tlsCAFile=" + encoded(it).replace("%2F", "/"))
            .orElse("");
    String uri =
        uri(user, seeds, user.options())
            + (tls && !user.options().declinesTls() ? "&tls=true" + file : "");
    data.put("host", primary);
    data.put("port", String.valueOf(port));
    data.put("uri", uri);
    data.put("connectionString.standard", uri);
    if (!outside.isEmpty()) {
      data.put("uri-external", uri(user, outside, user.options().allowingTls()) + "&tls=true");
    }
    return data;
  }

  private String uri(Declaration.User user, List<String> hosts, ConnectionOptions chosen) {
    String database = user.principal().database();
    String options = chosen.text();
    return "mongodb://%s:%s@%s/%s?%sauthSource=%s%s"
        .formatted(
            encoded(user.principal().name()),
            encoded(user.password()),
            String.join(",", hosts),
            database,
            setName.isEmpty() ? "" : "replicaSet=" + encoded(setName) + "&",
            database,
            options.isEmpty() ? "" : "&" + options);
  }

  /** Drivers disagree on a plus sign and others, so only RFC 3986's unreserved characters stay. */
  private static String encoded(String text) {
    StringBuilder out = new StringBuilder();
    for (byte b : text.getBytes(UTF_8)) {
      boolean stays = b > 0 && (Character.isLetterOrDigit(b) || "-._~".indexOf(b) >= 0);
      out.append(stays ? Character.toString(b) : "%%%02X".formatted(b));
    }
    return out.toString();
  }
}

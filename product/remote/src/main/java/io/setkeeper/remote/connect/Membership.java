package io.setkeeper.remote.connect;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.toMap;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import io.setkeeper.mongodb.connection.HelloStream.News;
import io.setkeeper.proxy.MemberAddress;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The members that a replica set reports to its clients, or the routers of a sharded cluster, and
 * their pods. Pure.
 *
 * @param set the name of the replica set, or of the sharded cluster
 * @param pods each member's pod; empty for a member that is not a pod of the StatefulSet
 * @param primary empty if the set has none
 */
record Membership(
    String set,
    NavigableMap<MemberAddress, Optional<String>> pods,
    Optional<MemberAddress> primary,
    boolean areRouters) {

  /**
   * The order in which answers are trusted: the primary's first, then the one with the newest
   * config.
   */
  private static final Comparator<News.Hello> TRUST =
      comparing(News.Hello::writable).thenComparingInt(News.Hello::configVersion);

  /** The members of a replica set. */
  Membership(
      String set,
      NavigableMap<MemberAddress, Optional<String>> pods,
      Optional<MemberAddress> primary) {
    this(set, pods, primary, false);
  }

  /**
   * The routers of a cluster; empty while none answers. A router whose pod is gone stays, because
   * the clients have its port in their connection strings.
   */
  static Optional<Membership> ofRouters(
      String cluster,
      MongoSet set,
      Collection<Pod> pods,
      Map<String, News> heard,
      Optional<Membership> before) {
    if (heard.values().stream().noneMatch(News.Hello.class::isInstance)) {
      return Optional.empty();
    }
    NavigableMap<MemberAddress, Optional<String>> routers = new TreeMap<>();
    before.map(Membership::pods).ifPresent(routers::putAll);
    Stream.concat(
            set.wantedPods().stream(),
            pods.stream().filter(pod -> !pod.terminating()).map(Pod::name))
        .forEach(pod -> routers.put(address(HostPort.parse(set.host(pod))), Optional.of(pod)));
    return Optional.of(new Membership(cluster, routers, Optional.empty(), true));
  }

  /**
   * The membership that the mongods report; empty if none of them reports a replica set.
   *
   * @param pods the existing pods of the StatefulSet
   * @param heard the last answer of each pod's mongod
   * @param before the previous membership; a member keeps its pod from there if no mongod
   *     identifies it any more
   */
  static Optional<Membership> of(
      MongoSet set, Collection<Pod> pods, Map<String, News> heard, Optional<Membership> before) {
    Map<String, News.Hello> hellos =
        heard.entrySet().stream()
            .filter(entry -> entry.getValue() instanceof News.Hello hello && isInASet(hello))
            .collect(toMap(Map.Entry::getKey, entry -> (News.Hello) entry.getValue()));
    return hellos.values().stream().max(TRUST).map(hello -> of(set, pods, hellos, before, hello));
  }

  private static boolean isInASet(News.Hello hello) {
    return hello.set().isPresent() && !hello.members().isEmpty();
  }

  private static Membership of(
      MongoSet set,
      Collection<Pod> pods,
      Map<String, News.Hello> hellos,
      Optional<Membership> before,
      News.Hello trusted) {
    NavigableMap<MemberAddress, Optional<String>> members = new TreeMap<>();
    for (HostPort host : trusted.members()) {
      MemberAddress member = address(host);
      members.put(
          member,
          pod(set, pods, hellos, host)
              .or(() ->
                  before.flatMap(m -> Optional.ofNullable(m.pods.get(member)).flatMap(p -> p))));
    }
    Optional<HostPort> primary = trusted.writable() ? trusted.self() : trusted.primary();
    return new Membership(trusted.set().orElseThrow(), members, primary.map(Membership::address));
  }

  private static MemberAddress address(HostPort host) {
    return new MemberAddress(host.host(), host.port());
  }

  /**
   * The pod of a member: the one whose mongod says that it is this member, or else the one with
   * that name, which need not exist, or else the one at that address.
   */
  private static Optional<String> pod(
      MongoSet set, Collection<Pod> pods, Map<String, News.Hello> hellos, HostPort host) {
    return hellos.entrySet().stream()
        .filter(entry -> entry.getValue().self().filter(host::equals).isPresent())
        .map(Map.Entry::getKey)
        .min(comparingInt(String::length).thenComparing(pod -> pod))
        .or(() -> named(set, host))
        .or(() ->
            pods.stream()
                .filter(pod -> pod.host().equals(host) || isAt(pod, host, set.port()))
                .map(Pod::name)
                .findFirst());
  }

  private static boolean isAt(Pod pod, HostPort host, int port) {
    return host.port() == port && pod.address().filter(host::hasAddress).isPresent();
  }

  /**
   * The pod that a host names in full, or shortened as pods may do. {@code mongo-0.example.com} is
   * a different host.
   */
  private static Optional<String> named(MongoSet set, HostPort host) {
    int dot = host.host().indexOf('.');
    String pod = dot < 0 ? host.host() : host.host().substring(0, dot);
    boolean isOurs =
        set.owns(pod)
            && host.port() == set.port()
            && (set.host(pod).replace(':', '.') + ".").startsWith(host.host() + ".");
    return isOurs ? Optional.of(pod) : Optional.empty();
  }

  /** The members that are not pods of the StatefulSet. */
  List<MemberAddress> strangers() {
    return pods.entrySet().stream()
        .filter(member -> member.getValue().isEmpty())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The member that runs in a pod. */
  Optional<MemberAddress> member(String pod) {
    return pods.entrySet().stream()
        .filter(member -> member.getValue().filter(pod::equals).isPresent())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** A member's name for people: its pod, or else its address. */
  String name(MemberAddress member) {
    return Optional.ofNullable(pods.get(member)).flatMap(pod -> pod).orElseGet(member::toString);
  }
}

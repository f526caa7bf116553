package io.setkeeper.proxy;

import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TCP proxies of one replica set: a listener on 127.0.0.1 for each member. Thread-safe.
 *
 * <p>A member keeps its port for as long as this object lives, even if it is removed and added
 * again. To keep the ports over a restart, save {@link #rememberedPorts} and pass them to the
 * constructor.
 */
public final class ReplicaSetProxy implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaSetProxy.class);

  private final int firstPort;
  private final Map<MemberAddress, Integer> remembered;
  private final Set<String> unknown = ConcurrentHashMap.newKeySet();
  private volatile Map<MemberAddress, MemberProxy> open = Map.of();
  private boolean closed;

  /**
   * Creates the object without opening any proxy.
   *
   * @param firstPort the first port to try for a member that has none yet, 1 to 65535
   * @param preferred the ports that members had before; if one is in use, the next free port is
   *     taken
   * @throws IllegalArgumentException if a port is out of range
   */
  public ReplicaSetProxy(int firstPort, Map<MemberAddress, Integer> preferred) {
    this.firstPort = Ports.check(firstPort);
    preferred.values().forEach(Ports::check);
    this.remembered = new HashMap<>(preferred);
  }

  /**
   * Opens, keeps and closes proxies so that there is exactly one for each of these members. A proxy
   * that is closed also closes the connections through it. A proxy that stays uses the upstream
   * given here for new connections.
   *
   * @throws BindException if there is no free port for a new member; in that case nothing has
   *     changed
   * @throws IllegalStateException after {@link #close}
   */
  public synchronized void update(Map<MemberAddress, Upstream> members) throws IOException {
    if (closed) {
      throw new IllegalStateException("The replica set proxy is closed");
    }
    Map<MemberAddress, MemberProxy> added = openNew(members);
    Map<MemberAddress, MemberProxy> before = open;
    Map<MemberAddress, MemberProxy> now = new HashMap<>(added);
    before.forEach((member, proxy) -> {
      Upstream upstream = members.get(member);
      if (upstream != null) {
        proxy.leadTo(upstream);
        now.put(member, proxy);
      }
    });
    open = Map.copyOf(now);
    added.forEach((member, proxy) -> remembered.put(member, proxy.port()));
    added.values().forEach(MemberProxy::start);
    before.forEach((member, proxy) -> {
      if (!now.containsKey(member)) {
        proxy.close();
      }
    });
  }

  /**
   * Sets the port that a member without a proxy gets, if that port is free when its proxy is
   * opened.
   *
   * @throws IllegalArgumentException if the port is out of range
   */
  public synchronized void prefer(MemberAddress member, int port) {
    remembered.put(member, Ports.check(port));
  }

  /**
   * Reserves ports for members. A proxy of theirs on another port is closed, and the next {@link
   * #update} opens it again. Removed members no longer reserve these ports.
   *
   * @throws IllegalArgumentException if a port is out of range
   */
  public synchronized void reserve(Map<MemberAddress, Integer> ports) {
    ports.values().forEach(Ports::check);
    Map<MemberAddress, MemberProxy> kept = new HashMap<>();
    open.forEach((member, proxy) -> {
      if (ports.getOrDefault(member, proxy.port()) == proxy.port()) {
        kept.put(member, proxy);
      } else {
        proxy.close();
      }
    });
    open = Map.copyOf(kept);
    remembered
        .entrySet()
        .removeIf(it -> !kept.containsKey(it.getKey()) && ports.containsValue(it.getValue()));
    remembered.putAll(ports);
  }

  /** The ports of the open proxies, in the order of the members. */
  public SortedMap<MemberAddress, Integer> ports() {
    SortedMap<MemberAddress, Integer> ports = new TreeMap<>();
    open.forEach((member, proxy) -> ports.put(member, proxy.port()));
    return ports;
  }

  /** The ports of all members so far, including those passed to the constructor. */
  public synchronized SortedMap<MemberAddress, Integer> rememberedPorts() {
    return new TreeMap<>(remembered);
  }

  /** Closes every proxy and every connection through it. */
  @Override
  public synchronized void close() {
    closed = true;
    open.values().forEach(MemberProxy::close);
    open = Map.of();
  }

  /**
   * Opens proxies for new members, in the members' order, so that the first ones get the lowest
   * ports.
   */
  private Map<MemberAddress, MemberProxy> openNew(Map<MemberAddress, Upstream> members)
      throws IOException {
    Map<MemberAddress, MemberProxy> added = new HashMap<>();
    try {
      for (Map.Entry<MemberAddress, Upstream> entry : new TreeMap<>(members).entrySet()) {
        MemberAddress member = entry.getKey();
        if (!open.containsKey(member)) {
          ServerSocket listener = listen(member);
          added.put(member, new MemberProxy(member, listener, entry.getValue(), this::outside));
        }
      }
      return added;
    } catch (IOException | RuntimeException e) {
      added.values().forEach(MemberProxy::close);
      throw e;
    }
  }

  /**
   * Opens a member's listener. It skips the ports of other members, even removed ones, because they
   * may come back.
   */
  private ServerSocket listen(MemberAddress member) throws IOException {
    Map<MemberAddress, Integer> others = new HashMap<>(remembered);
    Integer own = others.remove(member);
    int first = own == null ? firstPort : own;
    ServerSocket listener = Ports.listen(first, new HashSet<>(others.values()));
    LOG.info("Proxy for {} listens on {}:{}", member, Ports.ADDRESS, listener.getLocalPort());
    return listener;
  }

  /**
   * Returns the address of a member's proxy. If the member has no proxy, returns the address itself
   * and logs that once.
   */
  private String outside(String address) {
    Optional<MemberProxy> proxy = MemberAddress.parse(address).map(open::get);
    if (proxy.isEmpty() && !address.startsWith(Ports.ADDRESS + ":") && unknown.add(address)) {
      LOG.warn("No proxy for {}, which a member names: passing its address on unchanged", address);
    }
    return proxy.map(found -> Ports.ADDRESS + ":" + found.port()).orElse(address);
  }
}

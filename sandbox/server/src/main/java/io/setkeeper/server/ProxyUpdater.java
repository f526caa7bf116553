package io.setkeeper.server;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.mongodb.tls.TlsSockets;
import io.setkeeper.proxy.MemberAddress;
import io.setkeeper.proxy.ReplicaSetProxy;
import io.setkeeper.proxy.Upstream;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.Selector;
import io.setkeeper.sandbox.store.StatusException;
import io.setkeeper.sandbox.store.Watch;
import io.setkeeper.sandbox.store.WatchEvent;
import io.setkeeper.server.manifest.FixedPorts;
import java.io.IOException;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The updater that opens and closes proxies as the pods that run a mongod or a mongos come and go.
 */
final class ProxyUpdater implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyUpdater.class);

  private final ObjectStore store;
  private final Watch pods;
  private final Watch statefulSets;
  private final ReplicaSetProxy proxies;
  private final StateDirectory state;
  private final Map<MemberAddress, Upstream> members = new HashMap<>();

  /**
   * The address of each pod, by uid. A pod keeps it, even if the ConfigMap with its port changes.
   */
  private final Map<String, MemberAddress> addresses = new HashMap<>();

  /** The fixed ports of each StatefulSet, by uid. */
  private final Map<String, Map<MemberAddress, Integer>> fixed = new HashMap<>();

  private final List<Thread> threads;
  private boolean isClosed;

  /**
   * Starts an updater, which runs until it is closed.
   *
   * @param state the sandbox's directory, with the file for the proxies' ports
   */
  ProxyUpdater(ObjectStore store, ReplicaSetProxy proxies, StateDirectory state) {
    this.store = store;
    this.statefulSets = store.watch(Kinds.STATEFUL_SET, "", Selector.ALL, OptionalLong.empty());
    this.pods = store.watch(Kinds.POD, "", Selector.ALL, OptionalLong.empty());
    this.proxies = proxies;
    this.state = state;
    this.threads =
        List.of(
            Thread.ofVirtual().name("ports").start(() -> follow(statefulSets, this::reserve)),
            Thread.ofVirtual().name("proxies").start(() -> follow(pods, this::handle)));
  }

  private static void follow(Watch watch, Consumer<WatchEvent> handler) {
    try {
      while (!watch.closed()) {
        handler.accept(watch.next());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // closed
    }
  }

  /** Acts only on a change, so that a proxy whose port is in use stays on its other one. */
  private synchronized void reserve(WatchEvent event) {
    JsonNode set = event.object();
    if (event.type() == WatchEvent.Type.DELETED) {
      fixed.remove(Json.uid(set));
      return;
    }
    Map<MemberAddress, Integer> ports =
        FixedPorts.of(set, name -> configMap(Json.namespace(set), name));
    if (!ports.equals(fixed.put(Json.uid(set), ports)) && !ports.isEmpty()) {
      proxies.reserve(ports);
      update(event);
    }
  }

  private synchronized void handle(WatchEvent event) {
    String pod = Json.uid(event.object());
    if (event.type() == WatchEvent.Type.DELETED) {
      Optional.ofNullable(addresses.remove(pod)).ifPresent(members::remove);
    } else {
      String ip = Json.text(event.object(), "status", "podIP");
      if (!ip.isEmpty() && !addresses.containsKey(pod)) {
        address(event.object()).ifPresent(address -> addresses.put(pod, address));
      }
      MemberAddress address = addresses.get(pod);
      if (ip.isEmpty() || address == null) {
        return;
      }
      members.put(address, upstream(event.object(), ip, address));
    }
    update(event);
  }

  private void update(WatchEvent event) {
    if (isClosed) {
      return;
    }
    try {
      proxies.update(members);
      ProxyFile.write(state.proxies(), proxies.rememberedPorts());
    } catch (IOException e) {
      LOG.error("no proxy for {}", Json.name(event.object()), e);
    }
  }

  /**
   * The way to a pod's mongod. Clients connect to a proxy without TLS, because it rewrites what
   * mongod says. So the proxy itself uses TLS where the other members do.
   */
  private Upstream upstream(JsonNode pod, String ip, MemberAddress address) {
    PodTemplate template =
        new PodTemplate(pod.path("spec"), name -> configMap(Json.namespace(pod), name));
    Upstream direct = Upstream.tcp(ip, address.port());
    Upstream plainClients =
        new SandboxTls(state, Json.namespace(pod), template)
            .settings(Json.name(pod))
            .map(tls -> Upstream.tcp(ip, address.port(), plain -> over(tls, plain, address)))
            .orElse(direct);
    return hasRoutableName(pod) ? new Upstream.Routable(plainClients, direct) : plainClients;
  }

  private boolean hasRoutableName(JsonNode pod) {
    try {
      return new PodObject(pod)
          .statefulSet()
          .map(name -> store.get(Kinds.STATEFUL_SET, Json.namespace(pod), name))
          .filter(set -> !Meta.annotation(set, Annotations.MEMBER_NAMES).isEmpty())
          .isPresent();
    } catch (StatusException missing) {
      return false;
    }
  }

  /** Reads the files with each connection, because they are there only when mongod starts. */
  private static Socket over(TlsSettings tls, Socket plain, MemberAddress address)
      throws IOException {
    try {
      return new TlsSockets(tls).over(plain, address.host());
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** The address of a pod that runs a mongod or a mongos, and has a Service. */
  private Optional<MemberAddress> address(JsonNode pod) {
    String service = Json.text(pod, "spec", "subdomain");
    if (service.isEmpty()) {
      return Optional.empty();
    }
    String host =
        "%s.%s.%s.svc.cluster.local".formatted(Json.name(pod), service, Json.namespace(pod));
    try {
      return MongoSet.portOf(pod, name -> configMap(Json.namespace(pod), name))
          .map(port -> new MemberAddress(host, port));
    } catch (IllegalArgumentException e) {
      LOG.warn("no proxy for pod {}: {}", Json.name(pod), e.getMessage());
      return Optional.empty();
    }
  }

  private Optional<ObjectNode> configMap(String namespace, String name) {
    try {
      return Optional.of(store.get(Kinds.CONFIG_MAP, namespace, name));
    } catch (StatusException missing) {
      return Optional.empty();
    }
  }

  /** Closes the proxies, except those that members need for replication while they shut down. */
  @Override
  public synchronized void close() throws IOException {
    pods.close();
    statefulSets.close();
    threads.forEach(Thread::interrupt);
    isClosed = true;
    members.values().removeIf(it -> !(it instanceof Upstream.Routable));
    proxies.update(members);
  }
}

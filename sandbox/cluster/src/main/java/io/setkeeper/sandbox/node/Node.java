package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.sandbox.controller.Change;
import io.setkeeper.sandbox.controller.Loop;
import io.setkeeper.sandbox.controller.Recorder;
import io.setkeeper.sandbox.controller.Threads;
import io.setkeeper.sandbox.controller.Writer;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.network.Addresses;
import io.setkeeper.sandbox.network.HostsFiles;
import io.setkeeper.sandbox.network.NameLookup;
import io.setkeeper.sandbox.network.Names;
import io.setkeeper.sandbox.store.DeleteOptions;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.Part;
import io.setkeeper.sandbox.store.ResourceType;
import io.setkeeper.sandbox.store.Selector;
import io.setkeeper.sandbox.store.StatusException;
import io.setkeeper.sandbox.store.Watch;
import io.setkeeper.sandbox.store.WatchEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The node. It runs the pods that are assigned to it, and provides their addresses and host names.
 */
public final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /** The grace period for processes that a crashed server left behind. */
  private static final Duration LEFTOVER_GRACE = Duration.ofSeconds(10);

  private final NodeContext context;
  private final Addresses addresses;
  private final Map<String, PodRunner> runners = new ConcurrentHashMap<>();
  private final List<Loop> loops = new ArrayList<>();
  private final List<Watch> watches = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  private Node(NodeContext context, Addresses addresses) {
    this.context = context;
    this.addresses = addresses;
  }

  /**
   * Ends the processes that a crashed server left behind.
   *
   * @throws IOException the state directory can't be read or written
   */
  public static void endLeftovers(Path state) throws IOException {
    new ProcessTable(state.resolve("processes")).endLeftovers(LEFTOVER_GRACE);
  }

  /**
   * Kills the processes that a killed server left behind, for a sandbox whose data nobody needs any
   * more.
   *
   * @throws IOException the state directory can't be read or written
   */
  public static void killLeftovers(Path state) throws IOException {
    new ProcessTable(state.resolve("processes")).endLeftovers(Duration.ZERO);
  }

  /**
   * Ends the processes of an earlier server, and deletes its pods, which their controllers will
   * create again. As after a restart of a machine, the pods keep their data, except for those that
   * a user has deleted. Call this before any controller starts.
   *
   * @throws IOException the state directory can't be read or written
   */
  public static void cleanUp(ObjectStore store, Path state) throws IOException {
    endLeftovers(state);
    for (ObjectNode pod : store.all(Kinds.POD, "")) {
      if (Json.terminating(pod)) {
        PodData.of(state, pod).delete();
      }
      store.delete(Kinds.POD, pod, DeleteOptions.NOW);
    }
  }

  /**
   * Starts the node.
   *
   * @throws IOException the state directory can't be read or written
   */
  public static Node start(NodeSettings settings, ObjectStore store, Recorder recorder, Clock clock)
      throws IOException {
    Names names =
        new Names(
            store,
            HostsFiles.in(settings.state()),
            settings.name(),
            settings.apiServer().getHost());
    NodeContext context =
        new NodeContext(
            settings,
            store,
            recorder,
            clock,
            new ProcessTable(settings.state().resolve("processes")),
            NameLookup.find(),
            names);
    Node node =
        new Node(
            context, new Addresses(settings.block(), settings.state().resolve("addresses.json")));
    names.refresh();
    NodeObject.write(store, settings, clock);
    node.loop("names", List.of(Kinds.POD, Kinds.SERVICE), node::rename);
    node.loop(
        "scheduler", List.of(Kinds.POD, Kinds.PERSISTENT_VOLUME_CLAIM, Kinds.NODE), node::schedule);
    node.watch(Kinds.POD, node::pod);
    node.watch(Kinds.CONFIG_MAP, event -> node.runners.values().forEach(PodRunner::nudge));
    node.watch(Kinds.SECRET, node::secret);
    return node;
  }

  private void loop(String name, List<ResourceType> kinds, Loop.Decision decision) {
    Writer writer = new Writer(context.store(), context.recorder());
    loops.add(Loop.start(context.store(), name, kinds, decision, writer::apply));
  }

  private List<List<Change>> rename() {
    context.names().refresh();
    return List.of();
  }

  private List<List<Change>> schedule() {
    ObjectStore store = context.store();
    Map<String, ObjectNode> pvcs =
        store.all(Kinds.PERSISTENT_VOLUME_CLAIM, "").stream()
            .collect(Collectors.toMap(Meta::key, Function.identity()));
    String name = context.settings().name();
    return Scheduler.decide(
        store.all(Kinds.POD, ""),
        pvcs,
        name,
        store
            .find(Kinds.NODE, "", name)
            .filter(node -> Fields.flag(node, "spec", "unschedulable"))
            .isPresent(),
        context.clock().instant());
  }

  private void watch(ResourceType type, Consumer<WatchEvent> handler) {
    Watch watch = context.store().watch(type, "", Selector.ALL, OptionalLong.empty());
    watches.add(watch);
    threads.add(Threads.start("node-" + type, () -> listen(watch, handler)));
  }

  private static void listen(Watch watch, Consumer<WatchEvent> handler)
      throws InterruptedException {
    while (true) {
      WatchEvent event = watch.next();
      try {
        handler.accept(event);
      } catch (RuntimeException e) {
        LOG.error("the node failed to handle {}", event, e);
      }
    }
  }

  private void secret(WatchEvent event) {
    for (PodRunner runner : runners.values()) {
      if (event.type() == WatchEvent.Type.MODIFIED) {
        runner.update(event.object());
      }
      runner.nudge();
    }
  }

  private void pod(WatchEvent event) {
    ObjectNode pod = event.object();
    Optional<PodRunner> runner = Optional.ofNullable(runners.get(Json.uid(pod)));
    switch (event.type()) {
      case ADDED, MODIFIED -> {
        boolean ours = Json.text(pod, "spec", "nodeName").equals(context.settings().name());
        if (Json.terminating(pod)) {
          end(pod, runner);
        } else if (runner.isEmpty() && ours && !new PodObject(pod).hasEnded()) {
          begin(pod);
        }
      }
      case DELETED -> runner.ifPresent(r -> Thread.ofVirtual().start(() -> remove(r)));
      case BOOKMARK -> {}
    }
  }

  private void remove(PodRunner runner) {
    runner.kill();
    runners.remove(runner.uid(), runner);
  }

  private void end(ObjectNode pod, Optional<PodRunner> runner) {
    if (runner.isPresent()) {
      PodObject view = new PodObject(pod);
      runner.get().terminate(view.grace(view.specifiedGrace()));
      return;
    }
    try {
      // The pod was never started, so there is nothing to wait for.
      context.store().delete(Kinds.POD, pod, DeleteOptions.NOW.onlyUid(Json.uid(pod)));
    } catch (StatusException e) {
      LOG.debug("{}", e.getMessage());
    }
  }

  private void begin(ObjectNode pod) {
    List<CountDownLatch> before = new ArrayList<>();
    Set<String> living = new HashSet<>();
    for (PodRunner other : runners.values()) {
      living.add(other.key());
      if (other.key().equals(Meta.key(pod))) {
        before.add(other.cleared());
      }
    }
    String address = addresses.of(Meta.key(pod), living);
    PodRunner runner = new PodRunner(PodIdentity.of(pod, address, context));
    runners.put(Json.uid(pod), runner);
    runner.start(before);
  }

  /** Ends all processes in parallel. The Pod objects stay unchanged. */
  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    loops.forEach(Loop::close);
    List<Thread> closers =
        runners.values().stream().map(runner -> Thread.ofVirtual().start(runner::close)).toList();
    Threads.run(() -> {
      Threads.join(closers);
      watches.forEach(Watch::close);
    });
  }

  /** The Node object, which represents this machine. */
  private static final class NodeObject {

    static void write(ObjectStore store, NodeSettings settings, Clock clock) {
      ObjectNode node = Meta.create("v1", "Node", "", settings.name());
      Json.with(node, "metadata", "labels")
          .put("kubernetes.io/hostname", settings.name())
          .put("kubernetes.io/os", System.getProperty("os.name").toLowerCase(Locale.ROOT))
          .put("kubernetes.io/arch", System.getProperty("os.arch"));
      if (store.find(Kinds.NODE, "", settings.name()).isEmpty()) {
        store.create(Kinds.NODE, node);
      }
      // A cordon ends with the sandbox. Otherwise no pod would start the next time.
      store.change(
          Kinds.NODE,
          "",
          settings.name(),
          Part.MAIN,
          stored -> Json.with(stored, "spec").remove("unschedulable"));
      store.change(
          Kinds.NODE, "", settings.name(), Part.STATUS, stored -> status(stored, settings, clock));
    }

    private static void status(ObjectNode node, NodeSettings settings, Clock clock) {
      ObjectNode status = Json.object();
      node.set("status", status);
      PodStatus.condition(status, "Ready", true, "", "", clock.instant());
      var addresses = status.putArray("addresses");
      addresses
          .addObject()
          .put("type", "InternalIP")
          .put("address", settings.apiServer().getHost());
      addresses.addObject().put("type", "Hostname").put("address", settings.name());
      int cpus = Runtime.getRuntime().availableProcessors();
      for (String field : new String[] {"capacity", "allocatable"}) {
        Json.with(status, field).put("cpu", Integer.toString(cpus)).put("pods", "190");
      }
      Json.with(status, "nodeInfo")
          .put("kubeletVersion", "v1.34.0-setkeeper")
          .put("containerRuntimeVersion", "process://1")
          .put("osImage", System.getProperty("os.name"))
          .put("kernelVersion", System.getProperty("os.version"))
          .put("operatingSystem", "linux")
          .put("architecture", System.getProperty("os.arch"));
    }
  }
}

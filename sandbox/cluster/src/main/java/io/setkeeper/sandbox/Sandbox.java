package io.setkeeper.sandbox;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.sandbox.api.ApiServer;
import io.setkeeper.sandbox.api.ApiServerSettings;
import io.setkeeper.sandbox.controller.Controllers;
import io.setkeeper.sandbox.controller.Recorder;
import io.setkeeper.sandbox.controller.VolumeStorage;
import io.setkeeper.sandbox.kinds.Bootstrap;
import io.setkeeper.sandbox.kinds.Cluster;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.node.Credentials;
import io.setkeeper.sandbox.node.Node;
import io.setkeeper.sandbox.node.NodeSettings;
import io.setkeeper.sandbox.store.ObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A running sandbox: a small Kubernetes on one machine, with all its state in one directory.
 * Objects, volumes and addresses survive a restart. The controllers create the pods again.
 */
public final class Sandbox implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Sandbox.class);
  private static final int PORT = 6443;

  /** The last number of the storage's address. The API server has 1, and pods begin at 10. */
  private static final int STORAGE = 2;

  private static final long LOG_LIMIT = 10L * 1024 * 1024;

  private final Path state;
  private final URI apiServer;
  private final ObjectStore store;
  private final Deque<AutoCloseable> parts;

  private Sandbox(Path state, URI apiServer, ObjectStore store, Deque<AutoCloseable> parts) {
    this.state = state;
    this.apiServer = apiServer;
    this.store = store;
    this.parts = parts;
  }

  /**
   * Starts a sandbox. First ends the processes that a crashed sandbox left behind.
   *
   * @throws SandboxException the sandbox can't start; nothing is left running
   */
  public static Sandbox start(SandboxSettings settings) {
    Deque<AutoCloseable> parts = new ArrayDeque<>();
    try {
      return start(settings, parts);
    } catch (IOException e) {
      close(parts);
      throw StateFiles.unusable(settings.state(), e);
    } catch (UncheckedIOException e) {
      close(parts);
      throw StateFiles.unusable(settings.state(), new IOException(e.getMessage(), e));
    } catch (RuntimeException e) {
      close(parts);
      throw e;
    }
  }

  /**
   * Ends the processes that a crashed sandbox left behind in this directory.
   *
   * @throws SandboxException a sandbox is running there, or the directory can't be used
   */
  public static void endLeftovers(Path state) {
    try (StateFiles directory = StateFiles.take(state)) {
      Node.endLeftovers(directory.path());
    } catch (IOException e) {
      throw StateFiles.unusable(state, e);
    }
  }

  /**
   * Kills the processes that a killed sandbox left behind in this directory. They get no time to
   * write their data.
   *
   * @throws SandboxException a sandbox is running there, or the directory can't be used
   */
  public static void killLeftovers(Path state) {
    try (StateFiles directory = StateFiles.take(state)) {
      Node.killLeftovers(directory.path());
    } catch (IOException e) {
      throw StateFiles.unusable(state, e);
    }
  }

  private static Sandbox start(SandboxSettings settings, Deque<AutoCloseable> parts)
      throws IOException {
    StateFiles directory = StateFiles.take(settings.state());
    parts.push(directory);
    List<String> blocks = AddressBlocks.candidates(directory.path(), directory.lastBlock());
    AddressBlocks.check(blocks.getFirst());
    Served served = serve(settings, blocks, parts);
    ObjectStore store = served.store();
    ApiServer api = served.api();
    directory.note(api.uri(), served.block());
    Recorder recorder = new Recorder(store, settings.clock());
    Optional<VolumeStorage> storage = storage(settings, served.block(), parts);
    Node node =
        Node.start(
            new NodeSettings(
                machine(),
                directory.path(),
                served.block(),
                api.uri(),
                settings.images(),
                credentials(api),
                LOG_LIMIT),
            store,
            recorder,
            settings.clock());
    parts.push(node);
    parts.push(
        Controllers.start(
            store,
            recorder,
            settings.clock(),
            volumes(directory.path()),
            storage,
            api.caCertificate()));
    LOG.info("the sandbox in {} is serving {}", directory.path(), api.uri());
    return new Sandbox(directory.path(), api.uri(), store, parts);
  }

  /** Starts the storage before the node, whose pods need the volumes, and ends it after that. */
  private static Optional<VolumeStorage> storage(
      SandboxSettings settings, String block, Deque<AutoCloseable> parts) throws IOException {
    if (settings.storage().isEmpty()) {
      return Optional.empty();
    }
    VolumeStorage storage =
        settings
            .storage()
            .get()
            .start(volumes(settings.state()), AddressBlocks.address(block, STORAGE));
    parts.push(storage);
    return Optional.of(storage);
  }

  private record Served(String block, ObjectStore store, ApiServer api) {}

  /** Opens the store and serves it in the first block whose port is free. */
  private static Served serve(
      SandboxSettings settings, List<String> blocks, Deque<AutoCloseable> parts)
      throws IOException {
    Path state = settings.state();
    String block = freeBlock(blocks);
    Cluster cluster = Cluster.open(state, block, settings.clock());
    parts.push(cluster);
    ObjectStore store = cluster.store();
    Node.cleanUp(store, state);
    MovedVolumes.relocate(store, volumes(state));
    InetAddress address = AddressBlocks.address(block, 1);
    ApiServer api =
        ApiServer.start(new ApiServerSettings(state, address, PORT, settings.clock()), store);
    parts.push(api);
    Bootstrap.kubernetes(store, api.uri());
    DefaultClass.create(store);
    api.writeKubeconfig(state.resolve("kubeconfig"));
    return new Served(block, store, api);
  }

  private static Path volumes(Path state) {
    return state.resolve("volumes");
  }

  private static String freeBlock(List<String> blocks) {
    return blocks.stream()
        .filter(block -> AddressBlocks.free(block, PORT))
        .findFirst()
        .orElseThrow(() ->
            new SandboxException(
                ("port %d is in use on %s.1 and on the %d other addresses tried: stop the"
                        + " sandboxes that use them, or use another state directory")
                    .formatted(PORT, blocks.getFirst(), blocks.size() - 1)));
  }

  private static Credentials credentials(ApiServer api) {
    return new Credentials() {
      @Override
      public String token(String namespace, String serviceAccount) {
        return api.tokenFor(namespace, serviceAccount);
      }

      @Override
      public String certificate() {
        return api.caCertificate();
      }
    };
  }

  /**
   * The machine's host name, or {@code setkeeper} if Kubernetes does not allow that name for a
   * node.
   */
  private static String machine() {
    try {
      String name = InetAddress.getLocalHost().getHostName().toLowerCase(Locale.ROOT);
      return name.matches("[a-z0-9]([-a-z0-9.]*[a-z0-9])?") ? name : "setkeeper";
    } catch (UnknownHostException e) {
      return "setkeeper";
    }
  }

  /** The kubeconfig file for kubectl and other clients. */
  public Path kubeconfig() {
    return state.resolve("kubeconfig");
  }

  /** The URL of the API server. */
  public URI apiServer() {
    return apiServer;
  }

  /** The store of all objects, for code in the same process that reads or watches them. */
  public ObjectStore store() {
    return store;
  }

  /** The state directory. */
  public Path state() {
    return state;
  }

  /**
   * Ends all processes, each within its grace period, and stops the server. Objects and volumes
   * stay.
   */
  @Override
  public void close() {
    close(parts);
  }

  private static void close(Deque<AutoCloseable> parts) {
    while (!parts.isEmpty()) {
      try {
        parts.pop().close();
      } catch (Exception e) {
        LOG.error("a part of the sandbox failed to stop", e);
      }
    }
  }

  /**
   * The default StorageClass, {@code standard}, for PVCs that name no class. Most clusters have
   * one.
   */
  static final class DefaultClass {
    private static final String NAME = "standard";
    private static final String PROVISIONER = "setkeeper.io/folder";
    private static final String GROWTH = "allowVolumeExpansion";

    static void create(ObjectStore store) {
      Optional<ObjectNode> present = store.find(Kinds.STORAGE_CLASS, "", NAME);
      if (present.isPresent()) {
        letGrow(store, present.get());
        return;
      }
      ObjectNode standard = Meta.create("storage.k8s.io/v1", "StorageClass", "", NAME);
      Json.with(standard, "metadata", "annotations")
          .put("storageclass.kubernetes.io/is-default-class", "true");
      standard.put("provisioner", PROVISIONER);
      standard.put("reclaimPolicy", "Delete").put("volumeBindingMode", "Immediate");
      standard.put(GROWTH, true);
      store.create(Kinds.STORAGE_CLASS, standard);
    }

    /** An older sandbox made the class without this field. A value that a person has set stays. */
    private static void letGrow(ObjectStore store, ObjectNode present) {
      if (Json.text(present, "provisioner").equals(PROVISIONER) && !present.has(GROWTH)) {
        store.update(Kinds.STORAGE_CLASS, present.put(GROWTH, true));
      }
    }
  }
}

package io.setkeeper.server.up;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.proxy.MemberAddress;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.server.ProxyFile;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.server.manifest.FixedPorts;
import io.setkeeper.server.manifest.SetManifest;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** Fixed ports for the proxies, so that the connection string is the same in every run. */
public record PortReservation(Optional<Integer> first) {
  private static final Duration PAUSE = Duration.ofMillis(50);

  /** The sandbox of the run before may still be ending. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  /** Below the ephemeral ports, and apart from those that other proxies search. */
  private static final int FREE_FROM = 28_000;

  private static final int BLOCK = 50;
  private static final int BLOCKS = 40;

  /** The first of consecutive ports: the user's, or else free ones, with room to scale up. */
  int firstOrFree() {
    // Sandboxes that start together should not choose the same ports.
    int offset = (int) (ProcessHandle.current().pid() % BLOCKS);
    return first
        .or(() ->
            IntStream.range(0, BLOCKS)
                .mapToObj(it -> FREE_FROM + (offset + it) % BLOCKS * BLOCK)
                .filter(start ->
                    IntStream.range(start, start + BLOCK).allMatch(it -> obstacle(it).isEmpty()))
                .findFirst())
        .orElseThrow(() ->
            new CommandException(
                "No %d consecutive ports from %d on are free".formatted(BLOCK, FREE_FROM),
                "Name the first one: --port PORT"));
  }

  void check() {
    if (first.isPresent() && (first.get() < 1 || first.get() > FixedPorts.LAST)) {
      throw new CommandException(
          "--port %d is not a port".formatted(first.get()),
          "Use 1 to 65535, or omit --port to get free ports");
    }
  }

  /**
   * Asks the sandbox for the ports. An existing set moves to them.
   *
   * @throws CommandException if one of them is in use
   */
  void reserve(List<Manifest> manifests, Kube kube, SandboxTarget runtime)
      throws InterruptedException {
    if (first.isEmpty()) {
      return;
    }
    SetManifest files =
        SetManifest.targets(manifests, "--port").stream()
            .filter(it -> it.cluster().isEmpty() || it.is(ClusterRole.ROUTER))
            .findFirst()
            .orElseThrow(() ->
                new CommandException(
                    "--port is for the routers of a sharded cluster, and the files have none",
                    "Name their file too, or omit --port"));
    if (files
        .existing(kube)
        .filter(it -> !Meta.annotation(it, Annotations.MEMBER_NAMES).isEmpty())
        .filter(it -> !Meta.annotation(it, FixedPorts.ANNOTATION).equals(first.get().toString()))
        .isPresent()) {
      throw new CommandException(
          "--port can't move %s, whose members are named by their ports"
              .formatted(files.manifest().ref()),
          "Omit --port");
    }
    Optional<MongoSet> existing =
        files.existing(kube).flatMap(it -> FixedPorts.servers(it, MongoSet.template(kube, it)));
    MongoSet set = existing.orElseGet(files::set);
    for (int port = first.get(); port < first.get() + set.replicas(); port++) {
      Poll poll = Poll.of(PAUSE, GRACE);
      while (!proxies(kube, runtime, set).containsValue(port)) {
        Optional<String> obstacle = obstacle(port);
        if (obstacle.isEmpty()) {
          break;
        }
        if (!poll.pause()) {
          throw unusable(port, obstacle.get());
        }
      }
    }
    ObjectNode object = existing.isPresent() ? Json.object() : files.manifest().object();
    Json.with(object, "metadata", "annotations").put(FixedPorts.ANNOTATION, first.get().toString());
    if (existing.isPresent()) {
      kube.patch(set.ref(), object);
      await(set, runtime);
    }
  }

  /** Waits until the members have their ports. Another program may have taken one meanwhile. */
  void await(MongoSet set, SandboxTarget runtime) throws InterruptedException {
    if (first.isEmpty()) {
      return;
    }
    for (var wanted : FixedPorts.of(set, first.get()).entrySet()) {
      if (!Poll.of(PAUSE, GRACE)
          .until(() -> ProxyFile.read(runtime.directory().proxies()).entrySet().contains(wanted))) {
        throw unusable(wanted.getValue(), "another process is using it");
      }
    }
  }

  private static Map<MemberAddress, Integer> proxies(
      Kube kube, SandboxTarget runtime, MongoSet set) {
    return runtime.proxies(set, set.pods(kube).stream().map(Json::name).toList());
  }

  private static Optional<String> obstacle(int port) {
    try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      return Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private CommandException unusable(int port, String why) {
    return new CommandException(
        "--port %d needs a port for each member, and 127.0.0.1:%d can't be used: %s"
            .formatted(first.orElseThrow(), port, why),
        "Stop the process that listens there, name another port, or omit --port");
  }
}

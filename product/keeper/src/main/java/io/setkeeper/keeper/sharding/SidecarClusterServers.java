package io.setkeeper.keeper.sharding;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.sharding.ClusterAction;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import io.setkeeper.keeper.settings.SidecarSettings;
import io.setkeeper.kubernetes.ClusterLayouts;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.Router;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.observe.AddressResolver;
import io.setkeeper.observe.ClusterSnapshotReader;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** The watch and the connections of a coordinator. The control loop of its own set shares none. */
public final class SidecarClusterServers implements ClusterServers {
  /** A router asks other servers before it answers. */
  private static final Timeouts TIMEOUTS =
      new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(10));

  private final Map<HostPort, String> names = new ConcurrentHashMap<>();
  private final ClusterSnapshotReader reader =
      new ClusterSnapshotReader(Router.Detail.SUMMARY, this);
  private final Supplier<ClusterLayout> layouts;
  private final HostPort ownMongod;
  private final Mongods mongods;
  private final Mongods routers;
  private final Runnable endWatch;

  /**
   * Opens the watch.
   *
   * @param self the host of this pod's member
   * @param onChange called from any thread when another pass is due
   */
  public SidecarClusterServers(
      KubernetesClient client,
      SidecarSettings settings,
      HostPort self,
      String cluster,
      Runnable onChange) {
    this.layouts = () -> ClusterLayouts.read(client, settings.namespace(), cluster);
    this.ownMongod = settings.ownMongod();
    this.mongods =
        new Mongods(settings.access(), TIMEOUTS, at -> names.getOrDefault(at, at.host()), onChange);
    this.routers =
        new Mongods(
            settings.access(),
            Timeouts.NEAR.polledEvery(Duration.ofSeconds(10)),
            at -> names.getOrDefault(at, at.host()),
            () -> {});
    this.endWatch = ClusterLayouts.watch(client, settings.namespace(), cluster, onChange);
    names.put(ownMongod, self.host());
  }

  @Override
  public ClusterLayout layout() {
    return layouts.get();
  }

  @Override
  public ClusterSnapshot snapshot(ClusterLayout layout) {
    ClusterSnapshot snapshot = reader.read(layout);
    if (layout.unknown().isEmpty()) {
      Set<HostPort> used = new HashSet<>(Set.of(ownMongod));
      layout.parts().stream()
          .filter(
              it -> it.role() == ClusterRole.ROUTER || snapshot.candidates().containsKey(it.name()))
          .flatMap(it -> it.pods().stream())
          .forEach(pod -> AddressResolver.POD_ADDRESS.to(pod).ifPresent(used::add));
      mongods.keepOnly(used);
      routers.keepOnly(used);
      names.keySet().retainAll(used);
    }
    return snapshot;
  }

  @Override
  public Outcome perform(ClusterAction action) {
    Supplier<Outcome> command =
        () ->
            reader
                .toRouter(router -> Optional.of(router.perform(action)))
                .orElseGet(() -> new Outcome.Stale("no router runs"));
    return action instanceof ClusterAction.MoveCollection
        ? mongods.inCluster(ownMongod).withShortMoves(command)
        : command.get();
  }

  @Override
  public <T> Optional<T> send(
      ClusterPart part, Pod pod, BiFunction<Mongods, HostPort, Optional<T>> request) {
    return address(pod).flatMap(at -> request.apply(mongods, at));
  }

  @Override
  public <T> Optional<T> toRouter(Pod pod, Function<Router, Optional<T>> request) {
    return address(pod).map(routers::router).flatMap(request);
  }

  private Optional<HostPort> address(Pod pod) {
    Optional<HostPort> address = AddressResolver.POD_ADDRESS.to(pod);
    address.ifPresent(at -> names.put(at, pod.clusterHost().host()));
    return address;
  }

  @Override
  public void close() {
    endWatch.run();
    mongods.close();
    routers.close();
  }
}

package io.setkeeper.keeper.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterReconciler;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import io.setkeeper.keeper.sharding.ClusterPass;
import io.setkeeper.mongodb.Mongods;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The metrics of a sharded cluster. Only its coordinator has them, and what it does not know has no
 * series. The cluster's name is in the label {@code sharded_cluster}: Prometheus often uses {@code
 * cluster} for the Kubernetes cluster.
 */
final class ClusterMetrics implements ClusterPass.Listener {
  private enum Figure {
    CLUSTER_REACHABLE("1 while a router lists the shards"),
    CLUSTER_BALANCER_ON("1 while the balancer is on"),
    CLUSTER_HELD("1 while an operation keeps shards from being added and drained"),
    CLUSTER_NEEDS_HELP("1 for each rule of the coordinator that needs manual intervention"),
    ROUTER_UP("1 while an expected router answers"),
    SHARD_STATE("1 for the present state of a shard"),
    SHARD_DATA_BYTES("Size of the databases on a shard's disk"),
    SHARD_CHUNKS("Chunks on a shard"),
    SHARD_DRAIN_REMAINING("Chunks, unsharded collections and databases left on a draining shard");

    private final String description;

    Figure(String description) {
      this.description = description;
    }
  }

  private record Sample(Figure figure, Tags tags, long value) {
    static Sample flag(Figure figure, boolean isSet) {
      return new Sample(figure, Tags.empty(), isSet ? 1 : 0);
    }
  }

  private final MeterRegistry registry;
  private final Map<Figure, MultiGauge> gauges = new EnumMap<>(Figure.class);
  private List<Sample> shown = List.of();

  ClusterMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  @Override
  public void taken(ClusterPass pass) {
    show(
        pass.snapshot(),
        (part, pod) -> pass.servers().send(part, pod, ClusterMetrics::answers).orElse(false));
  }

  /** The driver's heartbeats decide, so a silent router does not delay a pass. */
  private static Optional<Boolean> answers(Mongods mongods, HostPort router) {
    mongods.watch(router);
    return Optional.of(mongods.isConnected(router));
  }

  @Override
  public void resigned() {
    show(List.of());
  }

  /** Shows what a pass has read, and which routers answer. */
  void show(ClusterSnapshot snapshot, BiPredicate<ClusterPart, Pod> answers) {
    show(samples(snapshot, answers));
  }

  private void show(List<Sample> samples) {
    for (Figure figure : Figure.values()) {
      if (!only(figure, samples).equals(only(figure, shown))) {
        gauges
            .computeIfAbsent(figure, this::gauge)
            .register(
                only(figure, samples).stream()
                    .<MultiGauge.Row<?>>map(it -> MultiGauge.Row.of(it.tags(), it.value()))
                    .toList(),
                true);
      }
    }
    shown = samples;
  }

  private static List<Sample> only(Figure figure, List<Sample> samples) {
    return samples.stream().filter(it -> it.figure() == figure).toList();
  }

  private MultiGauge gauge(Figure figure) {
    return MultiGauge.builder(
            "setkeeper." + figure.name().toLowerCase(Locale.ROOT).replace('_', '.'))
        .description(figure.description)
        .register(registry);
  }

  private static List<Sample> samples(
      ClusterSnapshot snapshot, BiPredicate<ClusterPart, Pod> answers) {
    ClusterLayout layout = snapshot.layout();
    List<ClusterPart> config = layout.parts(ClusterRole.CONFIG);
    List<Sample> all = new ArrayList<>();
    if (config.size() == 1) {
      all.add(Sample.flag(Figure.CLUSTER_REACHABLE, snapshot.known().isPresent()));
      all.add(Sample.flag(Figure.CLUSTER_HELD, config.getFirst().orders().hold().isPresent()));
      layout.parts(ClusterRole.ROUTER).forEach(part -> addRouters(part, answers, all));
      snapshot.known().ifPresent(catalog -> addCatalog(snapshot, catalog, all));
    } else {
      // The StatefulSets can't be read, or two clusters have one name.
      all.add(help("", ClusterReconciler.decide(snapshot)));
    }
    return all.stream()
        .map(it ->
            new Sample(it.figure(), it.tags().and("sharded_cluster", layout.name()), it.value()))
        .toList();
  }

  private static void addRouters(
      ClusterPart part, BiPredicate<ClusterPart, Pod> answers, List<Sample> all) {
    for (HostPort host : part.hosts()) {
      String name = host.host().split("\\.", 2)[0];
      boolean up =
          part.pods().stream()
              .anyMatch(pod -> pod.name().equals(name) && pod.running() && answers.test(part, pod));
      all.add(new Sample(Figure.ROUTER_UP, Tags.of("router", name), up ? 1 : 0));
    }
  }

  private static void addCatalog(
      ClusterSnapshot snapshot, Catalog.Known catalog, List<Sample> all) {
    all.add(Sample.flag(Figure.CLUSTER_BALANCER_ON, catalog.balancer().on()));
    for (ClusterPart part : snapshot.layout().parts(ClusterRole.SHARD)) {
      String name = catalog.shardOf(part).map(Shard::name).orElse(part.name());
      all.add(state(name, snapshot.state(part.name()).label()));
      if (ClusterReconciler.decide(snapshot, part.name())
          instanceof ClusterDecision.Refuse refusal) {
        all.add(help(name, refusal));
      }
    }
    for (Shard shard : catalog.shards()) {
      Tags tags = Tags.of("shard", shard.name());
      if (snapshot.layout().partOf(shard).isEmpty()) {
        all.add(state(shard.name(), "missing"));
      }
      all.add(new Sample(Figure.SHARD_CHUNKS, tags, shard.chunks()));
      shard.bytes().ifPresent(it -> all.add(new Sample(Figure.SHARD_DATA_BYTES, tags, it)));
      shard
          .remaining()
          .map(it -> shard.chunks() + it.collections().count() + shard.databases().count())
          .ifPresent(it -> all.add(new Sample(Figure.SHARD_DRAIN_REMAINING, tags, it)));
    }
  }

  private static Sample state(String shard, String state) {
    return new Sample(Figure.SHARD_STATE, Tags.of("shard", shard, "state", state), 1);
  }

  private static Sample help(String shard, ClusterDecision decision) {
    return new Sample(
        Figure.CLUSTER_NEEDS_HELP, Tags.of("shard", shard, "rule", decision.reason().rule()), 1);
  }
}

package io.setkeeper.status.external;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.reconcile.Horizons;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The address at which clients outside the cluster reach a member or a router.
 *
 * @param member the name of its pod, or else its host
 */
public record OutsideAddress(String member, HostPort address, boolean isRouter) {
  private static final String ENABLE =
      "Enable external access: setkeeper modernize --external PATTERN"
          + " (docs/deploy/external-access.md). To connect only from this machine:"
          + " setkeeper connect";

  /**
   * The addresses of a sharded cluster's routers, by their annotation.
   *
   * @param horizon the name of a pattern; empty for the first one
   * @throws CommandException if there are none
   */
  static List<OutsideAddress> ofRouters(ShardedCluster cluster, Optional<String> horizon) {
    List<OutsideAddress> all = new ArrayList<>();
    for (ShardedCluster.Part routers : cluster.parts(ClusterRole.ROUTER)) {
      ExternalServices pods = new ExternalServices(new StatefulSetObject(routers.statefulSet()));
      Optional<AddressPattern> pattern =
          horizon.isEmpty()
              ? pods.pattern()
              : pods.access().map(it -> it.patterns(Set.of()).get(horizon.get()));
      for (int ordinal : pods.ordinals()) {
        pattern
            .flatMap(it -> it.address(ordinal))
            .ifPresent(it -> all.add(new OutsideAddress(pods.pod(ordinal), it, true)));
      }
    }
    if (all.isEmpty()) {
      throw new CommandException(
          "The routers of %s have no external addresses%s"
              .formatted(cluster, horizon.map(" with the name '%s'"::formatted).orElse("")),
          ENABLE);
    }
    return all;
  }

  /**
   * The addresses of the members that serve clients. They are the config's, or the annotation's if
   * no member can be read.
   *
   * @param horizon empty for the main one
   * @throws CommandException if there are none
   */
  public static List<OutsideAddress> all(
      MongoSet set, Snapshot snapshot, Optional<String> horizon) {
    AnnotationSpec annotations =
        snapshot.statefulSet() instanceof StatefulSetView.Known known
            ? known.annotations()
            : AnnotationSpec.NONE;
    if (horizon.isEmpty() && annotations.memberNames().isPresent() && set.replicas() > 0) {
      return byPattern(set, annotations, annotations.memberNames().get());
    }
    Optional<ReplicaSetConfig> config =
        Stream.concat(Stream.of(snapshot.ownMongod()), snapshot.mongods().values().stream())
            .flatMap(it -> it instanceof Mongod.InSet in ? Stream.of(in.config()) : Stream.empty())
            .findFirst();
    Map<String, AddressPattern> patterns =
        annotations.external().map(it -> it.patterns(Set.of())).orElse(Map.of());
    Set<String> names = config.map(ReplicaSetConfig::horizons).orElseGet(patterns::keySet);
    if (names.isEmpty()) {
      throw none(set, snapshot, annotations, config.isPresent());
    }
    String name =
        horizon
            .or(() -> config.flatMap(it -> ExternalAccess.mainHorizon(it, annotations.external())))
            .orElseGet(names.iterator()::next);
    if (!names.contains(name)) {
      throw new CommandException(
          "statefulset/%s has no horizon '%s'".formatted(set.name(), name),
          "Specify one of these: " + String.join(", ", names));
    }
    List<OutsideAddress> all =
        config
            .map(it -> inConfig(snapshot, it, name))
            .orElseGet(
                () -> byPattern(set, annotations, Objects.requireNonNull(patterns.get(name))));
    if (all.isEmpty()) {
      throw new CommandException(
          "statefulset/%s has no pod with an external address".formatted(set.name()),
          "Scale it up");
    }
    return all;
  }

  private static List<OutsideAddress> inConfig(
      Snapshot snapshot, ReplicaSetConfig config, String horizon) {
    List<HostPort> seeds = config.seeds(horizon);
    return config.members().stream()
        .flatMap(member ->
            member.horizons().values().stream()
                .filter(seeds::contains)
                .map(it ->
                    new OutsideAddress(
                        snapshot.pod(member.host()).map(Pod::name).orElse(member.host().toString()),
                        it,
                        false)))
        .toList();
  }

  private static List<OutsideAddress> byPattern(
      MongoSet set, AnnotationSpec annotations, AddressPattern pattern) {
    return IntStream.range(
            set.firstOrdinal(), set.firstOrdinal() + annotations.size().orElse(set.replicas()))
        .filter(ordinal ->
            !annotations.member(ordinal).arbiter()
                && !annotations.member(ordinal).hidden().orElse(false))
        .boxed()
        .flatMap(ordinal ->
            pattern.address(ordinal).stream()
                .map(it -> new OutsideAddress(set.name() + "-" + ordinal, it, false)))
        .toList();
  }

  private static CommandException none(
      MongoSet set, Snapshot snapshot, AnnotationSpec annotations, boolean hasConfig) {
    Optional<String> why =
        annotations.faults().stream()
            .filter(it -> it.annotation().equals(Annotations.EXTERNAL))
            .map(it -> it.annotation() + ": " + it.why())
            .findFirst()
            .or(() -> Horizons.refusal(snapshot));
    String remedy =
        annotations.external().flatMap(ExternalAccess::pattern).isPresent()
            ? "The sidecar has not set them yet. To see why: setkeeper explain"
            : ENABLE;
    return new CommandException(
        "statefulset/%s has no external addresses%s"
            .formatted(
                set.name(),
                hasConfig
                    ? ""
                    : " in its annotation, and no member can be queried for its horizons"),
        why.orElse(remedy));
  }
}

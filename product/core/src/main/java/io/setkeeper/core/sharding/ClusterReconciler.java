package io.setkeeper.core.sharding;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.state.Plural;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The rules that decide which shards a cluster has. The sidecar of the config servers' primary, the
 * coordinator, applies them.
 *
 * <p>MongoDB has no compare-and-set for these commands, and a former primary's sidecar may still
 * send one. So safety does not rest on there being one coordinator:
 *
 * <ul>
 *   <li>All progress is in the catalog. A new coordinator needs nothing from the old one, and a
 *       lost reply costs only a pass.
 *   <li>Each command may arrive twice. {@code addShard} of a shard and a move to the present place
 *       change nothing. {@code removeShard} removes only a shard that owns nothing.
 *   <li>Only an annotation that was read orders a removal. A StatefulSet that is missing,
 *       unreadable or without the label orders nothing: a resize deletes it for a moment.
 *   <li>The orders are read again just before each command ({@link Coordination}).
 * </ul>
 */
public final class ClusterReconciler {
  private static final List<Class<? extends ClusterDecision>> BY_URGENCY =
      List.of(ClusterDecision.Act.class, ClusterDecision.Refuse.class, ClusterDecision.Wait.class);

  private ClusterReconciler() {}

  /**
   * Decides for the whole cluster. A shard that waits, or needs a person, holds up no other one.
   */
  public static ClusterDecision decide(ClusterSnapshot snapshot) {
    return unlessUnknown(snapshot, catalog -> ofAll(snapshot, catalog));
  }

  /** Decides for the shard in one StatefulSet. */
  public static ClusterDecision decide(ClusterSnapshot snapshot, String statefulSet) {
    return unlessUnknown(
        snapshot,
        catalog ->
            snapshot
                .layout()
                .part(statefulSet)
                .filter(part -> part.role() == ClusterRole.SHARD)
                .map(part -> ofPart(snapshot, catalog, part))
                .orElseGet(() -> missing(snapshot.layout(), statefulSet)));
  }

  private static ClusterDecision unlessUnknown(
      ClusterSnapshot snapshot, Function<Catalog.Known, ClusterDecision> rules) {
    ClusterLayout layout = snapshot.layout();
    if (layout.unknown().isPresent()) {
      return new ClusterDecision.Wait(
          "cluster-unknown", "wait for the cluster's StatefulSets", layout.unknown().get());
    }
    List<String> configs =
        layout.parts(ClusterRole.CONFIG).stream().map(ClusterPart::name).toList();
    if (configs.size() > 1) {
      return new ClusterDecision.Refuse(
          "cluster-parts",
          "change no shard",
          "a cluster has one set of config servers, but %s have the label %s"
              .formatted(String.join(" and ", configs), label(layout)),
          "give each cluster its own name");
    }
    if (configs.isEmpty() || layout.routers().isEmpty()) {
      return absent(layout, configs.isEmpty() ? "config servers" : "routers");
    }
    return switch (snapshot.catalog()) {
      case Catalog.Unknown(String why, _) ->
          new ClusterDecision.Wait("cluster-unknown", "wait for a router", why);
      case Catalog.Known catalog -> rules.apply(catalog);
    };
  }

  /** Additions come before drains, so that a new shard takes its share of the data. */
  private static ClusterDecision ofAll(ClusterSnapshot snapshot, Catalog.Known catalog) {
    ClusterLayout layout = snapshot.layout();
    List<ClusterDecision> all =
        Stream.concat(
                layout.parts(ClusterRole.SHARD).stream()
                    .sorted(Comparator.comparing(part -> catalog.shardOf(part).isPresent()))
                    .map(part -> ofPart(snapshot, catalog, part)),
                catalog.shards().stream()
                    .filter(shard -> layout.partOf(shard).isEmpty())
                    .map(shard -> missing(layout, shard.name())))
            .toList();
    return BY_URGENCY.stream()
        .flatMap(kind -> all.stream().filter(kind::isInstance))
        .findFirst()
        .orElseGet(() ->
            catalog.shards().isEmpty()
                ? absent(layout, "shards")
                : new ClusterDecision.Converged(
                    "cluster-converged",
                    "nothing to do",
                    "the cluster has "
                        + Plural.of(catalog.shards().size(), "shard")
                        + ", as wanted"));
  }

  private static ClusterDecision ofPart(
      ClusterSnapshot snapshot, Catalog.Known catalog, ClusterPart part) {
    ClusterLayout layout = snapshot.layout();
    ClusterDecision decision =
        catalog
            .shardOf(part)
            .map(shard -> new ShardDrain(layout, catalog, part, shard).decide())
            .orElseGet(() ->
                new ShardAddition(layout, catalog, part).decide(snapshot.candidate(part.name())));
    return decision instanceof ClusterDecision.Act act ? unlessHeld(layout, part, act) : decision;
  }

  private static ClusterDecision unlessHeld(
      ClusterLayout layout, ClusterPart part, ClusterDecision.Act act) {
    ClusterPart config = layout.parts(ClusterRole.CONFIG).getFirst();
    String what = "wait to " + act.reason().what();
    for (ClusterPart set : List.of(config, part)) {
      if (set.statefulSet().paused()) {
        return new ClusterDecision.Wait(
            "cluster-paused",
            what,
            "statefulset/%s is paused; remove its annotation %s"
                .formatted(set.name(), Annotations.PAUSED));
      }
    }
    if (config.orders().hold().isPresent()) {
      return new ClusterDecision.Wait(
          "cluster-hold",
          what,
          ("an operation is in progress (%s); finish it, which removes the annotation %s from"
                  + " statefulset/%s")
              .formatted(config.orders().hold().get(), Annotations.CLUSTER_HOLD, config.name()));
    }
    return Optional.ofNullable(layout.failures().get(part.name()))
        .filter(failure -> failure.what().equals(act.reason().what()))
        .map(failure -> failure.instead(act))
        .orElse(act);
  }

  private static ClusterDecision absent(ClusterLayout layout, String parts) {
    return new ClusterDecision.Wait(
        "cluster-parts",
        "wait for " + parts,
        "the cluster has none; apply their StatefulSet, with the label %s and at least one replica"
            .formatted(label(layout)));
  }

  private static ClusterDecision missing(ClusterLayout layout, String shard) {
    return new ClusterDecision.Refuse(
        "shard-missing",
        "keep shard " + shard,
        "no StatefulSet with the label %s runs it, and it may have data".formatted(label(layout)),
        "apply its StatefulSet again, with its volumes; to remove it, then run setkeeper drain shard "
            + shard);
  }

  private static String label(ClusterLayout layout) {
    return Labels.CLUSTER + "=" + layout.name();
  }
}

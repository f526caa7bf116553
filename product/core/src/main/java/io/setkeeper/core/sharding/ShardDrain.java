package io.setkeeper.core.sharding;

import static io.setkeeper.core.diagnostic.SidecarCode.SHARD_CHANGE_REFUSED;

import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Plural;
import java.util.List;
import java.util.Optional;

/**
 * The rule that drains and removes a shard whose StatefulSet has the request.
 *
 * <pre>
 *   removeShard → balancerStart → moveCollection … → (no chunks) → movePrimary … → removeShard
 * </pre>
 *
 * <ul>
 *   <li>Before 8.3 no command cancels a drain. So none begins that can't end.
 *   <li>{@code movePrimary} fails the writes to unsharded collections while it copies them, and
 *       {@code moveCollection} fails none. So the collections go first. Before 8.0 there is only
 *       {@code movePrimary}.
 *   <li>A move outlives its connection and the coordinator that began it. While the catalog shows
 *       one, no other begins.
 *   <li>MongoDB counts only what the catalog knows. A database that a direct client has written
 *       would be deleted with the shard, so it stops the drain, even its first step: a first {@code
 *       removeShard} that arrives twice is also the last.
 *   <li>An index build can fail silently during {@code moveCollection} (manual: Move a Collection),
 *       so a move waits for it.
 *   <li>After a removal, a change stream can't resume from an earlier time. The servers know
 *       nothing of a stopped consumer, so the user can hold the removal and choose its time.
 * </ul>
 */
public record ShardDrain(
    ClusterLayout layout, Catalog.Known catalog, ClusterPart part, Shard shard) {
  /** The rule that waits for the balancer. */
  public static final String CHUNKS_RULE = "drain-chunks";

  /** The rule that waits for an index build. */
  public static final String INDEX_RULE = "index-build";

  /** The rule that keeps an empty shard until the user allows its removal. */
  public static final String HELD_RULE = "removal-held";

  private static final String RULE = "drain-shard";

  /** Why the shard in a StatefulSet can't be drained, with the remedy. It needs no order yet. */
  public static Optional<String> obstacle(ClusterSnapshot snapshot, String statefulSet) {
    ClusterLayout layout = snapshot.layout();
    return snapshot
        .known()
        .flatMap(catalog ->
            layout
                .part(statefulSet)
                .flatMap(part ->
                    catalog
                        .shardOf(part)
                        .map(shard -> new ShardDrain(layout, catalog, part, shard))))
        .flatMap(it -> it.obstacle())
        .map(it -> it.cause() + "; " + it.remedy());
  }

  private Optional<Diagnostic> obstacle() {
    if (part.role() == ClusterRole.CONFIG) {
      return Optional.of(
          SHARD_CHANGE_REFUSED.error(
              "it is a config shard, which Setkeeper does not drain",
              "run transitionToDedicatedConfigServer on a router"));
    }
    if (recipients().shards().isEmpty()) {
      return Optional.of(
          SHARD_CHANGE_REFUSED.error(
              "no other shard can take its data",
              "add one, or keep one running that is neither paused nor to be drained"));
    }
    if (part.orders().directClients()) {
      return Optional.of(
          SHARD_CHANGE_REFUSED.error(
              "clients may connect to it directly",
              "move them to the routers, then run setkeeper shard statefulset/%s --finish -n %s"
                  .formatted(part.name(), part.statefulSet().namespace())));
    }
    if (part.statefulSet().removesAllPods()) {
      return Optional.of(
          SHARD_CHANGE_REFUSED.error(
              "statefulset/%s runs no pods to read the data from".formatted(part.name()),
              "scale it up"));
    }
    if (!shard.strays().isEmpty()) {
      return Optional.of(
          SHARD_CHANGE_REFUSED.error(
              "it has databases that the cluster does not know: " + shard.strays().summary(),
              "copy what you need through a router, and drop them on the shard itself"));
    }
    return recipients()
        .missingZone(shard)
        .map(zone ->
            SHARD_CHANGE_REFUSED.error(
                "no shard that stays is in its zone " + zone,
                "run on a router: sh.addShardToZone(\"%s\", \"%s\")"
                    .formatted(recipients().shards().getFirst().name(), zone)));
  }

  ClusterDecision decide() {
    if (!part.orders().drain()) {
      return shard.draining()
          ? refuse(
              "drain-unordered",
              "MongoDB is draining it, but statefulset/%s has %s annotation %s"
                  .formatted(
                      part.name(),
                      part.orders().staysOut() ? "an invalid value in the" : "no",
                      Annotations.DRAIN),
              "to continue, run setkeeper drain shard %s; %s"
                  .formatted(shard.name(), cancellation()))
          : new ClusterDecision.Converged(
              "cluster-converged", "nothing to do", shard.name() + " is a shard");
    }
    Optional<Diagnostic> obstacle = obstacle();
    if (obstacle.isPresent()) {
      return refuse(RULE, obstacle.get().cause(), obstacle.get().remedy());
    }
    if (shard.bytes().isEmpty()) {
      return unread();
    }
    if (!shard.draining()) {
      return act(
          new ClusterAction.StartDrain(shard.name()),
          RULE,
          "drain shard " + shard.name(),
          "statefulset/%s has the annotation %s".formatted(part.name(), Annotations.DRAIN));
    }
    if (shard.chunks() > 0 && !catalog.balancer().on()) {
      return act(
          new ClusterAction.StartBalancer(),
          "start-balancer",
          "start the balancer",
          "it is off, and has to move the chunks of " + shard.name());
    }
    if (!catalog.moves().isEmpty()) {
      return new ClusterDecision.Wait(
          "move-under-way",
          "wait for the move of " + catalog.moves().getFirst(),
          "the drain of %s makes one move at a time".formatted(shard.name()));
    }
    return shard.remaining().map(this::empty).orElseGet(this::unread);
  }

  private ClusterDecision unread() {
    return new ClusterDecision.Wait(
        RULE,
        "wait to drain shard " + shard.name(),
        "what is left on it can't be read: listing the databases and collections fails or takes too long; a shard may be down or busy");
  }

  private ClusterDecision empty(Shard.Remaining left) {
    if (!left.collections().isEmpty()) {
      String collection = left.collections().first().getFirst();
      if (left.isIndexing()) {
        return new ClusterDecision.Wait(
            INDEX_RULE,
            "wait to move collection " + collection,
            "an index is being built on it, which the move could lose");
      }
      String to = recipients().forDatabase(Recipients.databaseOf(collection));
      return act(
          new ClusterAction.MoveCollection(collection, to),
          "move-collection",
          "move collection %s to %s".formatted(collection, to),
          "%s is draining, and has %s left"
              .formatted(
                  shard.name(), Plural.of(left.collections().count(), "unsharded collection")));
    }
    if (shard.chunks() > 0) {
      return chunks(left);
    }
    if (!shard.databases().isEmpty()) {
      String database = shard.databases().first().getFirst();
      String to = recipients().forDatabase(database);
      return act(
          new ClusterAction.MovePrimary(database, to),
          "move-primary",
          "move database %s to %s".formatted(database, to),
          "its primary shard %s is draining%s"
              .formatted(
                  shard.name(),
                  catalog.features().isSince(8, 0)
                      ? ""
                      : "; before 8.0, writes to its unsharded collections fail meanwhile"));
    }

    if (part.orders().holdsRemoval()) {
      return new ClusterDecision.Wait(
          HELD_RULE,
          "wait to remove shard " + shard.name(),
          "it is empty, but has the annotation %s; to remove it, run setkeeper drain shard %s --remove -n %s"
              .formatted(Annotations.HOLD_REMOVAL, part.name(), part.statefulSet().namespace()));
    }
    return act(
        new ClusterAction.RemoveShard(shard.name()),
        "remove-shard",
        "remove shard " + shard.name(),
        "no chunk, collection or database is left on it");
  }

  private ClusterDecision chunks(Shard.Remaining left) {

    if (!left.unbalanced().isEmpty()) {
      return refuse(
          CHUNKS_RULE,
          "balancing is disabled for a collection with chunks on it",
          "run on a router: sh.enableBalancing(\"%s\")"
              .formatted(left.unbalanced().first().getFirst()));
    }
    if (left.jumboChunks() >= shard.chunks()) {
      return refuse(
          CHUNKS_RULE,
          "it has %s, which the balancer does not move"
              .formatted(Plural.of(left.jumboChunks(), "jumbo chunk")),
          "sh.status(true) shows each: split it, after refineCollectionShardKey if it has one key, or run moveChunk with forceJumbo, which blocks writes");
    }
    return new ClusterDecision.Wait(
        CHUNKS_RULE,
        "wait for the balancer",
        "%s has %s left; %s"
            .formatted(
                shard.name(),
                Plural.of(shard.chunks(), "chunk"),
                catalog
                    .balancer()
                    .window()
                    .map(it -> "the balancer's activeWindow is " + it)
                    .orElse(
                        "a recently migrated chunk can move back only after"
                            + " orphanCleanupDelaySecs")));
  }

  private String cancellation() {
    return catalog.features().isSince(8, 3)
        ? "to keep it, run on a router: db.adminCommand({stopShardDraining: \"%s\"})"
            .formatted(shard.name())
        : "before MongoDB 8.3, no command cancels a drain";
  }

  private Recipients recipients() {
    return Recipients.of(layout, catalog, List.of(shard));
  }

  private ClusterDecision act(ClusterAction action, String rule, String what, String why) {
    return new ClusterDecision.Act(part.name(), action, Reason.of(rule, what, why));
  }

  private ClusterDecision refuse(String rule, String cause, String remedy) {
    return new ClusterDecision.Refuse(rule, "can't drain shard " + shard.name(), cause, remedy);
  }
}

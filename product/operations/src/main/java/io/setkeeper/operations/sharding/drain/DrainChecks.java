package io.setkeeper.operations.sharding.drain;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.Drain;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.CollectionSize;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SizeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The checks before a drain that a user can waive.
 *
 * @param collections asks a router for the collections on some shards
 * @param immovable asks a router for the collections of some databases that {@code moveCollection}
 *     rejects
 * @param changeStreams asks a router for the namespaces with open change streams
 * @param freeBytes asks a pod of a StatefulSet for the room on its volume
 */
record DrainChecks(
    DrainRequest request,
    Function<List<String>, Optional<List<CollectionSize>>> collections,
    Function<List<String>, Optional<NameList>> immovable,
    Supplier<Optional<NameList>> changeStreams,
    BiFunction<String, Pod, Optional<Long>> freeBytes) {
  /** What prevents the drain, and what the user should only know. */
  record Findings(List<StepReason> obstacles, List<StepReason> warnings) {
    static final Findings NONE = new Findings(List.of(), List.of());
  }

  Findings run(Drain drain) {
    List<StepReason> found = new ArrayList<>();
    List<StepReason> warnings = new ArrayList<>();
    if (!request.allowsBlockedWrites()) {
      if (drain.blockedDatabases().isEmpty()) {
        immovable
            .apply(drain.shard().databases().first())
            .ifPresentOrElse(
                names -> ifAny(names, DrainReason.IMMOVABLE).ifPresent(found::add),
                () -> warnings.add(DrainReason.COLLECTIONS_UNKNOWN.with()));
      } else {
        found.add(DrainReason.BLOCKS_WRITES.with(drain.blockedDatabases().summary()));
      }
    }
    if (request.removes().isEmpty() && !drain.holdsRemoval()) {
      changeStreams
          .get()
          .ifPresentOrElse(
              names -> ifAny(names, DrainReason.OPEN_STREAMS).ifPresent(found::add),
              () -> warnings.add(DrainReason.STREAMS_UNKNOWN.with()));
    }
    if (!request.ignoresRoom()) {
      collections
          .apply(drain.leaving().stream().map(Shard::name).toList())
          .flatMap(drain::neededRoom)
          .ifPresentOrElse(
              all ->
                  all.forEach((name, bytes) ->
                      room(drain.cluster().layout().part(name).orElseThrow(), bytes)
                          .ifPresent(found::add)),
              () -> found.add(DrainReason.SIZES_UNKNOWN.with()));
    }
    return new Findings(found, warnings);
  }

  private static Optional<StepReason> ifAny(NameList names, DrainReason reason) {
    return names.isEmpty() ? Optional.empty() : Optional.of(reason.with(names.summary()));
  }

  /** Each member gets all data of its shard. */
  private Optional<StepReason> room(ClusterPart shard, long needed) {
    for (Pod pod : shard.pods()) {
      Optional<Long> free = freeBytes.apply(shard.name(), pod);
      if (free.isEmpty()) {
        return Optional.of(DrainReason.ROOM_UNKNOWN.with(pod.name()));
      }
      if (free.get() < needed) {
        return Optional.of(
            DrainReason.NO_ROOM.with(pod.name(), SizeText.of(free.get()), SizeText.of(needed)));
      }
    }
    return Optional.empty();
  }
}

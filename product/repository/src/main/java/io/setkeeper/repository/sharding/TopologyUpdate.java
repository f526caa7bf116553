package io.setkeeper.repository.sharding;

import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Topology.Change;
import io.setkeeper.mongodb.backup.Topology.Shard;
import io.setkeeper.mongodb.backup.Window;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The ways in which a topology follows its cluster. Pure. */
public record TopologyUpdate(Topology before) {
  /** The config servers take a {@code topologyTime} a moment before they write it. */
  private static final long MARGIN = 2;

  /**
   * The topology after a look at the config servers.
   *
   * @param listed see {@link ClusterMetadata#shards}
   * @param change see {@link ClusterMetadata#change}
   * @param since from the look before to this one
   */
  public Topology seen(List<Shard> listed, Optional<String> change, Window since) {
    List<Shard> present = before.shardsAt(Topology.OPEN);
    List<Change> changes = changes(change, since);
    List<Shard> shards = new ArrayList<>();
    long removal =
        newest(listed.stream().filter(it -> has(present, it)))
            .or(() -> newest(listed.stream()))
            .orElse(since.to());
    for (Shard shard : before.shards()) {
      if (shard.hasLeft() || has(listed, shard)) {
        shards.add(shard);
      } else {
        shards.add(
            new Shard(
                shard.set(),
                shard.statefulSet(),
                new Window(shard.member().from(), removal),
                List.of()));
        changes.add(around(removal));
      }
    }
    for (Shard shard : listed) {
      if (!has(present, shard)) {
        long added = added(shard, since);
        shards.add(new Shard(shard.set(), shard.statefulSet(), added));
        changes.add(around(added));
      }
    }
    return new Topology(before.cluster(), shards, changes);
  }

  /**
   * The second from which a shard counts. A restore in the cluster's place brings a removed shard
   * back with the time of its first addition. It was no shard between its removal and now.
   */
  private long added(Shard shard, Window since) {
    return before.shards().stream()
        .filter(it -> it.set().equals(shard.set()) && it.member().to() >= shard.member().from())
        .mapToLong(it -> Math.max(it.member().to() + 1, since.from()))
        .max()
        .orElse(shard.member().from());
  }

  private List<Change> changes(Optional<String> now, Window since) {
    List<Change> changes = new ArrayList<>(before.changes());
    changes.replaceAll(it ->
        isOpen(it) && !now.equals(Optional.of(it.what()))
            ? new Change(new Window(it.seconds().from(), since.to()), it.what())
            : it);
    if (now.isPresent() && changes.stream().noneMatch(TopologyUpdate::isOpen)) {
      changes.add(new Change(new Window(since.from(), Topology.OPEN), now.get()));
    }
    return changes;
  }

  private static boolean isOpen(Change change) {
    return change.seconds().to() == Topology.OPEN;
  }

  /** The newest time of these shards, if it is after all known additions and removals. */
  private Optional<Long> newest(Stream<Shard> listed) {
    long known =
        before.shards().stream()
            .mapToLong(it -> it.hasLeft() ? it.member().to() : it.member().from())
            .max()
            .orElse(0);
    return listed.map(it -> it.member().from()).filter(time -> time > known).max(Long::compare);
  }

  private static boolean has(List<Shard> shards, Shard one) {
    return shards.stream().anyMatch(it -> it.set().equals(one.set()));
  }

  private static Change around(long second) {
    return new Change(new Window(second, second + MARGIN), ClusterMetadata.MEMBERSHIP);
  }

  /** Whether it has the history of the shards in an earlier topology, and so may replace that. */
  public boolean includes(Topology earlier) {
    return earlier.shards().stream()
        .allMatch(old ->
            before.shards().stream()
                .anyMatch(it ->
                    overlap(it, old)
                        && it.member().from() <= old.member().from()
                        && (it.hasLeft() || !old.hasLeft())));
  }

  /**
   * The topology with the history of an earlier one, which a repository that was created again
   * lacks. The config servers know neither the removed shards, nor since when the others have been
   * there.
   */
  public Topology continuing(Topology earlier, long now) {
    List<Change> changes =
        Stream.concat(
                earlier.changes().stream().filter(it -> !isOpen(it)), before.changes().stream())
            .distinct()
            .sorted(Comparator.comparingLong(it -> it.seconds().from()))
            .toList();
    if (includes(earlier)) {
      return new Topology(before.cluster(), before.shards(), changes);
    }
    long removal = new TopologyUpdate(earlier).newest(before.shards().stream()).orElse(now);
    List<Shard> shards = new ArrayList<>(earlier.shards());
    shards.replaceAll(it -> it.hasLeft() ? it : withPresentEnd(it, removal));
    shards.addAll(
        before.shards().stream()
            .filter(it -> shards.stream().noneMatch(old -> overlap(it, old)))
            .toList());
    return new Topology(before.cluster(), shards, changes);
  }

  private Shard withPresentEnd(Shard old, long removal) {
    long end =
        before.shards().stream()
            .filter(it -> overlap(it, old))
            .mapToLong(it -> it.member().to())
            .min()
            .orElse(removal);
    return new Shard(old.set(), old.statefulSet(), new Window(old.member().from(), end), List.of());
  }

  private static boolean overlap(Shard one, Shard other) {
    return one.set().equals(other.set())
        && (one.member().has(other.member().from()) || other.member().has(one.member().from()));
  }

  /** The topology with what the repository has of the shards that have left, by StatefulSet. */
  public Topology saved(Map<String, ClusterBackups.Saved> sets) {
    return withSaved(it -> windows(sets, it));
  }

  /** The same for a further repository, whose seconds are added. */
  public Topology alsoSaved(Map<String, ClusterBackups.Saved> sets) {
    return withSaved(it -> Stream.concat(it.saved().stream(), windows(sets, it).stream()).toList());
  }

  private static List<Window> windows(Map<String, ClusterBackups.Saved> sets, Shard shard) {
    return sets.getOrDefault(shard.statefulSet(), ClusterBackups.Saved.NOTHING).windows();
  }

  private Topology withSaved(Function<Shard, List<Window>> windows) {
    List<Shard> shards = new ArrayList<>(before.shards());
    shards.replaceAll(it ->
        it.hasLeft()
            ? new Shard(
                it.set(),
                it.statefulSet(),
                it.member(),
                Window.without(
                    windows.apply(it), List.of(new Window(it.member().to() + 1, Topology.OPEN))))
            : it);
    return new Topology(before.cluster(), shards, before.changes());
  }
}

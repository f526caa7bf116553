package io.setkeeper.repository.history;

import io.setkeeper.core.state.MongoVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Everything that a repository has of one StatefulSet. Pure.
 *
 * @param of the StatefulSet, as {@code namespace/name}
 * @param descriptions those of all its replica sets
 * @param topologies the names of the saved topologies of config servers, the oldest first
 */
public record StoredSet(
    String of, Backups backups, List<Description> descriptions, List<String> topologies) {
  /** Any set but config servers. */
  public StoredSet(String of, Backups backups, List<Description> descriptions) {
    this(of, backups, descriptions, List.of());
  }

  public StoredSet {
    descriptions = List.copyOf(descriptions);
    topologies = List.copyOf(topologies);
  }

  /** The namespace that the StatefulSet was in. */
  public String namespace() {
    return of.substring(0, Math.max(0, of.indexOf('/')));
  }

  /** The name of the StatefulSet. */
  public String name() {
    return of.substring(of.indexOf('/') + 1);
  }

  /** The {@code replicaSetId} of each replica set that it has had, the oldest first. */
  public List<String> sets() {
    return Stream.of(
            backups.copies().stream().map(BaseBackup::set),
            backups.segments().stream().map(OplogSegment::set),
            descriptions.stream().map(Description::set))
        .flatMap(ids -> ids)
        .distinct()
        .toList();
  }

  /** The backups of the replica set that has the newest base backup. */
  public Backups current() {
    List<BaseBackup> copies = backups.copies();
    return copies.isEmpty() ? Backups.NONE : backups.only(copies.getLast().set());
  }

  /** The same with the backups of only one replica set. */
  public StoredSet only(String set) {
    return new StoredSet(of, backups.only(set), descriptions, topologies);
  }

  /** Only the snapshots whose IDs are wanted. */
  public StoredSet filter(Predicate<String> isWanted) {
    return new StoredSet(
        of,
        backups.without(backups.ids().stream().filter(isWanted.negate()).toList()),
        descriptions.stream().filter(it -> isWanted.test(it.id())).toList(),
        topologies.stream().filter(isWanted).toList());
  }

  /** The descriptions of one replica set. */
  public Descriptions descriptionsOf(String set) {
    return new Descriptions(descriptions.stream().filter(it -> it.set().equals(set)).toList());
  }

  /** The base backup from which a second is restored; empty if it can't be. */
  public Optional<BaseBackup> copyFor(long second) {
    return backups.plans(second).stream().findFirst().map(RecoveryPlan::copy);
  }

  /**
   * The description for a second. A replica set that has none gets that of another one: they had
   * the same StatefulSet.
   */
  public Optional<Description> descriptionFor(long second) {
    return copyFor(second)
        .flatMap(copy -> descriptionsOf(copy.set()).at(second))
        .or(() -> new Descriptions(descriptions).at(second));
  }

  /**
   * A release of mongod that opens the base backup for a second; empty if nothing says which does.
   */
  public Optional<MongoVersion> releaseFor(long second, Optional<MongoVersion> ofImage) {
    Optional<BaseBackup> copy = copyFor(second);
    return descriptionFor(second)
        .flatMap(Description::release)
        .or(() -> ofImage)
        .map(release -> copy.flatMap(it -> it.needsInsteadOf(release)).orElse(release))
        .or(() -> copy.flatMap(BaseBackup::features));
  }
}

package io.setkeeper.repository.history;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.mongodb.backup.Window;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the second repository must receive from the first, and what it may delete. Pure.
 *
 * <p>Its retention is applied to the snapshots of both, so nothing is copied that it would delete.
 * A snapshot is deleted only if it has also expired among the second repository's own. So a
 * deletion in the first repository is never repeated in the second, and a backup that is still to
 * be copied displaces none.
 *
 * @param expires selects the replica sets to which the retention applies
 */
public record CopyPlan(
    Side first,
    Side second,
    Predicate<String> expires,
    Retention kept,
    ZonedDateTime now,
    boolean isSharded) {
  /** A plan for the replica set that is being backed up. Nothing of another one expires. */
  public CopyPlan(
      Side first,
      Side second,
      String current,
      Retention kept,
      ZonedDateTime now,
      boolean isSharded) {
    this(first, second, current::equals, kept, now, isSharded);
  }

  /** What identifies a snapshot in both repositories. A copy has another ID. */
  public record Content(String tags, long bytes) {}

  /** The listing of one repository, with the content of each snapshot by its ID. */
  public record Side(List<StoredSet> sets, Map<String, Content> contents) {
    public StoredSet of(String statefulSet) {
      return sets.stream()
          .filter(it -> it.of().equals(statefulSet))
          .findFirst()
          .orElse(new StoredSet(statefulSet, Backups.NONE, List.of()));
    }

    public long bytes(String id) {
      return Objects.requireNonNull(contents.get(id)).bytes();
    }

    public List<String> baseBackups() {
      return sets.stream()
          .flatMap(it -> it.backups().copies().stream())
          .map(BaseBackup::id)
          .toList();
    }
  }

  /** Whether both are one repository, to which two retentions would then apply. */
  public boolean isSameRepository() {
    return !Collections.disjoint(first.contents.keySet(), second.contents.keySet());
  }

  /**
   * The IDs to copy, the newest first, so that the latest time can be restored as early as
   * possible.
   */
  public List<String> missing() {
    List<String> ids = new ArrayList<>();
    Set<Content> present = new HashSet<>(second.contents.values());
    for (StoredSet source : first.sets) {
      StoredSet both = union(source.of());
      Set<String> expired = new HashSet<>(dispensable(both));
      Backups backups = both.backups();
      Stream<String> data =
          Stream.concat(
                  both.sets().stream()
                      .flatMap(set -> backups.segments(set).stream())
                      .map(it -> Map.entry(it.to().seconds(), it.id())),
                  backups.copies().stream().map(it -> Map.entry(it.at().seconds(), it.id())))
              .sorted(Map.Entry.<Long, String>comparingByKey().reversed())
              .map(Map.Entry::getValue);
      Stream.of(
              source.topologies().reversed().stream().limit(1),
              both.descriptions().stream().map(Description::id),
              backups.restoreTests().stream().map(Verification::id),
              data)
          .flatMap(Function.identity())
          .filter(id ->
              first.contents.containsKey(id)
                  && !expired.contains(id)
                  && !present.contains(first.contents.get(id)))
          .forEach(ids::add);
    }
    return ids;
  }

  /** The IDs of a StatefulSet that the second repository may delete. */
  public List<String> expired(String statefulSet) {
    Set<String> inBoth = new HashSet<>(dispensable(union(statefulSet)));
    StoredSet own = second.of(statefulSet);
    // A reader may have just listed the last topology but one.
    return Stream.concat(
            dispensable(own).stream().filter(inBoth::contains),
            own.topologies().reversed().stream().skip(2))
        .toList();
  }

  /** Of two equal snapshots, that of the second repository counts. */
  private StoredSet union(String statefulSet) {
    Set<Content> present = new HashSet<>(second.contents.values());
    Predicate<String> isCopied = id -> present.contains(first.contents.get(id));
    StoredSet uncopied = first.of(statefulSet).filter(isCopied.negate());
    StoredSet own = second.of(statefulSet);
    return new StoredSet(
        statefulSet,
        own.backups().union(uncopied.backups()),
        Stream.concat(own.descriptions().stream(), uncopied.descriptions().stream()).toList());
  }

  private List<String> dispensable(StoredSet stored) {
    return stored.sets().stream().filter(expires).flatMap(set -> dispensable(stored, set)).toList();
  }

  private Stream<String> dispensable(StoredSet stored, String current) {
    List<String> ids =
        stored.backups().dispensable(current, now.toInstant(), kept, now.getZone(), isSharded);
    List<Window> left = stored.backups().only(current).without(ids).windows();
    return Stream.concat(ids.stream(), stored.descriptionsOf(current).dispensable(left).stream());
  }
}

package io.setkeeper.backup.history;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.ProofResult;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Everything that the repository has of one StatefulSet. It can have had several replica sets, one
 * after the other.
 *
 * <p>A copy can be brought to any later time as far as the archive has every entry since. Two
 * stretches are connected only if the later one begins with an entry that the earlier one has, too.
 * Whether an entry is missing between two others can't be seen otherwise.
 *
 * <pre>
 *   copy at 3:     3
 *   archive:      2──────7      9────12
 *                        7──8
 *   restorable:    3 … 8
 * </pre>
 */
public record Backups(List<Copy> copies, List<Stretch> stretches, List<Proof> proofs) {
  private static final Comparator<Copy> BY_TIME = Comparator.comparingLong(c -> c.at().seconds());

  /** An empty repository. */
  public static final Backups NONE = new Backups(List.of(), List.of());

  /** Backups without a proof. */
  public Backups(List<Copy> copies, List<Stretch> stretches) {
    this(copies, stretches, List.of());
  }

  public Backups {
    copies = copies.stream().sorted(BY_TIME.thenComparing(Copy::at)).toList();
    stretches = List.copyOf(stretches);
    proofs = proofs.stream().sorted(Comparator.comparing(p -> p.result().ended())).toList();
  }

  /** These backups and one more copy. */
  public Backups plus(Copy copy) {
    return new Backups(Stream.concat(copies.stream(), Stream.of(copy)).toList(), stretches, proofs);
  }

  /** These backups and one more stretch. */
  public Backups plus(Stretch stretch) {
    return new Backups(
        copies, Stream.concat(stretches.stream(), Stream.of(stretch)).toList(), proofs);
  }

  /** These backups and one more proof. */
  public Backups plus(Proof proof) {
    return new Backups(
        copies, stretches, Stream.concat(proofs.stream(), Stream.of(proof)).toList());
  }

  /** The result of the last proof. */
  public Optional<ProofResult> lastProof() {
    return proofs.isEmpty() ? Optional.empty() : Optional.of(proofs.getLast().result());
  }

  /** The backups of one replica set. */
  public Backups only(String set) {
    return ofSets(set::equals);
  }

  private Backups ofSets(Predicate<String> wanted) {
    return new Backups(
        copies.stream().filter(copy -> wanted.test(copy.set())).toList(),
        stretches.stream().filter(stretch -> wanted.test(stretch.set())).toList(),
        proofs.stream().filter(proof -> wanted.test(proof.set())).toList());
  }

  /** These backups of the current replica set, and those of all others as they were just read. */
  public Backups withEarlierOf(Backups read, String current) {
    Backups own = only(current);
    Backups others = read.ofSets(set -> !set.equals(current));
    return new Backups(
        Stream.concat(others.copies.stream(), own.copies.stream()).toList(),
        Stream.concat(others.stretches.stream(), own.stretches.stream()).toList(),
        Stream.concat(others.proofs.stream(), own.proofs.stream()).toList());
  }

  /** The other replica sets of which a second can be restored, the oldest first. */
  public List<EarlierSet> earlier(String current) {
    List<EarlierSet> earlier = new ArrayList<>();
    for (String set : copies.stream().map(Copy::set).distinct().toList()) {
      List<Window> windows = set.equals(current) ? List.of() : only(set).windows();
      if (!windows.isEmpty()) {
        earlier.add(
            new EarlierSet(set, new Window(windows.getFirst().from(), windows.getLast().to())));
      }
    }
    return List.copyOf(earlier);
  }

  /** These backups without those of these names. */
  public Backups without(List<String> ids) {
    return new Backups(
        copies.stream().filter(copy -> !ids.contains(copy.id())).toList(),
        stretches.stream().filter(stretch -> !ids.contains(stretch.id())).toList(),
        proofs.stream().filter(proof -> !ids.contains(proof.id())).toList());
  }

  /**
   * The plans that restore everything up to the end of a second, the one with the newest copy
   * first. There is none if the second is not available.
   */
  public List<Plan> plans(long second) {
    return copies.reversed().stream()
        .filter(copy -> copy.at().seconds() <= second)
        .flatMap(copy -> plan(copy, Limit.endOf(second)).stream())
        .toList();
  }

  /** The plan that brings a copy to a later time; empty if the archive has a gap before that. */
  public Optional<Plan> plan(Copy copy, Limit limit) {
    List<Stretch> used = new ArrayList<>();
    OpTime reached = copy.at();
    while (!limit.isReachedBy(reached)) {
      Optional<Stretch> next = next(copy.set(), reached);
      if (next.isEmpty()) {
        return Optional.empty();
      }
      used.add(next.get());
      reached = next.get().to();
    }
    return Optional.of(new Plan(copy, used, limit));
  }

  /** The last entry to which the archive can bring a copy. */
  public OpTime reach(Copy copy) {
    OpTime reached = copy.at();
    for (Optional<Stretch> next = next(copy.set(), reached);
        next.isPresent();
        next = next(copy.set(), reached)) {
      reached = next.get().to();
    }
    return reached;
  }

  /** The stretch that has this entry and goes on the furthest after it. */
  private Optional<Stretch> next(String set, OpTime reached) {
    return of(set)
        .filter(s -> s.from().compareTo(reached) <= 0 && s.to().compareTo(reached) > 0)
        .max(Comparator.comparing(Stretch::to));
  }

  private Stream<Stretch> of(String set) {
    return stretches.stream().filter(stretch -> stretch.set().equals(set));
  }

  /** The seconds that can be restored. The last second of an oplog may not be complete. */
  public List<Window> windows() {
    return Window.merged(
        copies.stream()
            .map(copy -> new Window(copy.at().seconds(), reach(copy).seconds() - 1))
            .filter(window -> window.to() >= window.from())
            .toList());
  }

  /** The newest archived entry of a set. */
  public Optional<OpTime> archived(String set) {
    return of(set).map(Stretch::to).max(Comparator.naturalOrder());
  }

  /** The newest copy of a set. */
  public Optional<Copy> newest(String set) {
    return copies.reversed().stream().filter(copy -> copy.set().equals(set)).findFirst();
  }

  /** The plan that brings the copy before this one to the same state. */
  public Optional<Plan> proofOf(Copy copy) {
    return copies.reversed().stream()
        .filter(other -> other.set().equals(copy.set()) && other.at().compareTo(copy.at()) < 0)
        .flatMap(other -> plan(other, Limit.at(copy.at())).stream())
        .findFirst();
  }

  /**
   * The names of what can be deleted without losing a second of the period that is kept: copies
   * before the last one that is older than the period, the oplog before the first copy that stays,
   * and stretches that others contain. The newest stretch stays, because the archive goes on from
   * it. The last two copies stay at any age, because one can be damaged. Of the proofs, only the
   * last one stays.
   *
   * <p>Nothing of another replica set is ever among them. A new backup replaces an old one only if
   * it has the same data. A StatefulSet that was lost and created anew has an empty set, so the
   * backups of the earlier set can be all that is left of its data. Only a person deletes them.
   *
   * @param current the replica set that is being backed up
   */
  public List<String> dispensable(String current, Instant now, Duration kept) {
    return Stream.concat(
            dispensable(current, now.minus(kept).getEpochSecond()).stream(),
            only(current).proofs.reversed().stream().skip(1).map(Proof::id))
        .toList();
  }

  private List<String> dispensable(String set, long begin) {
    List<Copy> own = only(set).copies;
    Optional<Copy> first =
        own.reversed().stream()
            .skip(1)
            .filter(copy -> copy.at().seconds() <= begin)
            .findFirst()
            .or(() -> own.stream().findFirst());
    Optional<OpTime> newest = archived(set);
    List<String> ids = new ArrayList<>();
    own.stream().takeWhile(copy -> !first.equals(Optional.of(copy))).forEach(c -> ids.add(c.id()));
    List<Stretch> staying = new ArrayList<>();
    of(set)
        .sorted(Comparator.comparing(Stretch::to).reversed().thenComparing(Stretch::from))
        .forEach(
            stretch -> {
              boolean old =
                  first
                      .map(copy -> stretch.to().compareTo(copy.at()) <= 0)
                      .orElse(stretch.to().seconds() < begin);
              boolean last = newest.equals(Optional.of(stretch.to()));
              if (staying.stream().anyMatch(stretch::isWithin) || (old && !last)) {
                ids.add(stretch.id());
              } else {
                staying.add(stretch);
              }
            });
    return List.copyOf(ids);
  }
}

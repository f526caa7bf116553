package io.setkeeper.repository.restic;

import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.StoredSet;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/**
 * The integrity check of a repository: restic checks its structure, and reads a part of its data.
 * Data that several backups share is read once.
 *
 * <p>The check takes no lock, because restic's exclusive lock would stop the oplog archive. A
 * concurrent deletion can therefore look like damage. But the next run no longer refers to a
 * deleted object, so only what two runs both report counts. A part is verified only by a run that
 * succeeds or confirms damage. Nothing is ever repaired or deleted because of a check.
 *
 * <p>The state is in the tags of a snapshot without the tag {@code of=}, so it is no part of the
 * backups.
 */
public final class IntegrityCheck {
  private static final String OWNER = "checked-by=";
  private static final String STATE = "integrity=";

  /** A repository whose snapshots have fewer bytes is read completely each time. */
  private static final long SMALL = 1L << 30;

  private static final int MOST_NAMED = 3;

  /** The output of restic is cut after some hundred errors, so more may be only a part of them. */
  private static final int MOST_TRACED = 100;

  private static final Pattern FOUND_IN =
      Pattern.compile("(?:\"snapshot\":\"|belongs to snapshot )([0-9a-f]{64})");

  private final Repository repository;
  private final Restic restic;
  private final Path home;

  IntegrityCheck(Repository repository, Restic restic, Path home) {
    this.repository = repository;
    this.restic = restic;
    this.home = home;
  }

  /** Reads the saved state. */
  public Integrity load() throws InterruptedException {
    return states(it -> Snapshots.tag(Snapshots.tagsOf(it), STATE)).stream()
        .map(it -> new String(Base64.getUrlDecoder().decode(it), StandardCharsets.UTF_8))
        .map(it -> Integrity.read(BsonDocument.parse(it)))
        .max(Comparator.comparing(it -> it.checked().orElse(Instant.EPOCH)))
        .orElse(Integrity.NONE);
  }

  /** Replaces the saved state. */
  public void save(Integrity state) throws InterruptedException {
    List<String> earlier = states(IntegrityCheck::id);
    repository.saveState(OWNER + repository.of() + "," + STATE, state.document());
    repository.delete(earlier);
  }

  /**
   * Reads the parts that are due, and returns the new state.
   *
   * @throws BackupFailure if the check has no result, for example because the storage is
   *     unreachable
   */
  public Integrity run(Integrity before, Instant now) throws InterruptedException {
    long bytes =
        snapshots(it -> Optional.of(Snapshots.bytes(Snapshots.tagsOf(it)))).stream()
            .mapToLong(Long::longValue)
            .sum();
    return run(
        before,
        now,
        bytes < SMALL ? IntStream.range(0, Integrity.PARTS).boxed().toList() : before.due(now));
  }

  Integrity run(Integrity before, Instant now, List<Integer> parts) throws InterruptedException {
    List<String> subsets =
        parts.size() == Integrity.PARTS
            ? List.of("1/1")
            : parts.stream().map(it -> (it + 1) + "/" + Integrity.PARTS).toList();
    Set<DamagedObject> damaged = new LinkedHashSet<>();
    for (String subset : subsets) {
      damaged.addAll(read(subset));
    }
    if (damaged.isEmpty()) {
      return before.after(parts, now, List.of(), Optional.empty());
    }
    Optional<Integrity.Damage> damage = Optional.of(trace(damaged));
    if (!ids(damaged, DamagedObject.Type.INDEX).isEmpty()) {
      // restic has stopped before it read any data.
      return before.after(List.of(), now, before.damagedParts(), damage);
    }
    return before.after(
        parts,
        now,
        ids(damaged, DamagedObject.Type.PACK).stream()
            .map(IntegrityCheck::partOf)
            .distinct()
            .toList(),
        damage);
  }

  /** restic assigns a pack to a subset by the first byte of its ID. */
  static int partOf(String pack) {
    return Integer.parseInt(pack, 0, 2, 16) % Integrity.PARTS;
  }

  private List<DamagedObject> read(String subset) throws InterruptedException {
    List<String> command = List.of("check", "--no-lock", "--read-data-subset", subset);
    ResticRun.Result<String> first = restic.once(home, command);
    ResticRun.Result<String> second = first.exitCode() == 0 ? first : restic.once(home, command);
    if (second.exitCode() == 0) {
      return List.of();
    }
    List<DamagedObject> confirmed =
        DamagedObject.in(second.errors()).stream()
            .filter(DamagedObject.in(first.errors())::contains)
            .toList();
    // A file that may not be read is not damaged.
    if (confirmed.isEmpty() || ResticErrors.mistake(second.errors()).isPresent()) {
      throw new BackupFailure(ResticErrors.reason(second.errors(), second.exitCode()));
    }
    return confirmed;
  }

  /** Finds the backups that use damaged objects, and the times that depend on those backups. */
  private Integrity.Damage trace(Set<DamagedObject> damaged) throws InterruptedException {
    String cause =
        "restic can't read "
            + some(damaged.stream().map(DamagedObject::toString).sorted().toList());
    List<String> packs = ids(damaged, DamagedObject.Type.PACK);
    List<String> trees = ids(damaged, DamagedObject.Type.TREE);
    if (packs.size() + trees.size() < damaged.size() || damaged.size() > MOST_TRACED) {
      return new Integrity.Damage(cause, Optional.empty());
    }
    try {
      List<String> users = new ArrayList<>(find("--pack", packs));
      if (!trees.isEmpty()) {
        users.addAll(find("--tree", trees));
        // restic 0.14 does not find the root of a snapshot.
        users.addAll(
            snapshots(it ->
                Optional.of(id(it))
                    .filter(_ ->
                        trees.stream().anyMatch(it.getString("tree").getValue()::startsWith))));
      }
      return describe(cause, users, new Inventory(repository).list());
    } catch (BackupFailure e) {
      return new Integrity.Damage(
          "%s, and the search for its backups failed (%s)".formatted(cause, e.getMessage()),
          Optional.empty());
    }
  }

  private static Integrity.Damage describe(String cause, List<String> users, List<StoredSet> sets) {
    Map<String, String> names = new LinkedHashMap<>();
    List<Integrity.Affected> affected = new ArrayList<>();
    for (StoredSet set : sets) {
      Backups backups = set.backups();
      backups.copies().forEach(it -> names.put(it.id(), "the base backup of " + it.at().words()));
      backups.segments().forEach(it -> names.put(it.id(), "the oplog since " + it.from().words()));
      set.descriptions().forEach(it -> names.put(it.id(), "the saved StatefulSet " + set.of()));
      set.topologies().forEach(id -> names.put(id, "the list of shards"));
      backups.dependingOn(users).forEach(it -> affected.add(new Integrity.Affected(set.of(), it)));
    }
    names.keySet().retainAll(Set.copyOf(users));
    List<String> named =
        names.entrySet().stream()
            .map(it -> "%s (snapshot %.8s)".formatted(it.getValue(), it.getKey()))
            .toList();
    return new Integrity.Damage(
        named.isEmpty() ? cause : cause + ", used by " + some(named), Optional.of(affected));
  }

  /** The IDs of the snapshots that use these objects. */
  List<String> find(String type, List<String> ids) throws InterruptedException {
    if (ids.isEmpty()) {
      return List.of();
    }
    // The cache can have an intact copy of a damaged tree.
    return restic.read(
        home,
        Stream.concat(Stream.of("find", "--json", "--no-cache", "--no-lock", type), ids.stream())
            .toList(),
        in -> {
          try (Scanner output = new Scanner(in, StandardCharsets.UTF_8)) {
            return output.findAll(FOUND_IN).map(it -> it.group(1)).distinct().toList();
          }
        });
  }

  private List<String> states(Function<BsonDocument, String> field) throws InterruptedException {
    return snapshots(it ->
        Optional.of(it)
            .filter(_ -> Snapshots.tagsOf(it).contains(OWNER + repository.of()))
            .map(field));
  }

  <T> List<T> snapshots(Function<BsonDocument, Optional<T>> select) throws InterruptedException {
    return restic.read(
        home,
        List.of("snapshots", "--json", "--no-lock"),
        in -> {
          List<T> all = new ArrayList<>();
          JsonObjects.read(in, it -> select.apply(it).ifPresent(all::add));
          return all;
        });
  }

  private static String id(BsonDocument snapshot) {
    return snapshot.getString("id").getValue();
  }

  private static List<String> ids(Set<DamagedObject> all, DamagedObject.Type type) {
    return all.stream().filter(it -> it.type() == type).map(DamagedObject::id).toList();
  }

  private static String some(List<String> names) {
    return names.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
        + (names.size() > MOST_NAMED ? " and " + (names.size() - MOST_NAMED) + " more" : "");
  }
}

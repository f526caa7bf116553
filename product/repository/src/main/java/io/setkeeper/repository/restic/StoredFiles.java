package io.setkeeper.repository.restic;

import io.setkeeper.repository.BackupFailure;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a whole repository: which exist, and which backups need one that is missing. */
public record StoredFiles(Repository repository) {
  /** The tag that replaces {@code of=} on a snapshot whose data is missing. */
  private static final String LOST = "lost=";

  /** What a check has found: the packs that don't exist, and the trees with unindexed content. */
  private record Findings(Set<String> packs, Set<String> trees) {}

  /** The names of the files of a type: {@code snapshots}, {@code index} or {@code packs}. */
  public Set<String> names(String type) throws InterruptedException {
    return repository
        .withoutLocks()
        .read(List.of("list", type), in -> lines(in).collect(Collectors.toSet()));
  }

  /**
   * Whether a read has failed because the storage says that the repository does not exist. restic
   * 0.14 would create a new one over the keys of a repository that only lacks its config file.
   */
  public boolean isGone(BackupFailure failure) {
    return directory()
        .map(it -> Files.notExists(it.resolve("keys")))
        .orElseGet(() -> ResticErrors.lacksRepository(String.valueOf(failure.getMessage())));
  }

  /**
   * Whether it is the storage that has said so, and no proxy without a backend. Both answer reads
   * with the status 404, but only the proxy answers a creation with it. So this tries to create the
   * repository again.
   */
  public boolean confirmAbsence() throws InterruptedException {
    if (directory().isPresent()) {
      return true;
    }
    try {
      var _ = repository.restic().createIfMissing(repository.home());
    } catch (BackupFailure refused) {
      if (ResticErrors.lacksStorage(String.valueOf(refused.getMessage()))) {
        return false;
      }
    }
    // An outage may just have ended, or may have another status now.
    try {
      return names("snapshots").isEmpty();
    } catch (BackupFailure e) {
      return isGone(e);
    }
  }

  private Optional<Path> directory() {
    return Optional.of(repository.address().replaceFirst("^local:", ""))
        .filter(it -> it.startsWith("/"))
        .map(Path::of);
  }

  /** Whether data is missing. As in the {@link IntegrityCheck}, two runs must find the same. */
  public boolean lacksData() throws InterruptedException {
    Findings first = check();
    if (first.packs.isEmpty() && users(first.trees).isEmpty()) {
      return false;
    }
    Findings second = check();
    first.packs.retainAll(second.packs);
    first.trees.retainAll(second.trees);
    return !first.packs.isEmpty() || !users(first.trees).isEmpty();
  }

  /**
   * Rebuilds the index from the packs that exist, because a new backup would otherwise refer to the
   * missing ones. Snapshots that lack data after that get another tag, and so are no backups.
   *
   * <p>Why this is safe: no pack and no snapshot is deleted, and restic refuses to prune while a
   * snapshot lacks data. Both steps can be undone when the packs are back.
   */
  public void repair() throws InterruptedException {
    var _ = repository.run(List.of("rebuild-index"));
    Set<String> trees = check().trees;
    trees.retainAll(check().trees);
    for (Map.Entry<String, List<String>> set : users(trees).entrySet()) {
      String of = set.getKey();
      for (List<String> arguments :
          Repository.batches(
              set.getValue(), "tag", "--remove", Snapshots.of(of), "--add", LOST + of)) {
        var _ = repository.run(arguments);
      }
    }
  }

  /** The snapshots of the StatefulSet that a {@link #repair} has given up. */
  public List<String> lost() throws InterruptedException {
    return repository.read(
        List.of("snapshots", "--json", "--tag", LOST + repository.of()), Snapshots::ids);
  }

  /** Checks the structure. With the cache, restic downloads only new index files and trees. */
  private Findings check() throws InterruptedException {
    Findings found = new Findings(ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet());
    List<String> tree = new ArrayList<>(List.of(""));
    ResticRun.Result<String> result =
        repository
            .restic()
            .once(
                repository.home(),
                List.of("check", "--no-lock", "--with-cache"),
                line -> {
                  for (DamagedObject object : DamagedObject.in(line)) {
                    if (object.type() == DamagedObject.Type.TREE) {
                      tree.set(0, object.id().substring(0, 8));
                    } else if (ResticErrors.isMissingPack(line)) {
                      found.packs.add(object.id());
                    }
                  }
                  if (!tree.getFirst().isEmpty() && ResticErrors.isNotIndexed(line)) {
                    found.trees.add(tree.getFirst());
                  }
                });
    if (result.exitCode() != 0
        && found.packs.isEmpty()
        && !result.errors().contains("repository contains errors")) {
      throw new BackupFailure(ResticErrors.reason(result.errors(), result.exitCode()));
    }
    return found;
  }

  /** The IDs of the backups that use one of these trees, by StatefulSet. */
  private Map<String, List<String>> users(Set<String> trees) throws InterruptedException {
    Map<String, List<String>> users = new HashMap<>();
    if (trees.isEmpty()) {
      return users;
    }
    List<StoredTree> all =
        repository
            .integrity()
            .snapshots(it ->
                Optional.of(
                    new StoredTree(
                        Inventory.id(it),
                        Snapshots.tag(Snapshots.tagsOf(it), Snapshots.of("")),
                        it.getString("tree").getValue().substring(0, 8))));
    Set<String> inner = new HashSet<>(trees);
    all.forEach(it -> inner.remove(it.root));
    Set<String> withInner = Set.copyOf(repository.integrity().find("--tree", List.copyOf(inner)));
    all.stream()
        .filter(it -> !it.of.isEmpty() && (trees.contains(it.root) || withInner.contains(it.id)))
        .forEach(it -> users.computeIfAbsent(it.of, _ -> new ArrayList<>()).add(it.id));
    return users;
  }

  private record StoredTree(String id, String of, String root) {}

  private static Stream<String> lines(InputStream in) {
    return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)).lines();
  }
}

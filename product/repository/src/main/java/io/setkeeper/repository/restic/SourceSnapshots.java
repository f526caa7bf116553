package io.setkeeper.repository.restic;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.repository.BackupFailure;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * The IDs and tags of the snapshots in a repository that an intruder may control.
 *
 * <p>restic's cache must not be used for it. restic names the cache's directory after the ID in the
 * repository's config, which it does not check, and then writes and deletes files there. So this
 * class remembers the snapshots itself. An ID is the hash of its snapshot, so none can change.
 *
 * @param file what earlier listings have read, one snapshot in each line
 */
record SourceSnapshots(Repository source, Path file) {
  static final String NO_CACHE = "--no-cache";
  private static final int MOST = 50_000;
  private static final int MOST_NAMED = 500;

  /** restic holds all snapshots in memory, also in a restoring pod. A real one has about 1,200. */
  private static final int LONGEST = 4000;

  /** Returns JSON like that of {@code restic snapshots}. It downloads only the unknown ones. */
  InputStream read() throws IOException, InterruptedException {
    Set<String> ids =
        source.read(
            List.of("list", "snapshots", NO_CACHE),
            in -> {
              Set<String> all =
                  new BufferedReader(new InputStreamReader(in, UTF_8))
                      .lines()
                      .limit(MOST + 1)
                      .collect(Collectors.toSet());
              checkCount(all.size());
              return all;
            });
    Map<String, String> known = new LinkedHashMap<>();
    if (Files.exists(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        add(in, known);
      } catch (IOException damaged) {
        known.clear();
      }
    }
    known.keySet().retainAll(ids);
    List<String> unknown = ids.stream().filter(id -> !known.containsKey(id)).toList();
    if (!unknown.isEmpty()) {
      List<String> command = new ArrayList<>(List.of("snapshots", "--json", NO_CACHE));
      command.addAll(unknown.size() > MOST_NAMED ? List.of() : unknown);
      var _ = source.read(command, in -> add(in, known));
      Path next = Files.write(file.resolveSibling("next"), known.values());
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
    return new ByteArrayInputStream(String.join("", known.values()).getBytes(UTF_8));
  }

  private static int add(InputStream json, Map<String, String> known) throws IOException {
    JsonObjects.read(
        json,
        snapshot -> {
          known.put(Inventory.id(snapshot), essence(snapshot).toJson());
          checkCount(known.size());
        });
    return known.size();
  }

  /** An oversized snapshot gets tags for which it is refused. */
  static BsonDocument essence(BsonDocument snapshot) {
    List<String> tags = Snapshots.tagsOf(snapshot);
    if (snapshot.toJson().length() > LONGEST) {
      tags =
          Snapshots.tag(tags, Snapshots.of("")).isEmpty()
              ? List.of()
              : List.of(Snapshots.of("oversized"));
    }
    return new BsonDocument("id", snapshot.getString("id"))
        .append("tags", new BsonArray(tags.stream().map(BsonString::new).toList()));
  }

  private static void checkCount(int count) {
    if (count > MOST) {
      throw new BackupFailure("it has more than %d snapshots".formatted(MOST));
    }
  }
}

package io.setkeeper.repository.restic;

import io.setkeeper.repository.BackupFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/** The sizes and the single files of the snapshots of a StatefulSet. */
public final class Contents {
  /** The tag with the size of a snapshot's files. Snapshots of format 1 do not have it. */
  static final String BYTES = "bytes=";

  private final Restic restic;
  private final Path home;
  private final String of;

  /** A file of a snapshot. */
  public record Item(String name, long bytes) {}

  Contents(Restic restic, Path home, String of) {
    this.restic = restic;
    this.home = home;
    this.of = of;
  }

  /** The tag for the files in a directory. */
  static String tag(Path directory) {
    return BYTES + bytes(directory);
  }

  static long bytes(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).mapToLong(it -> it.toFile().length()).sum();
    } catch (IOException | UncheckedIOException e) {
      throw new BackupFailure("the directory %s can't be read: %s".formatted(directory, e), e);
    }
  }

  /** The sizes of those of these snapshots whose tags say it. */
  public Map<String, Long> recordedSizes(Set<String> ids) throws InterruptedException {
    return restic.read(
        home,
        List.of("snapshots", "--json", "--tag", Snapshots.of(of)),
        in -> {
          Map<String, Long> sizes = new HashMap<>();
          JsonObjects.read(
              in,
              snapshot -> {
                String id = snapshot.getString("id").getValue();
                snapshot.getArray("tags", new BsonArray()).stream()
                    .map(tag -> tag.asString().getValue())
                    .filter(tag -> ids.contains(id) && tag.matches(BYTES + "[0-9]{1,18}"))
                    .forEach(tag -> sizes.put(id, Long.valueOf(tag.substring(BYTES.length()))));
              });
          return sizes;
        });
  }

  /** The reader of a tar archive. It is called again for each attempt. */
  public interface TarReader {
    void read(InputStream tar) throws IOException, InterruptedException;
  }

  /** Streams all files of a snapshot, sorted by name, without storing them. */
  public void dump(String id, TarReader reader) throws InterruptedException {
    var _ =
        restic.read(
            home,
            List.of("dump", id, "/"),
            tar -> {
              reader.read(tar);
              return id;
            });
  }

  /** The files of a snapshot, in the order of their names. */
  public List<Item> files(String id) throws InterruptedException {
    return nodes(id, it -> new Item(name(it), size(it))).stream()
        .sorted(Comparator.comparing(Item::name))
        .toList();
  }

  static String name(BsonDocument node) {
    return node.getString("name").getValue();
  }

  static long size(BsonDocument node) {
    return node.getNumber("size", new BsonInt32(0)).longValue();
  }

  /** Converts what restic says of each file of a snapshot. */
  <T> List<T> nodes(String id, Function<BsonDocument, T> convert) throws InterruptedException {
    List<T> files =
        restic.read(
            home,
            List.of("ls", "--json", id),
            in -> {
              List<T> items = new ArrayList<>();
              JsonObjects.read(
                  in,
                  node -> {
                    if (new BsonString("file").equals(node.get("type"))) {
                      items.add(convert.apply(node));
                    }
                  });
              return items;
            });
    if (files.isEmpty()) {
      // restic 0.14 exits with code 0 for a missing snapshot, and no snapshot is saved empty.
      throw new BackupFailure("the snapshot is missing or unreadable");
    }
    return files;
  }

  /** Writes some files of a snapshot into a directory, which is created. */
  public void restore(String id, List<Item> files, Path to) throws InterruptedException {
    restore(id, "--include", files, to);
  }

  /** Writes all other files of a snapshot into a directory. */
  public void restoreWithout(String id, List<Item> files, Path to) throws InterruptedException {
    restore(id, "--exclude", files, to);
  }

  private void restore(String id, String option, List<Item> files, Path to)
      throws InterruptedException {
    List<String> arguments =
        new ArrayList<>(List.of("restore", id, "--json", "--target", to.toString()));
    files.forEach(file -> arguments.addAll(List.of(option, "/" + file.name())));
    var _ = restic.read(home, arguments);
  }
}

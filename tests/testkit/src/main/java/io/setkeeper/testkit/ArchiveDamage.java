package io.setkeeper.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** Damage to a repository of backups that has its password in a file, as a sandbox's does. */
public record ArchiveDamage(Path repository) {
  private static final Pattern COPY = Pattern.compile("copy=\\d+\\.(\\d+)\\.(\\d+)");
  private static final Pattern OPLOG_END = Pattern.compile("oplog=[\\d.]+-\\d+\\.(\\d+)");

  /**
   * A changed byte.
   *
   * @param file the name of the saved file that has it
   * @param second the second of the newest base backup, whose restore reads that file
   */
  public record Change(String file, Instant second, Path pack, int offset) {
    /** Changes the byte, or changes it back. */
    public void flip() throws IOException {
      byte[] bytes = Files.readAllBytes(pack);
      bytes[offset] ^= 1;
      Files.setPosixFilePermissions(pack, PosixFilePermissions.fromString("rw-------"));
      Files.write(pack, bytes);
    }
  }

  /**
   * Changes a byte of the archived oplog, in the file with the newest base backup's last entry.
   * Neither a restore test nor a restore from that base backup reads the files before it.
   *
   * @throws IOException if that entry is not archived yet
   */
  public Change changeOneByte() throws IOException {
    MatchResult copy = position(newest("copy="), COPY);
    BsonDocument segment = newest("oplog=");
    if (!second(position(segment, OPLOG_END)).isAfter(second(copy))) {
      throw new IOException("the second of the newest copy is not archived");
    }
    // A file is named after its first entry.
    String last =
        "%010d-%010d.bson".formatted(Long.valueOf(copy.group(1)), Long.valueOf(copy.group(2)));
    return changeLast(segment, name -> name.compareTo(last) <= 0, second(copy));
  }

  /** Changes a byte of the newest base backup, in a file that no other base backup shares. */
  public Change changeOneByteOfACopy() throws IOException {
    BsonDocument copy = newest("copy=");
    return changeLast(copy, "WiredTiger.turtle"::equals, second(position(copy, COPY)));
  }

  private BsonDocument newest(String tag) throws IOException {
    return list(BsonArray.parse(restic("snapshots", "--json"))).stream()
        .filter(it -> it.getArray("tags").toString().contains(tag))
        .toList()
        .getLast();
  }

  private static MatchResult position(BsonDocument snapshot, Pattern tag) {
    return tag.matcher(snapshot.getArray("tags").toString()).results().findFirst().orElseThrow();
  }

  private static Instant second(MatchResult position) {
    return Instant.ofEpochSecond(Long.parseLong(position.group(1)));
  }

  private Change changeLast(BsonDocument snapshot, Predicate<String> name, Instant second)
      throws IOException {
    BsonDocument file =
        list(json("cat", "blob", snapshot.getString("tree").getValue()).getArray("nodes")).stream()
            .filter(it -> name.test(it.getString("name").getValue()))
            .toList()
            .getLast();
    for (String index : restic("list", "index").lines().toList()) {
      for (BsonDocument pack : list(json("cat", "index", index).getArray("packs"))) {
        for (BsonDocument blob : list(pack.getArray("blobs"))) {
          if (blob.getString("id").equals(file.getArray("content").getFirst())) {
            String id = pack.getString("id").getValue();
            Change change =
                new Change(
                    file.getString("name").getValue(),
                    second,
                    repository.resolve("data", id.substring(0, 2), id),
                    blob.getNumber("offset").intValue());
            change.flip();
            return change;
          }
        }
      }
    }
    throw new IOException("no pack has " + file);
  }

  private static List<BsonDocument> list(BsonArray array) {
    return array.stream().map(BsonValue::asDocument).toList();
  }

  private BsonDocument json(String... words) throws IOException {
    return BsonDocument.parse(restic(words));
  }

  private String restic(String... words) throws IOException {
    Stream<String> program =
        Stream.of(
            "restic",
            "--quiet",
            "--no-cache",
            "--repo=" + repository,
            "--password-file=" + repository.resolve("password"));
    Run result =
        Run.of(
            new ProcessBuilder(Stream.concat(program, Stream.of(words)).toList())
                .redirectErrorStream(true));
    if (result.exitCode() != 0) {
      throw new IOException(result.out());
    }
    return result.out();
  }
}

package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Damage to a sandbox's repository. */
record ArchiveDamage(Path repository) {
  /** Changes a byte of the first file of the newest stretch, and returns the name of that file. */
  String changeOneByte() throws IOException {
    return changeOneByte("oplog=", _ -> true);
  }

  /** Changes a byte of the newest copy, in a file that no other copy shares. */
  String changeOneByteOfACopy() throws IOException {
    return changeOneByte("copy=", "WiredTiger.turtle"::equals);
  }

  private String changeOneByte(String tag, Predicate<String> name) throws IOException {
    JsonNode snapshot =
        json("snapshots", "--json")
            .valueStream()
            .filter(it -> it.path("tags").toString().contains(tag))
            .toList()
            .getLast();
    JsonNode file =
        json("cat", "blob", snapshot.path("tree").asString())
            .path("nodes")
            .valueStream()
            .filter(it -> name.test(it.path("name").asString()))
            .findFirst()
            .orElseThrow();
    for (String index : restic("list", "index").lines().toList()) {
      for (JsonNode pack : json("cat", "index", index).path("packs")) {
        for (JsonNode blob : pack.path("blobs")) {
          if (blob.path("id").equals(file.at("/content/0"))) {
            change(pack.path("id").asString(), blob.path("offset").asInt());
            return file.path("name").asString();
          }
        }
      }
    }
    throw new IOException("no pack has " + file);
  }

  private void change(String pack, int offset) throws IOException {
    Path file = repository.resolve("data", pack.substring(0, 2), pack);
    byte[] bytes = Files.readAllBytes(file);
    bytes[offset] ^= 1;
    assertThat(file.toFile().setWritable(true)).isTrue();
    Files.write(file, bytes);
  }

  private JsonNode json(String... words) throws IOException {
    return JsonMapper.shared().readTree(restic(words));
  }

  private String restic(String... words) throws IOException {
    Stream<String> program =
        Stream.of(
            "restic",
            "--quiet",
            "--no-cache",
            "--repo=" + repository,
            "--password-file=" + repository.resolve("password"));
    Run result = BackedUpSet.run(Stream.concat(program, Stream.of(words)).toArray(String[]::new));
    if (result.exitCode() != 0) {
      throw new IOException(result.out());
    }
    return result.out();
  }
}

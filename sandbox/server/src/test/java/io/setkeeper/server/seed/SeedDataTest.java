package io.setkeeper.server.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedDataTest {
  @TempDir private Path directory = Path.of("");

  private void write(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(directory.resolve(name).resolveSibling(""));
      Files.writeString(
          directory.resolve(name), name.endsWith(".json") ? "{}" : "echo $MONGODB_URI");
    }
  }

  private List<String> found(String path, Optional<String> database) {
    return SeedData.find(List.of(directory.resolve(path)), database, new Environment(Map.of()))
        .files()
        .stream()
        .map(file ->
            file instanceof DumpedCollection it
                ? "%s.%s %d".formatted(it.database(), it.name(), it.files().size())
                : directory.relativize(file.path()).toString())
        .toList();
  }

  @Test
  void dumpsComeBeforeScriptsAndMongoDbsOwnDataIsLeftOut() throws IOException {
    write(
        "b.sh",
        "a.sh",
        "._a.sh",
        "lib/helper.js",
        "dump/oplog.bson",
        "dump/admin/system.users.bson",
        "dump/shop/a%2Fb.bson.gz",
        "dump/shop/a%2Fb.metadata.json.gz");

    assertThat(found("", Optional.of("test"))).containsExactly("shop.a/b 2", "a.sh", "b.sh");
  }

  @Test
  void theDirectoryOfOneDatabaseGoesIntoTheNamedOne() throws IOException {
    write("shop/items.bson", "shop/items.metadata.json");

    assertThat(found("shop", Optional.of("test"))).containsExactly("test.items 2");
    assertThat(found("shop/.", Optional.empty())).containsExactly("shop.items 2");
    assertThat(found("shop/items.bson", Optional.empty())).containsExactly("shop.items 2");
  }

  @Test
  void aScriptNeedsItsProgram() throws IOException {
    write("items.js");

    assertThatThrownBy(() -> found("", Optional.empty()))
        .hasMessageContaining("items.js needs mongosh");
  }

  @Test
  void aShellScriptForTheDefaultPortIsRefused() throws IOException {
    Files.writeString(directory.resolve("import.sh"), "mongoimport --drop items.json");

    assertThatThrownBy(() -> found("", Optional.empty()))
        .hasMessageContaining("import.sh does not use MONGODB_URI");
  }

  @Test
  void exportsFollowTheDumpsUnlessTheyRepeatOneOrDescribeAProject() throws IOException {
    write("a.json", "package.json", "prelude.json", "shop/b.csv", "shop/c.bson", "shop/c.json");

    assertThat(found("", Optional.empty())).containsExactly("shop.c 1", "a.json", "shop/b.csv");
  }

  @Test
  void anExportThatAScriptMayImportIsLoadedOnlyIfItIsNamed() throws IOException {
    write("data/a.json", "import.sh");

    assertThat(found("", Optional.empty())).containsExactly("import.sh");
    assertThat(found("data", Optional.empty())).containsExactly("data/a.json");
  }
}

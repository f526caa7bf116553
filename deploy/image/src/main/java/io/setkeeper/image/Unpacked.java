package io.setkeeper.image;

import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The blobs of a tarball of this build, in a directory. Closing deletes the directory. */
record Unpacked(Path directory) implements AutoCloseable {
  private static final JsonMapper JSON = new JsonMapper();

  /** Unpacks a tarball into a directory beside it. */
  static Unpacked of(Path tarball) throws IOException {
    Path directory = tarball.resolveSibling("unpacked");
    FileTree.delete(directory);
    Files.createDirectories(directory);
    try (TarArchiveInputStream from = new TarArchiveInputStream(Files.newInputStream(tarball))) {
      for (TarArchiveEntry entry = from.getNextEntry();
          entry != null;
          entry = from.getNextEntry()) {
        if (!entry.isDirectory()) {
          Path file = directory.resolve(Path.of(entry.getName()).getFileName());
          // Two layers may be the same.
          Files.deleteIfExists(file);
          Files.copy(from, file);
        }
      }
    }
    return new Unpacked(directory);
  }

  /** The file of the image's manifest. */
  Path manifest() {
    return blob(read(directory.resolve("index.json")).path("manifests").path(0));
  }

  /** The descriptors of the image's layers and of its config. */
  Stream<JsonNode> parts() {
    JsonNode manifest = read(manifest());
    return Stream.concat(manifest.path("layers").valueStream(), Stream.of(manifest.path("config")));
  }

  /** The architecture that the image's config names. */
  String architecture() {
    return read(blob(read(manifest()).path("config"))).path("architecture").asString();
  }

  /** The file of a descriptor. */
  Path blob(JsonNode descriptor) {
    return directory.resolve(descriptor.path("digest").asString().replace("sha256:", ""));
  }

  private static JsonNode read(Path file) {
    return JSON.readTree(file.toFile());
  }

  @Override
  public void close() throws IOException {
    FileTree.delete(directory);
  }
}

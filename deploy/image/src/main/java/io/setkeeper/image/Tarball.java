package io.setkeeper.image;

import io.setkeeper.system.AtomicFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The tarball of an image. Jib writes it in the OCI layout. This class adds two things for the
 * programs that read it: the full names of the image where containerd looks for them (otherwise
 * {@code ctr} invents one), and the table of contents that older versions of Docker need.
 */
final class Tarball {
  private static final String INDEX = "index.json";
  private static final JsonMapper JSON = new JsonMapper();

  private Tarball() {}

  /** Adds both. The digest of the image does not change. */
  static void complete(Path file, List<String> names) throws IOException {
    Map<String, byte[]> small = documents(file);
    ObjectNode index = (ObjectNode) JSON.readTree(small.getOrDefault(INDEX, new byte[0]));
    ObjectNode image = (ObjectNode) index.path("manifests").path(0);
    ArrayNode named = index.putArray("manifests");
    for (String name : names) {
      ObjectNode copy = image.deepCopy();
      ((ObjectNode) copy.path("annotations")).put("io.containerd.image.name", name);
      named.add(copy);
    }
    JsonNode manifest = JSON.readTree(small.getOrDefault(blob(image), new byte[0]));
    AtomicFile.replace(file, fresh -> copy(file, fresh, index, forDocker(manifest, names)));
  }

  private static void copy(Path file, Path fresh, JsonNode index, JsonNode forDocker)
      throws IOException {
    try (TarArchiveInputStream from = new TarArchiveInputStream(Files.newInputStream(file));
        TarArchiveOutputStream to =
            new TarArchiveOutputStream(new BufferedOutputStream(Files.newOutputStream(fresh)))) {
      for (TarArchiveEntry entry = from.getNextEntry();
          entry != null;
          entry = from.getNextEntry()) {
        if (!entry.getName().equals(INDEX)) {
          to.putArchiveEntry(entry);
          from.transferTo(to);
          to.closeArchiveEntry();
        }
      }
      add(to, INDEX, JSON.writeValueAsBytes(index));
      add(to, "manifest.json", JSON.writeValueAsBytes(forDocker));
    }
  }

  /** Returns the entries that may be JSON documents, judged by their first byte. */
  private static Map<String, byte[]> documents(Path file) throws IOException {
    Map<String, byte[]> documents = new TreeMap<>();
    try (TarArchiveInputStream from = new TarArchiveInputStream(Files.newInputStream(file))) {
      for (TarArchiveEntry entry = from.getNextEntry();
          entry != null;
          entry = from.getNextEntry()) {
        byte[] start = from.readNBytes(1);
        if (start.length == 1 && start[0] == '{') {
          documents.put(
              entry.getName(),
              ("{" + new String(from.readAllBytes(), StandardCharsets.UTF_8))
                  .getBytes(StandardCharsets.UTF_8));
        }
      }
    }
    return documents;
  }

  private static ArrayNode forDocker(JsonNode manifest, List<String> names) {
    ArrayNode images = JSON.createArrayNode();
    ObjectNode image = images.addObject();
    image.put("Config", blob(manifest.path("config")));
    ArrayNode tags = image.putArray("RepoTags");
    names.forEach(tags::add);
    ArrayNode layers = image.putArray("Layers");
    manifest.path("layers").forEach(layer -> layers.add(blob(layer)));
    return images;
  }

  private static String blob(JsonNode descriptor) {
    return "blobs/" + descriptor.path("digest").asString("").replace(':', '/');
  }

  private static void add(TarArchiveOutputStream to, String name, byte[] content)
      throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(content.length);
    entry.setModTime(0);
    to.putArchiveEntry(entry);
    to.write(content);
    to.closeArchiveEntry();
  }
}

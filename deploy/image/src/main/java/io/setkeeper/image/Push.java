package io.setkeeper.image;

import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.image.json.ManifestTemplate;
import com.google.cloud.tools.jib.image.json.OciIndexTemplate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * The push of the images that a cluster needs. No tag moves before all images are uploaded.
 *
 * @param orders the builds, one for each platform
 * @param join whether a tag keeps its images for other platforms
 */
record Push(Registry registry, List<ImageOptions> orders, boolean join) {
  private static final List<Program> PROGRAMS =
      List.of(Program.KEEPER, Program.BACKUP, Program.GLUSTERFS);

  /**
   * An index in the registry.
   *
   * @param name its name, with tag and digest
   */
  record Pushed(String name, List<String> architectures) {}

  /**
   * Tries the registry and the credentials, so that a mistake shows before the build.
   *
   * @throws Unbuildable the push would fail
   */
  void check() throws IOException {
    var _ = registry.with(name(Program.KEEPER), this::kept);
  }

  /** Pushes the tarballs that the builds have written. */
  Map<Program, Pushed> run() throws IOException {
    Map<Program, SortedMap<String, JsonNode>> uploaded = new EnumMap<>(Program.class);
    for (Program program : PROGRAMS) {
      if (orders.stream().allMatch(order -> Files.exists(order.tarball(program)))) {
        uploaded.put(program, registry.with(name(program), it -> upload(program, it)));
      }
    }
    Map<Program, Pushed> pushed = new EnumMap<>(Program.class);
    for (Map.Entry<Program, SortedMap<String, JsonNode>> entry : uploaded.entrySet()) {
      String name = name(entry.getKey());
      String digest = registry.with(name, it -> it.tag(entry.getValue().values()));
      pushed.put(
          entry.getKey(), new Pushed(name + "@" + digest, List.copyOf(entry.getValue().keySet())));
    }
    return pushed;
  }

  private String name(Program program) {
    return orders.getFirst().name(program);
  }

  /** Returns the descriptors of the new index, by architecture. */
  private SortedMap<String, JsonNode> upload(Program program, Repository repository)
      throws IOException, RegistryException {
    List<JsonNode> images = new ArrayList<>(kept(repository));
    for (ImageOptions order : orders) {
      Path tarball = order.tarball(program);
      try (Unpacked image = Unpacked.of(tarball)) {
        registry
            .out()
            .accept("Pushing %s for linux/%s".formatted(name(program), image.architecture()));
        images.add(repository.upload(image));
      }
    }
    SortedMap<String, JsonNode> index = new TreeMap<>();
    images.forEach(it -> index.put(it.path("platform").path("architecture").asString(""), it));
    return index;
  }

  /** Returns the descriptors that the tag keeps, unless one of the same architecture comes. */
  private List<JsonNode> kept(Repository repository) throws IOException, RegistryException {
    Optional<ManifestTemplate> tagged = repository.tagged();
    if (!join || tagged.isEmpty()) {
      return List.of();
    }
    if (tagged.get() instanceof OciIndexTemplate index) {
      return Repository.images(index);
    }
    throw new Unbuildable(
        "%s was pushed by another program, and can't be joined: omit --join, or use another tag"
            .formatted(repository.name()));
  }
}

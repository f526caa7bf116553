package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The data that a pod has outside of PVCs: its emptyDirs, and what its containers write beside
 * their volumes. It outlives a restart of a container and of the server, and not the pod.
 *
 * @param directory the pod's own directory
 */
record PodData(Path directory) {
  /** The directory with the volumes that belong to the pod alone. */
  static final String VOLUMES = "volumes";

  /** The data of a pod in the sandbox with this state directory. */
  static PodData of(Path state, ObjectNode pod) {
    return new PodData(state.resolve("pods").resolve(Json.namespace(pod)).resolve(Json.name(pod)));
  }

  /** Deletes everything except the containers' logs, because the pod is gone. */
  void delete() throws IOException {
    for (Path part : children(directory)) {
      boolean isContainer = !part.endsWith(VOLUMES);
      for (Path path : children(part)) {
        if (!(isContainer && LogFile.is(path))) {
          FileTree.delete(path);
        }
      }
    }
  }

  /**
   * Deletes the copies of ConfigMaps and Secrets, because the new pod gets new ones. Its emptyDirs
   * stay: they are still there only if the server was restarted.
   */
  void deleteCopies(ObjectNode pod) throws IOException {
    for (ObjectNode volume : Fields.objects(pod, "spec", "volumes")) {
      if (!volume.has("emptyDir")) {
        FileTree.delete(
            PodDirectories.within(
                directory.resolve(VOLUMES), Json.text(volume, "name"), "volume name"));
      }
    }
  }

  private static List<Path> children(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> children = Files.list(directory)) {
      return children.toList();
    }
  }
}

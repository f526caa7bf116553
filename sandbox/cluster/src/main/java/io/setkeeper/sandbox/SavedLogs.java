package io.setkeeper.sandbox;

import io.setkeeper.manifests.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The logs of a sandbox that does not run, as it has left them.
 *
 * @param state its state directory
 */
public record SavedLogs(Path state) {

  /** The namespaces that have a pod of this name. */
  public List<String> namespaces(String name) {
    Path pods = state.resolve("objects/pods");
    if (!Files.isDirectory(pods)) {
      return List.of();
    }
    try (Stream<Path> namespaces = Files.list(pods)) {
      return namespaces
          .filter(namespace -> Files.exists(namespace.resolve(name + ".json")))
          .map(namespace -> String.valueOf(namespace.getFileName()))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The pod as it was when the sandbox stopped; empty if there was none of this name. */
  public Optional<ObjectNode> pod(String namespace, String name) {
    return read(state.resolve("objects/pods").resolve(namespace).resolve(name + ".json"))
        .map(Json::parse);
  }

  /** The log of a container's last run; empty if it never ran. */
  public Optional<String> log(String namespace, String pod, String container) {
    return read(
        state.resolve("pods").resolve(namespace).resolve(pod).resolve(container).resolve("log"));
  }

  private static Optional<String> read(Path file) {
    try {
      return Files.isRegularFile(file)
          ? Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

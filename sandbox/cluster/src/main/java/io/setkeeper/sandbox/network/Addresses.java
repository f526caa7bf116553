package io.setkeeper.sandbox.network;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.image.CannotRunException;
import io.setkeeper.system.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * The addresses of the pods. A pod name keeps its address, also after a restart. Only when all 190
 * pod addresses of the block are assigned does a new pod get the address of a deleted one. The
 * addresses above belong to services. Thread-safe.
 */
public final class Addresses {
  private static final int FIRST = 10;
  private static final int LAST = 199;

  private final String block;
  private final Path file;
  private final Map<String, Integer> given = new TreeMap<>();

  /**
   * Reads the assigned addresses.
   *
   * @param block the first three numbers of the addresses, such as {@code 127.79.3}
   * @param file the file that stores the assignments
   */
  public Addresses(String block, Path file) throws IOException {
    this.block = block;
    this.file = file;
    if (Files.exists(file)) {
      ObjectNode read = (ObjectNode) Json.MAPPER.readTree(Files.readAllBytes(file));
      read.properties().forEach(e -> given.put(e.getKey(), e.getValue().asInt()));
    }
  }

  /**
   * The address of a pod.
   *
   * @param pod the pod's namespace/name
   * @param living the existing pods, which keep their addresses
   * @throws CannotRunException all addresses belong to existing pods
   */
  public synchronized String of(String pod, Set<String> living) {
    Integer number = given.get(pod);
    if (number == null) {
      number = free(pod, living);
      given.put(pod, number);
      save();
    }
    return block + "." + number;
  }

  private int free(String pod, Set<String> living) {
    Set<Integer> taken = new HashSet<>(given.values());
    for (int n = FIRST; n <= LAST; n++) {
      if (!taken.contains(n)) {
        return n;
      }
    }
    String gone =
        given.keySet().stream()
            .filter(name -> !living.contains(name))
            .findFirst()
            .orElseThrow(() ->
                new CannotRunException(
                    "no address left for pod " + pod + ": a sandbox has room for 190 pods"));
    Integer number = given.remove(gone);
    return number == null ? FIRST : number;
  }

  private void save() {
    ObjectNode json = Json.object();
    given.forEach(json::put);
    try {
      AtomicFile.write(file, json.toString());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }
}

package io.setkeeper.sandbox.image;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The data for starting a container.
 *
 * @param namespace the pod's namespace
 * @param pod the pod's name
 * @param address the pod's IP address
 * @param container the container's name
 * @param image the image's name, as the pod gives it
 * @param command replaces the image's entry point; empty to use the image's own
 * @param args the arguments
 * @param environment the complete environment, as a kubelet sets it
 * @param mounts the directory or file on this machine for each mountPath
 * @param directory the container's own directory, to which nothing else writes
 */
public record ContainerRequest(
    String namespace,
    String pod,
    String address,
    String container,
    String image,
    List<String> command,
    List<String> args,
    Map<String, String> environment,
    Map<String, Path> mounts,
    Path directory) {

  /** The file in the container's directory that stands for {@code /dev/termination-log}. */
  public static final String TERMINATION_LOG = "termination-log";

  /** Copies the collections. */
  public ContainerRequest {
    command = List.copyOf(command);
    args = List.copyOf(args);
    environment = Map.copyOf(environment);
    mounts = Map.copyOf(mounts);
  }

  /** The file or directory on this machine for a path in a mounted volume. */
  public Optional<Path> mounted(String path) {
    return mounts.entrySet().stream()
        .filter(m -> path.equals(m.getKey()) || path.startsWith(m.getKey() + "/"))
        .max(Comparator.comparingInt(m -> m.getKey().length()))
        .map(m -> m.getValue().resolve(path.substring(m.getKey().length()).replaceFirst("^/", "")));
  }

  /** The environment for a program that reads its paths: those in mounted volumes are replaced. */
  public Map<String, String> environmentHere() {
    Map<String, String> here = new HashMap<>(environment);
    here.replaceAll((_, value) -> mounted(value).map(Path::toString).orElse(value));
    return here;
  }
}

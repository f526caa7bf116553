package io.setkeeper.sandbox.image;

import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.RestartProbe;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The image of the sidecar that manages a replica set. For every supported image name, the node
 * runs Setkeeper's sidecar. Its variables name files, such as the key file.
 *
 * @param command the sidecar's command: {@code java}, options, and main class or jar
 * @param program runs the sidecar instead of that command, if it is given
 */
public record SidecarImage(List<String> command, Optional<SharedProgram> program)
    implements ImageLauncher {
  /** Copies the command. */
  public SidecarImage {
    command = List.copyOf(command);
  }

  /** An image whose containers are processes. */
  public SidecarImage(List<String> command) {
    this(command, Optional.empty());
  }

  @Override
  public String name() {
    return "mongo-k8s-sidecar";
  }

  @Override
  public boolean matches(Container container) {
    return container.isSidecar();
  }

  @Override
  public Optional<SharedProgram> shared(ContainerRequest request) {
    return isHook(request) ? Optional.empty() : program;
  }

  /** Only the chart's hooks have arguments that Setkeeper's program knows. */
  private static boolean isHook(ContainerRequest request) {
    return request.args().stream().limit(1).anyMatch(it -> it.startsWith("helm-"));
  }

  @Override
  public Launch launch(ContainerRequest request) {
    boolean isHook = isHook(request);
    boolean own = request.command().isEmpty() && (request.args().isEmpty() || isHook);
    List<String> words =
        isHook ? Stream.concat(command.stream(), request.args().stream()).toList() : command;
    List<String> warnings =
        own
            ? List.of()
            : List.of(
                "the command of image "
                    + request.image()
                    + " is ignored: the sandbox runs Setkeeper's sidecar instead");
    Map<String, String> environment = new HashMap<>(request.environmentHere());
    request
        .mounted(RestartProbe.DIRECTORY)
        .ifPresent(it -> environment.putIfAbsent(RestartProbe.DIRECTORY_VARIABLE, it.toString()));
    return new Launch(Launch.Kind.JVM, words, environment, List.of(request.directory()), warnings);
  }
}

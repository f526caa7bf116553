package io.setkeeper.sandbox.image;

import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.system.SearchPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The image of the MongoDB server. It runs the machine's mongod, the mongos beside it, or the
 * stand-in.
 *
 * @param command the program: a mongod, or {@code java} with the options and class of the stand-in
 * @param jvm whether the command is the stand-in
 * @param parameters server parameters as {@code NAME=VALUE}, for a mongod that does not set them
 */
public record MongodImage(List<String> command, boolean jvm, List<String> parameters)
    implements ImageLauncher {
  /** Copies the command. */
  public MongodImage {
    command = List.copyOf(command);
    parameters = List.copyOf(parameters);
  }

  /** An image that adds no server parameters. */
  public MongodImage(List<String> command, boolean jvm) {
    this(command, jvm, List.of());
  }

  @Override
  public String name() {
    return "mongo";
  }

  @Override
  public boolean matches(Container container) {
    return !container.isBackup()
        && (KnownImages.isMongod(container.image())
            || container.runsMongod()
            || container.runsMongos());
  }

  @Override
  public Launch launch(ContainerRequest request) {
    MongodArguments arguments = MongodArguments.of(request, jvm);
    List<String> all = new ArrayList<>(arguments.areOfRouter() ? List.of(mongos()) : command);
    all.addAll(arguments.arguments());
    for (String parameter : parameters) {
      String name = parameter.substring(0, parameter.indexOf('=') + 1);
      if (!arguments.areOfRouter() && all.stream().noneMatch(it -> it.contains(name))) {
        all.add("--setParameter=" + parameter);
      }
    }
    return new Launch(
        jvm ? Launch.Kind.JVM : Launch.Kind.NATIVE,
        all,
        request.environment(),
        Stream.concat(Stream.of(request.directory()), arguments.dataDirectory().stream()).toList(),
        arguments.warnings());
  }

  /**
   * The mongos in the directory of a mongod. For a link, the directory of its target comes first.
   */
  public static Optional<Path> mongosBeside(Path mongod) {
    try {
      return Stream.of(mongod.toRealPath(), mongod)
          .map(it -> it.resolveSibling("mongos"))
          .filter(SearchPath::isProgram)
          .findFirst();
    } catch (IOException gone) {
      return Optional.empty();
    }
  }

  private String mongos() {
    if (jvm) {
      throw new CannotRunException(
          "the stand-in has no mongos: start a new sandbox with --mongod 8.0, or --mongod PATH");
    }
    return mongosBeside(Path.of(command.getFirst()))
        .map(Path::toString)
        .orElseThrow(() ->
            new CannotRunException(
                "there is no mongos beside %s: install the same version of mongos there"
                    .formatted(command.getFirst())));
  }
}

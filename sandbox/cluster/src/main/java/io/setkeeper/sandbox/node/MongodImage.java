package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.KnownImages;
import java.util.ArrayList;
import java.util.List;

/**
 * The image of the MongoDB server. It runs the machine's mongod or the stand-in.
 *
 * @param command the program: a mongod, or {@code java} with the options and class of the stand-in
 * @param jvm whether the command is the stand-in
 */
public record MongodImage(List<String> command, boolean jvm) implements ImageLauncher {
  /** Copies the command. */
  public MongodImage {
    command = List.copyOf(command);
  }

  @Override
  public String name() {
    return "mongo";
  }

  @Override
  public boolean matches(Container container) {
    return !container.isBackup()
        && (KnownImages.isMongod(container.image()) || container.runsMongod());
  }

  @Override
  public Launch launch(ContainerRequest request) {
    MongodArguments arguments = MongodArguments.of(request, jvm);
    List<String> all = new ArrayList<>(command);
    all.addAll(arguments.arguments());
    return new Launch(
        jvm ? Launch.Kind.JVM : Launch.Kind.NATIVE,
        all,
        request.environment(),
        List.of(request.folder(), arguments.dataFolder()),
        arguments.warnings());
  }
}

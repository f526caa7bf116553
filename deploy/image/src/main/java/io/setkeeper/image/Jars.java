package io.setkeeper.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/** The jars of a program: its own and those that its manifest names. */
final class Jars {
  private Jars() {}

  /**
   * Returns the file names of the jars, beginning with the program's own.
   *
   * @throws Unbuildable one of them is missing
   */
  static List<String> of(Path directory, String jar) throws IOException {
    List<String> names = named(require(directory, jar));
    for (String name : names) {
      require(directory, name);
    }
    return names;
  }

  /** Returns the file names of a jar and of those that its manifest names. */
  static List<String> named(Path jar) throws IOException {
    List<String> names = new ArrayList<>(List.of(jar.getFileName().toString()));
    try (JarFile file = new JarFile(jar.toFile())) {
      String path = file.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      names.addAll(List.of(path.strip().split("\\s+", -1)));
    }
    return List.copyOf(names);
  }

  private static Path require(Path directory, String jar) {
    Path file = directory.resolve(jar);
    if (!Files.isRegularFile(file)) {
      throw new Unbuildable("%s is not among the jars in %s".formatted(jar, directory));
    }
    return file;
  }
}

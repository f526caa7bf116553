package io.setkeeper.system;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** The lookup of programs on a PATH. */
public final class SearchPath {
  private SearchPath() {}

  /** Returns the first program of this name. An empty entry does not mean the working directory. */
  public static Optional<Path> find(String path, String name) {
    return Arrays.stream(path.split(File.pathSeparator, -1))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, name))
        .filter(SearchPath::isProgram)
        .findFirst();
  }

  /** Whether this is a file that can be executed. */
  public static boolean isProgram(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }
}

package io.setkeeper.sandbox.image;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The command that starts a container's program.
 *
 * @param kind how the program resolves host names
 * @param command the program and its arguments
 * @param environment the environment, without the variables that name lookup adds
 * @param directories the directories to create before the start
 * @param warnings the container's settings that were not applied; written as Events
 */
public record Launch(
    Kind kind,
    List<String> command,
    Map<String, String> environment,
    List<Path> directories,
    List<String> warnings) {

  /** How a program resolves host names. */
  public enum Kind {
    /**
     * A {@code java} program, which reads a hosts file of its own. Its options follow the program's
     * name.
     */
    JVM,
    /** A program that uses the C library's resolver. */
    NATIVE
  }

  /** Copies the collections. */
  public Launch {
    command = List.copyOf(command);
    environment = Map.copyOf(environment);
    directories = List.copyOf(directories);
    warnings = List.copyOf(warnings);
  }
}

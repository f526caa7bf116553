package io.setkeeper.image;

import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The {@code key=value} arguments of a build program. Maven passes its properties in them.
 *
 * @param family the first word of the properties' names, for messages
 */
public record Arguments(String family, Map<String, String> values) {
  /** Reads the arguments. */
  public static Arguments of(String family, String... arguments) {
    return new Arguments(
        family,
        Arrays.stream(arguments)
            .map(argument -> argument.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair.length > 1 ? pair[1] : "")));
  }

  /**
   * The value for a key.
   *
   * @throws Unbuildable it is missing or empty
   */
  public String required(String key) {
    return optional(key)
        .orElseThrow(
            () -> new Unbuildable("-D%s.%s is empty: give it a value".formatted(family, key)));
  }

  /** The value for a key; empty if it is missing or has only spaces. */
  public Optional<String> optional(String key) {
    return Optional.ofNullable(values.get(key)).map(String::strip).filter(s -> !s.isEmpty());
  }

  /**
   * The paths for a key, which are separated by colons.
   *
   * @throws Unbuildable one is not absolute
   */
  public List<Path> paths(String key) {
    return optional(key).stream()
        .flatMap(text -> Arrays.stream(text.split(":", -1)))
        .map(text -> absolute(key, text))
        .toList();
  }

  /** Reads a path. It must be absolute, because Maven runs the program in another directory. */
  Path absolute(String key, String text) {
    Path path = Path.of(text);
    if (!path.isAbsolute()) {
      throw new Unbuildable("-D%s.%s is not an absolute path: %s".formatted(family, key, text));
    }
    return path;
  }

  /**
   * Whether the value is {@code yes}.
   *
   * @throws Unbuildable it is neither that nor {@code no}
   */
  public boolean yes(String key) {
    String word = required(key);
    return switch (word) {
      case "yes" -> true;
      case "no" -> false;
      default ->
          throw new Unbuildable("-D%s.%s may be yes or no, and is %s".formatted(family, key, word));
    };
  }

  /**
   * The modification time of every file that is built.
   *
   * @throws Unbuildable the value of {@code time} is none
   */
  public Instant time() {
    String text = required("time");
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw new Unbuildable(
          "project.build.outputTimestamp is not a time of the form 2026-01-01T00:00:00Z: " + text,
          e);
    }
  }
}

package io.setkeeper.remote;

import io.setkeeper.system.SearchPath;
import java.io.Console;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The environment variables of the process, and the directories that they determine. Java's {@code
 * user.home} is never used for these, because it ignores {@code HOME}.
 */
public record Environment(Map<String, String> variables) {

  public Environment {
    variables = Map.copyOf(variables);
  }

  /** The environment of this process. */
  public static Environment ofProcess() {
    return new Environment(System.getenv());
  }

  /** The value of a variable that is set and not empty. */
  public Optional<String> get(String name) {
    return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
  }

  /** Whether the process's output is a terminal that can move its cursor. */
  public boolean hasTerminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()
        && !get("TERM").orElse("dumb").equals("dumb");
  }

  /** The first program of this name on the PATH. */
  public Optional<Path> onPath(String name) {
    return SearchPath.find(get("PATH").orElse(""), name);
  }

  /** The directory for state, as the XDG base directory specification defines it. */
  public Path stateHome() {
    return under("XDG_STATE_HOME", ".local/state");
  }

  /** The directory for downloads and the error log, as the same specification defines it. */
  public Path cacheHome() {
    return under("XDG_CACHE_HOME", ".cache");
  }

  private Path under(String variable, String underHome) {
    // The specification says to ignore a path that is not absolute.
    return get(variable)
        .map(Path::of)
        .filter(Path::isAbsolute)
        .or(() -> get("HOME").map(home -> Path.of(home).resolve(underHome)))
        .orElseThrow(() ->
            new CommandException(
                "Neither %s nor HOME is set, so Setkeeper has no directory for its files"
                    .formatted(variable),
                "Set HOME, or specify a directory with --state DIR"))
        .resolve("setkeeper");
  }

  /** Only the names, because a value may be a password. */
  @Override
  public String toString() {
    return "Environment" + variables.keySet();
  }
}

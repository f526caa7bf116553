package io.setkeeper.server;

import io.setkeeper.remote.CommandException;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An installation: the program in {@code lib/setkeeper}, and links to it where shells look.
 *
 * @param prefix the directory that has {@code bin} and {@code lib}, such as {@code ~/.local}
 */
public record Installation(Path prefix) {
  /** A file that only {@link #put} writes, so that a package manager's files are left alone. */
  private static final String MARK = "installed";

  private static final String PROGRAM = "lib/setkeeper";

  /** Makes the prefix absolute. */
  public Installation {
    prefix = prefix.toAbsolutePath().normalize();
  }

  /** The directory with the commands. */
  public Path commands() {
    return prefix.resolve("bin");
  }

  private Path program() {
    return prefix.resolve(PROGRAM);
  }

  /** The links, with the files in the program's directory that they lead to. */
  private Map<Path, String> links() {
    Map<Path, String> links = new LinkedHashMap<>();
    links.put(commands().resolve("setkeeper"), "bin/setkeeper");
    links.put(commands().resolve("kubectl-setkeeper"), "bin/setkeeper");
    links.put(
        prefix.resolve("share/bash-completion/completions/setkeeper"), "completion/setkeeper.bash");
    links.put(prefix.resolve("share/zsh/site-functions/_setkeeper"), "completion/_setkeeper");
    return links;
  }

  /**
   * Installs a program, and replaces an older one. Until the new one is complete, the old one
   * stays.
   *
   * @param dist an unpacked release
   * @throws CommandException if something else is in the way, or the directory can't be written
   */
  public void put(Dist dist) {
    if (!Files.exists(dist.root().resolve("bin/setkeeper"))) {
      throw new CommandException(
          dist.root() + " is not a release", "Install from a checkout: ./setkeeper install");
    }
    if (dist.root().equals(program())) {
      throw new CommandException(
          "This is the installed CLI in " + program(),
          "Run install from a checkout or an unpacked archive");
    }
    checkFree();
    Path fresh = program().resolveSibling(".setkeeper-new");
    Path old = program().resolveSibling(".setkeeper-old");
    try {
      FileTree.delete(fresh);
      FileTree.delete(old);
      FileTree.copy(dist.root(), fresh);
      Files.writeString(fresh.resolve(MARK), "");
      if (Files.exists(program())) {
        Files.move(program(), old, StandardCopyOption.ATOMIC_MOVE);
      }
      Files.move(fresh, program(), StandardCopyOption.ATOMIC_MOVE);
      for (Map.Entry<Path, String> link : links().entrySet()) {
        Files.createDirectories(link.getKey().resolveSibling("."));
        Files.deleteIfExists(link.getKey());
        Files.createSymbolicLink(link.getKey(), target(link));
      }
      FileTree.delete(old);
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  private Path target(Map.Entry<Path, String> link) {
    Path directory = link.getKey().resolveSibling(".").normalize();
    return directory.relativize(program().resolve(link.getValue()));
  }

  private void checkFree() {
    if (Files.exists(program(), LinkOption.NOFOLLOW_LINKS) && !isOurs()) {
      throw foreign(program());
    }
    for (Map.Entry<Path, String> link : links().entrySet()) {
      if (Files.exists(link.getKey(), LinkOption.NOFOLLOW_LINKS)
          && !leadsToUs(link)
          && !isLauncher(link.getKey())) {
        throw foreign(link.getKey());
      }
    }
  }

  private boolean isOurs() {
    return Files.exists(program().resolve(MARK));
  }

  private boolean leadsToUs(Map.Entry<Path, String> link) {
    return targetOf(link.getKey()).filter(target(link)::equals).isPresent();
  }

  /** Whether a link leads to a launcher, such as that of a checkout: kubectl's plugin was one. */
  private static boolean isLauncher(Path link) {
    return targetOf(link).filter(it -> it.endsWith("setkeeper")).isPresent();
  }

  private static Optional<Path> targetOf(Path link) {
    try {
      return Optional.of(Files.readSymbolicLink(link));
    } catch (IOException noLink) {
      return Optional.empty();
    }
  }

  private static CommandException foreign(Path path) {
    return new CommandException(
        path + " already exists, and was not created by setkeeper install",
        "Remove it, or install elsewhere: --prefix DIR");
  }

  /**
   * Removes the program and the links to it.
   *
   * @throws CommandException if there is none that {@link #put} has installed
   */
  public void remove() {
    if (!isOurs()) {
      throw new CommandException(
          "setkeeper install has not installed anything in " + prefix,
          "Specify the directory: --prefix DIR; a package is removed by its package manager");
    }
    try {
      for (Map.Entry<Path, String> link : links().entrySet()) {
        if (leadsToUs(link)) {
          Files.delete(link.getKey());
        }
      }
      FileTree.delete(program());
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  private CommandException unwritable(IOException e) {
    return new CommandException(
        "Can't write to %s: %s".formatted(prefix, e), "Specify another directory: --prefix DIR");
  }
}

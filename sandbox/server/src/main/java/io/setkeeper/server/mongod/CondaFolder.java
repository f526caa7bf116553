package io.setkeeper.server.mongod;

import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The folder of one installation from conda-forge.
 *
 * <p>A conda environment has its own path in its files, so it can't be renamed when it is complete.
 * Instead, each installation has a folder of its own, {@code conda-forge/ID}, in which nobody looks
 * for programs. One atomic step publishes it: the link {@code VERSION-conda-forge} to its programs.
 * A folder to which no link leads is unfinished, or another process was faster.
 */
record CondaFolder(MongodCache cache, Path path) {
  private static final String NAME = "conda-forge";
  private static final Duration ABANDONED = Duration.ofDays(1);

  /** Creates a new folder. Deletes old ones that killed processes have left. */
  static CondaFolder create(MongodCache cache) throws IOException {
    Path parent = Files.createDirectories(cache.folder().resolve(NAME));
    Instant limit = Instant.now().minus(ABANDONED);
    for (Path other : entries(parent)) {
      // A folder that another process has just deleted has the time 0.
      if (other.toFile().lastModified() < limit.toEpochMilli()) {
        new CondaFolder(cache, other).deleteUnlessPublished();
      }
    }
    String id = UUID.randomUUID().toString().substring(0, 8);
    return new CondaFolder(cache, Files.createDirectory(parent.resolve(id)));
  }

  /**
   * Publishes an installed program. If another process was faster, its program stays.
   *
   * @return the program under its lasting name
   */
  MongodProgram.Native publish(MongodProgram.Native installed) throws IOException {
    Path link = cache.folder().resolve(installed.version() + "-" + NAME);
    Path program = link.resolve(MongodCache.PROGRAM);
    Path target = cache.folder().relativize(installed.binary().resolveSibling(""));
    if (Files.isSymbolicLink(link) && MongodBinary.tryOut(program, why -> {}).isEmpty()) {
      Files.deleteIfExists(link); // its environment was deleted or damaged
    }
    try {
      Files.createSymbolicLink(link, target);
    } catch (FileAlreadyExistsException other) {
      if (!Files.isExecutable(program)) {
        throw new IOException(link + " is in the way", other);
      }
    }
    return new MongodProgram.Native(program, installed.version());
  }

  /** Deletes the folder, unless a link leads to it. If that fails, a later installation does it. */
  void deleteUnlessPublished() {
    try {
      Path own = cache.folder().relativize(path);
      for (Path entry : entries(cache.folder())) {
        if (Files.isSymbolicLink(entry) && Files.readSymbolicLink(entry).startsWith(own)) {
          return;
        }
      }
      FileTree.delete(path);
    } catch (IOException e) {
      // Nobody looks for programs in it.
    }
  }

  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList();
    }
  }
}

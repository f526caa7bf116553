package io.setkeeper.server.mongod;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.system.FileTree;
import io.setkeeper.system.ShutdownSignal;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The channel conda-forge as a source of mongods. The user's own tools install from it.
 *
 * @param out receives lines for the user
 */
record CondaForge(Environment environment, ToolRun.Timing timing, Consumer<String> out) {
  /** The tools that can install from the channel. */
  List<CondaTool> tools() {
    return CondaTool.find(environment);
  }

  /**
   * Installs a release with the first tool that succeeds.
   *
   * @param reasons why the sources before have failed; receives why each tool has
   */
  Optional<MongodProgram.Native> fetch(
      WantedVersion wanted, MongodCache cache, List<String> reasons) {
    for (CondaTool tool : tools()) {
      out.accept(
          "mongod: installing MongoDB %s from conda-forge with %s into %s, because %s"
              .formatted(wanted, tool.kind(), cache.directory(), reasons.getLast()));
      try {
        return Optional.of(install(tool, wanted, cache));
      } catch (IOException e) {
        if (ShutdownSignal.received()) {
          throw interrupted(); // Ctrl-C has ended the tool, which is no failure of it
        }
        reasons.add(
            "%s could not install it from conda-forge (%s)".formatted(tool.kind(), e.getMessage()));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw interrupted();
      }
    }
    return Optional.empty();
  }

  private static CommandException interrupted() {
    return new CommandException(
        "The installation of MongoDB was interrupted", "Run the command again");
  }

  private MongodProgram.Native install(CondaTool tool, WantedVersion wanted, MongodCache cache)
      throws IOException, InterruptedException {
    CondaDirectory directory = CondaDirectory.create(cache);
    Path log = directory.path().resolve("log");
    ToolRun run =
        new ToolRun(
            environment,
            log,
            timing,
            passed ->
                out.accept(
                    "mongod: %s is still running (%d s)"
                        .formatted(tool.kind(), passed.toSeconds())));
    Runnable cleanUp =
        () -> {
          run.end();
          directory.deleteUnlessPublished();
        };
    try (ShutdownSignal.Action _ = ShutdownSignal.then("unfinished installation", cleanUp)) {
      try {
        for (List<String> command : tool.prepare(directory.path(), wanted)) {
          run.run(command);
        }
        return directory.publish(checked(tool.mongod(directory.path()), wanted));
      } catch (IOException e) {
        throw withLog(e, log, cache.directory().resolve(tool.kind() + ".log"));
      } finally {
        cleanUp.run();
      }
    }
  }

  private static MongodProgram.Native checked(Path program, WantedVersion wanted)
      throws IOException {
    List<String> why = new ArrayList<>();
    MongodProgram.Native installed =
        MongodBinary.tryOut(program, why::add).orElseThrow(() -> new IOException(why.getFirst()));
    if (!wanted.accepts(installed.version())) {
      throw new IOException("it has installed " + installed.version());
    }
    return installed;
  }

  /** Keeps the tool's output for the user, and adds its place to the failure. */
  private static IOException withLog(IOException failure, Path log, Path kept) {
    try {
      Files.move(log, kept, StandardCopyOption.ATOMIC_MOVE);
      return new IOException("%s; see %s".formatted(failure.getMessage(), kept), failure);
    } catch (IOException noOutput) {
      return failure;
    }
  }

  /**
   * The directory of one installation from conda-forge.
   *
   * <p>A conda environment has its own path in its files, so it can't be renamed when it is
   * complete. Instead, each installation has a directory of its own, {@code conda-forge/ID}, in
   * which nobody looks for programs. One atomic step publishes it: the link {@code
   * VERSION-conda-forge} to its programs. A directory to which no link leads is unfinished, or
   * another process was faster.
   */
  private record CondaDirectory(MongodCache cache, Path path) {
    private static final String NAME = "conda-forge";
    private static final Duration ABANDONED = Duration.ofDays(1);

    /** Creates a new directory. Deletes old ones that killed processes have left. */
    static CondaDirectory create(MongodCache cache) throws IOException {
      Path parent = Files.createDirectories(cache.directory().resolve(NAME));
      Instant limit = Instant.now().minus(ABANDONED);
      for (Path other : entries(parent)) {
        // A directory that another process has just deleted has the time 0.
        if (other.toFile().lastModified() < limit.toEpochMilli()) {
          new CondaDirectory(cache, other).deleteUnlessPublished();
        }
      }
      String id = UUID.randomUUID().toString().substring(0, 8);
      return new CondaDirectory(cache, Files.createDirectory(parent.resolve(id)));
    }

    /**
     * Publishes an installed program. If another process was faster, its program stays.
     *
     * @return the program under its lasting name
     */
    MongodProgram.Native publish(MongodProgram.Native installed) throws IOException {
      Path link = cache.directory().resolve(installed.version() + "-" + NAME);
      Path program = link.resolve(MongodCache.PROGRAM);
      Path target = cache.directory().relativize(installed.binary().resolveSibling(""));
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

    /**
     * Deletes the directory, unless a link leads to it. If that fails, a later installation does
     * it.
     */
    void deleteUnlessPublished() {
      try {
        Path own = cache.directory().relativize(path);
        for (Path entry : entries(cache.directory())) {
          if (Files.isSymbolicLink(entry) && Files.readSymbolicLink(entry).startsWith(own)) {
            return;
          }
        }
        FileTree.delete(path);
      } catch (IOException e) {
        // Nobody looks for programs in it.
      }
    }

    private static List<Path> entries(Path directory) throws IOException {
      try (Stream<Path> entries = Files.list(directory)) {
        return entries.toList();
      }
    }
  }
}

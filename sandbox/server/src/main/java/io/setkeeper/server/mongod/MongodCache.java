package io.setkeeper.server.mongod;

import io.setkeeper.remote.Environment;
import io.setkeeper.system.SearchPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The directory with the downloaded releases.
 *
 * <pre>
 * 8.0.17/mongod               from MongoDB's archive
 * 8.0.23-conda-forge/mongod   the directory is a link into conda-forge/: see {@link CondaDirectory}
 * </pre>
 *
 * <p>A mongos is beside each mongod.
 */
record MongodCache(Path directory) {
  /** The name of the program. */
  static final String PROGRAM = "mongod";

  static MongodCache of(Environment environment) {
    return new MongodCache(environment.cacheHome().resolve("mongodb").toAbsolutePath().normalize());
  }

  /** The directory of a release from MongoDB's archive. It need not exist. */
  Path home(String version) {
    return directory.resolve(version);
  }

  /** The program of a release from MongoDB's archive. It need not exist. */
  Path program(String version) {
    return home(version).resolve(PROGRAM);
  }

  /** Whether MongoDB's archive of a release was downloaded. */
  boolean has(String version) {
    return Files.isExecutable(program(version));
  }

  /** The newest program that will do and that starts on this machine. */
  Optional<MongodProgram.Native> find(WantedVersion wanted) {
    return working(reason -> {}).stream()
        .filter(mongod -> wanted.accepts(mongod.version()))
        .findFirst();
  }

  /**
   * The downloaded programs that start on this machine, newest first.
   *
   * @param reasons receives why the others don't
   */
  List<MongodProgram.Native> working(Consumer<String> reasons) {
    return entries().stream()
        .map(home -> home.resolve(PROGRAM))
        .filter(SearchPath::isProgram)
        .filter(path -> !UnfinishedDirectory.holds(path))
        .flatMap(program -> MongodBinary.tryOut(program, reasons).stream())
        .sorted(Comparator.comparing(MongodProgram.Native::version, WantedVersion.NEWEST_FIRST))
        .toList();
  }

  private List<Path> entries() {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }
}

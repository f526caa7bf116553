package io.setkeeper.server.seed;

import io.setkeeper.manifests.text.Encoding;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The files of {@code up --seed}, in the order in which they are loaded. In a directory, the dumps
 * come first, then the exports, and then the scripts by name. Scripts in its subdirectories are
 * left to the others to load.
 */
public final class SeedData {
  /** A seed directory may have mongodump's directory, which has one for each database. */
  private static final int DEPTH = 2;

  private static final String FORMATS =
      "Name scripts (*.js, *.sh), files for mongoimport (*.json, *.csv, *.tsv), a directory or an"
          + " archive of mongodump, or a directory with these";

  private static final Set<String> PROJECT_FILES =
      Set.of("package.json", "package-lock.json", "jsconfig.json", "tsconfig.json");

  private final List<SeedFile> files = new ArrayList<>();
  private final Map<Path, String> leftOut = new LinkedHashMap<>();
  private final Optional<String> database;
  private final Environment environment;

  private SeedData(Optional<String> database, Environment environment) {
    this.database = database;
    this.environment = environment;
  }

  /**
   * Finds the files.
   *
   * @param database the database for collections that are directly in one of the paths. Otherwise,
   *     a collection's directory has the name of its database, except for an export directly in a
   *     path
   * @throws CommandException if a path has none, if an export is invalid, or if a script can't be
   *     run
   */
  public static SeedData find(
      List<Path> paths, Optional<String> database, Environment environment) {
    SeedData data = new SeedData(database, environment);
    for (Path path : paths) {
      if (path.toString().isEmpty() || !Files.exists(path)) {
        throw new CommandException("--seed '%s' does not exist".formatted(path), FORMATS);
      }
      int before = data.files.size();
      try {
        data.add(path);
      } catch (IOException e) {
        throw unreadable(path, e);
      }
      if (data.files.size() == before) {
        throw new CommandException("--seed '%s' has no seed data".formatted(path), FORMATS);
      }
    }
    data.files.forEach(file -> data.leftOut.remove(file.path()));
    return data;
  }

  private static List<Path> entries(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(path -> !name(path).startsWith(".") && !name(path).equals("node_modules"))
          .sorted()
          .toList();
    }
  }

  /** A file, with the other one of its collection. */
  private static List<Path> withCompanions(Path file) throws IOException {
    Optional<String> collection = DumpedCollection.nameOf(file);
    return collection.isEmpty()
        ? List.of(file)
        : entries(file.resolveSibling("")).stream()
            .filter(it -> DumpedCollection.nameOf(it).equals(collection))
            .toList();
  }

  private void add(Path given) throws IOException {
    List<ExportedCollection> exports = new ArrayList<>();
    List<SeedScript> scripts = new ArrayList<>();
    scan(Files.isDirectory(given) ? entries(given) : withCompanions(given), 0, exports, scripts);
    Optional<SeedScript> importer = scripts.stream().filter(SeedScript::mayReadFiles).findFirst();
    for (ExportedCollection export : exports) {
      if (importer.isPresent()) {
        leftOut.put(
            export.path(),
            ", because %s may read it. To import it, give it a --seed of its own"
                .formatted(name(importer.get().path())));
      } else if (!export.path().equals(given) && !isData(export)) {
        leftOut.put(export.path(), "");
      } else {
        // A mistake is found before the sandbox starts.
        SeedFailure.blaming(export.path(), export.remedy(), () -> export.read(_ -> {}));
        files.add(export);
      }
    }
    files.addAll(scripts);
  }

  /** An export beside the dump of the same collection has the same documents again. */
  private static boolean isData(ExportedCollection export) throws IOException {
    return !PROJECT_FILES.contains(name(export.path()))
        && CollectionLoader.isLoaded(export.database().orElse("test"), export.name())
        && entries(export.path().resolveSibling("")).stream()
            .filter(DumpedCollection::isBson)
            .noneMatch(it -> DumpedCollection.nameOf(it).equals(Optional.of(export.name())));
  }

  /** Adds the dumps, and collects the files that are loaded after them. */
  private void scan(
      List<Path> entries, int depth, List<ExportedCollection> exports, List<SeedScript> scripts) {
    Map<String, List<Path>> collections = new TreeMap<>();
    boolean hasDatabases = entries.stream().anyMatch(Files::isDirectory);
    for (Path path : entries) {
      Optional<String> collection =
          DumpedCollection.nameOf(path).filter(name -> !(hasDatabases && name.equals("oplog")));
      try {
        if (Files.isDirectory(path) && depth < DEPTH) {
          scan(entries(path), depth + 1, exports, scripts);
        } else if (collection.isPresent()) {
          collections.computeIfAbsent(collection.get(), _ -> new ArrayList<>()).add(path);
        } else if (depth == 0 && SeedScript.isAt(path)) {
          scripts.add(SeedScript.of(path, environment));
        } else if (Files.isRegularFile(path) && DumpArchive.isAt(path)) {
          files.add(new DumpArchive(path));
        } else if (!name(path).startsWith("prelude.json")) { // has only mongodump's version
          ExportedCollection.at(path, depth == 0 ? database : Optional.of(directoryName(path)))
              .ifPresentOrElse(exports::add, () -> leftOut.put(path, ""));
        }
      } catch (IOException e) {
        throw unreadable(path, e);
      }
    }
    collections.forEach((name, paths) -> addCollection(name, paths, depth));
  }

  private void addCollection(String name, List<Path> paths, int depth) {
    String target =
        database.filter(_ -> depth == 0).orElseGet(() -> directoryName(paths.getFirst()));
    if (CollectionLoader.isLoaded(target, name)) {
      files.add(new DumpedCollection(target, name, paths));
    } else {
      leftOut.put(paths.getFirst(), "");
    }
  }

  private static String directoryName(Path file) {
    return name(file.toAbsolutePath().normalize().resolveSibling(""));
  }

  /** A file's name. Its URI keeps the letters that a locale without UTF-8 can't decode. */
  static String name(Path path) {
    return path.toUri().getPath().replaceFirst("(?s).*/([^/]+)/?", "$1");
  }

  private static CommandException unreadable(Path path, IOException e) {
    return new CommandException(
        "The seed data in %s can't be read: %s".formatted(path, SeedFailure.reason(e)),
        "Correct it, or take it out of the seed data");
  }

  /** The text of a file. */
  static String text(byte[] file) throws IOException {
    return Encoding.text(file).orElseThrow(() -> new IOException("it is not UTF-8"));
  }

  /**
   * Loads the files.
   *
   * @param out receives lines about the progress, and the output of the scripts
   * @throws CommandException for the first file that fails
   */
  public void load(TestData target, Consumer<String> out) throws InterruptedException {
    leftOut.forEach((path, why) -> out.accept("seed: left out: " + path + why));
    for (SeedFile file : files) {
      SeedFailure.blaming(file.path(), file.remedy(), () -> file.load(target, out));
    }
  }

  List<SeedFile> files() {
    return List.copyOf(files);
  }
}

package io.setkeeper.authoring.files;

import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.remote.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The writer of changed texts, each in the encoding of its source. It writes all of them or none.
 */
public final class SourceWriter {
  private SourceWriter() {}

  /**
   * Writes the texts into a directory, under the names of their sources.
   *
   * @throws CommandException if a file exists already or can't be written; then none is written
   */
  public static void write(Path directory, List<SourceFile> sources, List<Source> texts) {
    Map<Path, byte[]> wanted = new LinkedHashMap<>();
    for (int i = 0; i < texts.size(); i++) {
      Path target = directory.resolve(sources.get(i).path().orElseThrow().getFileName());
      if (texts.get(i).text().isEmpty()) {
        continue;
      }
      if (wanted.put(target, sources.get(i).encoding().encode(texts.get(i).text())) != null) {
        throw new CommandException(
            "Two of the files are called %s".formatted(target.getFileName()),
            "Modernize them one after the other, into two directories");
      }
      if (Files.exists(target)) {
        throw new CommandException(
            target + " already exists", "Specify another directory, or use --in-place");
      }
    }
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw unwritable(directory, e);
    }
    commit(wanted);
  }

  /**
   * Overwrites the sources that were changed, and deletes those that are empty now.
   *
   * @throws CommandException if a file can't be written
   */
  public static void replace(List<SourceFile> sources, List<Source> texts) {
    Map<Path, byte[]> wanted = new LinkedHashMap<>();
    for (int i = 0; i < texts.size(); i++) {
      if (!texts.get(i).text().equals(sources.get(i).source().text())) {
        byte[] file = sources.get(i).encoding().encode(texts.get(i).text());
        wanted.put(real(sources.get(i).path().orElseThrow()), file);
      }
    }
    commit(wanted);
  }

  /** Refuses a source that can't be replaced. */
  public static void requireWritable(SourceFile source) {
    Path file = real(source.path().orElseThrow());
    if (!Files.isRegularFile(file)
        || !Files.isWritable(file)
        || !Files.isWritable(file.resolveSibling("."))) {
      throw new CommandException(
          "Can't write " + source.source().name(), "Make the file and its directory writable");
    }
  }

  /**
   * The real path of a file. A symbolic link stays one, and the file that it leads to is written.
   */
  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException e) {
      throw unwritable(path, e);
    }
  }

  /**
   * Writes the files. Each is first written next to its target, so that a full disk leaves all
   * files as they were.
   */
  private static void commit(Map<Path, byte[]> wanted) {
    Map<Path, Path> written = new LinkedHashMap<>();
    try {
      for (Map.Entry<Path, byte[]> file : wanted.entrySet()) {
        if (file.getValue().length > 0) {
          written.put(file.getKey(), beside(file.getKey(), file.getValue()));
        }
      }
      for (Path path : wanted.keySet()) {
        if (written.containsKey(path)) {
          Files.move(written.get(path), path, StandardCopyOption.ATOMIC_MOVE);
        } else {
          Files.delete(path);
        }
      }
    } catch (IOException e) {
      throw unwritable(wanted.keySet().iterator().next(), e);
    } finally {
      written.values().forEach(SourceWriter::forget);
    }
  }

  private static Path beside(Path path, byte[] bytes) throws IOException {
    Path fresh = path.resolveSibling(path.getFileName() + ".new");
    if (Files.exists(path)) {
      // With its owner and permissions.
      Files.copy(path, fresh, StandardCopyOption.COPY_ATTRIBUTES);
    }
    return Files.write(fresh, bytes);
  }

  private static void forget(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // The file disturbs only a later run, which reports it.
    }
  }

  private static CommandException unwritable(Path path, IOException e) {
    return new CommandException(
        "Can't write %s: %s".formatted(path, e),
        "Make it writable for you, or specify a directory: -o");
  }
}

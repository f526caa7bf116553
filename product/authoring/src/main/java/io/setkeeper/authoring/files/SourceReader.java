package io.setkeeper.authoring.files;

import io.setkeeper.manifests.Limits;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.text.Encoding;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.remote.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The reader of the files that a user names. Every command uses it, so all of them take the same
 * files. Used once.
 */
public final class SourceReader {
  private static final String INPUT = "-";
  private static final Pattern MANIFEST = Pattern.compile("(?i)(?!\\.[_#]).*\\.(ya?ml|json)");

  private final List<SourceFile> files = new ArrayList<>();
  private final Set<Path> known = new HashSet<>();
  private int left = Limits.BYTES;

  private SourceReader() {}

  /**
   * Reads files, the YAML and JSON files in directories, and standard input.
   *
   * @param names paths, and - for standard input
   * @throws CommandException if something can't be read, or if it is too much
   */
  public static List<SourceFile> read(List<String> names) {
    SourceReader reader = new SourceReader();
    names.stream().distinct().forEach(reader::add);
    return reader.files;
  }

  private void add(String name) {
    if (name.equals(INPUT)) {
      add(Optional.empty(), "standard input");
    } else {
      for (Path file : files(path(name))) {
        if (known.add(file.toAbsolutePath().normalize())) {
          add(Optional.of(file), file.toString());
        }
      }
    }
  }

  private void add(Optional<Path> path, String name) {
    Encoding.Decoded file =
        Encoding.decode(bytes(path, name))
            .orElseThrow(() ->
                new CommandException(
                    name + " is not UTF-8 text",
                    "Specify a YAML or JSON file, and save it as UTF-8"));
    files.add(new SourceFile(path, new Source(name, file.text()), file.encoding()));
  }

  private byte[] bytes(Optional<Path> path, String name) {
    try (InputStream in = path.isPresent() ? Files.newInputStream(path.get()) : System.in) {
      byte[] bytes = in.readNBytes(left + 1);
      left -= bytes.length;
      if (left < 0) {
        throw tooLarge(name);
      }
      return bytes;
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  /** The refusal of something that exceeds the limit. */
  static CommandException tooLarge(String name) {
    return new CommandException(
        "%s is too large: the limit is %d MiB for all files together"
            .formatted(name, Limits.BYTES >> 20),
        "Name only the files with the StatefulSet and what belongs to it");
  }

  /** The path with a name. */
  public static Path path(String name) {
    try {
      return Path.of(name);
    } catch (InvalidPathException e) {
      throw new CommandException(
          "The name '%s' has characters that this locale can't encode".formatted(name),
          "Set LC_ALL=C.UTF-8");
    }
  }

  /** The file itself, or the YAML and JSON files in a directory. */
  private static List<Path> files(Path path) {
    if (!Files.exists(path)) {
      throw new CommandException("There is no file or directory " + path, "Check the path");
    }
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    try (Stream<Path> entries = Files.list(path)) {
      List<Path> files =
          entries
              .filter(file -> MANIFEST.matcher(String.valueOf(file.getFileName())).matches())
              .sorted()
              .toList();
      if (files.isEmpty()) {
        throw new CommandException(
            "The directory " + path + " has no .yaml, .yml or .json file", "Check the path");
      }
      return files;
    } catch (IOException e) {
      throw unreadable(path.toString(), e);
    }
  }

  private static CommandException unreadable(String name, IOException e) {
    String why = e instanceof AccessDeniedException ? "no permission" : e.toString();
    return new CommandException(
        "Can't read %s: %s".formatted(name, why),
        "Make it readable for you, or specify another file");
  }

  /** The objects in some files. A kustomization is not an object. */
  public static Bundle objects(List<SourceFile> files, String namespace) {
    return new Bundle(
        files.stream()
            .filter(it -> !Kustomization.is(it.path()))
            .map(it -> ParsedFile.of(it.source().name(), it.source().text()))
            .toList(),
        namespace);
  }
}

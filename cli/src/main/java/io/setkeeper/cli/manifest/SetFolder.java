package io.setkeeper.cli.manifest;

import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.operations.create.SetFiles;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.server.manifest.SourceFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The folder that {@code create} writes.
 *
 * <p>The Secrets are one level down, where {@code kubectl apply -f FOLDER} does not look. Applied
 * again after a rotation, they would lock the sidecars and each restarted member out.
 */
public record SetFolder(Path path) {
  /** The file with the Secrets. */
  public Path secrets() {
    return privateFolder().resolve("secrets.yaml");
  }

  private Path privateFolder() {
    return path.resolve("private");
  }

  /** The names of files and folders, and the Secrets of each such folder among them. */
  public static List<String> withSecrets(List<String> names) {
    Stream<String> secrets =
        names.stream()
            .map(name -> new SetFolder(SourceReader.path(name)).secrets())
            .filter(Files::isRegularFile)
            .map(Path::toString);
    return Stream.concat(names.stream(), secrets).toList();
  }

  /**
   * Writes all files or none. The Secrets are private, and ignored by Git, from their first moment.
   *
   * @throws Refusal if one of them exists, or can't be written
   */
  public void write(SetFiles files) {
    checkFree(files);
    Deque<Path> made = new ArrayDeque<>();
    try {
      Files.createDirectories(path);
      made.push(Files.createDirectory(privateFolder(), mode("rwx------")));
      write(privateFolder().resolve(".gitignore"), "*\n!.gitignore\n", made);
      write(secrets(), files.secrets(), made, mode("rw-------"));
      for (Source file : files.manifests()) {
        write(path.resolve(file.name()), file.text(), made);
      }
    } catch (IOException e) {
      made.stream().map(Path::toFile).forEach(File::delete);
      throw new Refusal(
          "Can't write into %s: %s".formatted(path, e),
          "Make it writable for you, or name another folder: -o FOLDER");
    }
  }

  /**
   * Keeps the Secrets that {@code modernize --backup} has added out of the files to commit. A file
   * in any other folder keeps them.
   *
   * @param out receives what the user must do with them
   * @return the text without them
   */
  public static Source moveNewSecrets(SourceFile before, Source after, Consumer<String> out) {
    SetFolder folder = new SetFolder(before.path().orElseThrow().resolveSibling(""));
    if (!Files.exists(folder.privateFolder().resolve(".gitignore"))) {
      return after;
    }
    List<String> added =
        ParsedFile.of(after.name(), after.text()).objects().stream()
            .filter(it -> it.kind().equals("Secret") && it.tree().has("stringData"))
            .map(ObjectText::text)
            .filter(text -> text.contains("RESTIC_") && !before.source().text().contains(text))
            .toList();
    if (added.isEmpty()) {
      return after;
    }
    Path file = folder.privateFolder().resolve("backup.yaml");
    try {
      write(file, String.join("", added), new ArrayDeque<>(), mode("rw-------"));
    } catch (IOException e) {
      throw new Refusal(
          "Can't create %s: %s".formatted(file, e),
          "If it has the Secrets of these backups, name it beside the folder");
    }
    out.accept(
        "The new Secrets are in %s. Before you apply the manifests: kubectl create -f %s"
            .formatted(file, ShellWord.of(file.toString())));
    return new Source(
        after.name(),
        added.stream().reduce(after.text(), (text, secret) -> text.replace(secret, "")));
  }

  private void checkFree(SetFiles files) {
    if (Files.exists(path) && !Files.isDirectory(path)) {
      throw new Refusal(path + " is a file", "Name a folder: -o FOLDER");
    }
    Stream.concat(
            Stream.of(secrets(), privateFolder()),
            files.manifests().stream().map(file -> path.resolve(file.name())))
        .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
        .findFirst()
        .ifPresent(
            file -> {
              throw new Refusal(
                  file + " exists already, and a replica set may depend on it",
                  "To change that set, edit its files or use setkeeper modernize --in-place. For a"
                      + " new one, name another folder: -o FOLDER");
            });
  }

  private static void write(Path file, String text, Deque<Path> made, FileAttribute<?>... mode)
      throws IOException {
    made.push(Files.createFile(file, mode));
    Files.writeString(file, text);
  }

  private static FileAttribute<?> mode(String permissions) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
  }
}

package io.setkeeper.authoring.create;

import io.setkeeper.authoring.files.GitFiles;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.authoring.files.SourceWriter;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.drift.SecretPatch;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.modernize.Note;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The directory that {@code create} or {@code modernize} writes.
 *
 * <p>The Secrets are one level down, where {@code kubectl apply -f DIRECTORY} does not look.
 * Applied again after a rotation, they would lock the sidecars and each restarted member out.
 */
public record ManifestDirectory(Path path) {
  /** The file with the Secrets. */
  public Path secrets() {
    return privateDirectory().resolve("secrets.yaml");
  }

  private Path privateDirectory() {
    return path.resolve("private");
  }

  private Stream<Path> privateFiles() {
    boolean isOurs = Files.exists(privateDirectory().resolve(".gitignore"));
    File[] files = privateDirectory().toFile().listFiles((_, name) -> name.endsWith(".yaml"));
    return Stream.of(files == null ? new File[0] : files)
        .map(File::toPath)
        .filter(it -> Files.isRegularFile(it) && (isOurs || it.equals(secrets())))
        .sorted();
  }

  /** The files with Secrets that the named directories have, and that are not among those read. */
  public static List<String> unreadSecrets(List<String> names, List<SourceFile> read) {
    List<Path> known =
        read.stream()
            .flatMap(it -> it.path().stream())
            .map(it -> it.toAbsolutePath().normalize())
            .toList();
    return names.stream()
        .flatMap(name -> new ManifestDirectory(SourceReader.path(name)).privateFiles())
        .filter(it -> !known.contains(it.toAbsolutePath().normalize()))
        .map(Path::toString)
        .toList();
  }

  /**
   * Writes all files or none. The Secrets are private, and ignored by Git, from their first moment.
   *
   * @throws CommandException if one of them exists, or can't be written
   */
  public void write(SetFiles files) {
    checkFree(files);
    complete(files);
  }

  /**
   * Writes the files that an interrupted command has not written yet.
   *
   * @throws CommandException if one of them has other content, or can't be written
   */
  public void complete(SetFiles files) {
    Deque<Path> made = new ArrayDeque<>();
    try {
      makePrivateDirectory(made);
      writeUnlessSame(secrets(), files.secrets(), made, mode("rw-------"));
      for (Source file : files.manifests()) {
        writeUnlessSame(path.resolve(file.name()), file.text(), made);
      }
    } catch (FileAlreadyExistsException e) {
      made.stream().map(Path::toFile).forEach(File::delete);
      throw new CommandException(
          e.getFile() + " already exists, with other content",
          "Move it away, and run the same command again");
    } catch (IOException e) {
      made.stream().map(Path::toFile).forEach(File::delete);
      throw new CommandException(
          "Can't write into %s: %s".formatted(path, e),
          "Make it writable for you, or specify another directory: -o DIR");
    }
  }

  private void makePrivateDirectory(Deque<Path> made) throws IOException {
    Files.createDirectories(path.toAbsolutePath());
    if (!Files.isDirectory(privateDirectory())) {
      made.push(Files.createDirectory(privateDirectory(), mode("rwx------")));
    }
    writeUnlessSame(privateDirectory().resolve(".gitignore"), "*\n!.gitignore\n", made);
  }

  /**
   * Writes one more manifest, and returns its path.
   *
   * @throws CommandException if it exists, or can't be written
   */
  public Path add(Source manifest) {
    Path file = path.resolve(manifest.name());
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new CommandException(
          file + " already exists", "Apply or remove it, or specify another directory: -o DIR");
    }
    Deque<Path> made = new ArrayDeque<>();
    try {
      Files.createDirectories(path.toAbsolutePath());
      write(file, manifest.text(), made);
      return file;
    } catch (IOException e) {
      made.stream().map(Path::toFile).forEach(File::delete);
      throw new CommandException(
          "Can't write %s: %s".formatted(file, e), "Specify another directory: -o DIR");
    }
  }

  /**
   * Appends the Secret of a backup password to the file with the Secrets, unless that has it.
   *
   * @return false if the file is missing, unusable, encrypted or not ignored by Git, or if it has
   *     another Secret of that name
   */
  public boolean addPassword(String namespace, String name, String password) {
    if (!Files.isRegularFile(secrets())
        || !Files.exists(privateDirectory().resolve(".gitignore"))) {
      return false;
    }
    String encoded = Base64.getEncoder().encodeToString(password.getBytes(StandardCharsets.UTF_8));
    try {
      List<SourceFile> files = SourceReader.read(List.of(secrets().toString()));
      Source before = files.getFirst().source();
      List<JsonNode> objects = ParsedFile.of(before.name(), before.text()).trees();
      for (JsonNode it : objects) {
        if (it.has("sops") || Json.name(it).equals(name)) {
          return Json.text(it, "data", "RESTIC_PASSWORD").equals(encoded);
        }
      }
      boolean hasNamespaces =
          objects.stream().anyMatch(it -> Json.has(it, "metadata", "namespace"));
      String secret =
          """
          ---
          apiVersion: v1
          kind: Secret
          metadata:
            name: "%s"%s
          immutable: true
          data:
            RESTIC_PASSWORD: "%s"
          """
              .formatted(
                  name, hasNamespaces ? "\n  namespace: \"%s\"".formatted(namespace) : "", encoded);
      String text = before.text() + (before.text().endsWith("\n") ? "" : "\n") + secret;
      SourceWriter.replace(files, List.of(new Source(before.name(), text)));
      return true;
    } catch (CommandException | UnusableManifest unusable) {
      return false;
    }
  }

  /**
   * Writes changed manifests, with their new Secrets in a private directory beside them.
   *
   * @param output the directory for the result; empty to overwrite the sources
   * @return what the user must do with the Secrets
   * @throws CommandException if a file can't be written; then no file with Secrets is left
   */
  public static List<Note> save(
      List<SourceFile> sources, List<Source> texts, Optional<Path> output) {
    if (output.isPresent()) {
      sources.forEach(ManifestDirectory::refuseIgnored);
    }
    Deque<Path> made = new ArrayDeque<>();
    List<Note> notes = new ArrayList<>();
    try {
      List<Source> rest = new ArrayList<>();
      for (int i = 0; i < texts.size(); i++) {
        Path beside = sources.get(i).path().orElseThrow().resolveSibling("");
        String text = texts.get(i).text();
        for (Map.Entry<String, List<String>> secrets :
            newSecrets(sources.get(i).source(), texts.get(i)).entrySet()) {
          notes.add(
              new ManifestDirectory(output.orElse(beside))
                  .addPrivate(secrets.getKey(), String.join("", secrets.getValue()), made));
          for (String secret : secrets.getValue()) {
            text = text.replace(secret, "");
          }
        }
        rest.add(new Source(texts.get(i).name(), text));
      }
      output.ifPresentOrElse(
          it -> SourceWriter.write(it, sources, rest), () -> SourceWriter.replace(sources, rest));
    } catch (CommandException e) {
      made.stream().map(Path::toFile).forEach(File::delete);
      throw e;
    }
    return notes.stream().distinct().toList();
  }

  /**
   * The texts of the Secrets with data that {@code modernize} has added, by the name of their file.
   */
  public static Map<String, List<String>> newSecrets(Source before, Source after) {
    Map<String, List<String>> added = new TreeMap<>();
    if (!after.text().contains("stringData")) {
      return added;
    }
    Function<ObjectText, String> key = it -> Json.namespace(it.tree()) + "/" + Json.name(it.tree());
    List<String> old = secretsOf(before).map(key).toList();
    for (ObjectText it : secretsOf(after).toList()) {
      if (it.tree().has("stringData") && !old.contains(key.apply(it))) {
        String name = it.text().contains("RESTIC_") ? "backup" : Json.name(it.tree());
        added.computeIfAbsent(name + ".yaml", _ -> new ArrayList<>()).add(it.text());
      }
    }
    return added;
  }

  private static void refuseIgnored(SourceFile source) {
    Path file = source.path().orElseThrow().toAbsolutePath().normalize();
    boolean isPrivate =
        file.resolveSibling("").endsWith("private")
            && Files.exists(file.resolveSibling(".gitignore"));
    if (isPrivate
        || (secretsOf(source.source()).anyMatch(it -> SecretPatch.hasCredentials(it.tree()))
            && GitFiles.ignores(file))) {
      throw new CommandException(
          "-o would copy the Secrets of %s to a file that Git does not ignore"
              .formatted(source.source().name()),
          "Omit that file, or use --in-place");
    }
  }

  private static Stream<ObjectText> secretsOf(Source file) {
    return ParsedFile.of(file.name(), file.text()).objects().stream()
        .filter(it -> it.kind().equals("Secret"));
  }

  /** Several sets of one directory share a file. */
  private Note addPrivate(String name, String secrets, Deque<Path> made) {
    Path file = privateDirectory().resolve(name);
    try {
      makePrivateDirectory(made);
      if (made.contains(file)) {
        Files.writeString(file, secrets, StandardOpenOption.APPEND);
      } else {
        write(file, secrets, made, mode("rw-------"));
      }
    } catch (IOException e) {
      throw new CommandException(
          "Can't create %s: %s".formatted(file, e),
          "If it has these Secrets, name it beside the directory. Otherwise, rename what is in the way");
    }
    return new Note(
        file.toString(),
        "new Secrets",
        "before you apply the manifests, run kubectl create -f " + ShellWord.of(file.toString()));
  }

  /**
   * Checks that any files can be written later.
   *
   * @throws CommandException if the directory has files, or can't be created
   */
  public void checkEmpty() {
    Path existing = path.toAbsolutePath();
    while (!Files.exists(existing)) {
      existing = Objects.requireNonNull(existing.getParent());
    }
    String remedy = "Specify a new directory: --output-dir DIR";
    if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
      throw new CommandException(existing + " is not a writable directory", remedy);
    }
    String[] files = path.toAbsolutePath().toFile().list((_, name) -> !name.startsWith("."));
    if (files != null && files.length > 0) {
      throw new CommandException("The directory %s is not empty".formatted(path), remedy);
    }
  }

  private void checkFree(SetFiles files) {
    if (Files.exists(path) && !Files.isDirectory(path)) {
      throw new CommandException(path + " is a file", "Specify a directory: -o DIR");
    }
    Stream.concat(
            Stream.of(secrets(), privateDirectory()),
            files.manifests().stream().map(file -> path.resolve(file.name())))
        .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
        .findFirst()
        .ifPresent(file -> {
          throw new CommandException(
              file + " already exists, and a replica set may depend on it",
              "To change that set, edit its files or use setkeeper modernize --in-place. For"
                  + " a new one, name another directory: -o DIR");
        });
  }

  private static void write(Path file, String text, Deque<Path> made, FileAttribute<?>... mode)
      throws IOException {
    made.push(Files.createFile(file, mode));
    Files.writeString(file, text);
  }

  private static void writeUnlessSame(
      Path file, String text, Deque<Path> made, FileAttribute<?>... mode) throws IOException {
    if (!Files.isRegularFile(file) || !Files.readString(file).equals(text)) {
      write(file, text, made, mode);
    }
  }

  private static FileAttribute<?> mode(String permissions) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
  }
}

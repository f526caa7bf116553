package io.setkeeper.authoring.files;

import io.setkeeper.manifests.Limits;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ShellWord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A directory with a kustomization. {@code kubectl kustomize} renders it, or {@code kustomize
 * build}, so that it means here what it means on a cluster.
 */
public final class Kustomization {
  private static final List<String> FILES =
      List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

  /** The programs that render a directory, in the order of preference. */
  private static final List<String> RENDERERS = List.of("kubectl", "kustomize");

  private Kustomization() {}

  /** Whether a file is a kustomization, by its name. */
  public static boolean is(Optional<Path> file) {
    return file.map(path -> FILES.contains(String.valueOf(path.getFileName()))).orElse(false);
  }

  /** The directories with a kustomization that names after {@code -f} stand for, or are in. */
  public static List<String> around(List<String> names) {
    return names.stream()
        .filter(it -> !it.equals("-"))
        .map(SourceReader::path)
        .map(it ->
            Files.isDirectory(it) ? it : Objects.requireNonNullElse(it.getParent(), Path.of(".")))
        .filter(it -> file(it).isPresent())
        .map(Path::toString)
        .distinct()
        .toList();
  }

  /** The command that checks what a kustomization renders. */
  public static String checkCommand(String directory) {
    return "kubectl kustomize %s | setkeeper check -".formatted(ShellWord.of(directory));
  }

  /** The kustomization's file that a name after {@code -f} stands for or contains. */
  private static Optional<Path> file(Path path) {
    return Stream.concat(FILES.stream().map(path::resolve), Stream.of(path))
        .filter(file -> is(Optional.of(file)))
        .filter(Files::isRegularFile)
        .findFirst();
  }

  /**
   * Checks that no name after {@code -f} stands for a kustomization, which is no object.
   *
   * @param remedy how the command takes the kustomization in a directory
   */
  public static void refuse(List<String> names, UnaryOperator<String> remedy) {
    for (String name : names) {
      Optional<Path> file = file(SourceReader.path(name));
      if (file.isPresent()) {
        throw new CommandException(
            file.get() + " is a kustomization, and -f reads only manifests",
            remedy.apply(ShellWord.of(file.map(Path::getParent).orElse(Path.of(".")).toString())));
      }
    }
  }

  /**
   * Renders a directory.
   *
   * @throws CommandException if this fails, or if no program for it is installed
   */
  public static SourceFile render(String directory, Environment environment)
      throws InterruptedException {
    Path path = SourceReader.path(directory);
    if (!Files.isDirectory(path) || file(path).isEmpty()) {
      throw new CommandException(
          "There is no kustomization.yaml in the directory " + directory,
          "Specify a directory with one, or files with -f");
    }
    Path program = renderer(environment);
    String subcommand = program.endsWith("kubectl") ? "kustomize" : "build";
    String words = "%s %s %s".formatted(program.getFileName(), subcommand, directory);
    List<String> command =
        List.of(program.toString(), subcommand, path.toAbsolutePath().toString());
    try {
      // What it has to say goes to the user's terminal.
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      process.getOutputStream().close();
      byte[] text = process.getInputStream().readNBytes(Limits.BYTES + 1);
      process.getInputStream().close();
      if (text.length > Limits.BYTES) {
        throw SourceReader.tooLarge(words);
      }
      if (process.waitFor() != 0) {
        throw new CommandException("'%s' failed".formatted(words), "Fix the error above");
      }
      return SourceFile.made(words, new String(text, StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new CommandException(
          "'%s' can't be run: %s".formatted(words, e.getMessage()), "Install it again");
    }
  }

  private static Path renderer(Environment environment) {
    return RENDERERS.stream()
        .flatMap(name -> environment.onPath(name).stream())
        .findFirst()
        .orElseThrow(() ->
            new CommandException(
                "A kustomization needs kubectl or kustomize, and neither is on the PATH",
                "Install one: https://kubernetes.io/docs/tasks/tools/"));
  }
}

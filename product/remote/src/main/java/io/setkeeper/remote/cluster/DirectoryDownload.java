package io.setkeeper.remote.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.system.FileTree;
import io.setkeeper.system.Subprocess;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The download of a subdirectory of mongod's data directory from a container, with its shell. */
public record DirectoryDownload(Exec exec) {
  /**
   * Prints each file's size and path. Some images of MongoDB have neither tar nor find. A missing
   * directory counts as empty only beside the data files, where somebody has deleted it.
   */
  private static final String LIST =
      """
      if [ ! -e "$1" ]; then test -e "${1%/*}/WiredTiger"; exit; fi
      cd "$1" && test -r . || exit 1
      for f in * */* */*/*; do
        if [ -f "$f" ]; then size=$(wc -c <"$f") && echo $size "$f" || exit 1
        elif [ -d "$f" ]; then test -r "$f" -a -x "$f" || exit 1
        fi
      done
      """;

  /** The pod chooses the paths, so none may lead out of the copy. */
  private static final Pattern LISTED =
      Pattern.compile("(\\d{1,18}) (\\w[\\w.:+-]*(/\\w[\\w.:+-]*)*)");

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long BYTES_A_SECOND = 200_000;

  /** What runs a command in a pod's container, and returns why it has failed. */
  public interface Exec {
    Optional<String> run(
        String pod, String container, Duration timeout, OutputStream out, String... command)
        throws InterruptedException;
  }

  public static DirectoryDownload in(Kube kube, String namespace) {
    return new DirectoryDownload((pod, container, timeout, out, command) ->
        kube.exec(Ref.to(Kind.POD, namespace, pod), container, timeout, out, command));
  }

  /** A sandbox's containers are processes of this machine, and name its paths. */
  public static DirectoryDownload local() {
    return new DirectoryDownload((_, _, timeout, out, command) -> {
      try {
        int code =
            new Subprocess(List.of(command))
                .separateErrors()
                .outputTo(out)
                .timeout(timeout)
                .run()
                .exitCode();
        return Optional.of("the command exited with " + code).filter(_ -> code != 0);
      } catch (IOException e) {
        return Optional.of(String.valueOf(e.getMessage()));
      }
    });
  }

  /**
   * Copies a directory, and returns why the container has not given it. The copy is private, and
   * gets its name only when it is complete.
   *
   * @throws IOException if it can't be written
   */
  public Optional<String> copy(String pod, String container, String from, Path to)
      throws IOException, InterruptedException {
    Path partial = Files.createTempDirectory(to.resolveSibling("."), ".partial");
    try {
      Optional<String> failure = download(pod, container, from, partial);
      if (failure.isEmpty()) {
        Files.move(partial, to, StandardCopyOption.ATOMIC_MOVE);
      }
      return failure;
    } finally {
      FileTree.delete(partial);
    }
  }

  /**
   * Whether a directory has files.
   *
   * @throws IOException if the container does not list it
   */
  public boolean hasFiles(String pod, String container, String directory)
      throws IOException, InterruptedException {
    ByteArrayOutputStream list = new ByteArrayOutputStream();
    Optional<String> failure = list(pod, container, directory, list);
    if (failure.isPresent()) {
      throw new IOException(failure.get());
    }
    return list.size() > 0;
  }

  private Optional<String> list(String pod, String container, String directory, OutputStream out)
      throws InterruptedException {
    return exec.run(pod, container, TIMEOUT, out, "sh", "-c", LIST, "sh", directory)
        .map(it -> "%s can't be listed (%s)".formatted(directory, it));
  }

  private Optional<String> download(String pod, String container, String from, Path into)
      throws IOException, InterruptedException {
    ByteArrayOutputStream list = new ByteArrayOutputStream();
    Optional<String> failure = list(pod, container, from, list);
    if (failure.isPresent()) {
      return failure;
    }
    for (String line : list.toString(UTF_8).lines().toList()) {
      Matcher listed = LISTED.matcher(line);
      if (!listed.matches()) {
        return Optional.of(from + " has a file with an unexpected name");
      }
      long size = Long.parseLong(listed.group(1));
      String path = from + "/" + listed.group(2);
      // Only its owner can read a temporary file.
      Path file = Files.createTempFile(into, ".", "");
      try (FileOutputStream out = new FileOutputStream(file.toFile())) {
        Duration timeout = TIMEOUT.plusSeconds(size / BYTES_A_SECOND);
        failure = exec.run(pod, container, timeout, out, "cat", "--", path);
        out.getFD().sync();
      }
      if (failure.isPresent() || Files.size(file) != size) {
        return Optional.of(
            "%s can't be copied (%s)".formatted(path, failure.orElse("the copy is incomplete")));
      }
      Path named = into.resolve(listed.group(2));
      Files.createDirectories(named.getParent());
      Files.move(file, named);
    }
    return Optional.empty();
  }
}

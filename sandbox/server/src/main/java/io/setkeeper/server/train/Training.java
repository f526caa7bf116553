package io.setkeeper.server.train;

import io.setkeeper.server.Dist;
import io.setkeeper.server.ServerProcess;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The creation of the AOT caches. It runs a {@link TrainingRun} on a sandbox with one pod, then
 * creates a cache for each program.
 */
public final class Training {
  private static final long TIMEOUT_SECONDS = 120;

  private final Dist dist;
  private final Path directory;
  private final Path log;

  private Training(Dist dist, Path directory) {
    this.dist = dist;
    this.directory = directory;
    this.log = dist.root().resolve("training.log");
  }

  /**
   * Creates the caches if they are missing, or older than a jar or a file of JVM flags.
   *
   * @return the reason for a failure; empty on success
   */
  static Optional<String> runWhereDue(Dist dist) {
    Path directory = dist.root().resolve("training");
    try {
      dropStale(dist);
      if (isFresh(dist)) {
        return Optional.empty();
      }
      FileTree.delete(directory);
      Files.createDirectories(directory);
      new Training(dist, directory).run();
      FileTree.delete(directory);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e.getMessage() + "; see " + dist.root().resolve("training.log"));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  /** Deletes caches that were created for other jars. A JVM would refuse them. */
  static void dropStale(Dist dist) throws IOException {
    if (!isFresh(dist)) {
      FileTree.delete(dist.root().resolve("aot"));
    }
  }

  private static boolean isFresh(Dist dist) throws IOException {
    FileTime newest = FileTime.fromMillis(0);
    for (String inputs : List.of("lib", "jvm")) {
      try (Stream<Path> files = Files.list(dist.root().resolve(inputs))) {
        for (Path file : files.toList()) {
          FileTime time = Files.getLastModifiedTime(file);
          newest = time.compareTo(newest) > 0 ? time : newest;
        }
      }
    }
    for (Dist.Program program : Dist.Program.CACHED) {
      Path cache = dist.cache(program);
      if (!Files.exists(cache) || Files.getLastModifiedTime(cache).compareTo(newest) < 0) {
        return false;
      }
    }
    return true;
  }

  private void run() throws IOException, InterruptedException {
    Files.deleteIfExists(log);
    TrainingRun training = new TrainingRun(directory);
    writeOnePod(training.manifests());
    try {
      await(
          start(
              dist.trainingTo(directory).command(Dist.Program.CLI),
              "training-run",
              directory.toString()));
    } finally {
      ServerProcess.find(training.state()).ifPresent(ServerProcess::stop);
    }
    await(start(dist.trainingTo(directory).command(Dist.Program.HELP), "--help"));
    Files.createDirectories(dist.root().resolve("aot"));
    List<Process> makers = new ArrayList<>();
    for (Dist.Program program : Dist.Program.CACHED) {
      makers.add(make(program));
    }
    for (Process maker : makers) {
      await(maker);
    }
    for (Dist.Program program : Dist.Program.CACHED) {
      // By rename, because running programs have the old file mapped.
      Files.move(
          fresh(program),
          dist.cache(program),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Writes the example manifests with one replica. */
  private void writeOnePod(Path files) throws IOException {
    Files.createDirectories(files);
    try (Stream<Path> examples = Files.list(dist.examples())) {
      for (Path example : examples.toList()) {
        String text =
            Files.readString(example)
                .replaceAll("(?m)^  replicas: .*$", "  replicas: 1")
                // Recording the loaded classes takes longer than the ten seconds in the examples.
                .replaceAll(
                    "terminationGracePeriodSeconds: .*", "terminationGracePeriodSeconds: 90");
        Files.writeString(files.resolve(example.getFileName()), text);
      }
    }
  }

  private Path fresh(Dist.Program program) {
    return directory.resolve(program.label() + ".aot");
  }

  private Process make(Dist.Program program) throws IOException {
    List<String> command =
        List.of(
            Dist.java(),
            dist.flags(program),
            "-XX:AOTMode=create",
            "-XX:AOTConfiguration=" + directory.resolve(program.label() + ".aotconf"),
            "-XX:AOTCache=" + fresh(program),
            "-jar",
            dist.jar(program).toString());
    return start(command);
  }

  private Process start(List<String> command, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(command);
    all.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(all);
    // The credentials and TLS settings of whoever builds are not meant for this sandbox.
    builder.environment().keySet().removeIf(name -> name.startsWith("MONGO"));
    return builder
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .start();
  }

  private static void await(Process process) throws IOException, InterruptedException {
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new IOException("the training took too long");
    }
    if (process.exitValue() != 0) {
      throw new IOException("the training exited with code " + process.exitValue());
    }
  }

  /**
   * The last step of the build: deletes the jars of earlier builds, prepares the libraries for a
   * cache, creates the caches if they are wanted, and records when the build began.
   *
   * @param oldLibrary the jar whose class files are too old for a cache
   * @return why there are no caches; without them, the processes only start more slowly
   */
  public static Optional<String> finishBuild(
      Dist dist, String oldLibrary, boolean withCaches, Instant began) throws IOException {
    dist.deleteOldJars();
    OldClasses.convert(dist.root().resolve("lib").resolve(oldLibrary));
    JarSignatures.remove(dist.root().resolve("lib"));
    Optional<String> failure = withCaches ? runWhereDue(dist) : Optional.empty();
    if (!withCaches) {
      dropStale(dist);
    }
    Path stamp = Files.writeString(dist.root().resolve("built"), began + "\n");
    Files.setLastModifiedTime(stamp, FileTime.from(began));
    return failure;
  }
}

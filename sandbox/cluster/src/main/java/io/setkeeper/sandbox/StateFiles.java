package io.setkeeper.sandbox;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.system.AtomicFile;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/** The state directory of a sandbox, locked by one server at a time. */
final class StateFiles implements AutoCloseable {
  /** The directory with the ids of the containers' processes. */
  private static final String PROCESSES = "processes";

  private final Path directory;
  private final FileChannel channel;

  private StateFiles(Path directory, FileChannel channel) {
    this.directory = directory;
    this.channel = channel;
  }

  /**
   * Locks the directory, and creates it if it is missing.
   *
   * @throws SandboxException another server has locked the directory, or it can't be written
   */
  static StateFiles take(Path directory) {
    try {
      Files.createDirectories(directory);
      // It has the Secrets and the data. The command warns its user if this fails.
      var _ = FileTree.makePrivate(directory);
      FileChannel channel =
          FileChannel.open(
              directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (!locked(channel)) {
        channel.close();
        throw new SandboxException(
            ("a sandbox with the state directory %s is already running%s: stop it first, or use"
                    + " another directory")
                .formatted(
                    directory, pid(directory).map(pid -> " (process " + pid + ")").orElse("")));
      }
      forgetProcessesOfTheOriginal(directory);
      return new StateFiles(directory, channel);
    } catch (IOException e) {
      throw unusable(directory, e);
    }
  }

  /**
   * Forgets the processes that a copy of a directory shares with the original, where they may still
   * run. Those of a directory that was moved belong to it.
   */
  private static void forgetProcessesOfTheOriginal(Path directory) throws IOException {
    Path listed = directory.resolve(PROCESSES);
    Optional<Path> original =
        server(directory)
            .map(server -> Path.of(Json.text(server, "folder")).resolve(PROCESSES))
            .filter(path -> path.isAbsolute() && Files.isDirectory(path));
    if (original.isEmpty()
        || !Files.isDirectory(listed)
        || Files.isSameFile(original.get(), listed)) {
      return;
    }
    try (Stream<Path> processes = Files.list(listed)) {
      for (Path process : processes.toList()) {
        if (Files.exists(original.get().resolve(process.getFileName()))) {
          Files.delete(process);
        }
      }
    }
  }

  private static boolean locked(FileChannel channel) throws IOException {
    try {
      FileLock lock = channel.tryLock();
      return lock != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  /** An error that names the cause and the remedy. */
  static SandboxException unusable(Path directory, IOException e) {
    String why =
        switch (e) {
          case AccessDeniedException denied -> "no permission for " + denied.getFile();
          case FileSystemException failed ->
              failed.getFile() + ": " + Optional.ofNullable(failed.getReason()).orElse("unusable");
          default -> Optional.ofNullable(e.getMessage()).orElse(e.toString());
        };
    return new SandboxException(
        ("the state directory %s can't be used: %s; use another directory, or make this one"
                + " writable and free some space")
            .formatted(directory, why),
        e);
  }

  Path path() {
    return directory;
  }

  /** The address block that the last server used with this directory, such as {@code 127.79.3}. */
  Optional<String> lastBlock() {
    return server(directory)
        .map(server -> Json.text(server, "block"))
        .filter(block -> block.matches("127\\.[0-9]{1,3}\\.[0-9]{1,3}"));
  }

  private static Optional<String> pid(Path directory) {
    return server(directory).map(server -> Json.text(server, "pid")).filter(pid -> !pid.isEmpty());
  }

  private static Optional<ObjectNode> server(Path directory) {
    try {
      byte[] content = Files.readAllBytes(directory.resolve("server.json"));
      return Json.MAPPER.readTree(content) instanceof ObjectNode found
          ? Optional.of(found)
          : Optional.empty();
    } catch (IOException | JacksonException e) {
      // The file is missing, or a server died while writing it. Either way it is of no use.
      return Optional.empty();
    }
  }

  /** Records this server's process id, URL, address block and directory. */
  void note(URI api, String block) throws IOException {
    ObjectNode server =
        Json.object()
            .put("pid", ProcessHandle.current().pid())
            .put("api", api.toString())
            .put("block", block)
            .put("folder", directory.toString());
    AtomicFile.write(directory.resolve("server.json"), server.toString());
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw unusable(directory, e);
    }
  }
}

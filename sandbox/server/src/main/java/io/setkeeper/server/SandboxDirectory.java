package io.setkeeper.server;

import io.setkeeper.core.backup.FinalArchiveResult;
import io.setkeeper.core.backup.FinalArchiveResult.State;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.sandbox.Sandbox;
import io.setkeeper.sandbox.SandboxException;
import io.setkeeper.sandbox.node.FinalArchives;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The operations on the directory of a sandbox whose server does not run. */
public final class SandboxDirectory {
  private SandboxDirectory() {}

  /**
   * Whether a directory is a sandbox's. A directory named {@code volumes} alone does not show that:
   * many other directories have one.
   */
  public static boolean isSandbox(StateDirectory directory) {
    return Files.isRegularFile(directory.lock()) && Files.isDirectory(directory.objects());
  }

  /**
   * Stops the pods' processes that a killed server has left running. They still have the volumes
   * open.
   */
  public static void stopLeftovers(StateDirectory directory) {
    endLeftovers(directory, Sandbox::endLeftovers);
  }

  private static void endLeftovers(StateDirectory directory, Consumer<Path> end) {
    try {
      end.accept(directory.path());
    } catch (SandboxException e) {
      throw new CommandException(
          "The sandbox can't be stopped: " + e.getMessage(),
          "See its log: " + directory.serverLog());
    }
    endGluster(directory);
  }

  /**
   * Deletes the directory with everything in it.
   *
   * @throws CommandException if it is not a sandbox's
   */
  public static void delete(StateDirectory state) {
    if (!isSandbox(state)) {
      throw notOne(state);
    }
    deleteOwn(state);
  }

  /** The refusal to delete a directory that is not a sandbox's. */
  public static CommandException notOne(StateDirectory state) {
    return new CommandException(
        state.path() + " does not look like a sandbox's directory, so it is not deleted",
        "Delete it manually");
  }

  /** Kills what a killed server has left running, and deletes the directory. */
  static void discard(StateDirectory directory) {
    endLeftovers(directory, Sandbox::killLeftovers);
    deleteOwn(directory);
  }

  /** Its volumes are mounted in the directory, and can't be deleted before they are unmounted. */
  private static void endGluster(StateDirectory directory) {
    try {
      GlusterStorage.endLeftovers(directory);
    } catch (IOException e) {
      throw new CommandException(
          "The sandbox's GlusterFS can't be stopped: " + e.getMessage(),
          "See its log: " + directory.gluster().resolve("log"));
    }
  }

  /** Deletes a directory that this program has created for one run. It may be gone already. */
  static void deleteOwn(StateDirectory state) {
    Path directory = state.path();
    try {
      FileTree.delete(directory);
    } catch (IOException e) {
      throw new CommandException(
          "%s can't be deleted: %s".formatted(directory, e),
          "Delete it manually: rm -r " + directory);
    }
  }

  /**
   * Stops a sandbox, deletes its data if requested, and returns the message for the user.
   *
   * @param force whether to delete the data even if the backups lack some of it, and to stop
   *     members whose votes another replica set needs
   */
  public static String shutDown(StateDirectory directory, boolean deletesData, boolean force) {
    Optional<ServerProcess> running = ServerProcess.find(directory);
    boolean kept = isSandbox(directory);
    JoinedSets joined = JoinedSets.read(directory);
    if (!force && (deletesData || running.isPresent())) {
      joined.requireNoVotes(running.isPresent());
    }
    if (deletesData && kept) {
      running.ifPresent(ServerProcess::stopIfBackedUp);
      Map<String, FinalArchiveResult> unarchived = unarchived(directory);
      if (!force
          && unarchived.entrySet().stream()
              .anyMatch(it ->
                  it.getValue().state() == State.INCOMPLETE
                      && hasStatefulSet(directory, it.getKey()))) {
        running.ifPresent(ServerProcess::stop);
        stopLeftovers(directory);
        String option = directory.option(Environment.ofProcess());
        throw new CommandException(
            "The sandbox is stopped, but its volumes are kept, because the backups are incomplete."
                + warnings(unarchived),
            "To archive the writes, make the repository available and start the sandbox and the set again. To delete them: setkeeper down --volumes --force"
                + option);
      }
      if (running.isPresent()) {
        running.get().discard();
      } else {
        stopLeftovers(directory); // a backup may be among them
        delete(directory);
      }
      return "The sandbox in %s is stopped and its volumes are deleted.".formatted(directory.path())
          + warnings(unarchived)
          + joined.warnings();
    }
    running.ifPresent(ServerProcess::stop);
    if (kept) {
      stopLeftovers(directory);
    }
    if (running.isEmpty()) {
      throw new CommandException(
          "No sandbox is running in " + directory.path(),
          kept
              ? "Its data is still there. To delete it: setkeeper down --volumes"
                  + directory.option(Environment.ofProcess())
              : "Specify another sandbox: --state DIR");
    }
    if (deletesData) {
      throw notOne(directory);
    }
    return "The sandbox is stopped; its data stays in %s.".formatted(directory.path())
        + warnings(unarchived(directory));
  }

  /** Whether the stored objects include a StatefulSet, given as {@code namespace/name}. */
  private static boolean hasStatefulSet(StateDirectory directory, String set) {
    return Files.exists(directory.objects().resolve("statefulsets.apps").resolve(set + ".json"));
  }

  private static Map<String, FinalArchiveResult> unarchived(StateDirectory directory) {
    try {
      Map<String, FinalArchiveResult> sets = new TreeMap<>();
      FinalArchives.read(directory.path())
          .forEach((set, pods) -> sets.put(set, FinalArchiveResult.ofPods(pods)));
      sets.values().removeIf(FinalArchiveResult::isComplete);
      return sets;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String warnings(Map<String, FinalArchiveResult> sets) {
    return sets.entrySet().stream()
        .map(it -> "\nWarning: %s: %s".formatted(it.getKey(), it.getValue().message()))
        .collect(Collectors.joining());
  }
}

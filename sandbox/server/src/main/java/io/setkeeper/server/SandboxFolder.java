package io.setkeeper.server;

import io.setkeeper.remote.Refusal;
import io.setkeeper.sandbox.Sandbox;
import io.setkeeper.sandbox.SandboxException;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** What can be done with the folder of a sandbox whose server does not run. */
public final class SandboxFolder {
  private SandboxFolder() {}

  /**
   * Whether a folder is a sandbox's. A folder named {@code volumes} alone does not show that: many
   * other folders have one.
   */
  public static boolean isSandbox(StateFolder folder) {
    return Files.isRegularFile(folder.lock()) && Files.isDirectory(folder.objects());
  }

  /**
   * Stops the pods' processes that a killed server has left running. They still have the volumes
   * open.
   */
  public static void stopLeftovers(StateFolder folder) {
    endLeftovers(folder, Sandbox::endLeftovers);
  }

  private static void endLeftovers(StateFolder folder, Consumer<Path> end) {
    try {
      end.accept(folder.path());
    } catch (SandboxException e) {
      throw new Refusal(
          "The sandbox can't be stopped: " + e.getMessage(), "See its log: " + folder.serverLog());
    }
    endGluster(folder);
  }

  /**
   * Deletes the folder with everything in it.
   *
   * @throws Refusal if it is not a sandbox's
   */
  public static void delete(StateFolder state) {
    if (!isSandbox(state)) {
      throw notOne(state);
    }
    deleteOwn(state);
  }

  /** The refusal to delete a folder that is not a sandbox's. */
  public static Refusal notOne(StateFolder state) {
    return new Refusal(
        state.path() + " does not look like a sandbox's directory, so it is not deleted",
        "Delete it manually");
  }

  /** Kills what a killed server has left running, and deletes the folder. */
  static void discard(StateFolder folder) {
    endLeftovers(folder, Sandbox::killLeftovers);
    deleteOwn(folder);
  }

  /** Its volumes are mounted in the folder, and can't be deleted before they are unmounted. */
  private static void endGluster(StateFolder folder) {
    try {
      GlusterStorage.endLeftovers(folder);
    } catch (IOException e) {
      throw new Refusal(
          "The sandbox's GlusterFS can't be stopped: " + e.getMessage(),
          "See its log: " + folder.gluster().resolve("log"));
    }
  }

  /** Deletes a folder that this program has created for one run. It may be gone already. */
  static void deleteOwn(StateFolder state) {
    Path folder = state.path();
    try {
      FileTree.delete(folder);
    } catch (IOException e) {
      throw new Refusal(
          "%s can't be deleted: %s".formatted(folder, e), "Delete it manually: rm -r " + folder);
    }
  }
}

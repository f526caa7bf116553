package io.setkeeper.server.up;

import io.setkeeper.glusterfs.local.GlusterProcesses;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.server.Dist;
import io.setkeeper.server.RecordedMongod;
import io.setkeeper.server.ServerProcess;
import io.setkeeper.server.ServerProcess.Lifetime;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.server.mongod.MongodChoice;
import io.setkeeper.server.mongod.MongodProgram;
import io.setkeeper.server.mongod.Mongos;
import io.setkeeper.system.FileTree;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.Optional;

/**
 * The server that an {@code up} works with.
 *
 * @param ours whether this {@code up} started it
 */
public record UpServer(ServerProcess process, boolean ours) {
  /**
   * What the user asked for.
   *
   * @param mongod the value of {@code --mongod}
   * @param gluster whether the sandbox gets its own GlusterFS
   * @param backup whether its replica sets are backed up
   * @param out receives lines for the user
   * @param routers whether it must be able to run mongos
   */
  public record Request(
      Dist dist,
      Optional<String> mongod,
      boolean gluster,
      SandboxBackups backup,
      PrintWriter out,
      boolean routers) {
    /** Refuses a mongod that will not do, and prepares the backups. */
    private void prepare(MongodProgram program) throws InterruptedException {
      if (routers) {
        Mongos.require(program);
      }
      backup.prepare(program);
    }
  }

  /** Starts a server with a directory of its own, which is deleted at the end. */
  public static UpServer temporary(Request request) throws InterruptedException {
    Environment environment = Environment.ofProcess();
    MongodProgram program =
        new MongodChoice(RecordedMongod.wordForNew(request.mongod(), environment))
            .announce(environment, request.out()::println);
    request.prepare(program);
    StateDirectory directory = StateDirectory.temporary(environment);
    if (request.gluster()) {
      checkGluster(directory);
    }
    return new UpServer(
        ServerProcess.start(
            directory, request.dist(), program, Lifetime.TEMPORARY, request.gluster()),
        true);
  }

  /** Finds the server of a directory, or starts one. */
  public static UpServer in(StateDirectory directory, Request request, Lifetime lifetime)
      throws InterruptedException {
    UpServer server = findOrStart(directory, request, lifetime);
    // The directory may have existed, or its mode may have changed since the server started.
    if (!FileTree.makePrivate(directory.path())) {
      request
          .out()
          .printf(
              "Warning: other users may read the Secrets and the data in %s, whose mode can't be"
                  + " changed. Specify a directory of your own: --state DIR%n",
              directory.path());
    }
    return server;
  }

  private static UpServer findOrStart(StateDirectory directory, Request request, Lifetime lifetime)
      throws InterruptedException {
    if (request.gluster()) {
      checkGluster(directory);
    }
    Optional<ServerProcess> running = ServerProcess.find(directory);
    if (running.isPresent()) {
      request
          .out()
          .printf(
              "A sandbox is already running in %s (process %d). Missing objects are created.%n",
              directory.path(), running.get().process().pid());
      request.mongod().ifPresent(word -> RecordedMongod.checkRunning(directory, word));
      if (request.backup().isGiven() || request.routers()) {
        request.prepare(RecordedMongod.running(directory));
      }
      return new UpServer(running.get(), false);
    }
    MongodProgram program =
        new MongodChoice(RecordedMongod.word(directory, request.mongod(), Environment.ofProcess()))
            .announce(Environment.ofProcess(), request.out()::println);
    RecordedMongod.check(directory, program);
    request.prepare(program);
    try {
      return new UpServer(
          ServerProcess.start(directory, request.dist(), program, lifetime, request.gluster()),
          true);
    } catch (CommandException refusal) {
      // Another up may have started the server first.
      return new UpServer(ServerProcess.find(directory).orElseThrow(() -> refusal), false);
    }
  }

  private static void checkGluster(StateDirectory directory) {
    Optional<String> lack = GlusterProcesses.lack();
    if (lack.isPresent()) {
      throw new CommandException(
          "--glusterfs " + lack.get(), "Without it, the volumes are directories on this machine");
    }
    if (Files.exists(directory.objects()) && !Files.isDirectory(directory.gluster())) {
      throw new CommandException(
          "The sandbox in %s keeps its volumes in directories".formatted(directory.path()),
          "Start a new one with --glusterfs: --state DIR");
    }
  }
}

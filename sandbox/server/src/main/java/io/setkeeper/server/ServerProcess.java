package io.setkeeper.server;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.kubeconfig.ClientWarmUp;
import io.setkeeper.sandbox.node.ProcessGroups;
import io.setkeeper.server.mongod.MongodProgram;
import io.setkeeper.system.Poll;
import io.setkeeper.system.ProcessEnd;
import io.setkeeper.system.ShutdownSignal;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The running server of a sandbox, as other processes see it.
 *
 * @param process its JVM
 */
public record ServerProcess(StateDirectory state, ProcessHandle process) {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(100);
  private static final Duration STEP = Duration.ofMillis(20);

  /** The text before a failing server's message, by which the message is found in the log. */
  static final String FAILURE = "setkeeper: ";

  /** How long a server runs. */
  public enum Lifetime {
    /** Until somebody stops it. */
    UNTIL_STOPPED,
    /** As long as the process that started it, however that ends. */
    WITH_ITS_STARTER,
    /** The same, and then it deletes its directory. */
    TEMPORARY
  }

  /**
   * The server of a state directory, if one runs. The files of a crashed server do not count as
   * one.
   */
  public static Optional<ServerProcess> find(StateDirectory state) {
    return pid(state)
        .flatMap(ProcessHandle::of)
        .filter(ProcessHandle::isAlive)
        .filter(process -> isLocked(state.lock()))
        .map(process -> new ServerProcess(state, process));
  }

  /**
   * The server of a state directory.
   *
   * @throws CommandException if none runs
   */
  public static ServerProcess require(StateDirectory state) {
    return find(state).orElseThrow(() -> notRunning(state));
  }

  /**
   * Opens a client of a sandbox's API server. On a busy machine, the server may not answer in time.
   * The client then repeats its request, unless the server or this process is stopping.
   *
   * @param notices receives a line when that happens
   */
  public static Kube connect(StateDirectory state, Consumer<String> notices) {
    Kube kube = Kube.open(state.kubeconfig());
    kube.outage()
        .rideOutTimeouts(
            notices,
            () ->
                !ShutdownSignal.received()
                    && pid(state)
                        .flatMap(ProcessHandle::of)
                        .filter(it -> !ProcessEnd.hasEnded(it))
                        .isPresent());
    return kube;
  }

  /** The refusal for a directory without a server. */
  public static CommandException notRunning(StateDirectory state) {
    return new CommandException(
        "No sandbox is running in " + state.path(),
        "Start one: setkeeper up; or specify another sandbox's directory: --state DIR");
  }

  private static Optional<Long> pid(StateDirectory state) {
    try {
      String digits = Files.readString(state.ready()).strip();
      return digits.matches("[0-9]{1,18}") ? Optional.of(Long.parseLong(digits)) : Optional.empty();
    } catch (NoSuchFileException none) {
      return Optional.empty();
    } catch (AccessDeniedException e) {
      throw new CommandException(
          "No permission to read " + state.ready(), "Run it as the owner of that directory");
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  private static boolean isLocked(Path lock) {
    try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE);
        FileLock taken = channel.tryLock()) {
      return taken == null;
    } catch (OverlappingFileLockException ours) {
      return true;
    } catch (IOException unreadable) {
      return false;
    }
  }

  /**
   * Starts a server and waits until it is ready.
   *
   * @param lifetime how long it runs
   * @param gluster whether a new sandbox gets its own GlusterFS
   * @throws CommandException if it ends before that, with its own message
   */
  public static ServerProcess start(
      StateDirectory state, Dist dist, MongodProgram mongod, Lifetime lifetime, boolean gluster) {
    prepare(state);
    Process shell = spawn(state, dist, mongod, lifetime, gluster);
    ClientWarmUp.start();
    // The server ignores Ctrl-C, and would keep running without anybody who knows of it.
    try (ShutdownSignal.Action _ = ShutdownSignal.then("stop", shell::destroy)) {
      return awaitStart(state, shell);
    }
  }

  private static ServerProcess awaitStart(StateDirectory state, Process shell) {
    // The shell becomes the server, and keeps its pid.
    BooleanSupplier isReady = () -> pid(state).filter(pid -> pid == shell.pid()).isPresent();
    try {
      if (Poll.of(STEP, START_TIMEOUT).until(() -> !shell.isAlive() || isReady.getAsBoolean())
          && shell.isAlive()) {
        return new ServerProcess(state, shell.toHandle());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
    boolean ended = !shell.isAlive();
    shell.destroyForcibly();
    throw new CommandException(
        ended
            ? failure(state)
            : "The sandbox's server did not start in %d s".formatted(START_TIMEOUT.toSeconds()),
        "See its log: " + state.serverLog());
  }

  private static void prepare(StateDirectory state) {
    try {
      Files.createDirectories(state.path());
      if (!Files.exists(state.lock()) && !isUnused(state)) {
        throw new CommandException(
            "The directory %s is not empty, and does not belong to a sandbox"
                .formatted(state.path()),
            "Specify an empty or new one: --state DIR");
      }
      Files.deleteIfExists(state.ready());
      Files.writeString(state.serverLog(), "");
    } catch (IOException e) {
      String why =
          switch (e) {
            case AccessDeniedException _ -> "no permission";
            case FileAlreadyExistsException _ -> "a file with that name already exists";
            case FileSystemException other -> reason(other);
            default -> String.valueOf(e.getMessage());
          };
      throw new CommandException(
          "Can't write to the sandbox's directory %s: %s".formatted(state.path(), why),
          "Free some space there, or specify another directory: --state DIR");
    }
  }

  /** Whether a directory is empty, but for what a start that was broken off has left there. */
  private static boolean isUnused(StateDirectory state) throws IOException {
    try (Stream<Path> entries = Files.list(state.path())) {
      return entries.allMatch(state.serverLog()::equals);
    }
  }

  private static String reason(FileSystemException e) {
    return e.getReason() == null ? e.getClass().getSimpleName() : e.getReason();
  }

  private static Process spawn(
      StateDirectory state, Dist dist, MongodProgram mongod, Lifetime lifetime, boolean gluster) {
    // A terminal sends Ctrl-C and hang-up to the whole process group. The server must outlive them.
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "trap '' HUP INT; exec \"$@\"", "setkeeper"));
    command.addAll(dist.command(Dist.Program.SERVER));
    command.addAll(
        List.of("serve", "--state", state.path().toString(), "--mongod", mongod.toString()));
    if (lifetime != Lifetime.UNTIL_STOPPED) {
      command.addAll(List.of("--owner", Long.toString(ProcessHandle.current().pid())));
    }
    if (lifetime == Lifetime.TEMPORARY) {
      command.add("--temporary");
    }
    if (gluster) {
      command.add("--glusterfs");
    }
    dist.training()
        .ifPresent(directory -> command.addAll(List.of("--train", directory.toString())));
    try {
      // Linux divides the processors between sessions, and each container has one. In a busy
      // build's session, the API server and the sidecars would get less than one mongod.
      return new ProcessBuilder(ProcessGroups.inOwnSession(command))
          .directory(state.path().toFile())
          .redirectErrorStream(true)
          .redirectInput(Path.of("/dev/null").toFile())
          .redirectOutput(ProcessBuilder.Redirect.appendTo(state.serverLog().toFile()))
          .start();
    } catch (IOException e) {
      throw new CommandException(
          "The sandbox's server can't be started: " + e.getMessage(),
          "Check the JDK: " + Dist.java());
    }
  }

  /** The server's own message: the log from its last line that begins with {@link #FAILURE}. */
  private static String failure(StateDirectory state) {
    try {
      List<String> lines = Files.readAllLines(state.serverLog());
      for (int i = lines.size() - 1; i >= 0; i--) {
        if (lines.get(i).startsWith(FAILURE)) {
          return String.join("\n", lines.subList(i, lines.size())).substring(FAILURE.length());
        }
      }
    } catch (IOException unreadable) {
      return "The sandbox's server exited immediately";
    }
    return "The sandbox's server exited immediately";
  }

  /**
   * Ends the server and every pod, and deletes the data. Nobody reads that data again, so they are
   * killed. Only backups get a graceful end, because their repository outlives the sandbox.
   */
  public void discard() {
    // The user's command may have deleted the directory, and with it the list of these processes.
    List<ProcessHandle> containers = process.descendants().toList();
    stopIfBackedUp();
    process.destroyForcibly();
    try {
      awaitEnd();
      if (Files.exists(state.path())) {
        SandboxDirectory.discard(state);
      }
    } finally {
      containers.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Stops the server gracefully if a pod makes backups, so that they get the last writes. */
  void stopIfBackedUp() {
    if (process.descendants().anyMatch(Dist.Program.BACKUP::runsIn)) {
      process.destroy();
      var _ = ProcessEnd.await(List.of(process), STOP_TIMEOUT);
    }
  }

  /** Stops the server and, with it, every pod. The data on disk stays. */
  public void stop() {
    process.destroy();
    awaitEnd();
  }

  /** Whether the server still runs. */
  public boolean isRunning() {
    return !ProcessEnd.hasEnded(process);
  }

  private void awaitEnd() {
    if (!ProcessEnd.await(List.of(process), STOP_TIMEOUT)
        && !Thread.currentThread().isInterrupted()) {
      throw new CommandException(
          "The sandbox's server (process %d) does not stop".formatted(process.pid()),
          "Check %s, then kill the process: kill -9 %d"
              .formatted(state.serverLog(), process.pid()));
    }
  }
}

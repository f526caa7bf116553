package io.setkeeper.remote.connect;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.system.SearchPath;
import io.setkeeper.system.ShutdownSignal;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The user's command after {@code --}, with the connection string in its environment. What it needs
 * stays open until it has ended, also if this process is asked to end first.
 */
public final class ChildProcess implements AutoCloseable {
  /** The environment variable that contains the connection string. */
  public static final String VARIABLE = "MONGODB_URI";

  private final Process process;
  private final ShutdownSignal.Action onSignal;

  private ChildProcess(Process process, Runnable afterwards) {
    this.process = process;
    this.onSignal = ShutdownSignal.then("child", () -> awaitCommand(afterwards));
  }

  /**
   * Starts the command on this process's own terminal.
   *
   * @param environment variables to add to this process's own
   * @param afterwards runs when the command has ended, if this process was asked to end before that
   * @throws CommandException if it can't be started
   */
  public static ChildProcess start(
      List<String> command, Map<String, String> environment, Runnable afterwards) {
    try {
      ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
      builder.environment().putAll(environment);
      return new ChildProcess(builder.start(), afterwards);
    } catch (IOException e) {
      throw unusable(command, e.toString());
    }
  }

  /**
   * Checks that there is such a program, before much is done for it.
   *
   * @throws CommandException if there is none
   */
  public static void check(List<String> command, Environment environment) {
    if (!isInstalled(command.getFirst(), environment)) {
      throw unusable(command, "command not found");
    }
  }

  /** Whether there is a program, at a path or on the PATH. */
  private static boolean isInstalled(String program, Environment environment) {
    // Java starts programs from the working directory if the PATH has an empty entry.
    String path = environment.get("PATH").orElse("").replaceAll("(?<=^|:)(?=:|$)", ".");
    return program.contains(File.separator)
        ? Files.isExecutable(Path.of(program))
        : SearchPath.find(path, program).isPresent();
  }

  private static CommandException unusable(List<String> command, String why) {
    return new CommandException(
        "%s can't be run: %s".formatted(command.getFirst(), why), "Check the command after --");
  }

  /** Waits until the command ends, and returns its exit code. */
  public int await() throws InterruptedException {
    return process.waitFor();
  }

  /** Waits for at most this time, and returns whether the command has ended. */
  public boolean exitsWithin(Duration time) throws InterruptedException {
    return process.waitFor(time);
  }

  /** Ends the care for the command. Call it when nothing that the command needed is open. */
  @Override
  public void close() {
    onSignal.close();
  }

  /**
   * Runs when this process is asked to end, and waits until the command has ended. A terminal
   * signals the command as well, and the command may use Ctrl-C for something else. Any other
   * sender signals only this process, which then ends the command.
   */
  private void awaitCommand(Runnable afterwards) {
    boolean atTerminal =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    if (!atTerminal) {
      process.destroy();
    }
    process.onExit().join();
    afterwards.run();
    PrivateDirectory.deleteAllOfProcess();
    Runtime.getRuntime().halt(process.exitValue());
  }
}

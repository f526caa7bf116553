package io.setkeeper.sandbox.node;

import io.setkeeper.sandbox.image.Launch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process of a container, with all its child processes. */
final class ContainerProcess implements RunningContainer {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerProcess.class);
  private static final int CHUNK = 16 * 1024;

  private final Process process;
  private final ProcessTable table;
  private final Thread pump;

  private ContainerProcess(Process process, ProcessTable table, Thread pump) {
    this.process = process;
    this.table = table;
    this.pump = pump;
  }

  /**
   * Starts the process.
   *
   * @param directory the working directory
   * @param log the log for the process's output
   * @throws IOException the program is missing or not executable, or the disk is full
   */
  static ContainerProcess start(Launch launch, Path directory, LogFile log, ProcessTable table)
      throws IOException {
    for (Path wanted : launch.directories()) {
      Files.createDirectories(wanted);
    }
    Programs.check(launch.command().getFirst());
    log.startNewFile();
    Process process = ProcessGroups.start(launch, directory);
    table.add(process.toHandle());
    process.getOutputStream().close();
    // A platform thread: a blocking read from a pipe pins a virtual thread's carrier, and there are
    // only as many carriers as cores.
    Thread pump =
        Thread.ofPlatform().daemon().name("log-" + process.pid()).start(() -> copy(process, log));
    return new ContainerProcess(process, table, pump);
  }

  private static void copy(Process process, LogFile log) {
    byte[] chunk = new byte[CHUNK];
    try (InputStream in = process.getInputStream()) {
      for (int n = in.read(chunk); n >= 0; n = in.read(chunk)) {
        log.write(chunk, n);
      }
    } catch (IOException e) {
      LOG.warn("the log {} is incomplete: {}", log.file(), e.getMessage());
    }
  }

  @Override
  public long pid() {
    return process.pid();
  }

  @Override
  public boolean alive() {
    return process.isAlive();
  }

  /** Also kills the child processes that are left. */
  @Override
  public int waitFor() throws InterruptedException {
    int exit = process.waitFor();
    ProcessGroups.kill(process.pid());
    pump.join(Duration.ofSeconds(5));
    table.remove(process.pid());
    return exit;
  }

  @Override
  public void hurry() {
    QuiesceTime.shorten(process.toHandle());
  }

  @Override
  public void end(Duration grace) throws InterruptedException {
    // Process.destroy would also close the pipe and lose the last lines of output.
    process.toHandle().destroy();
    if (!process.waitFor(grace.toMillis(), TimeUnit.MILLISECONDS)) {
      ProcessGroups.kill(process.pid());
    }
  }
}

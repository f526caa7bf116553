package io.setkeeper.sandbox.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.sandbox.image.Launch;
import io.setkeeper.sandbox.image.SharedProgram;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A container whose {@link SharedProgram} runs in the sandbox's process. It still has a process id
 * of its own, that of a {@code cat}, so that users can signal it like any other container:
 *
 * <ul>
 *   <li>SIGTERM ends that process, and the program gets its graceful end.
 *   <li>Any other signal that ends the process kills the program.
 *   <li>SIGSTOP pauses the program, which waits before its work until {@code cat} returns a byte.
 * </ul>
 *
 * <p>The process ends with the sandbox, because its input closes.
 */
final class SharedContainer implements RunningContainer {
  private static final Logger LOG = LoggerFactory.getLogger(SharedContainer.class);
  private static final int TERMINATED = 143;
  private static final Launch CAT =
      new Launch(
          Launch.Kind.NATIVE,
          List.of("cat"),
          Map.of("PATH", Programs.path()),
          List.of(),
          List.of());

  private final Process process;
  private final Semaphore echoes;
  private final SharedProgram.Run run;
  private final CountDownLatch ended = new CountDownLatch(1);

  private SharedContainer(Process process, Semaphore echoes, SharedProgram.Run run) {
    this.process = process;
    this.echoes = echoes;
    this.run = run;
  }

  /**
   * Starts the container.
   *
   * @param directory the container's directory, which has the log
   */
  static SharedContainer start(
      SharedProgram program, Map<String, String> environment, Path directory, LogFile log)
      throws IOException {
    log.startNewFile();
    Process process = ProcessGroups.start(CAT, directory);
    Semaphore echoes = new Semaphore(0);
    SharedProgram.Run run =
        program.start(environment, line -> write(log, line), () -> awaitEcho(process, echoes));
    SharedContainer container = new SharedContainer(process, echoes, run);
    var _ = run.exit().thenRun(process::destroyForcibly).thenRun(container.ended::countDown);
    // A platform thread, because a blocking read from a pipe pins a virtual thread's carrier.
    Thread.ofPlatform().daemon().name("signals-" + process.pid()).start(container::passSignalsOn);
    return container;
  }

  private static void write(LogFile log, String line) {
    byte[] bytes = (line + "\n").getBytes(UTF_8);
    try {
      log.write(bytes, bytes.length);
    } catch (IOException e) {
      // Not through the logger, which would bring this thread back here.
      System.err.printf("the log %s is incomplete: %s%n", log.file(), e.getMessage());
    }
  }

  private static void awaitEcho(Process process, Semaphore echoes) {
    try {
      OutputStream input = process.getOutputStream();
      input.write(0);
      input.flush();
    } catch (IOException e) {
      // The process has ended. All may continue as soon as the program has got its signal.
    }
    echoes.acquireUninterruptibly();
  }

  private void passSignalsOn() {
    try (InputStream output = process.getInputStream()) {
      while (output.read() >= 0) {
        echoes.release();
      }
    } catch (IOException e) {
      LOG.debug("the output of process {} is closed", process.pid(), e);
    }
    boolean isGraceful = process.onExit().join().exitValue() == TERMINATED;
    (isGraceful ? run.terminate() : run.kill()).run();
    echoes.release(Integer.MAX_VALUE / 2);
  }

  @Override
  public long pid() {
    return process.pid();
  }

  @Override
  public boolean alive() {
    return !run.exit().isDone();
  }

  @Override
  public int waitFor() throws InterruptedException {
    ended.await();
    return run.exit().join();
  }

  @Override
  public void end(Duration grace) throws InterruptedException {
    process.toHandle().destroy();
    if (!ended.await(grace.toMillis(), TimeUnit.MILLISECONDS)) {
      run.kill().run();
    }
  }
}

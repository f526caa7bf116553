package io.setkeeper.keeper;

import io.setkeeper.keeper.log.LineLogging;
import io.setkeeper.keeper.log.LogOutput;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A sidecar that shares the process of another program, as in the sandbox. It runs the code of
 * {@link Main}, with its own clients, HTTP server and log. That process must log through {@link
 * LineLogging}.
 */
public final class SidecarThread {
  private static final int FAILED = 1;
  private static final int KILLED = 137;

  private final CompletableFuture<Integer> exit = new CompletableFuture<>();
  private final LogOutput log = new LogOutput(this::write);
  private final Shutdown shutdown;
  private final Consumer<String> lines;

  private SidecarThread(Consumer<String> lines, Runnable whilePaused) {
    this.shutdown = new Shutdown(whilePaused);
    this.lines = lines;
  }

  /**
   * Starts a sidecar.
   *
   * @param lines receives its log
   * @param whilePaused called before each read, action and answer over HTTP. It pauses the sidecar
   *     by not returning.
   */
  public static SidecarThread start(
      Map<String, String> environment, Consumer<String> lines, Runnable whilePaused) {
    SidecarThread sidecar = new SidecarThread(lines, whilePaused);
    sidecar.spawn("sidecar", () -> sidecar.run(environment));
    return sidecar;
  }

  /** Does what SIGTERM does to a sidecar's process. */
  public void terminate() {
    spawn("shutdown", () -> end(shutdown.request(this::write)));
  }

  /** Does what SIGKILL does. A request that is on its way may still arrive. */
  public void kill() {
    end(KILLED);
  }

  /**
   * The exit code. When it is there, the sidecar's port is free, and it begins no further action.
   */
  public CompletableFuture<Integer> exit() {
    return exit;
  }

  private void run(Map<String, String> environment) {
    int code = FAILED;
    try {
      code = Main.run(environment, this::write, shutdown);
    } finally {
      shutdown.finish(code);
      end(code);
    }
  }

  private synchronized void end(int code) {
    shutdown.halt();
    exit.complete(code);
  }

  /** The log may belong to the next run of the container by now. */
  private void write(String line) {
    if (!shutdown.isHalted()) {
      lines.accept(line);
    }
  }

  private void spawn(String name, Runnable work) {
    Thread.ofPlatform()
        .daemon()
        .name(name)
        .start(() -> {
          log.useOnThisThread();
          work.run();
        });
  }
}

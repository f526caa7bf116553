package io.setkeeper.standin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A stand-in that runs inside this JVM, so that a test can start many of them quickly. */
public final class InProcess implements AutoCloseable {
  private static final String NO_END_BUT_OURS =
      "shutdownTimeoutMillisForSignaledShutdown=" + Integer.MAX_VALUE;

  private final StandIn running;
  private Optional<Thread> departure = Optional.empty();

  private InProcess(StandIn running) {
    this.running = running;
  }

  /** Starts a member of rs0 on this address, with mongod's default port. */
  public static InProcess start(String address, Path dbpath) throws IOException {
    try {
      return new InProcess(
          StandIn.start(
              List.of(
                  "--replSet",
                  "rs0",
                  "--bind_ip",
                  address,
                  "--dbpath",
                  dbpath.toString(),
                  "--setParameter",
                  NO_END_BUT_OURS)));
    } catch (StandIn.CannotStart e) {
      throw new IOException(e);
    }
  }

  /** Runs the shutdown sequence as after SIGTERM, until {@link #close} is called. */
  public void terminate() {
    departure = Optional.of(Thread.ofVirtual().start(running::depart));
  }

  /** Stops without stepping down, which is as close to kill -9 as is possible within one JVM. */
  @Override
  public void close() {
    departure.ifPresent(Thread::interrupt);
    running.close();
  }
}

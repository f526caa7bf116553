package io.setkeeper.backup.agent;

import io.setkeeper.system.Poll;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Virtual threads and the system's time. A task starts again after an unexpected error. */
final class SystemThreads implements TaskThreads {
  private static final Logger LOG = LoggerFactory.getLogger(SystemThreads.class);

  private record Running(Thread thread) implements Task {
    @Override
    public void interrupt() {
      thread.interrupt();
    }

    @Override
    public void join() throws InterruptedException {
      thread.join();
    }
  }

  @Override
  public Task start(String name, Work work) {
    return new Running(Thread.ofVirtual().name(name).start(() -> repeat(work)));
  }

  private static void repeat(Work work) {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        work.run();
      } catch (InterruptedException ended) {
        Thread.currentThread().interrupt();
      } catch (RuntimeException e) {
        LOG.error("Unexpected error, trying again", e);
      }
    }
  }

  @Override
  public void sleep(Duration pause) throws InterruptedException {
    Thread.sleep(pause);
  }

  @Override
  public Lock newLock() {
    return new ReentrantLock();
  }

  @Override
  public InstantSource clock() {
    return InstantSource.system();
  }

  @Override
  public InstantSource monotonicClock() {
    return Poll.MONOTONIC;
  }
}

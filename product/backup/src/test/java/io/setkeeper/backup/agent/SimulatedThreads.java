package io.setkeeper.backup.agent;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** The threads of one simulated process. An interrupted task ends when its sleep does. */
final class SimulatedThreads implements TaskThreads {
  private static final Duration POLL = Duration.ofMillis(500);

  private final VirtualTime time;
  private final Supplier<Duration> shortestPause;
  private boolean isAlive = true;

  SimulatedThreads(VirtualTime time, Supplier<Duration> shortestPause) {
    this.time = time;
    this.shortestPause = shortestPause;
  }

  private final class SimulatedTask implements Task {
    private boolean isInterrupted;
    private boolean isRunning;

    void run(String name, Work work) throws InterruptedException {
      Thread.currentThread().setName(name);
      isRunning = true;
      try {
        work.run();
      } finally {
        isRunning = false;
      }
    }

    @Override
    public void interrupt() {
      isInterrupted = true;
    }

    @Override
    public void join() {
      while (isRunning) {
        time.sleep(POLL);
      }
    }
  }

  /** It waits in virtual time, because a blocked thread would stop all others. */
  private final class SimulatedLock extends ReentrantLock {
    private static final long serialVersionUID = 1;

    @Override
    public void lock() {
      while (!tryLock()) {
        time.sleep(POLL);
      }
    }
  }

  @Override
  public Task start(String name, Work work) {
    SimulatedTask task = new SimulatedTask();
    time.start(() -> isAlive && !task.isInterrupted, () -> task.run(name, work));
    return task;
  }

  /** Whether the task of this name is the caller. */
  boolean isCurrent(String name) {
    return Thread.currentThread().getName().equals(name);
  }

  void kill() {
    isAlive = false;
  }

  @Override
  public void sleep(Duration pause) {
    time.sleep(Collections.max(List.of(pause, shortestPause.get())));
  }

  @Override
  public Lock newLock() {
    return new SimulatedLock();
  }

  @Override
  public InstantSource clock() {
    return time;
  }

  @Override
  public InstantSource monotonicClock() {
    return time;
  }
}

package io.setkeeper.backup.agent;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.locks.Lock;

/** The threads and the time of the {@link BackupTasks}. {@link SystemThreads} has the real ones. */
interface TaskThreads {
  /** Code that blocks until it is done or interrupted. */
  interface Work {
    void run() throws InterruptedException;
  }

  /** A running task. */
  interface Task {
    void interrupt();

    void join() throws InterruptedException;
  }

  /** Starts a task that runs until it is interrupted. */
  Task start(String name, Work work);

  /** Pauses the calling task between two of its steps. */
  void sleep(Duration pause) throws InterruptedException;

  /** A lock that a task may hold while it waits for an answer. */
  Lock newLock();

  InstantSource clock();

  /** A clock for intervals, which does not jump. */
  InstantSource monotonicClock();
}

package io.setkeeper.sandbox.controller;

import java.util.List;

/** Virtual threads that end when they are interrupted. */
public final class Threads {
  private Threads() {}

  /** Work that blocks. */
  @FunctionalInterface
  public interface Task {
    void run() throws InterruptedException;
  }

  public static Thread start(String name, Task task) {
    return Thread.ofVirtual().name(name).start(() -> run(task));
  }

  /** Runs the task in this thread. An interrupt ends the task, and the thread stays interrupted. */
  public static void run(Task task) {
    try {
      task.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public static void join(List<Thread> threads) throws InterruptedException {
    for (Thread thread : threads) {
      thread.join();
    }
  }
}

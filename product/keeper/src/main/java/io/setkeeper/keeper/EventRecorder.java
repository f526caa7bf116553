package io.setkeeper.keeper;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queue of Events and the thread that writes them, so that the control loop never waits for the
 * API server. When the queue is full, new Events are dropped. The log still has their text.
 */
final class EventRecorder {
  private static final Logger log = LoggerFactory.getLogger(EventRecorder.class);
  private static final int LENGTH = 64;

  private final BlockingQueue<Note> notes = new ArrayBlockingQueue<>(LENGTH);
  private final Consumer<Note> write;

  /**
   * One Event to write.
   *
   * @param warning whether something was refused or failed
   * @param rule the rule that made the decision
   * @param text what was decided, and why
   */
  record Note(boolean warning, String rule, String text) {}

  /**
   * @param write writes one Event; it may block
   */
  EventRecorder(Consumer<Note> write) {
    this.write = write;
  }

  void record(Note note) {
    boolean ignored = notes.offer(note);
  }

  /** Starts the thread, which runs until it is interrupted. */
  Thread start() {
    return Thread.ofVirtual().name("event-recorder").start(this::run);
  }

  private void write(Note note) {
    try {
      write.accept(note);
    } catch (RuntimeException e) {
      log.warn("Can't write an Event: {}", e.toString());
    }
  }

  private void run() {
    try {
      while (true) {
        write(notes.take());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

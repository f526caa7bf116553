package io.setkeeper.glusterfs.provisioner;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The memory of tasks that run or have ended. A failed task waits longer after each failure. If
 * something about it changes, such as a parameter of its StorageClass, it is tried again at once. A
 * task that succeeded is not repeated before the watches can show its result. Not thread-safe.
 */
final class Backoff {
  static final Duration FIRST = Duration.ofSeconds(5);
  static final Duration LONGEST = Duration.ofMinutes(5);

  private final Set<String> running = new HashSet<>();
  private final Map<String, Attempt> attempts = new HashMap<>();

  /**
   * The last attempt at a task.
   *
   * @param failures how many have failed in a row
   */
  private record Attempt(Task task, int failures, Instant next) {}

  /** Chooses the tasks that may start now. Forgets what is not to be done any more. */
  List<Task> due(List<Task> tasks, Instant now) {
    attempts.keySet().retainAll(tasks.stream().map(Task::subject).collect(Collectors.toSet()));
    return tasks.stream().filter(task -> isDue(task, now)).toList();
  }

  private boolean isDue(Task task, Instant now) {
    Attempt last = attempts.get(task.subject());
    return !running.contains(task.subject())
        && (last == null || !last.task.equals(task) || !now.isBefore(last.next));
  }

  /** When the next task may be tried again. */
  Optional<Instant> next() {
    return attempts.entrySet().stream()
        .filter(entry -> !running.contains(entry.getKey()))
        .map(entry -> entry.getValue().next)
        .min(Instant::compareTo);
  }

  void started(Task task) {
    running.add(task.subject());
  }

  void succeeded(Task task, Instant now) {
    running.remove(task.subject());
    attempts.put(task.subject(), new Attempt(task, 0, now.plus(FIRST)));
  }

  void failed(Task task, Instant now) {
    running.remove(task.subject());
    Attempt last = attempts.get(task.subject());
    int failures = last != null && last.task.equals(task) ? last.failures + 1 : 1;
    attempts.put(task.subject(), new Attempt(task, failures, now.plus(delay(failures))));
  }

  /** The delay after so many failures in a row. */
  static Duration delay(int failures) {
    Duration delay = FIRST.multipliedBy(1L << Math.min(failures - 1, 10));
    return delay.compareTo(LONGEST) < 0 ? delay : LONGEST;
  }
}

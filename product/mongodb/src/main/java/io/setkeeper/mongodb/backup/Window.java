package io.setkeeper.mongodb.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Seconds that can all be restored.
 *
 * @param from the first one, since 1970
 * @param to the last one
 */
public record Window(long from, long to) {
  /** Whether a second is one of them. */
  public boolean has(long second) {
    return from <= second && second <= to;
  }

  /** The same seconds in as few windows as possible, in order. */
  public static List<Window> merged(List<Window> windows) {
    List<Window> merged = new ArrayList<>();
    for (Window next : windows.stream().sorted(Comparator.comparingLong(Window::from)).toList()) {
      if (!merged.isEmpty() && next.from <= merged.getLast().to + 1) {
        Window last = merged.removeLast();
        merged.add(new Window(last.from, Math.max(last.to, next.to)));
      } else {
        merged.add(next);
      }
    }
    return List.copyOf(merged);
  }

  /** The seconds of these windows that are in none of the holes, in order. */
  public static List<Window> without(List<Window> windows, List<Window> holes) {
    List<Window> left = new ArrayList<>();
    List<Window> inOrder = merged(holes);
    for (Window window : merged(windows)) {
      long from = window.from;
      for (Window hole : inOrder) {
        if (hole.to >= from && hole.from <= window.to) {
          left.add(new Window(from, hole.from - 1));
          from = hole.to + 1;
        }
      }
      left.add(new Window(from, window.to));
    }
    return left.stream().filter(it -> it.from <= it.to).toList();
  }
}

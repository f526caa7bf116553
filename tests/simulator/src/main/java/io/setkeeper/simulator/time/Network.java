package io.setkeeper.simulator.time;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The simulated network: which place reaches which, and how long a message takes. A place is a pod,
 * by its name, or {@link #API}. Nobody is notified of a message that is cut off or lost, so a
 * caller that waits for an answer needs its own time-out.
 */
public final class Network {
  /** The place of the API server. */
  public static final String API = "api";

  private record Direction(String from, String to) {}

  private final VirtualTime timeline;
  private final SeededRandom random;
  private final Set<Direction> cut = new HashSet<>();
  private final Map<Direction, Long> healed = new HashMap<>();
  private final Set<String> distrusted = new HashSet<>();
  private double loss;
  private long slowest = 5;
  private BiConsumer<String, String> lost = (from, to) -> {};

  public Network(VirtualTime timeline, SeededRandom random) {
    this.timeline = timeline;
    this.random = random;
  }

  /**
   * Cuts one direction between two places until it is healed. The opposite direction still works.
   */
  public void cut(String from, String to) {
    cut.add(new Direction(from, to));
  }

  public void heal(String from, String to) {
    Direction direction = new Direction(from, to);
    if (cut.remove(direction)) {
      healed.put(direction, timeline.now());
    }
  }

  /** Cuts both directions between every place of one side and every place of the other. */
  public void partition(List<String> one, List<String> other) {
    bothWays(one, other, this::cut);
  }

  public void endPartition(List<String> one, List<String> other) {
    bothWays(one, other, this::heal);
  }

  private static void bothWays(
      List<String> one, List<String> other, BiConsumer<String, String> change) {
    for (String here : one) {
      for (String there : other) {
        change.accept(here, there);
        change.accept(there, here);
      }
    }
  }

  public void healAll() {
    cut.forEach(direction -> healed.put(direction, timeline.now()));
    cut.clear();
    loss = 0;
    slowest = 5;
  }

  /**
   * Sets whether other pods can talk to this one. With another key file or a wrong certificate,
   * only the API server can, and healing the network does not change that.
   */
  public void trust(String place, boolean trusted) {
    if (trusted) {
      distrusted.remove(place);
    } else {
      distrusted.add(place);
    }
  }

  /**
   * Sets the quality of the network.
   *
   * @param lossRate the share of messages that are lost, from 0 to 1
   * @param slowestMillis the longest time that a message takes; the shortest is 1 ms
   */
  public void degrade(double lossRate, long slowestMillis) {
    loss = lossRate;
    slowest = slowestMillis;
  }

  /**
   * Sets the listener for messages that are cut off or lost. It receives their source and their
   * destination.
   */
  public void onLoss(BiConsumer<String, String> listener) {
    lost = listener;
  }

  /** Returns whether a message would arrive now, unless it is lost at random. */
  public boolean reaches(String from, String to) {
    return from.equals(to) || (!isCut(from, to) && trust(from, to));
  }

  /** Returns whether two places have reached each other all the time since a moment. */
  public boolean haveReachedEachOtherSince(String one, String other, long moment) {
    return reachesSince(one, other, moment) && reachesSince(other, one, moment);
  }

  private boolean reachesSince(String from, String to, long moment) {
    return reaches(from, to)
        && healed.getOrDefault(new Direction(from, to), Long.MIN_VALUE) <= moment;
  }

  private boolean isCut(String from, String to) {
    return !cut.isEmpty() && cut.contains(new Direction(from, to));
  }

  private boolean trust(String from, String to) {
    return distrusted.isEmpty()
        || from.equals(API)
        || to.equals(API)
        || (!distrusted.contains(from) && !distrusted.contains(to));
  }

  /**
   * Sends a message. The connection is checked when the message leaves, and again when it arrives.
   */
  public void send(String from, String to, Runnable arrives) {
    if (from.equals(to)) {
      timeline.after(0, arrives);
      return;
    }
    if (!reaches(from, to) || random.happens(loss)) {
      lost.accept(from, to);
      return;
    }
    timeline.after(
        random.between(1, slowest),
        () -> {
          if (reaches(from, to)) {
            arrives.run();
          } else {
            lost.accept(from, to);
          }
        });
  }
}

package io.setkeeper.e2e.history;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * The endless sequence of faults that a seed chooses. Outages and changes are drawn like cards, so
 * that each kind comes once before any comes again.
 */
public final class Schedule {
  /** Longer than Kubernetes waits before it calls a node not ready. */
  private static final Duration LONG = Duration.ofSeconds(60);

  /** What happens to a node. */
  public enum Outage {
    SWITCHED_OFF,
    CUT_FROM_ALL,
    CUT_FROM_NODES,
    CUT_FROM_API_SERVER,
    CUT_OUTGOING,
    CUT_INCOMING,
    NONE
  }

  /** What a user does meanwhile. */
  public enum Change {
    DELETE_PRIMARY,
    DELETE_SECONDARY,
    /** From three members to five, or back. */
    SCALE
  }

  /**
   * An outage with a change in it. After both, the set gets the time to become whole.
   *
   * @param hitsPrimary whether the node is the primary's; otherwise it is another one
   * @param pick chooses among the other nodes, and among the secondaries
   * @param before the time from the start of the outage to the change
   * @param after the time from the change to the end of the outage
   */
  public record Round(
      Outage outage,
      boolean hitsPrimary,
      Change change,
      int pick,
      Duration before,
      Duration after) {}

  private final Random random;
  private final Deque<Outage> outages = new ArrayDeque<>();
  private final Deque<Change> changes = new ArrayDeque<>();
  private boolean isFirst = true;

  public Schedule(long seed) {
    random = new Random(seed);
  }

  /**
   * Returns the next round. In the first, the primary's node dies long before anything else
   * happens, so that even the shortest run has a failover.
   */
  public Round next() {
    Change change = draw(changes, Change.values());
    int pick = random.nextInt(Integer.MAX_VALUE);
    if (isFirst) {
      isFirst = false;
      return new Round(Outage.SWITCHED_OFF, true, change, pick, Duration.ofSeconds(20), upTo(10));
    }
    Outage outage = draw(outages, Outage.values());
    boolean isLong = outage != Outage.NONE && random.nextInt(8) == 0;
    return new Round(
        outage, random.nextInt(3) > 0, change, pick, upTo(10), isLong ? LONG : upTo(15));
  }

  private Duration upTo(int seconds) {
    return Duration.ofMillis(random.nextInt(seconds * 1000));
  }

  private <T> T draw(Deque<T> deck, T[] cards) {
    if (deck.isEmpty()) {
      List<T> shuffled = new ArrayList<>(List.of(cards));
      Collections.shuffle(shuffled, random);
      deck.addAll(shuffled);
    }
    return deck.remove();
  }
}

package io.setkeeper.e2e.history;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * The set, and the endless sequence of operations and faults, that a seed chooses. They are drawn
 * like cards, so that each kind comes once before any comes again.
 */
public final class Schedule {
  /** Longer than Kubernetes waits before it calls a node not ready. */
  private static final Duration LONG = Duration.ofSeconds(60);

  /**
   * An operation in a round.
   *
   * @param pick chooses its arguments
   * @param start the time since the start of the round
   */
  public record Call(Operation operation, int pick, Duration start, Optional<Kill> kill) {}

  /**
   * The death of one of an operation's commands, if it prints that many lines.
   *
   * @param hitsLast whether it is the last command; otherwise it is the first
   */
  public record Kill(boolean hitsLast, int afterLines) {}

  /**
   * A fault in a round.
   *
   * @param hitsPrimary whether it hits the primary or its node
   * @param pick otherwise chooses the member
   * @param start the time since the start of the round
   */
  public record Incident(
      FaultKind kind, boolean hitsPrimary, int pick, Duration start, Duration length) {}

  /** Operations and faults that overlap. Afterwards, the set gets the time to become healthy. */
  public record Round(List<Call> calls, List<Incident> incidents) {}

  private record Mix(int calls, int incidents) {}

  /** A fault alone takes a minute, and an operation several. */
  private static final List<Mix> MIXES =
      List.of(
          new Mix(0, 1),
          new Mix(0, 1),
          new Mix(0, 2),
          new Mix(1, 1),
          new Mix(1, 1),
          new Mix(1, 1),
          new Mix(2, 0),
          new Mix(2, 1));

  private final Random random;
  private final Shape shape;
  private final Deque<Mix> mixes = new ArrayDeque<>();
  private final Deque<Operation> operations = new ArrayDeque<>();
  private final Deque<FaultKind> faults = new ArrayDeque<>();
  private boolean isFirst = true;

  /** Mixes the seed, because the first numbers of a {@code Random} are alike for close seeds. */
  public Schedule(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    shape = Shape.draw(random);
  }

  public Shape shape() {
    return shape;
  }

  /**
   * Returns the next round. In the first, the primary's node dies, so that even the shortest run
   * has a failover.
   */
  public Round next() {
    if (isFirst) {
      isFirst = false;
      return new Round(
          List.of(), List.of(new Incident(FaultKind.NODE_OFF, true, 0, Duration.ZERO, length())));
    }
    Mix mix = draw(mixes, MIXES);
    boolean isFaultFirst = mix.calls() == 0 || (mix.incidents() > 0 && random.nextInt(3) == 0);
    List<Call> calls = new ArrayList<>();
    for (int i = 0; i < mix.calls(); i++) {
      Duration start = isFaultFirst ? Promises.TIME_TO_NOTICE.plusSeconds(3) : Duration.ZERO;
      calls.add(call(i == 0 || random.nextBoolean() ? start : start.plus(upTo(30))));
    }
    List<Incident> incidents = new ArrayList<>();
    for (int i = 0; i < mix.incidents(); i++) {
      incidents.add(incident(i == 0 && isFaultFirst ? Duration.ZERO : upTo(i == 0 ? 40 : 20)));
    }
    return new Round(calls, incidents);
  }

  /** Returns the round that ends a run: the restore of any second, without a fault. */
  public Round last() {
    Call restore = new Call(Operation.RESTORE_NEW_SET, pick(), Duration.ZERO, Optional.empty());
    return new Round(List.of(restore), List.of());
  }

  private Call call(Duration start) {
    // A command prints from 3 to 30 lines.
    Optional<Kill> kill =
        random.nextBoolean()
            ? Optional.of(
                new Kill(random.nextInt(3) == 0, 1 + random.nextInt(3 << random.nextInt(4))))
            : Optional.empty();
    return new Call(draw(operations, List.of(Operation.values())), pick(), start, kill);
  }

  private Incident incident(Duration start) {
    FaultKind kind = draw(faults, List.of(FaultKind.values()));
    return new Incident(kind, random.nextInt(3) > 0, pick(), start, length());
  }

  /** A fault lasts longer than it may stop the writes. */
  private Duration length() {
    return random.nextInt(6) == 0 ? LONG : Promises.LONGEST_STALL.plusSeconds(3).plus(upTo(15));
  }

  private int pick() {
    return random.nextInt(Integer.MAX_VALUE);
  }

  private Duration upTo(int seconds) {
    return Duration.ofMillis(random.nextInt(seconds * 1000));
  }

  private <T> T draw(Deque<T> deck, List<T> cards) {
    if (deck.isEmpty()) {
      List<T> shuffled = new ArrayList<>(cards);
      Collections.shuffle(shuffled, random);
      deck.addAll(shuffled);
    }
    return deck.remove();
  }
}

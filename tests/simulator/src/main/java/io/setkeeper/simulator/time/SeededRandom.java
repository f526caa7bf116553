package io.setkeeper.simulator.time;

import java.util.List;
import java.util.SplittableRandom;

/** The random source of a run. It is the only one, so the seed determines the whole run. */
public final class SeededRandom {
  private final SplittableRandom random;

  public SeededRandom(long seed) {
    this(new SplittableRandom(seed));
  }

  private SeededRandom(SplittableRandom random) {
    this.random = random;
  }

  /**
   * Returns a separate random source. Its numbers do not depend on how often this one is used
   * afterwards.
   */
  public SeededRandom split() {
    return new SeededRandom(random.split());
  }

  /** Returns a number from {@code least} to {@code most}, both included. */
  public long between(long least, long most) {
    return random.nextLong(least, most + 1);
  }

  /** Returns true with this probability, from 0 to 1. */
  public boolean happens(double probability) {
    return random.nextDouble() < probability;
  }

  /** Returns one of the choices. */
  public <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}

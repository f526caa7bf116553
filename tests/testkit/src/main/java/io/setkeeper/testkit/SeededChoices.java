package io.setkeeper.testkit;

import java.util.SplittableRandom;

/**
 * The choices that follow from a seed. Seed 0 makes the smallest input, and seed 1 the largest.
 * With any other seed, a quarter of the numbers are edge cases, a quarter are near zero, and the
 * rest are spread evenly.
 */
final class SeededChoices implements Choices {
  private static final long SMALLEST = 0;
  private static final long LARGEST = 1;

  private final long seed;
  private final SplittableRandom random;

  SeededChoices(long seed) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
  }

  @Override
  public int number(int min, int max) {
    if (seed == SMALLEST || seed == LARGEST) {
      return seed == SMALLEST ? min : max;
    }
    return switch (random.nextInt(4)) {
      case 0 -> edge(min, max);
      case 1 -> nearZero(min, max);
      default -> between(min, max);
    };
  }

  @Override
  public int index(int size) {
    return seed == SMALLEST || seed == LARGEST ? number(0, size - 1) : between(0, size - 1);
  }

  @Override
  public long seed() {
    return random.nextLong();
  }

  private int edge(int min, int max) {
    long[] edges = {min, min + 1L, max - 1L, max, Math.clamp(0L, min, max)};
    return Math.clamp(edges[random.nextInt(edges.length)], min, max);
  }

  /** Each number of binary digits is as likely as any other. */
  private int nearZero(int min, int max) {
    int digits = Long.SIZE - Long.numberOfLeadingZeros((long) max - min);
    long reach = 1L << random.nextInt(digits + 1);
    long nearest = Math.clamp(0L, min, max);
    return between(Math.clamp(nearest - reach, min, max), Math.clamp(nearest + reach, min, max));
  }

  private int between(int min, int max) {
    return (int) random.nextLong(min, max + 1L);
  }
}

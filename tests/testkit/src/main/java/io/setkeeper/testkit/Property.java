package io.setkeeper.testkit;

import static java.util.stream.Collectors.joining;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Runs a check on many inputs, within one JUnit test. The inputs are the same in every run.
 *
 * {@snippet :
 * Property.sample(1_000, any -> {
 *   List<Integer> numbers = any.list(0, 20, each -> each.number(-5, 5));
 *   assertThat(sort(numbers)).isSorted();
 * });
 * }
 *
 * <p>The first failure ends the test. Its message has the input and, for a sample, the seed. {@code
 * -Dproperty.seed=N} runs only that seed, and {@code -Dproperty.firstSeed=N} tries other seeds.
 */
public final class Property {
  static final String SEED = "property.seed";
  static final String FIRST_SEED = "property.firstSeed";

  /** Draws one input, and asserts what must hold for it. */
  @FunctionalInterface
  public interface Check {
    void run(Any any) throws Exception;
  }

  /** How often the checks of a sample called {@link Any#count} with each label. */
  public static final class Counts {
    private final Map<String, Integer> counts = new TreeMap<>();
    private final boolean isReplay;

    private Counts(boolean isReplay) {
      this.isReplay = isReplay;
    }

    /**
     * Fails unless each label was counted more often than that. A property proves nothing about a
     * case that its inputs never reach. The replay of a single seed is exempt.
     */
    public void requireMoreThan(int times, String... labels) {
      for (String label : labels) {
        if (!isReplay && counts.getOrDefault(label, 0) <= times) {
          throw new AssertionError(
              "The inputs must reach \"%s\" more than %s times, but the counts are %s"
                  .formatted(label, times, counts));
        }
      }
    }
  }

  private Property() {}

  /** Runs the check once for every input that it can draw. Use it for a small space. */
  public static void enumerate(Check check) {
    AllChoices choices = new AllChoices();
    do {
      run(check, new Any(choices), "The property fails.");
    } while (choices.advance());
  }

  /** Runs the check with that many seeds, from 0 on. */
  public static Counts sample(int tries, Check check) {
    return sample(tries, check, System.getProperties());
  }

  static Counts sample(int tries, Check check, Properties options) {
    boolean isReplay = options.containsKey(SEED);
    long first = seed(options, isReplay ? SEED : FIRST_SEED);
    Counts counts = new Counts(isReplay);
    for (int i = 0; i < (isReplay ? 1 : tries); i++) {
      long seed = first + i;
      Any any = new Any(new SeededChoices(seed));
      run(
          check,
          any,
          "The property fails with seed " + seed + ". Replay it with -D" + SEED + "=" + seed);
      any.labels().forEach(label -> counts.counts.merge(label, 1, Integer::sum));
    }
    return counts;
  }

  private static long seed(Properties options, String name) {
    String text = options.getProperty(name, "0");
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "-D%s=%s is not a seed. Give a whole number.".formatted(name, text), e);
    }
  }

  private static void run(Check check, Any any, String headline) {
    try {
      check.run(any);
    } catch (Exception | AssertionError | StackOverflowError e) {
      String input = any.drawn().stream().map(v -> "  " + shown(v) + "\n").collect(joining());
      throw new AssertionError(headline + "\nInput, in the order drawn:\n" + input + e, e);
    }
  }

  private static String shown(Object value) {
    return switch (value) {
      case List<?> list -> list.stream().map(Property::shown).collect(joining(", ", "[", "]"));
      case byte[] bytes -> {
        int length = Math.min(bytes.length, 256);
        String hex = HexFormat.of().formatHex(bytes, 0, length);
        yield bytes.length + " bytes " + hex + (length < bytes.length ? "..." : "");
      }
      default -> value.toString();
    };
  }
}

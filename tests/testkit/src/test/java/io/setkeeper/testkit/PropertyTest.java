package io.setkeeper.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class PropertyTest {
  private final Properties options = new Properties();

  private static List<Integer> numbers(Any any) {
    return any.list(0, 4, each -> each.number(-1_000, 1_000));
  }

  private <T> List<T> inputs(int tries, Function<Any, T> generator) {
    List<T> inputs = new ArrayList<>();
    Property.sample(tries, any -> inputs.add(generator.apply(any)), options);
    return inputs;
  }

  @Test
  void everyRunHasTheSameInputs() {
    assertThat(inputs(100, PropertyTest::numbers))
        .hasSize(100)
        .isEqualTo(inputs(100, PropertyTest::numbers));
  }

  @Test
  void eachSeedGivesOtherRandomNumbers() {
    assertThat(inputs(100, any -> any.random().nextLong())).doesNotHaveDuplicates();
  }

  @Test
  void theSmallestAndTheLargestInputComeFirst() {
    assertThat(inputs(2, PropertyTest::numbers))
        .containsExactly(List.of(), List.of(1_000, 1_000, 1_000, 1_000));
  }

  @Test
  void laterSeedsMixEdgeCasesWithSmallAndLargeNumbers() {
    options.setProperty(Property.FIRST_SEED, "2");

    assertThat(inputs(500, any -> any.number(Integer.MIN_VALUE, Integer.MAX_VALUE)))
        .contains(Integer.MIN_VALUE, Integer.MIN_VALUE + 1, 0, Integer.MAX_VALUE)
        .anyMatch(number -> number > 1 && number < 100)
        .anyMatch(number -> number > 1_000_000 && number < 2_000_000_000);
  }

  @Test
  void aSampleFillsItsBoundsAndStaysWithinThem() {
    assertThat(inputs(200, any -> any.number(3, 7))).containsOnly(3, 4, 5, 6, 7);
    assertThat(inputs(200, any -> any.number(-2, -2))).containsOnly(-2);
    assertThat(inputs(200, any -> any.oneOf(List.of("a", "b", "c")))).containsOnly("a", "b", "c");
  }

  @Test
  void aFailureNamesItsSeedAndItsInput() {
    Property.Check check =
        any -> {
          byte[] bytes = any.value(parts -> new byte[] {1, (byte) parts.number(0, 255)});
          assertThat(bytes).hasSize(2);
          assertThat(any.list(0, 2, Any::flag)).as("flags").isEmpty();
        };

    assertThatThrownBy(() -> Property.sample(10, check, options))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(
            "-Dproperty.seed=1\n", "drawn:\n  2 bytes 01ff\n  [true, true]\n", "[flags]");
  }

  @Test
  void anExceptionIsAFailureWithTheInputToo() {
    Property.Check check =
        any -> {
          if (any.number(1, 9) == 7) {
            throw new IOException("broken");
          }
        };

    assertThatThrownBy(() -> Property.enumerate(check))
        .hasMessageContaining("drawn:\n  7\n")
        .hasCauseInstanceOf(IOException.class);
  }

  @Test
  void oneSeedCanBeReplayed() {
    List<List<Integer>> all = inputs(100, PropertyTest::numbers);
    options.setProperty(Property.SEED, "42");

    assertThat(inputs(100, PropertyTest::numbers)).isEqualTo(all.subList(42, 43));
  }

  @Test
  void otherSeedsCanBeTried() {
    List<List<Integer>> all = inputs(100, PropertyTest::numbers);
    options.setProperty(Property.FIRST_SEED, "60");

    assertThat(inputs(40, PropertyTest::numbers)).isEqualTo(all.subList(60, 100));
  }

  @Test
  void aSeedThatIsNoNumberIsRefused() {
    options.setProperty(Property.SEED, "x");

    assertThatThrownBy(() -> inputs(1, PropertyTest::numbers))
        .hasMessageContaining("-Dproperty.seed=x");
  }

  @Test
  void aCaseThatIsReachedTooRarelyFailsTheSample() {
    Property.Counts counts = Property.sample(10, any -> any.count("seen"), options);

    assertThatCode(() -> counts.requireMoreThan(9, "seen")).doesNotThrowAnyException();
    assertThatThrownBy(() -> counts.requireMoreThan(10, "seen")).hasMessageContaining("{seen=10}");
    assertThatThrownBy(() -> counts.requireMoreThan(0, "seen", "never"))
        .hasMessageContaining("\"never\"");
  }

  @Test
  void aReplayNeedNotReachEveryCase() {
    options.setProperty(Property.SEED, "42");
    Property.Counts counts = Property.sample(10, any -> any.count("seen"), options);

    assertThatCode(() -> counts.requireMoreThan(5, "seen")).doesNotThrowAnyException();
  }

  @Test
  void anEnumerationHasEveryInputOnce() {
    List<String> inputs = new ArrayList<>();
    Property.enumerate(any -> {
      int size = any.number(1, 2);
      inputs.add(size + " " + any.list(size - 1, size, each -> each.oneOf(List.of("a", "b"))));
    });

    assertThat(inputs)
        .containsExactly(
            "1 []",
            "1 [a]",
            "1 [b]",
            "2 [a]",
            "2 [b]",
            "2 [a, a]",
            "2 [a, b]",
            "2 [b, a]",
            "2 [b, b]");
  }
}

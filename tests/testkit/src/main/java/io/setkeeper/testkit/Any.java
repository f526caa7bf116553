package io.setkeeper.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/**
 * The source of one input of a {@link Property}. It remembers what the check drew, for the message
 * of a failure. All bounds are inclusive.
 */
public final class Any {
  private final Choices choices;
  private final List<Object> drawn = new ArrayList<>();
  private final List<String> labels = new ArrayList<>();

  Any(Choices choices) {
    this.choices = choices;
  }

  /** Draws a number. A sample favors the bounds and the numbers near zero. */
  public int number(int min, int max) {
    if (min > max) {
      throw new IllegalArgumentException("No number is between " + min + " and " + max);
    }
    return remembered(choices.number(min, max));
  }

  /** Draws true or false. */
  public boolean flag() {
    return oneOf(List.of(false, true));
  }

  /** Draws one of the values. Each is as likely as any other. */
  public <T> T oneOf(List<T> values) {
    return remembered(values.get(choices.index(values.size())));
  }

  /** Draws a constant of an enum. */
  public <T extends Enum<T>> T oneOf(Class<T> type) {
    return oneOf(List.of(type.getEnumConstants()));
  }

  /** Draws a size, and then that many elements. */
  public <T> List<T> list(int minSize, int maxSize, Function<Any, T> element) {
    Any parts = new Any(choices);
    List<T> list = new ArrayList<>();
    for (int left = parts.number(minSize, maxSize); left > 0; left--) {
      list.add(element.apply(parts));
    }
    return remembered(List.copyOf(list));
  }

  /** Draws a value that consists of several parts. A failure shows the value, not the parts. */
  public <T> T value(Function<Any, T> generator) {
    return remembered(generator.apply(new Any(choices)));
  }

  /** Draws a seed for code that makes its own random choices. Only a sample can do that. */
  public Random random() {
    return new Random(remembered(choices.seed()));
  }

  /** Notes that this input reached a case, for {@link Property.Counts#requireMoreThan}. */
  public void count(String label) {
    labels.add(label);
  }

  List<Object> drawn() {
    return drawn;
  }

  List<String> labels() {
    return labels;
  }

  private <T> T remembered(T value) {
    drawn.add(value);
    return value;
  }
}

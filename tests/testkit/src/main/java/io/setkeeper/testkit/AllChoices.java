package io.setkeeper.testkit;

import java.util.ArrayList;
import java.util.List;

/**
 * Every sequence of choices, one for each run of a check. It counts like an odometer: the last
 * choice that is below its bound goes up by one, and the choices after it begin again. So the
 * bounds of a choice may depend on the choices before it.
 */
final class AllChoices implements Choices {
  private record Choice(int value, int max) {}

  private final List<Choice> sequence = new ArrayList<>();
  private int position;

  @Override
  public int number(int min, int max) {
    if (position == sequence.size()) {
      sequence.add(new Choice(min, max));
    }
    return sequence.get(position++).value();
  }

  @Override
  public int index(int size) {
    return number(0, size - 1);
  }

  @Override
  public long seed() {
    throw new IllegalStateException("Seeds can't be enumerated. Use Property.sample.");
  }

  /** Moves to the next sequence, and returns whether there is one. */
  boolean advance() {
    position = 0;
    while (!sequence.isEmpty()) {
      Choice last = sequence.removeLast();
      if (last.value() < last.max()) {
        sequence.add(new Choice(last.value() + 1, last.max()));
        return true;
      }
    }
    return false;
  }
}

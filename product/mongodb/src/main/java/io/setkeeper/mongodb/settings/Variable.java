package io.setkeeper.mongodb.settings;

import java.util.List;
import java.util.Optional;

/**
 * An environment variable: one row of the table of settings.
 *
 * @param names its name, then the names that other sidecars use for it
 * @param values the values that it may have
 * @param otherwise its default; empty if there is none, or only {@code unset} describes it
 * @param unset a description of the default for people
 * @param meaning one line for people
 */
public record Variable<T>(
    List<String> names, Values<T> values, Optional<T> otherwise, String unset, String meaning) {

  public Variable {
    names = List.copyOf(names);
  }

  /** A variable without a default. */
  public static <T> Variable<T> variable(Values<T> values, String meaning, String... names) {
    return new Variable<>(List.of(names), values, Optional.empty(), "unset", meaning);
  }

  /** The same variable with a default. */
  public Variable<T> or(T value, String text) {
    return new Variable<>(names, values, Optional.of(value), text, meaning);
  }

  /** The same variable with a default that is found at run time. */
  public Variable<T> orFound(String text) {
    return new Variable<>(names, values, Optional.empty(), text, meaning);
  }

  /** The same variable, but it must be set. */
  public Variable<T> required() {
    return orFound("required");
  }

  /** The first of its names. */
  public String name() {
    return names.getFirst();
  }
}

package io.setkeeper.mongodb.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The environment variables, and the list of what is wrong with them. */
public final class CheckedEnvironment {
  private final Map<String, String> variables;
  private final List<String> faults = new ArrayList<>();

  public CheckedEnvironment(Map<String, String> variables) {
    this.variables = variables;
  }

  /** What is wrong so far. */
  public List<String> faults() {
    return faults;
  }

  /** Notes a fault. */
  public void fault(String fault) {
    faults.add(fault);
  }

  /** A variable's text; empty if it is unset or blank under all its names. */
  public Optional<String> text(Variable<?> variable) {
    return setNames(variable).stream().map(this::value).findFirst();
  }

  /** A variable's value, or its default. Empty if it has no default, or its text is invalid. */
  public <T> Optional<T> read(Variable<T> variable) {
    List<String> names = setNames(variable);
    if (names.stream().map(this::value).distinct().count() > 1) {
      fault("%s are the same setting and have different values: set only one".formatted(names));
    }
    if (names.isEmpty()) {
      return variable.otherwise();
    }
    String name = names.getFirst();
    Optional<T> value = variable.values().read().apply(value(name));
    if (value.isEmpty()) {
      String shown = variable.values().secret() ? "" : " '" + value(name) + "'";
      fault("%s is%s: it must be %s".formatted(name, shown, variable.values().words()));
    }
    return value;
  }

  /** As above, for a variable that must be set. If it is not, that is a fault. */
  public <T> Optional<T> required(Variable<T> variable) {
    if (setNames(variable).isEmpty()) {
      fault(
          "%s is not set: %s (%s)"
              .formatted(variable.name(), variable.meaning(), variable.values().words()));
    }
    return read(variable);
  }

  private List<String> setNames(Variable<?> variable) {
    return variable.names().stream().filter(name -> !value(name).isEmpty()).toList();
  }

  private String value(String name) {
    return variables.getOrDefault(name, "").strip();
  }
}

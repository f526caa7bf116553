package io.setkeeper.core.plan;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What an operation did, waits for or can't do: a code and its facts. It has no sentence. A front
 * end words it.
 *
 * @param facts by name. A fact is a text, a number, a {@link Duration}, another reason, a value
 *     with a {@code toString}, or a list of these
 */
public record StepReason(Code code, Map<String, Object> facts) {
  /** A reason code. Each operation has an enum of them. */
  public interface Code {
    String name();

    /** The names of the facts, separated by spaces. */
    String facts();

    /**
     * The wait whose repeated attempts this code reports, so that other facts are no progress;
     * empty for any other code.
     */
    default Optional<Code> retryOf() {
      return Optional.empty();
    }

    /** The reason with these facts, in the order of their names. */
    default StepReason with(Object... values) {
      List<String> names = facts().isEmpty() ? List.of() : List.of(facts().split(" ", -1));
      if (names.size() != values.length) {
        throw new IllegalArgumentException("%s has the facts %s".formatted(name(), names));
      }
      Map<String, Object> facts = new HashMap<>();
      for (int i = 0; i < values.length; i++) {
        facts.put(names.get(i), values[i]);
      }
      return new StepReason(this, facts);
    }
  }

  public StepReason {
    facts = Collections.unmodifiableMap(new TreeMap<>(facts));
  }

  /** Whether this reason and another are one wait, which has one timeout. */
  public boolean isSameWait(StepReason other) {
    return withoutRetries(this).equals(withoutRetries(other));
  }

  private static Object withoutRetries(Object fact) {
    return switch (fact) {
      case StepReason it when it.code.retryOf().isPresent() -> it.code.retryOf();
      case StepReason it -> List.of(it.code, withoutRetries(List.copyOf(it.facts.values())));
      case List<?> all -> all.stream().map(StepReason::withoutRetries).toList();
      default -> fact;
    };
  }

  @Override
  public String toString() {
    return code.name() + (facts.isEmpty() ? "" : facts.toString());
  }
}

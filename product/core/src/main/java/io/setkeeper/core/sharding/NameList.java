package io.setkeeper.core.sharding;

import java.util.List;
import java.util.stream.Stream;

/**
 * A list of names that may be truncated, so that its memory does not depend on its length.
 *
 * @param count the length of the whole list
 * @param first its first names in alphabetical order; at least one unless the list is empty
 */
public record NameList(long count, List<String> first) {
  public static final NameList EMPTY = of(List.of());

  public NameList {
    first = List.copyOf(first);
  }

  /** A complete list. */
  public static NameList of(List<String> all) {
    return new NameList(all.size(), all);
  }

  /** This list with further distinct names, truncated to a limit. */
  public NameList plus(List<String> names, int limit) {
    return new NameList(
        count + names.size(),
        Stream.concat(first.stream(), names.stream()).sorted().limit(limit).toList());
  }

  public boolean isEmpty() {
    return count == 0;
  }

  /** The text for a message, such as {@code a, b, c and 12 more}. */
  public String summary() {
    List<String> shown = first.stream().limit(10).toList();
    return String.join(", ", shown)
        + (count > shown.size() ? " and %d more".formatted(count - shown.size()) : "");
  }
}

package io.setkeeper.status.backup.log;

import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.log.OplogEvent.Origin;
import java.util.Optional;

/**
 * The events that a user wants to see. Pure.
 *
 * @param collection {@code shop.orders} or {@code shop.*}; empty for all
 * @param withRoutine whether routine bursts are listed, or only counted
 */
public record EventFilter(LogQuery query, Optional<String> collection, boolean withRoutine) {
  /**
   * Checks the user's values.
   *
   * @throws CommandException if one is invalid
   */
  public EventFilter {
    if (collection.filter(it -> !it.matches("[^.* ]+\\.(\\*|[^*]+)")).isPresent()) {
      throw new CommandException(
          "--collection '%s' is not the full name of a collection".formatted(collection.get()),
          "Write it as shop.orders, or as 'shop.*' for all collections of a database");
    }
    if (query.minimum() < 1) {
      throw new CommandException("--min-documents can't be " + query.minimum(), "Use 1 or more");
    }
  }

  boolean matches(OplogEvent event) {
    boolean hasTwoNames = event.type() == EventType.RENAME || event.type() == EventType.REPLACE;
    return (event.origin() == Origin.CLIENT || event.origin() == Origin.ROUTINE)
        && event.time().getEpochSecond() >= query.since().getEpochSecond()
        && (matches(event.namespace().replace(".system.buckets.", "."))
            || event.gridFsFiles().filter(this::matches).isPresent()
            || (hasTwoNames && matches(event.detail())));
  }

  private boolean matches(String namespace) {
    return collection.map(it -> includes(it, namespace) || includes(namespace, it)).orElse(true);
  }

  private static boolean includes(String pattern, String namespace) {
    return pattern.endsWith(".*")
        ? namespace.startsWith(pattern.substring(0, pattern.length() - 1))
        : pattern.equals(namespace);
  }
}

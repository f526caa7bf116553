package io.setkeeper.core.vitals;

import io.setkeeper.core.state.MarkText;
import io.setkeeper.core.state.Plural;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The writes that a member has undone in one rollback, because the new primary did not have them.
 *
 * @param at when the rollback finished, by the member's clock
 * @param lastWrite when the last of the writes was accepted
 * @param commands the other oplog entries, such as the creation of a collection, without no-ops
 * @param namespaces the first few that were affected, and {@code ...} if there are more
 * @param hasFiles whether mongod has saved documents. It does not for a delete
 */
public record RolledBackWrites(
    Instant at,
    Instant lastWrite,
    long inserts,
    long updates,
    long deletes,
    long commands,
    List<String> namespaces,
    boolean hasFiles) {
  private static final int MOST_NAMESPACES = 5;

  /** Clients choose the names of collections, so they are made fit for a terminal. */
  public RolledBackWrites {
    namespaces =
        Stream.concat(
                namespaces.stream().limit(MOST_NAMESPACES).map(MarkText::line),
                namespaces.size() > MOST_NAMESPACES ? Stream.of("...") : Stream.empty())
            .toList();
  }

  public long count() {
    return inserts + updates + deletes + commands;
  }

  /** The writes in words: {@code 3 writes (2 inserts, 1 delete) to shop.orders}. */
  public String words() {
    List<String> kinds = new ArrayList<>();
    add(kinds, inserts, "insert");
    add(kinds, updates, "update");
    add(kinds, deletes, "delete");
    add(kinds, commands, "command");
    return Plural.of(count(), "write")
        + (kinds.isEmpty() ? "" : " (" + String.join(", ", kinds) + ")")
        + (namespaces.isEmpty() ? "" : " to " + String.join(", ", namespaces));
  }

  private static void add(List<String> kinds, long count, String kind) {
    if (count > 0) {
      kinds.add(Plural.of(count, kind));
    }
  }

  /** What has happened to a member, and when. */
  public String sentence(String pod) {
    return "at %s, %s rolled back %s, accepted until %s"
        .formatted(
            at.truncatedTo(ChronoUnit.SECONDS),
            pod,
            words(),
            lastWrite.truncatedTo(ChronoUnit.SECONDS));
  }
}

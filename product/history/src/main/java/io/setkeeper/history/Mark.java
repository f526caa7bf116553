package io.setkeeper.history;

import io.setkeeper.core.state.MarkText;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Something that happened to a set, once or several times in a row.
 *
 * @param member the member that it is about; empty for the whole set
 * @param why empty if no reason is known
 * @param at the first time
 * @param last the last time
 * @param ids the names of the last occurrences, which every sidecar derives alike; none if
 *     Kubernetes and MongoDB have no name for them
 */
public record Mark(
    Kind kind,
    String member,
    boolean warning,
    String what,
    String why,
    Instant at,
    Instant last,
    int count,
    List<Integer> ids) {
  /** The text of a {@link Kind#COPY} that begins a time in which the backups are in trouble. */
  public static final String BACKUP_DELAYED = "Backup is delayed";

  /** The text of the one that ends that time. */
  public static final String BACKUPS_RESUMED = "Backups resumed";

  private static final int MOST_IDS = 16;

  /** What kind of thing happened. The names are stored. */
  public enum Kind {
    ELECTION,
    RECONFIG,
    /** Any other action of a sidecar. */
    ACTION,
    /** A sidecar needs a person. */
    REFUSAL,
    POD_END,
    MONGOD_END,
    NODE,
    /** A change of the StatefulSet. */
    OPERATION,
    COPY,
    PROOF;

    /** The name in text and JSON: {@code pod-end}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public Mark {
    ids = List.copyOf(ids.subList(Math.max(0, ids.size() - MOST_IDS), ids.size()));
  }

  /** A single occurrence. Its texts are {@linkplain MarkText#of made fit to be kept}. */
  public static Mark of(Instant at, Kind kind, String member, String what, String why) {
    return new Mark(kind, member, false, MarkText.of(what), MarkText.of(why), at, at, 1, List.of());
  }

  /** This mark with a name that no other occurrence of its kind has. */
  public Mark named(String id) {
    return new Mark(kind, member, warning, what, why, at, last, count, List.of(id.hashCode()));
  }

  /** Whether one of its last occurrences has this {@linkplain #named name}. */
  public boolean isNamed(String id) {
    return ids.contains(id.hashCode());
  }

  /** Whether it stands for a base backup. Other marks of its kind are about the lack of one. */
  public boolean isBaseBackup() {
    return kind == Kind.COPY && !warning && !what.equals(BACKUPS_RESUMED);
  }

  /** This mark, as a warning or not. */
  public Mark warning(boolean isWarning) {
    return new Mark(kind, member, isWarning, what, why, at, last, count, ids);
  }

  /** This mark with its times on another clock. */
  public Mark retimed(UnaryOperator<Instant> time) {
    return new Mark(kind, member, warning, what, why, time.apply(at), time.apply(last), count, ids);
  }

  /**
   * Whether the two differ only in their times, and in the numbers of their reasons. Many sidecars
   * may refuse the same thing.
   */
  boolean isLike(Mark other) {
    return kind == other.kind
        && warning == other.warning
        && (member.equals(other.member) || kind == Kind.REFUSAL)
        && what.equals(other.what)
        && MarkText.withoutNumbers(why).equals(MarkText.withoutNumbers(other.why));
  }

  /** This mark with those occurrences of another that it does not have. */
  Mark plus(Mark other) {
    List<Integer> unknown = other.ids.stream().filter(id -> !ids.contains(id)).toList();
    int more = unknown.size() == other.ids.size() ? other.count : unknown.size();
    return new Mark(
        kind,
        member,
        warning,
        what,
        why,
        at,
        other.last.isAfter(last) ? other.last : last,
        count + more,
        Stream.concat(ids.stream(), unknown.stream()).toList());
  }
}

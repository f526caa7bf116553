package io.setkeeper.status.risk;

import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A safeguard that a set lacks, or may lack: authentication, TLS or backups. It does not count for
 * its health.
 *
 * @param text the lack in a few words
 * @param remedy the command or setting that adds the protection; empty if it is not known to be
 *     missing, or if there is no such command
 */
public record MissingSafeguard(Protection what, State state, String text, Optional<String> remedy) {
  /** What protects a set's data. */
  public enum Protection {
    LOGIN,
    TLS,
    BACKUP
  }

  /** How far a protection is there. */
  public enum State {
    OFF,
    /** Clients may do without it. */
    OPTIONAL,
    UNKNOWN
  }

  /** The same without a command that is refused until a migration has finished. */
  public MissingSafeguard duringMigration() {
    return what == Protection.BACKUP
        ? this
        : new MissingSafeguard(what, state, text, Optional.empty());
  }

  /** The line of {@code status}; empty if nothing is open. */
  public static Optional<String> line(List<MissingSafeguard> all) {
    List<String> parts =
        all.stream().map(it -> it.text + it.remedy.map(" (%s)"::formatted).orElse("")).toList();
    String start = all.stream().allMatch(it -> it.state == State.UNKNOWN) ? "Note: " : "Warning: ";
    return parts.isEmpty() ? Optional.empty() : Optional.of(start + String.join(", ", parts));
  }

  /** The texts of the protections that are known to be missing. */
  public static Stream<String> warnings(List<MissingSafeguard> all) {
    return all.stream().filter(it -> it.state != State.UNKNOWN).map(MissingSafeguard::text);
  }

  /** The entry in the JSON output of {@code status}. */
  public ObjectNode json() {
    return Json.object()
        .put("what", what.name().toLowerCase(Locale.ROOT))
        .put("state", state.name().toLowerCase(Locale.ROOT))
        .put("text", text)
        .put("remedy", remedy.orElse(null));
  }
}

package io.setkeeper.kubernetes.exit;

import io.setkeeper.core.diagnostic.Diagnostic;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The errors with which mongod's storage engine reports damaged files. A volume may be deleted on
 * this evidence. So a guess such as "This may be due to data corruption" does not count, and
 * neither does a line of another component, which may quote a client.
 */
final class DamagedFiles {
  private static final String FILE = "([\\w-]+\\.(?:wt|turtle))";

  /** An error whose first group replaces the {@code %s} in its meaning. */
  private record Damage(Pattern text, String meaning) {
    Damage(String text, String meaning) {
      this(Pattern.compile(text), meaning);
    }
  }

  /** Those that name the file come first. */
  private static final List<Damage> ALL =
      List.of(
          new Damage(
              FILE
                  + "(?: is corrupt|: fatal (?:turtle file )?read error| does not appear to be a WiredTiger file|: (?:potential hardware corruption, )?read checksum error)",
              "%s is corrupt"),
          new Damage(FILE + " is smaller than allocation size", "%s is truncated"),
          new Damage(
              "Failed to open a WiredTiger cursor.*No such file or directory, uri: table:([\\w/-]+)",
              "%s.wt is missing"),
          new Damage(
              "Unable to read the (storage engine metadata file).*InvalidBSON",
              "the %s is corrupt"),
          new Damage(
              "(read checksum error|(?:database|metadata) corruption detected|incomplete repair has been detected|run with --repair)",
              "mongod reports \"%s\""));

  private DamagedFiles() {}

  /** The reason for the exit, if the log has such an error. */
  static Optional<Diagnostic> in(MongodLog log) {
    MongodLog storage = new MongodLog(log.lines().stream().filter(DamagedFiles::counts).toList());
    return ALL.stream()
        .flatMap(it ->
            storage.find(it.text(), found -> it.meaning().replace("%s", found.part(1))).stream())
        .findFirst()
        .map(damage ->
            ExitReason.DAMAGED_DATA.error(
                "its data files are damaged: " + damage,
                "If the other members are healthy, give it a new volume (setkeeper replace --initial-sync)"));
  }

  private static boolean counts(LogLine line) {
    return line.component().matches("STORAGE|WT\\w*")
        || (line.isError() && line.text().startsWith("DBException in initAndListen"));
  }
}

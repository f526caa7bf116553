package io.setkeeper.backup.agent;

import java.util.EnumMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What keeps the oplog from the repository. The log gets each cause once. */
final class ArchiveTrouble {
  private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);

  /** The step that fails. The report names the first one. */
  enum Step {
    SAVING,
    READING
  }

  private final BackupCatalog catalog;
  private final Map<Step, String> causes = new EnumMap<>(Step.class);

  ArchiveTrouble(BackupCatalog catalog) {
    this.catalog = catalog;
  }

  /**
   * Reports a cause.
   *
   * @param effect the beginning of the line in the log
   */
  synchronized void has(Step step, String effect, String cause) {
    if (!cause.equals(causes.put(step, cause))) {
      LOG.warn("{}: {}", effect, cause);
    }
    report();
  }

  /** Reports that a step has succeeded. */
  synchronized void isOver(Step step) {
    if (causes.remove(step) != null) {
      LOG.info(
          step == Step.SAVING
              ? "The repository is available again"
              : "Reading the oplog has resumed");
      report();
    }
  }

  private void report() {
    catalog.hasArchiveTrouble(
        causes.getOrDefault(
            Step.SAVING,
            causes.containsKey(Step.READING)
                ? "the oplog is not archived: " + causes.get(Step.READING)
                : ""));
  }
}

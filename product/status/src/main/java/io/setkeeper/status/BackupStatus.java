package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.repository.report.ReportText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of a set's backups.
 *
 * @param sentence what can be restored, and what the last restore test said
 * @param needsAccount whether a cloud identity opens the repository, which a new namespace lacks
 * @param trustedNamespace the namespace for restores, if Setkeeper has set that identity up
 * @param warnings the failures of the backups
 */
@RecordBuilder
public record BackupStatus(
    BackupReport report,
    String sentence,
    boolean needsAccount,
    Optional<String> trustedNamespace,
    List<Diagnostic> warnings)
    implements BackupStatusBuilder.With {
  private static final String NEEDS_ACCOUNT =
      "The pods access the backup repository with a cloud identity, so a restore needs a"
          + " ServiceAccount that has one, too: --into NAMESPACE --service-account NAME.";

  public BackupStatus(BackupReport report, String sentence) {
    this(report, sentence, false, Optional.empty(), List.of());
  }

  /**
   * The sentence, the recovery time, the integrity check, and what a restore needs that no restore
   * test shows.
   */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(List.of(sentence));
    lines.addAll(ReportText.assurances(report));
    if (needsAccount) {
      lines.add(
          trustedNamespace
              .map("The backups use a cloud identity, so restore with --into %s."::formatted)
              .orElse(NEEDS_ACCOUNT));
    }
    return List.copyOf(lines);
  }

  /** The options that a restore needs for a cloud identity, with a space before each. */
  public String restoreOptions() {
    return needsAccount
        ? " --into " + trustedNamespace.orElse("NAMESPACE --service-account NAME")
        : "";
  }

  /**
   * The state that a report describes.
   *
   * @param template the pod template, whose flags may show a role in a sharded cluster
   * @param primary what the primary reports; its data may show such a role, too
   */
  static BackupStatus of(
      String set,
      BackupReport report,
      PodTemplate template,
      Optional<Compatibility> primary,
      ReportText text) {
    boolean sharded =
        template.member().filter(it -> it.has("--shardsvr", "--configsvr")).isPresent()
            || primary.filter(Compatibility::sharded).isPresent();
    return new BackupStatus(
        report,
        sharded && !isUnconfirmed(report, text.now())
            ? text.ofSharded(set, report)
            : sentence(set, report, text));
  }

  /** What can be restored of a replica set. Unconfirmed backups get no promise. */
  public static String sentence(String set, BackupReport report, ReportText text) {
    return isUnconfirmed(report, text.now()) ? text.unconfirmed(set, report) : text.of(set, report);
  }

  /**
   * Whether it is unknown if the backups still exist. A single failed listing counts only if the
   * backups are failing, too.
   */
  public static boolean isUnconfirmed(BackupReport report, Instant now) {
    return ReportText.isUnconfirmed(report, now)
        || (report.isUnreachable() && report.window().isPresent() && !report.trouble().isEmpty());
  }
}

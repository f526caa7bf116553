package io.setkeeper.status.overview;

import io.setkeeper.backup.report.ReportText;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.ProofResult;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.StatusSnapshot;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A set's summary, with what decides its rank in a list. Pure.
 *
 * @param state empty if the set's health is not known
 */
public record SetRow(SetSummary summary, Optional<StatusSnapshot> state) {
  /** How a set is, with what needs a person most at the top. */
  public enum Condition {
    UNHEALTHY,
    /** The members are healthy, but the backups have a fault. */
    BACKUPS,
    UNKNOWN,
    /** The members have not been asked yet. */
    READING,
    HEALTHY;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The row before the members are asked; empty if the StatefulSet alone shows no replica set. */
  public static Optional<SetRow> unread(JsonNode statefulSet) {
    return MongoSet.of(statefulSet)
        .map(set -> new SetRow(SetSummary.of(set, statefulSet), Optional.empty()));
  }

  /** The order by condition, namespace and name. */
  public static Comparator<SetRow> neediestFirst(Instant now) {
    return Comparator.<SetRow, Condition>comparing(row -> row.condition(now))
        .thenComparing(row -> row.summary.set().namespace())
        .thenComparing(row -> row.summary.set().name());
  }

  public Condition condition(Instant now) {
    return switch (summary.health()) {
      case UNHEALTHY -> Condition.UNHEALTHY;
      case UNKNOWN -> summary.reason().isEmpty() ? Condition.READING : Condition.UNKNOWN;
      case HEALTHY -> backupFault(now).isPresent() ? Condition.BACKUPS : Condition.HEALTHY;
    };
  }

  /** The worst fault of the backups. */
  public Optional<String> backupFault(Instant now) {
    BackupReport report = summary.backups().orElse(BackupReport.NONE);
    return report
        .proof()
        .map(ProofResult::fault)
        .filter(fault -> !fault.isEmpty())
        .map(fault -> "the last proof has failed: " + fault)
        .or(
            () ->
                Optional.of(report.trouble())
                    .filter(it -> !it.isEmpty())
                    .map(it -> "no new copy: " + it))
        .or(
            () ->
                report
                    .window()
                    .filter(it -> ReportText.hasStopped(it, now))
                    .map(_ -> "the archive of the oplog has stopped"));
  }

  /** The fields of {@link OverviewJson}, with the condition, the primary and the longest lag. */
  public ObjectNode json(Instant now) {
    ObjectNode json = Json.object();
    OverviewJson.put(json, summary);
    Condition condition = condition(now);
    json.put("condition", condition.label());
    json.put("needsAttention", condition.compareTo(Condition.READING) < 0);
    json.put("reason", summary.reason().isEmpty() ? backupFault(now).orElse("") : summary.reason());
    json.put("hasReport", summary.backups().isPresent());
    json.put("primary", state.flatMap(it -> it.status().primary()).orElse(null));
    state.stream()
        .flatMap(it -> it.status().members().stream())
        .flatMapToLong(member -> member.lagSeconds().stream())
        .max()
        .ifPresent(lag -> json.put("lagSeconds", lag));
    return json;
  }
}

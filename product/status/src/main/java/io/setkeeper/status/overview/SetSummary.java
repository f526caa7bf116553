package io.setkeeper.status.overview;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.standby.StandbyStatus;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A replica set in a list of many.
 *
 * @param ready the number of its ready pods
 * @param hasBackups whether its pods make backups
 * @param backups what they report on them; empty if they make none, or if they can't be read
 * @param versions the versions of its mongods; none if they are not known
 * @param diagnostic why it is not healthy, or why that is not known; empty if it is healthy or not
 *     read yet
 * @param state empty if its health is not known
 */
@RecordBuilder
public record SetSummary(
    MongoSet set,
    int ready,
    boolean hasBackups,
    Optional<BackupReport> backups,
    List<String> versions,
    Health health,
    Optional<Diagnostic> diagnostic,
    Optional<StatusSnapshot> state)
    implements SetSummaryBuilder.With {
  /** The health of a set. One that can't be read is not taken for unhealthy. */
  public enum Health {
    HEALTHY,
    UNHEALTHY,
    UNKNOWN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public SetSummary {
    versions = List.copyOf(versions);
  }

  /** The cause of its diagnostic; empty without one. */
  public String reason() {
    return diagnostic.map(Diagnostic::cause).orElse("");
  }

  /** What lets the caller read the set; empty if it was read. */
  public String remedy() {
    return diagnostic.filter(_ -> health == Health.UNKNOWN).map(Diagnostic::remedy).orElse("");
  }

  /** The warnings about its standby and its vital signs. */
  public List<Diagnostic> warnings() {
    return state.map(StatusSnapshot::operationalWarnings).orElse(List.of());
  }

  /** The warning about an unsafe or unsupported version. */
  public Optional<Diagnostic> versionWarning() {
    return state.flatMap(it -> it.status().versionWarning());
  }

  public Optional<StandbyStatus> standby() {
    return state.flatMap(it -> it.status().standby());
  }

  /** What the StatefulSet alone shows. */
  static SetSummary of(MongoSet set, JsonNode statefulSet) {
    return new SetSummary(
        set,
        Fields.number(statefulSet, 0, "status", "readyReplicas"),
        BackupContainer.in(statefulSet).isPresent(),
        Optional.empty(),
        List.of(),
        Health.UNKNOWN,
        Optional.empty(),
        Optional.empty());
  }

  /** The same summary with the versions and the health of a status. */
  SetSummary with(StatusSnapshot read) {
    SetStatus status = read.status();
    Diagnostic why =
        status.problems().stream()
            .findFirst()
            .map(it -> it.withCause(it.object() + ": " + it.cause()))
            .or(() -> status.standbyWarnings().stream().filter(_ -> status.isCutOff()).findFirst())
            .orElseGet(() -> StatusCode.UNHEALTHY.error(status.obstacle(), ""));
    return with()
        .versions(status.mongodb().versions())
        .health(status.healthy() ? Health.HEALTHY : Health.UNHEALTHY)
        .diagnostic(Optional.of(why).filter(_ -> !status.healthy()))
        .state(Optional.of(read))
        .build();
  }

  /** The same summary for a set whose health can't be read. */
  SetSummary unknown(String cause, String remedy) {
    return unknown(StatusCode.UNREADABLE.error(cause, remedy));
  }

  SetSummary unknown(Diagnostic why) {
    return withHealth(Health.UNKNOWN).withDiagnostic(Optional.of(why)).withState(Optional.empty());
  }
}

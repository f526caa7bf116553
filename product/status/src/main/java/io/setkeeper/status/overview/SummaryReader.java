package io.setkeeper.status.overview;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.SetReports;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSession;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.backup.SetBackups;
import io.setkeeper.status.diagnosis.DiagnosisReader;
import io.setkeeper.status.problem.CredentialsProblem;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.StatusCode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The reading of one StatefulSet. What it has learned stays known if it fails or is too slow. */
final class SummaryReader implements Runnable {
  private final Overview all;
  private final JsonNode statefulSet;
  private final Overview.ReportUse use;
  private final Kube cached;

  /** Empty as long as nothing shows that the StatefulSet is a replica set. */
  private volatile Optional<SetSummary> known;

  private Optional<SetRow.Answers> answers = Optional.empty();

  SummaryReader(Overview all, JsonNode statefulSet, Overview.ReportUse use, Kube cached) {
    this.all = all;
    this.use = use;
    this.cached = cached;
    this.statefulSet = statefulSet;
    this.known = MongoSet.of(statefulSet).map(set -> SetSummary.of(set, statefulSet));
  }

  @Override
  public void run() {
    try (ReaderCache<StatusReader> connections = new ReaderCache<>()) {
      readWith(connections);
    }
  }

  void readWith(ReaderCache<StatusReader> connections) {
    PodTemplate template = MongoSet.template(cached, statefulSet);
    Optional<SetSummary> found =
        MongoSet.of(statefulSet, template).map(set -> SetSummary.of(set, statefulSet));
    known = found;
    if (found.isEmpty()) {
      return;
    }
    SetSummary summary = found.get();
    if (summary.hasBackups()) {
      summary =
          summary.withBackups(Optional.of(SetBackups.report(summary.set().pods(cached).stream())));
      known = Optional.of(summary);
    }
    Optional<SetSummary> reported =
        use == Overview.ReportUse.NEVER ? Optional.empty() : fromReports(summary);
    if (reported.isPresent()) {
      known = reported;
      return;
    }
    MongoSet set = summary.set();
    MongodAccess access = connections.access(set, () -> all.access(set, template));
    known = Optional.of(askMembers(summary, access, connections));
  }

  private Optional<SetSummary> fromReports(SetSummary summary) {
    SetReports reports = all.reports(summary.set(), cached);
    return Optional.of(reports)
        .filter(it -> use == Overview.ReportUse.IF_HEALTHY && it.exist())
        .map(it -> it.published().summarize())
        .filter(StatusSession::needsNoDiagnosis)
        .or(() ->
            Optional.of(reports)
                .filter(it -> it.areOnlySource(all.given()))
                .map(it -> it.published().diagnose()))
        .map(state ->
            state.problems().stream()
                .filter(it -> it.is(StatusCode.REPORT_MISSING))
                .findFirst()
                .map(it ->
                    summary.with(state).unknown(it.withCause(it.object() + ": " + it.cause())))
                .orElseGet(() -> summary.with(state)));
  }

  private SetSummary askMembers(
      SetSummary summary, MongodAccess access, ReaderCache<StatusReader> connections) {
    MongoSet set = summary.set();
    if (set.demandsTls() && access.tls().isEmpty()) {
      List<Diagnostic> causes =
          new DiagnosisReader(all.kube(), all.runtime(), set.namespace())
              .read(List.of(set), List.of(), Instant.now());
      return unknown(
          summary,
          causes,
          StatusCode.UNREADABLE.error(
              "its mongods require TLS",
              "Set MONGO_SSL_ENABLED=true and MONGO_TLS_CA=FILE in this command's environment"));
    }
    StatusReader reader =
        connections.orOpen(
            () -> new StatusReader(all.kube(), all.runtime(), set, access, InstantSource.system()));
    StatusSnapshot state = reader.diagnose();
    answers = Optional.of(new SetRow.Answers(Instant.now(), state, reader.snapshot()));
    SetStatus status = state.status();
    SetSummary read = summary.with(state);
    Diagnostic credentials = CredentialsProblem.of(set);
    if (status.problems().contains(credentials)) {
      return unknown(
          read,
          status.problems().subList(0, status.problems().indexOf(credentials)),
          credentials.withCause("its mongods require authentication"));
    }
    if (reader.snapshot().statefulSet() instanceof StatefulSetView.Unknown(String why)) {
      return read.unknown(why, "This command needs these permissions: " + all.permissions());
    }
    return silence(read, reader.snapshot())
        .map(why -> unknown(read, status.problems(), StatusCode.UNREADABLE.error(why, alone())))
        .orElse(read);
  }

  /** A set whose members can't be queried. A known cause replaces the symptom. */
  private static SetSummary unknown(
      SetSummary summary, List<Diagnostic> causes, Diagnostic symptom) {
    return summary.unknown(Problems.grouped(causes).stream().findFirst().orElse(symptom));
  }

  /** Why no mongod answers. With all pods ready, the fault may be on the way to them. */
  private static Optional<String> silence(SetSummary summary, Snapshot snapshot) {
    List<String> whys =
        snapshot.pods().stream()
            .map(pod -> snapshot.mongod(pod.name()))
            .flatMap(it ->
                it instanceof Mongod.Unknown silent ? Stream.of(silent.why()) : Stream.empty())
            .toList();
    return summary.ready() >= summary.set().replicas() && whys.size() == snapshot.pods().size()
        ? whys.stream().findFirst().map(why -> "no mongod answers: " + why)
        : Optional.empty();
  }

  /**
   * The summary; empty if the StatefulSet is no replica set.
   *
   * @param failure what has ended the reading early
   */
  Optional<SetSummary> summary(Optional<Throwable> failure) {
    return known.map(summary -> failure.map(e -> failed(summary, e)).orElse(summary));
  }

  /** The same, with the state of a set whose health is known. */
  Optional<SetRow> row(Optional<Throwable> failure, Optional<Credentials> credentials) {
    return summary(failure)
        .map(it ->
            new SetRow(
                it, answers.filter(_ -> it.health() != SetSummary.Health.UNKNOWN), credentials));
  }

  private SetSummary failed(SetSummary summary, Throwable failure) {
    CommandException why = all.explained(failure, alone());
    return summary.unknown(why.what(), why.remedy());
  }

  private String alone() {
    return "Check this replica set separately: setkeeper status statefulset/%s%s"
        .formatted(Json.name(statefulSet), all.runtime().options(Json.namespace(statefulSet)));
  }
}

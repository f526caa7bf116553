package io.setkeeper.status.overview;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.BackupFaults;
import io.setkeeper.status.Findings;
import io.setkeeper.status.Redaction;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A set's summary, with what decides its rank in a list. Pure.
 *
 * @param answers empty if the set's health is not known
 * @param credentials the reader's own, whose password no text may show
 */
public record SetRow(
    SetSummary summary, Optional<Answers> answers, Optional<Credentials> credentials) {
  /** What the members have answered, and when. */
  public record Answers(Instant at, StatusSnapshot state, Snapshot snapshot) {}

  /** How a set is, with what needs a person most at the top. */
  public enum Condition {
    UNHEALTHY,
    /** The members are healthy, but a node, a Secret or a declared user has a problem. */
    PROBLEM,

    /** The members are healthy, but there is a warning about the standby or a vital sign. */
    WARNING,

    /** The members are healthy, but the backups have a fault. */
    BACKUPS,
    UNKNOWN,
    /** The members have not been asked yet. */
    READING,

    /** Members join or leave as planned, and nothing else is wrong. */
    CHANGING,
    HEALTHY;

    /** The condition of a deployment whose members are healthy. */
    public static Condition ofHealthy(Findings findings, List<Diagnostic> backupFaults) {
      if (findings.hasProblem()) {
        return PROBLEM;
      }
      if (!findings.operational().isEmpty()) {
        return WARNING;
      }
      return backupFaults.isEmpty() ? HEALTHY : BACKUPS;
    }

    /** The condition of a deployment that would have this one without its planned change. */
    public Condition whileChanging() {
      return this == HEALTHY ? CHANGING : this;
    }

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The row before the members are asked; empty if the StatefulSet alone shows no replica set. */
  public static Optional<SetRow> unread(JsonNode statefulSet) {
    return MongoSet.of(statefulSet)
        .map(
            set -> new SetRow(SetSummary.of(set, statefulSet), Optional.empty(), Optional.empty()));
  }

  public Condition condition(Instant now) {
    return switch (summary.health()) {
      case UNHEALTHY -> isChanging() ? ofHealthy(now).whileChanging() : Condition.UNHEALTHY;
      case UNKNOWN -> summary.reason().isEmpty() ? Condition.READING : Condition.UNKNOWN;
      case HEALTHY -> ofHealthy(now);
    };
  }

  private boolean isChanging() {
    return summary.state().filter(it -> it.status().isChanging()).isPresent();
  }

  private Condition ofHealthy(Instant now) {
    return Condition.ofHealthy(Findings.of(summary.state().orElseThrow()), backupFaults(now, ""));
  }

  public Optional<StatusSnapshot> state() {
    return answers.map(Answers::state);
  }

  /** The same row after a reading that has failed. */
  public SetRow failed(CommandException why) {
    return new SetRow(summary.unknown(why.what(), why.remedy()), Optional.empty(), credentials);
  }

  /** A copy of an object about this set, without credentials. */
  public ObjectNode redacted(ObjectNode json) {
    return (ObjectNode) Redaction.of(json, credentials.map(Credentials::password));
  }

  private Optional<String> problem() {
    return state().map(Findings::of).stream()
        .flatMap(it ->
            Stream.concat(
                it.problems().stream().map(Diagnostic::cause),
                it.users().stream().map(Diagnostic::remedy)))
        .findFirst()
        .or(() -> summary.warnings().stream().map(Diagnostic::cause).findFirst());
  }

  /** The lag of a member beyond its intended delay. */
  private LongStream lag(SetStatus.MemberStatus member) {
    long delay =
        answers.orElseThrow().snapshot().ownMongod() instanceof Mongod.InSet in
            ? in.config().member(member.id()).map(Member::delaySecs).orElse(0L)
            : 0;
    return member.lagSeconds().stream().map(lag -> Math.max(0, lag - delay));
  }

  /** The failures of the backups, the worst first. */
  public List<Diagnostic> backupFaults(Instant now, String backupNow) {
    List<Pod> pods = answers.map(it -> BackupFaults.podsOf(it.snapshot())).orElse(List.of());
    return summary
        .backups()
        .map(it -> new BackupFaults(it, pods, summary.set().replicas(), now).warnings(backupNow))
        .orElse(List.of());
  }

  private Optional<String> backupFault(Instant now) {
    return backupFaults(now, "setkeeper backup now").stream().map(Diagnostic::cause).findFirst();
  }

  /** The fields of {@link OverviewJson}, with the condition, the primary and the longest lag. */
  public ObjectNode json(Instant now) {
    ObjectNode json = Json.object();
    OverviewJson.put(json, summary);
    Condition condition = condition(now);
    json.put("condition", condition.label());
    json.put("needsAttention", condition.compareTo(Condition.READING) < 0);
    json.put(
        "reason",
        summary.reason().isEmpty()
            ? problem()
                .or(() -> backupFault(now))
                .or(() -> summary.versionWarning().map(Diagnostic::cause))
                .orElse("")
            : summary.reason());
    summary.standby().ifPresent(it -> json.put("site", it.summary()));
    json.put("hasReport", summary.backups().isPresent());
    json.put("primary", state().flatMap(it -> it.status().primaryName()).orElse(null));
    state().stream()
        .flatMap(it -> it.status().siteMembers().stream())
        .flatMapToLong(this::lag)
        .max()
        .ifPresent(lag -> json.put("lagSeconds", lag));
    answers.ifPresent(it -> json.put("at", it.at().getEpochSecond()));
    return redacted(json);
  }
}

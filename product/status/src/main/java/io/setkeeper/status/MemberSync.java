package io.setkeeper.status;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.backup.SeedReport.Phase;
import io.setkeeper.core.state.MarkText;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A member that is getting its data, with the last report of its container {@code seed}. */
public record MemberSync(String pod, SeedReport report) {
  /** The container also runs for a moment, without a report, if the volume has data. */
  private static final Duration STARTING = Duration.ofSeconds(30);

  /** After this time, the lag of a seeded member counts like that of any other. */
  private static final Duration CATCHING_UP = Duration.ofHours(1);

  private static final int LOG_LINES = 50;

  /** Empty for a pod with a problem: on a dead node, its containers still seem to run. */
  static Optional<MemberSync> read(Kube kube, PodObject pod, SetStatus status, Instant now) {
    Optional<ObjectNode> container = pod.status(SeedReport.CONTAINER);
    if (container.isEmpty()
        || pod.isTerminating()
        || Symptoms.isExplained(pod.name(), List.of(), status.problems())) {
      return Optional.empty();
    }
    JsonNode state = container.get().path("state");
    Optional<SeedReport> report =
        state.has("running")
            ? progress(kube, pod, age(state.path("running"), "startedAt", now))
            : result(state.path("terminated"), pod.name(), status, now);
    return report.map(
        it -> new MemberSync(pod.name(), new SeedReport(it.phase(), MarkText.of(it.detail()))));
  }

  private static Optional<SeedReport> progress(Kube kube, PodObject pod, Duration age) {
    Optional<SeedReport> silent =
        Optional.of(new SeedReport(Phase.RUNNING, "")).filter(_ -> age.compareTo(STARTING) > 0);
    Ref ref = Ref.to(Kind.POD, Json.namespace(pod.tree()), pod.name());
    try {
      return SeedReport.lastIn(kube.lastLines(ref, SeedReport.CONTAINER, LOG_LINES))
          .or(() -> silent);
    } catch (ApiException unreadable) {
      return silent;
    }
  }

  /** The message stays as long as the pod, so it counts only until the member has caught up. */
  private static Optional<SeedReport> result(
      JsonNode run, String pod, SetStatus status, Instant now) {
    Optional<SeedReport> report = SeedReport.lastIn(Json.text(run, "message"));
    Optional<SetStatus.MemberStatus> member =
        status.members().stream().filter(it -> it.pod().equals(Optional.of(pod))).findFirst();
    if (member.isEmpty()
        || status.memberIssues().stream().noneMatch(it -> it.member().equals(pod))) {
      return Optional.empty();
    }
    boolean isNew =
        member.get().votes() == 0 && age(run, "finishedAt", now).compareTo(CATCHING_UP) < 0;
    return switch (MemberState.of(member.get().state())) {
      case STARTUP2 -> report.filter(it -> it.phase() == Phase.INITIAL_SYNC);
      case SECONDARY, RECOVERING -> report.filter(it -> isNew && it.phase() == Phase.SEEDED);
      default -> Optional.empty();
    };
  }

  private static Duration age(JsonNode run, String field, Instant now) {
    return Duration.between(Fields.optional(run, field).map(Instant::parse).orElse(now), now);
  }

  /** Whether its mongod has yet to start. */
  public boolean isSeeding() {
    return report.phase() == Phase.RUNNING;
  }

  public boolean isFromBackup() {
    return report.phase() != Phase.INITIAL_SYNC;
  }

  public String text() {
    return issue().text();
  }

  SetStatus.Issue issue() {
    String detail = report.detail();
    return new SetStatus.Issue(
        pod,
        switch (report.phase()) {
          case RUNNING ->
              "is being seeded from the backup" + (detail.isEmpty() ? "" : ": " + detail);
          case SEEDED -> "was seeded from the backup (%s), and is catching up".formatted(detail);
          case INITIAL_SYNC -> "makes an initial sync, because " + detail;
        });
  }

  ObjectNode json() {
    return Json.object()
        .put("pod", pod)
        .put("phase", report.phase().name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .put("detail", report.detail().isEmpty() ? null : report.detail());
  }
}

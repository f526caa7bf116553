package io.setkeeper.status;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.kubernetes.ClusterView;
import io.setkeeper.kubernetes.UserReport;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.vitals.VitalSigns;
import io.setkeeper.observe.CoordinatorReport;
import io.setkeeper.observe.ExitedMongods;
import io.setkeeper.observe.MemberReport;
import io.setkeeper.observe.MemberReportJson;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.problem.StatusCode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The members as their sidecars report them. Pure.
 *
 * <p>A report stays on its pod when its sidecar dies or is cut off, so it counts only while nothing
 * contradicts it. It must be about the mongod that runs now, on a node that is ready. A primary's
 * report does not count once another member knows a later term, or all later reports see no such
 * primary. "Nothing to do" counts only for the StatefulSet and the pods as they are now. If all
 * sidecars fall silent at once, their reports expire.
 */
final class ReportedMembers implements MemberSource {
  private static final String NO_REPORT = "its sidecar has no current report";

  /**
   * Reports that are further apart can't be combined: a secondary's later position would hide its
   * lag.
   */
  private static final Duration SIMULTANEOUS = Duration.ofSeconds(2);

  private final StatusReader.ApiObjects objects;
  private final ClusterView view;
  private final Map<String, MemberReport> reports = new LinkedHashMap<>();

  /**
   * @param state the state ConfigMap, if it could be read
   * @param unexpired by pod name
   */
  ReportedMembers(
      StatusReader.ApiObjects objects,
      Optional<ObjectNode> state,
      Map<String, MemberReport> unexpired) {
    this.objects = objects;
    this.view = ClusterView.of(objects.statefulSet(), objects.pods(), state);
    for (Pod pod : view.pods()) {
      Optional.ofNullable(unexpired.get(pod.name()))
          .filter(it -> pod.running() && pod.placement().unreportedSince().isEmpty())
          .filter(it ->
              it.mongodSince()
                  .map(Instant::getEpochSecond)
                  .equals(pod.mongod().map(run -> run.since().getEpochSecond())))
          .ifPresent(it -> reports.put(pod.name(), it));
    }
    List<MemberReport> all = List.copyOf(reports.values());
    reports.values().removeIf(it -> isPrimary(it) && isDeposed(it, all));
  }

  /** The unexpired reports on some pods, by pod name. */
  static Map<String, MemberReport> onPods(List<JsonNode> pods, Instant now) {
    Map<String, MemberReport> found = new HashMap<>();
    for (JsonNode pod : pods) {
      MemberReportJson.ofPod(pod)
          .filter(it -> Duration.between(it.at(), now).abs().compareTo(MemberReport.LIFETIME) < 0)
          .ifPresent(it -> found.put(Json.name(pod), it));
    }
    return found;
  }

  static boolean isPrimary(MemberReport report) {
    return report.member().filter(Mongod.InSet::writable).isPresent();
  }

  private static boolean isDeposed(MemberReport report, List<MemberReport> all) {
    Mongod.InSet primary = report.member().orElseThrow();
    List<Mongod.InSet> later =
        all.stream()
            .filter(it -> it.at().isAfter(report.at()))
            .flatMap(it -> it.member().stream())
            .toList();
    return all.stream()
            .flatMap(it -> it.member().stream())
            .anyMatch(it -> it.term() > primary.term())
        || (!later.isEmpty()
            && later.stream()
                .flatMap(it -> it.primary().stream())
                .noneMatch(it -> it.id() == primary.selfId()));
  }

  /** The pod whose report counts for the set. Among equals, it is the lowest ordinal. */
  private Optional<Map.Entry<String, MemberReport>> decisive() {
    return reports.entrySet().stream()
        .max(
            Map.Entry.comparingByValue(
                Comparator.comparing(ReportedMembers::isPrimary)
                    .thenComparing(it -> it.decision() instanceof Decision.Refuse)
                    .thenComparing(it -> it.member().isPresent())
                    .thenComparing(it -> it.decision() instanceof Decision.Converged)));
  }

  CoordinatorReport coordinator() {
    return decisive().flatMap(it -> it.getValue().coordinator()).orElse(CoordinatorReport.MISSING);
  }

  @Override
  public Snapshot snapshot() {
    Map<String, Mongod> answers = new HashMap<>();
    view.pods().forEach(pod -> answers.put(pod.name(), new Mongod.Unknown(NO_REPORT, false)));
    reports.forEach((pod, report) -> report.member().ifPresent(it -> answers.put(pod, it)));
    Snapshot read =
        new Snapshot(
            decisive().map(Map.Entry::getKey).orElse(""),
            view.statefulSet(),
            view.pods(),
            view.pvcs(),
            view.record(),
            view.lease(),
            ExitedMongods.explained(answers, view.ends()));
    return read.withUsers(UserReport.view(read, view.users()));
  }

  @Override
  public DryRun decide(Snapshot snapshot, List<PodInfo> pods, Instant now) {
    Optional<MemberReport> report = decisive().map(Map.Entry::getValue);
    Instant latest = report.map(MemberReport::at).orElse(now).plus(SIMULTANEOUS);
    Map<String, Mongod> answers = new HashMap<>(snapshot.mongods());
    answers.keySet().removeIf(pod -> report(pod).filter(it -> it.at().isAfter(latest)).isPresent());
    Decision decision =
        report.map(this::decision).orElseGet(() -> waits("no running member has a current report"));
    return new DryRun(
        snapshot.withMongods(answers), decision, List.of(), Optional.empty(), List.of());
  }

  private Decision decision(MemberReport report) {
    boolean isCurrent =
        report.specHash().equals(MemberReport.hashOf(objects.statefulSet()))
            && view.statefulSet() instanceof StatefulSetView.Known set
            && set.definesMembers()
            && view.pods().size() >= set.size()
            && report.member().isPresent();
    return report.decision() instanceof Decision.Converged && !isCurrent
        ? waits("the StatefulSet or its pods have changed since the last one")
        : report.decision();
  }

  private static Decision waits(String why) {
    return new Decision.Wait(Reason.of("member-report", "Waiting for a sidecar's report", why));
  }

  /** A primary reports on all members. Without its report, any silent pod may be the primary. */
  @Override
  public Stream<Diagnostic> problems() {
    return objects.pods().stream()
        .filter(_ -> reports.values().stream().noneMatch(ReportedMembers::isPrimary))
        .filter(it -> new PodObject(it).isReady() && !reports.containsKey(Json.name(it)))
        .map(it ->
            StatusCode.REPORT_MISSING.error(
                "pod/" + Json.name(it),
                NO_REPORT + ", and you may not query its mongod, so its state is unknown",
                "If this persists, check that the sidecar reaches the API server. Or ask for more permissions: docs/security/roles.md"));
  }

  @Override
  public List<JsonNode> pvcs() {
    return objects.pvcs();
  }

  @Override
  public Optional<String> version(Pod pod) {
    return details(pod).version();
  }

  @Override
  public VitalSigns vitalSigns(Pod pod, MemberState state) {
    return details(pod).vitals();
  }

  @Override
  public Optional<CertificateText> certificate(Pod pod) {
    return details(pod).certificate();
  }

  private MemberReport.Details details(Pod pod) {
    return report(pod.name()).map(MemberReport::details).orElse(MemberReport.Details.UNKNOWN);
  }

  private Optional<MemberReport> report(String pod) {
    return Optional.ofNullable(reports.get(pod));
  }

  /** Reports can't answer further questions. */
  @Override
  public <T> Optional<T> send(Pod pod, BiFunction<Mongods, HostPort, Optional<T>> request) {
    return Optional.empty();
  }

  @Override
  public void close() {}
}

package io.setkeeper.engine;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.StuckPod;
import io.setkeeper.core.plan.sharding.ClusterPlanReason;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.migration.SourceDryRun;
import io.setkeeper.status.problem.Problems;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The state of a set that is being changed. Pure.
 *
 * @param statefulSet the StatefulSet as the API server has it
 * @param container the container that runs mongod
 * @param snapshot what the members report
 * @param podObjects the pods as the API server has them
 */
public record ObservedSet(
    ObjectNode statefulSet,
    String container,
    Snapshot snapshot,
    SetStatus status,
    List<JsonNode> podObjects) {

  /** A member steps down and quiesces before its pod terminates. */
  private static final Duration SHUTDOWN = Duration.ofSeconds(20);

  private static final Duration DEFAULT_STARTUP = Duration.ofSeconds(40);

  /** The state as the plan needs it. */
  public SetState forPlan() {
    return new SetState(
        rollOut(),
        versions(),
        status.healthy() ? Optional.empty() : Optional.of(status.obstacle()),
        stuck(),
        delayed());
  }

  /** The pods whose members are delayed in the newest config. */
  public List<SetState.Delayed> delayed() {
    Optional<ReplicaSetConfig> config =
        primary().or(() -> Sites.newestMember(snapshot)).map(Mongod.InSet::config);
    List<SetState.Delayed> found = new ArrayList<>();
    for (Pod pod : snapshot.pods()) {
      long delay = config.flatMap(it -> it.member(pod.host())).map(Member::delaySecs).orElse(0L);
      if (delay > 0) {
        Optional<Compatibility> own =
            snapshot.mongod(pod.name()) instanceof Mongod.InSet in
                ? in.compatibility()
                : Optional.empty();
        found.add(new SetState.Delayed(pod.name(), Duration.ofSeconds(delay), own));
      }
    }
    return found;
  }

  /** A wait for the members. A stopped or paused set does not become healthy without a person. */
  public StepResult waiting(StepReason why) {
    if (pods() == 0) {
      return StepResult.Blocked.unhealthy(OperationReason.STOPPED.with(name()));
    }
    return snapshot.statefulSet().paused()
        ? StepResult.Blocked.unhealthy(OperationReason.PAUSED.with(name()))
        : new StepResult.Waiting(why);
  }

  /**
   * The primary's release and the FCV; empty without a primary, or without credentials. A standby
   * has those of the member with the newest FCV, and among these the oldest release.
   */
  public Optional<Compatibility> versions() {
    return isStandby()
        ? members()
            .flatMap(it -> it.compatibility().stream())
            .max(
                Comparator.comparing(Compatibility::features)
                    .thenComparing(Compatibility::changing)
                    .thenComparing(Compatibility::release, Comparator.reverseOrder()))
        : primary().flatMap(Mongod.InSet::compatibility);
  }

  public boolean isStandby() {
    return Situation.of(snapshot).role().equals(Optional.of(SiteRole.STANDBY));
  }

  /** The sites in the newest config; empty if the set has no standby, or no member answers. */
  public Optional<Sites> sites() {
    return Sites.newestMember(snapshot).flatMap(it -> Sites.of(snapshot, it.config()));
  }

  private Stream<Mongod.InSet> members() {
    return snapshot.mongods().values().stream()
        .filter(Mongod.InSet.class::isInstance)
        .map(Mongod.InSet.class::cast);
  }

  /**
   * The snapshot, to which a standby adds the active site's primary, as its members' heartbeats
   * show it. A fenced or disconnected site sees none, so no plan deletes its volumes, which may
   * have the only copy of the data. Heartbeats do not show whether the config is committed. But the
   * members are hidden only after a config without their votes was, so no acknowledged write
   * depends on them.
   */
  public Snapshot withActiveSite() {
    return isStandby()
            && sites()
                .filter(it -> !it.isSwitching() && it.own().stream().noneMatch(Sites::isAnnounced))
                .isPresent()
        ? SourceDryRun.ofSet(snapshot, List.of(), Policy.of(status.set()), Instant.EPOCH).snapshot()
        : snapshot;
  }

  /** The snapshot with the pods' zones, as far as {@code status} knows them. */
  public Snapshot withZones() {
    Map<String, String> zones = status.risks().zones();
    return snapshot.withPods(
        snapshot.pods().stream()
            .map(it -> it.withZone(Optional.ofNullable(zones.get(it.name())).or(it::zone)))
            .toList());
  }

  /** The primary in a pod, or that of {@link #withActiveSite}. */
  public Optional<Mongod.InSet> anyPrimary() {
    return primary().or(() -> SourcePrimary.of(withActiveSite()).map(SourcePrimary::answer));
  }

  public Optional<Mongod.InSet> primary() {
    return snapshot.ownMongod() instanceof Mongod.InSet in && in.writable()
        ? Optional.of(in)
        : Optional.empty();
  }

  /** The image of mongod in the pod template. */
  public String image() {
    return PodTemplate.of(statefulSet).containers().stream()
        .filter(it -> it.name().equals(container))
        .map(Container::image)
        .findFirst()
        .orElse("");
  }

  /**
   * The patch of the template that gives the mongods another image. Other containers with the old
   * one get it too, such as the one that makes backups: only the same mongod can open the files.
   */
  public ObjectNode imagePatch(String next) {
    PodEditor editor = PodEditor.ofCopy(statefulSet);
    editor.pod().allContainers().stream()
        .filter(it -> it.image().equals(image()))
        .forEach(it -> it.tree().asObject().put("image", next));
    return editor.patch();
  }

  /** An annotation of the StatefulSet; empty if it has none of this name. */
  public Optional<String> annotation(String name) {
    return Optional.of(Json.text(statefulSet, "metadata", "annotations", name))
        .filter(text -> !text.isEmpty());
  }

  /** Whether an operation of this kind has begun its work on a member. */
  public boolean isMarked(int ordinal, OperationKind kind) {
    return OperationMarks.onMember(it -> annotation(it).isPresent(), Integer.toString(ordinal))
        .equals(Optional.of(kind));
  }

  /** The number of pods that the StatefulSet wants. */
  public int pods() {
    return view().replicas();
  }

  /** The ordinals of those pods. */
  public IntStream ordinals() {
    return IntStream.range(view().firstOrdinal(), view().firstOrdinal() + pods());
  }

  public String podName(int ordinal) {
    return name() + "-" + ordinal;
  }

  public Optional<JsonNode> pod(String name) {
    return podObjects.stream().filter(it -> Json.name(it).equals(name)).findFirst();
  }

  /** The specs of the existing pods. During a rollout, some differ from the template. */
  public Stream<PodTemplate> podSpecs(ConfigMaps configMaps) {
    return podObjects.stream().map(pod -> new PodTemplate(pod.path("spec"), configMaps));
  }

  public boolean isRollingOut() {
    return rollOut().isPresent();
  }

  /** The estimated time to replace one pod, from how long the pods took to become ready. */
  public Duration podRestartTime() {
    return podObjects.stream()
        .flatMap(ObservedSet::startupTime)
        .min(Comparator.naturalOrder())
        .orElse(DEFAULT_STARTUP)
        .plus(SHUTDOWN);
  }

  /** The time from a pod's creation until it last became ready. */
  private static Stream<Duration> startupTime(JsonNode pod) {
    return new PodObject(pod)
        .readySince().stream().map(ready -> Duration.between(Meta.created(pod), ready));
  }

  /** The estimated time to replace all pods, one by one. */
  public Duration rollOutTime() {
    return podRestartTime().multipliedBy(pods());
  }

  /** The name of the StatefulSet. */
  public String name() {
    return view().name();
  }

  /** Whether the pods are the routers of a sharded cluster. */
  public boolean isRouter() {
    return view().template(ConfigMaps.NONE).role().equals(Optional.of(ClusterRole.ROUTER));
  }

  /** A reason that names this StatefulSet, if it is one of several in a sharded cluster. */
  public StepReason about(StepReason reason) {
    return view().cluster().isPresent() ? ClusterPlanReason.IN_PART.with(name(), reason) : reason;
  }

  /** The view of the StatefulSet. */
  public StatefulSetObject view() {
    return new StatefulSetObject(statefulSet);
  }

  /**
   * The replacement of pods that is in progress. At its end, the controller reports both revisions
   * as equal. They are equal from the beginning if the template is changed back before that, so the
   * pods of the newest revision count, too.
   */
  private Optional<SetState.RollOut> rollOut() {
    boolean isSeen = view().isSeenByController();
    int updated = view().updatedReplicas();
    if (isSeen && view().currentRevision().equals(view().updateRevision()) && updated >= pods()) {
      return Optional.empty();
    }
    return Optional.of(
        new SetState.RollOut(isSeen ? updated : 0, pods(), isSeen ? halted() : Optional.empty()));
  }

  private Optional<StuckPod> stuck() {
    List<JsonNode> unready =
        podObjects.stream()
            .filter(view()::owns)
            .filter(pod -> Json.terminating(pod) || !new PodObject(pod).isReady())
            .toList();
    return unready.size() == 1 && view().isSeenByController()
        ? Optional.of(stuck(unready.getFirst()))
        : Optional.empty();
  }

  private StuckPod stuck(JsonNode pod) {
    String revision = new PodObject(pod).revision();
    StuckPod.Template template =
        revision.equals(view().updateRevision())
            ? StuckPod.Template.PRESENT
            : revision.equals(view().currentRevision())
                ? StuckPod.Template.FORMER
                : StuckPod.Template.GIVEN_UP;
    return new StuckPod(
        Json.name(pod), template, Json.terminating(pod), !status.problems().isEmpty());
  }

  private Optional<String> halted() {
    List<Diagnostic> lasting = status.problems().stream().filter(Diagnostic::lasting).toList();
    return Problems.grouped(lasting).stream().map(Diagnostic::causeAndLog).findFirst();
  }

  /** Whether the set has horizons, or may get them at any time. */
  public boolean hasHorizons() {
    return new ExternalServices(view()).pattern().isPresent()
        || (snapshot.ownMongod() instanceof Mongod.InSet in && !in.config().horizons().isEmpty());
  }
}

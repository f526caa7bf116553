package io.setkeeper.kubernetes.history;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.history.Mark;
import io.setkeeper.kubernetes.exit.MongodTermination;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The marks for the ends of pods, of their mongods, and of seeding. Pure. */
public final class PodMarks {
  private PodMarks() {}

  /**
   * What has ended between two views of the objects.
   *
   * @param now the time of day
   */
  public static List<Mark> between(WatchedObjects before, WatchedObjects after, Instant now) {
    List<Mark> marks = new ArrayList<>();
    Map<String, ObjectNode> gone = new LinkedHashMap<>();
    before.pods().forEach(pod -> gone.put(Json.uid(pod), pod));
    for (ObjectNode tree : after.pods()) {
      PodObject pod = new PodObject(tree);
      Optional<PodObject> old =
          Optional.ofNullable(gone.remove(Json.uid(tree))).map(PodObject::new);
      if (old.filter(pod::equals).isPresent()) {
        continue;
      }

      // An end that no watch has shown as it happened has the time that the pod gives.
      boolean isLive = old.isPresent() && before.isCurrent();
      if (ends(pod) && old.filter(PodMarks::ends).isEmpty()) {
        marks.add(podEnd(pod, after.statefulSet(), isLive ? now : deleted(pod, now)));
      }
      if (old.flatMap(it -> seedEnd(it, now)).isEmpty()) {
        seedEnd(pod, now).ifPresent(marks::add);
      }
      lastRun(pod)
          .filter(
              run -> !old.flatMap(PodMarks::lastRun).map(PodMarks::id).equals(Optional.of(id(run))))
          .flatMap(run -> mongodEnd(pod, run, isLive ? now : finished(run, now)))
          .ifPresent(marks::add);
    }
    gone.values().stream()
        .map(PodObject::new)
        .filter(pod -> !ends(pod))
        .forEach(pod -> marks.add(podEnd(pod, after.statefulSet(), now)));
    return marks;
  }

  /** How an empty member gets its data. Older readers know the kind {@code action}. */
  private static Optional<Mark> seedEnd(PodObject pod, Instant now) {
    JsonNode run =
        pod.status(SeedReport.CONTAINER).flatMap(PodMarks::ended).orElseGet(Json::object);
    SeedReport report = SeedReport.lastIn(Json.text(run, "message")).orElse(null);
    if (report == null || report.phase() == SeedReport.Phase.RUNNING) {
      return Optional.empty();
    }
    String what =
        report.phase() == SeedReport.Phase.SEEDED ? "Seeded from the backup" : "Initial sync";
    Mark mark = Mark.of(finished(run, now), Mark.Kind.ACTION, pod.name(), what, report.detail());
    return Optional.of(mark.named(Json.uid(pod.tree()) + id(run)));
  }

  private static boolean ends(PodObject pod) {
    return pod.isTerminating() || pod.hasEnded();
  }

  private static Mark podEnd(PodObject pod, Optional<ObjectNode> statefulSet, Instant now) {
    Optional<ObjectNode> disruption = pod.condition("DisruptionTarget");
    boolean isDrain =
        disruption
            .filter(it -> Json.text(it, "reason").equals("EvictionByEvictionAPI"))
            .isPresent();
    Optional<String> trouble =
        disruption
            .flatMap(it -> Fields.optional(it, "message"))
            .or(() -> Fields.optional(pod.tree(), "status", "message"));
    String why =
        isDrain
            ? "it was evicted from node %s, as by a drain".formatted(pod.node().orElse(""))
            : trouble.orElseGet(() -> deletion(pod, statefulSet));
    return Mark.of(now, Mark.Kind.POD_END, pod.name(), "Pod ends", why)
        .warning(!isDrain && trouble.isPresent())
        .named(Json.uid(pod.tree()));
  }

  private static String deletion(PodObject pod, Optional<ObjectNode> statefulSet) {
    if (statefulSet.isEmpty() || Json.terminating(statefulSet.get())) {
      return "the StatefulSet was deleted";
    }
    StatefulSetObject set = new StatefulSetObject(statefulSet.get());
    int index = StatefulSetObject.ordinal(pod.name(), set.name()).orElse(0) - set.firstOrdinal();
    if (index < 0 || index >= set.replicas()) {
      return "the StatefulSet was scaled to " + set.replicas();
    }
    // The controller deletes the first pod before it reports the new revision.
    return set.isSeenByController() && pod.revision().equals(set.updateRevision())
        ? "it was deleted"
        : "it is replaced by a pod of the new template";
  }

  /** The last run of the pod's mongod that has ended. */
  private static Optional<JsonNode> lastRun(PodObject pod) {
    if (pod.containerStatuses().stream().allMatch(status -> ended(status).isEmpty())) {
      return Optional.empty();
    }
    return pod.template(ConfigMaps.NONE)
        .member()
        .flatMap(member -> pod.status(member.container().name()))
        .flatMap(PodMarks::ended);
  }

  private static Optional<JsonNode> ended(JsonNode status) {
    return Stream.of("state", "lastState")
        .map(state -> Json.at(status, state, "terminated"))
        .filter(JsonNode::isObject)
        .findFirst();
  }

  private static String id(JsonNode run) {
    return Json.text(run, "containerID") + Json.text(run, "startedAt");
  }

  private static Instant deleted(PodObject pod, Instant now) {
    return Fields.optional(pod.tree(), "metadata", "deletionTimestamp")
        .map(end -> Instant.parse(end).minus(pod.grace(Duration.ZERO)))
        .filter(now::isAfter)
        .orElse(now);
  }

  private static Instant finished(JsonNode run, Instant now) {
    return Fields.optional(run, "finishedAt").map(Instant::parse).filter(now::isAfter).orElse(now);
  }

  /**
   * A reason quotes mongod's log after a colon. That is left out: it may have a password, or data.
   */
  private static Optional<Mark> mongodEnd(PodObject pod, JsonNode run, Instant at) {
    Optional<String> failure =
        MongodTermination.of(pod.tree()).map(end -> end.why().cause().split(": ", 2)[0]);
    if (ends(pod)
        && (failure.isEmpty() || Json.text(run, "reason").equals("ContainerStatusUnknown"))) {
      return Optional.empty();
    }
    return Optional.of(
        Mark.of(
                at,
                Mark.Kind.MONGOD_END,
                pod.name(),
                "mongod ended",
                failure.orElse("it was shut down (exit code 0)"))
            .warning(true)
            .named(Json.uid(pod.tree()) + id(run)));
  }
}

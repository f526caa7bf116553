package io.setkeeper.rehearsal;

import io.setkeeper.authoring.checklist.Requests;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.restore.common.Original;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What a rehearsal is going to do, and what it needs for that. */
public final class RehearsalPlan {
  /** The usual time of a fault, a check or an expansion. */
  private static final Duration STEP = Duration.ofSeconds(20);

  /** That of a member's restart during an upgrade. */
  private static final Duration RESTART = Duration.ofSeconds(30);

  private final CopySource source;
  private final RehearsalRequest request;
  private final List<RehearsalStep> steps;
  private final boolean replacesCopy;
  private final Optional<Duration> restoreTime;

  RehearsalPlan(
      CopySource source,
      RehearsalRequest request,
      List<RehearsalStep> steps,
      boolean replacesCopy) {
    this.source = source;
    this.request = request;
    this.steps = steps;
    this.replacesCopy = replacesCopy;
    this.restoreTime = source.recovery().map(RecoveryTime::estimate);
  }

  private int pods() {
    return source.parts().stream().mapToInt(source::pods).sum();
  }

  private Requests requests() {
    Requests all = Requests.NONE;
    for (Original part : source.parts()) {
      ObjectNode statefulSet = part.statefulSet().deepCopy();
      BackupContainer.removeFrom(statefulSet);
      Requests pod = Requests.ofPod(PodTemplate.of(statefulSet).spec());
      all = Collections.nCopies(source.pods(part), pod).stream().reduce(all, Requests::plus);
    }
    return all;
  }

  /** The size of each volume in bytes. */
  private List<Long> volumes() {
    List<Long> sizes = new ArrayList<>();
    for (Original part :
        source.parts().stream().filter(it -> it.template().member().isPresent()).toList()) {
      ObjectNode statefulSet = part.statefulSet().deepCopy();
      ExpandedStorage.of(statefulSet).ifPresent(it -> it.writeInto(statefulSet));
      for (ObjectNode template : new StatefulSetObject(statefulSet).claimTemplates()) {
        Optional<Quantity> chosen =
            source
                .stored()
                .request()
                .storage()
                .filter(_ -> part.dataVolume().equals(Optional.of(Json.name(template))));
        Quantity size = chosen.orElse(Pvcs.requested(template));
        sizes.addAll(Collections.nCopies(source.pods(part), size.bytes()));
      }
    }
    return sizes;
  }

  private long storage() {
    return volumes().stream().mapToLong(it -> it).sum();
  }

  private Duration time() {
    return steps.stream().map(this::time).reduce(Duration.ZERO, Duration::plus);
  }

  private Duration time(RehearsalStep step) {
    return switch (step) {
      case RESTORE -> restoreTime.orElse(Duration.ZERO);
      case RECOVERY_TIME, CREDENTIALS, SPREADING, TESTS_BEFORE, TESTS_AFTER -> Duration.ZERO;
      case UPGRADE, OPENING -> RESTART.multipliedBy(pods());
      case SCRUB -> restoreTime.orElse(Duration.ZERO).plus(RESTART).multipliedBy(2);
      case NETWORK_POLICY, POD_DELETION, CRASH, VOLUME_EXPANSION, REMOVAL -> STEP;
    };
  }

  /** The sentences that precede a rehearsal. */
  List<String> summary() {
    CopyPlace place = source.place();
    List<String> lines = new ArrayList<>();
    lines.add(
        "Rehearsal of %s from namespace %s, in namespace %s"
            .formatted(place.source(), place.sourceNamespace(), place.namespace()));
    lines.add("Pods: %d, which request %s".formatted(pods(), requests()));
    lines.add(
        "Volumes: %d, with %s%s%s"
            .formatted(
                volumes().size(),
                Quantity.of(storage()),
                request.withFaults() ? ". The expansion adds 1Gi for each member of one set" : "",
                request.scrub().isPresent() && source.members().containsValue(1)
                    ? ". During the scrub, each replica set has a second pod and volume"
                    : ""));
    lines.add(
        "Time: about %s%s%s"
            .formatted(
                DurationText.rounded(time()),
                restoreTime.isEmpty() ? ", plus the restore" : "",
                request.tests().isEmpty() && request.scrub().isEmpty()
                    ? ""
                    : ", plus your commands"));
    if (replacesCopy) {
      lines.add(
          "The present copy is deleted first, with its data. The Secrets of its declared users stay.");
    }
    lines.add(
        "Whoever may read Secrets, create pods or run commands in pods in namespace %s can see the original data%s, and the repository's password and keys during the restore."
            .formatted(
                place.namespace(),
                request.scrub().isPresent() ? " until the scrub has finished" : ""));
    return lines;
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>(summary());
    for (int i = 0; i < steps.size(); i++) {
      lines.add("%d. %s".formatted(i + 1, steps.get(i).action()));
    }
    return lines;
  }

  public ObjectNode json() {
    ObjectNode json = RehearsalReport.head(source.place());
    json.put("pods", pods())
        .put("cpuMillis", requests().cpu())
        .put("memoryBytes", requests().memory());
    json.put("volumes", volumes().size())
        .put("storageBytes", storage())
        .put("seconds", time().toSeconds());
    ArrayNode labels = json.putArray("steps");
    steps.forEach(it -> labels.addObject().put("step", it.label()));
    return json;
  }
}

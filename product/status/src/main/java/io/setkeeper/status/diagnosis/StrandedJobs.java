package io.setkeeper.status.diagnosis;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.state.Placement;
import io.setkeeper.kubernetes.Placements;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.status.problem.StatusCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The pods of the restore test and of the maintenance that a failed node holds up. A CronJob starts
 * no further run while it has such a pod. Pure.
 */
record StrandedJobs(Subject subject, Instant now) {
  /** The time that a kubelet may need to end a pod, or an autoscaler to add a node. */
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  Stream<Diagnostic> among(List<JsonNode> pods) {
    return pods.stream()
        .map(PodObject::new)
        .filter(it -> !it.hasEnded())
        .flatMap(it -> problem(it).stream());
  }

  private Optional<Diagnostic> problem(PodObject pod) {
    boolean isTest = pod.label(Labels.RESTORE_TEST_OF).equals(subject.name());
    if (!isTest && !pod.label(Labels.MAINTENANCE_OF).equals(subject.name())) {
      return Optional.empty();
    }
    Placement placement = Placements.of(pod);
    String object = "pod/" + pod.name();
    if (isTest && isLongAgo(placement.strandedSince())) {
      return Optional.of(
          StatusCode.JOB_STRANDED.error(
              object,
              "no working node can reach its volume, so no restore test runs",
              "The volume has nothing that the repository lacks. Unless its node returns, delete it, and then apply the manifests again: "
                  + kubectl(
                      "delete jobs,pvc -l %s=%s"
                          .formatted(Labels.RESTORE_TEST_OF, subject.name()))));
    }
    Optional<Instant> deleted =
        Fields.optional(pod.tree(), "metadata", "deletionTimestamp").map(Instant::parse);
    if (pod.node().isEmpty() || (placement.unreportedSince().isEmpty() && !isLongAgo(deleted))) {
      return Optional.empty();
    }
    String delete = kubectl("delete pod %s --force --grace-period=0".formatted(pod.name()));
    return Optional.of(
        StatusCode.JOB_STRANDED.error(
            object,
            "its node %s does not respond, so no %s runs"
                .formatted(pod.node().get(), isTest ? "restore test" : "maintenance"),
            pod.specifiedGrace().isZero()
                ? "The next run starts when Kubernetes has evicted the pod, by default after five minutes. To continue now: "
                    + delete
                : "Update the manifests with setkeeper modernize or helm upgrade, so that this resolves itself in future. To continue now: "
                    + delete));
  }

  private boolean isLongAgo(Optional<Instant> time) {
    return time.filter(it -> now.isAfter(it.plus(PATIENCE))).isPresent();
  }

  private String kubectl(String words) {
    return subject.commands().kubectl(words);
  }
}

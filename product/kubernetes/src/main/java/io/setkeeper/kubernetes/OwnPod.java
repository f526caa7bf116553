package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.stall.DiskFailovers;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.vitals.VolumeRollbacks;
import io.setkeeper.kubernetes.history.RollbackAnnotation;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The sidecar's own pod, the only one that it labels and annotates. */
public final class OwnPod {
  /**
   * The label for the member's role. A Service that selects {@code primary} follows the primary.
   */
  public static final String ROLE = Labels.ROLE;

  /** Every supported sidecar has these features. Scripts and other builds of the CLI read them. */
  private static final String CAPABILITIES =
      "drain-writes,shards,hold-removal,standby,restart-pipe";

  private final NamespacedApi api;
  private final String name;

  public OwnPod(KubernetesClient client, String namespace, String name) {
    this.api = new NamespacedApi(client, namespace);
    this.name = name;
  }

  /** Whether the pod is terminating, as the API server has it now. */
  public sealed interface Fate {
    /** The pod is not terminating, as far as the API server knows. */
    record Stays() implements Fate {}

    /**
     * The pod is terminating or gone.
     *
     * @param grace its grace period
     */
    record Ends(Duration grace) implements Fate {}

    /** The API server refused the request or did not answer. */
    record Unknown(String why) implements Fate {}
  }

  /** Asks the API server, because a watch may be behind. */
  public Fate fate() {
    try {
      return api.get(Kind.POD, name)
          .map(PodObject::new)
          .map(pod -> StateMapper.grace(pod).<Fate>map(Fate.Ends::new).orElseGet(Fate.Stays::new))
          .orElseGet(() -> new Fate.Ends(Duration.ZERO));
    } catch (ApiException e) {
      return new Fate.Unknown(e.getMessage());
    }
  }

  /**
   * The member's role and condition, and the sidecar's latest decision, as they are written on the
   * pod.
   */
  public record Status(
      String role,
      String kind,
      String rule,
      String what,
      String why,
      Optional<MemberCondition> condition,
      DiskFailovers failovers) {
    public static Status of(
        String role,
        Decision decision,
        Optional<MemberCondition> condition,
        DiskFailovers failovers) {
      Reason reason = decision.reason();
      return new Status(
          role, decision.kind(), reason.rule(), reason.what(), reason.why(), condition, failovers);
    }
  }

  /** The condition on a pod. It is out of date while the sidecar that would remove it is down. */
  public static Optional<MemberCondition> condition(PodObject pod) {
    return MemberCondition.parse(Meta.annotation(pod.tree(), Annotations.CONDITION))
        .filter(_ ->
            pod.template(ConfigMaps.NONE).sidecars().stream()
                .flatMap(it -> pod.status(it.name()).stream())
                .allMatch(it -> it.path("state").has("running")));
  }

  /** The set's latest failovers because of a disk, as this pod has them. */
  public static DiskFailovers diskFailovers(PodObject pod) {
    return DiskFailovers.parse(Meta.annotation(pod.tree(), Annotations.DISK_FAILOVERS));
  }

  /** Writes the status and the sidecar's capabilities on the pod. */
  public Outcome publish(Status status) {
    String failovers = status.failovers().text();
    return merge(
        Map.of(
            "labels",
            Map.of(ROLE, status.role()),
            "annotations",
            Json.object()
                .put(Annotations.DECISION, status.what())
                .put(Annotations.REASON, status.why())
                .put(Annotations.DECISION_KIND, status.kind())
                .put(Annotations.RULE, status.rule())
                .put(Annotations.DISK_FAILOVERS, failovers.isEmpty() ? null : failovers)
                .put(
                    Annotations.CONDITION,
                    status.condition().map(MemberCondition::text).orElse(null))
                .put(Annotations.CAPABILITIES, CAPABILITIES)));
  }

  /** Writes the report for {@code status} on the pod. */
  public Outcome publishReport(String report) {
    return merge(Map.of("annotations", Map.of(Annotations.MEMBER_REPORT, report)));
  }

  /** Writes the state of the backups on the pod. */
  public Outcome publishBackup(String report) {
    return merge(Map.of("annotations", Map.of(Annotations.BACKUP_REPORT, report)));
  }

  /** Writes the growth of the volume on the pod, or removes it. */
  public Outcome publishDiskGrowth(OptionalLong bytesPerDay) {
    String value = bytesPerDay.isPresent() ? Long.toString(bytesPerDay.getAsLong()) : null;
    return merge(Map.of("annotations", Json.object().put(Annotations.DISK_GROWTH, value)));
  }

  /** Writes the member's rollbacks on the pod, or removes them. */
  public Outcome publishRollbacks(VolumeRollbacks rollbacks) {
    String value = RollbackAnnotation.text(rollbacks).orElse(null);
    return merge(Map.of("annotations", Json.object().put(Annotations.ROLLBACKS, value)));
  }

  /** Writes the state of the declared users on the pod. */
  public Outcome publishUsers(UserReport report) {
    return merge(Map.of("annotations", Map.of(Annotations.USERS_REPORT, report.text())));
  }

  private Outcome merge(Map<String, ?> metadata) {
    try {
      api.merge(Kind.POD, name, Map.of("metadata", metadata));
      return new Outcome.Done();
    } catch (ApiException e) {
      return e.outcome();
    }
  }
}

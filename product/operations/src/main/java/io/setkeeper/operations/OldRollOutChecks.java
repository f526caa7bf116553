package io.setkeeper.operations;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.manifests.template.PodTemplate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What must hold before the pods of a set are replaced one by one. Pure. */
public final class OldRollOutChecks {
  /** A pod can take longer than usual: its image is pulled, or its node is full. */
  private static final int MARGIN = 20;

  private OldRollOutChecks() {}

  /**
   * What keeps the pods from being replaced safely. Each obstacle is a sentence with its remedy.
   */
  public static List<String> obstacles(ObservedSet set, PodTemplate template) {
    return Stream.of(strategy(set), sidecar(template)).flatMap(Optional::stream).toList();
  }

  /** What a person should know before, although it keeps nobody from the change. */
  static List<String> warnings(ObservedSet set) {
    long voters =
        set.primary().map(Mongod.InSet::config).map(config -> config.voters().size()).orElse(0);
    return voters > 0 && voters < 3
        ? List.of(
            "the set has %s, so writes stop while %s is replaced"
                .formatted(
                    voters == 1 ? "one voter" : "two voters", voters == 1 ? "it" : "either one"))
        : List.of();
  }

  /**
   * Whether a member finds its way back into the set after its pod was replaced.
   *
   * @param window the time that the primary's oplog covers; empty or zero if it is not known
   * @param perPod how long the replacement of a pod takes, about
   */
  static Optional<String> oplog(Optional<Duration> window, Duration perPod) {
    return window
        .filter(Duration::isPositive)
        .filter(covered -> covered.compareTo(perPod.multipliedBy(MARGIN)) < 0)
        .map(
            covered ->
                "the oplog covers only %d minutes: a member whose pod takes longer to come back copies all data again. Enlarge it on each mongod first: db.adminCommand({replSetResizeOplog: 1, size: MEGABYTES})"
                    .formatted(covered.toMinutes()));
  }

  private static Optional<String> strategy(ObservedSet set) {
    String type = Json.text(set.statefulSet(), "spec", "updateStrategy", "type");
    boolean isPartial =
        Json.at(set.statefulSet(), "spec", "updateStrategy", "rollingUpdate", "partition").asInt(0)
            > 0;
    if (type.equals("OnDelete") || isPartial) {
      return Optional.of(
          "Kubernetes does not replace all pods by itself: set spec.updateStrategy to {type: RollingUpdate}, without a partition");
    }
    return Optional.empty();
  }

  /** Only Setkeeper's sidecar keeps a pod from being ready while its member can't join. */
  private static Optional<String> sidecar(PodTemplate template) {
    boolean holds =
        template.allContainers().stream()
            .filter(container -> KnownImages.isSetkeeper(container.image()))
            .map(Container::tree)
            .anyMatch(container -> Json.has(container, "readinessProbe"));
    return holds
        ? Optional.empty()
        : Optional.of(
            "no sidecar of Setkeeper with a readiness probe is in the pods, so nothing stops the replacement at a member that does not come back: run setkeeper modernize on the manifest first");
  }
}

package io.setkeeper.kubernetes;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.Pod;
import io.setkeeper.kubernetes.exit.MongodTermination;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.HiddenVolume;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.RestartProbe;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The containers of a pod: which one runs mongod, and what its command line says. Config files are
 * not read.
 */
final class Containers {
  private Containers() {}

  /** The replica set's name, if mongod's command line has it. */
  static Optional<String> setName(PodObject pod) {
    return pod.template(ConfigMaps.NONE).member().flatMap(MongodSpec::setName);
  }

  /**
   * Whether the pod's mongod container is running. If it is not known which container runs mongod,
   * any that runs and is no sidecar counts: a recovery must never take a live member for dead.
   */
  static boolean mongodRuns(PodObject pod) {
    PodTemplate template = pod.template(ConfigMaps.NONE);
    Set<String> mongods =
        template
            .member()
            .map(member -> Set.of(member.container().name()))
            .orElseGet(() ->
                template.containers().stream()
                    .filter(container -> !container.isKnownSidecar() && !container.isBackup())
                    .map(Container::name)
                    .collect(Collectors.toUnmodifiableSet()));
    return pod.containerStatuses().stream()
        .filter(status -> mongods.contains(Json.text(status, "name")))
        .anyMatch(status -> status.path("state").has("running"));
  }

  /** The pod's running mongod container; empty if it is not known which one it is. */
  static Optional<MongodContainer> mongod(PodObject pod) {
    return pod.template(ConfigMaps.NONE)
        .member()
        .map(MongodSpec::container)
        .flatMap(it -> pod.status(it.name()).flatMap(status -> running(pod, it, status)));
  }

  private static Optional<MongodContainer> running(
      PodObject pod, Container container, JsonNode status) {
    boolean losesData = HiddenVolume.in(pod.tree(), ConfigMaps.NONE).isPresent();
    return Fields.optional(status, "imageID")
        .flatMap(image ->
            Fields.optional(status, "state", "running", "startedAt")
                .map(since ->
                    new MongodContainer(
                        image, Instant.parse(since), RestartProbe.isIn(container), losesData)));
  }

  static Pod.Seed seed(PodObject pod) {
    return pod.status(SeedReport.CONTAINER)
        .map(status -> status.path("state"))
        .map(it -> new Pod.Seed(it.has("running"), Json.text(it.path("terminated"), "message")))
        .orElse(Pod.Seed.NONE);
  }

  /** The last failure of each pod's mongod, by pod name. Most pods have none. */
  static Map<String, MongodTermination> ends(List<ObjectNode> pods) {
    Map<String, MongodTermination> ends = new HashMap<>();
    pods.forEach(pod -> MongodTermination.of(pod).ifPresent(end -> ends.put(Json.name(pod), end)));
    return ends;
  }

  /** Whether one of the pod's containers makes backups. */
  static boolean hasBackup(PodObject pod) {
    return pod.template(ConfigMaps.NONE).containers().stream().anyMatch(Container::isBackup);
  }

  /**
   * The containers that certainly manage a replica set, each as {@code name (image)}. An init
   * container does not count, because it has ended by now, unless it is a native sidecar.
   */
  static List<String> sidecars(PodObject pod) {
    return pod.template(ConfigMaps.NONE).allContainers().stream()
        .filter(container ->
            container.list().equals("containers")
                || container.tree().path("restartPolicy").asString("").equals("Always"))
        .filter(Container::isKnownSidecar)
        .map(container -> "%s (%s)".formatted(container.name(), container.image()))
        .toList();
  }
}

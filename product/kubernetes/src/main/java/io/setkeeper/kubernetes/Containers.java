package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.kubernetes.exit.MongodEnd;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The containers of a pod: which one runs mongod, and what its command line says. */
final class Containers {
  private Containers() {}

  /** The replica set's name, if mongod's command line has it. */
  static Optional<String> setName(GenericKubernetesResource pod) {
    return template(pod.get("spec")).member().flatMap(Mongod::setName);
  }

  /**
   * Whether the pod's mongod container is running. If it is not known which container runs mongod,
   * any that runs and is no sidecar counts: a recovery must never take a live member for dead.
   */
  static boolean mongodRuns(GenericKubernetesResource pod) {
    PodTemplate template = template(pod.get("spec"));
    Set<String> mongods =
        template
            .member()
            .map(member -> Set.of(member.container().name()))
            .orElseGet(
                () ->
                    template.containers().stream()
                        .filter(
                            container ->
                                !KnownImages.isSidecar(container.image()) && !container.isBackup())
                        .map(Container::name)
                        .collect(Collectors.toUnmodifiableSet()));
    return Fields.objects(pod, "status", "containerStatuses").stream()
        .filter(status -> mongods.contains(String.valueOf(status.get("name"))))
        .anyMatch(status -> status.get("state") instanceof Map<?, ?> s && s.containsKey("running"));
  }

  /** The pod's running mongod container; empty if it is not known which one it is. */
  static Optional<MongodContainer> mongod(GenericKubernetesResource pod) {
    return template(pod.get("spec"))
        .member()
        .map(member -> member.container().name())
        .flatMap(
            name ->
                Fields.objects(pod, "status", "containerStatuses").stream()
                    .filter(status -> name.equals(status.get("name")))
                    .findFirst())
        .flatMap(Containers::running);
  }

  private static Optional<MongodContainer> running(Map<?, ?> status) {
    return status.get("imageID") instanceof String image
            && !image.isEmpty()
            && status.get("state") instanceof Map<?, ?> state
            && state.get("running") instanceof Map<?, ?> running
            && running.get("startedAt") instanceof String since
        ? Optional.of(new MongodContainer(image, Instant.parse(since)))
        : Optional.empty();
  }

  /** The last failure of each pod's mongod, by pod name. Most pods have none. */
  static Map<String, MongodEnd> ends(List<GenericKubernetesResource> pods) {
    Map<String, MongodEnd> ends = new HashMap<>();
    pods.forEach(pod -> end(pod).ifPresent(end -> ends.put(pod.getMetadata().getName(), end)));
    return ends;
  }

  /** The last failure of a pod's mongod. */
  static Optional<MongodEnd> end(GenericKubernetesResource pod) {
    boolean anyHasEnded =
        Fields.objects(pod, "status", "containerStatuses").stream()
            .flatMap(status -> Stream.of("state", "lastState").map(status::get))
            .anyMatch(state -> state instanceof Map<?, ?> s && s.containsKey("terminated"));
    return anyHasEnded
        ? MongodEnd.of(JsonMapper.shared().valueToTree(pod.getAdditionalProperties()))
        : Optional.empty();
  }

  /** Whether one of the pod's containers makes backups. */
  static boolean hasBackup(GenericKubernetesResource pod) {
    return template(pod.get("spec")).containers().stream().anyMatch(Container::isBackup);
  }

  /**
   * The containers that manage a replica set, found by their images, each as {@code name (image)}.
   * An init container does not count, because it has ended by now, unless it is a native sidecar.
   */
  static List<String> keepers(GenericKubernetesResource pod) {
    return template(pod.get("spec")).allContainers().stream()
        .filter(
            container ->
                container.list().equals("containers")
                    || container.tree().path("restartPolicy").asString("").equals("Always"))
        .filter(container -> KnownImages.isSidecar(container.image()))
        .map(container -> "%s (%s)".formatted(container.name(), container.image()))
        .toList();
  }

  /**
   * The reader of a pod's containers. It does not read config files.
   *
   * @param spec the pod's spec, or that of a template
   */
  static PodTemplate template(@Nullable Object spec) {
    return new PodTemplate(
        JsonMapper.shared().valueToTree(spec == null ? Map.of() : spec), ConfigMaps.NONE);
  }
}

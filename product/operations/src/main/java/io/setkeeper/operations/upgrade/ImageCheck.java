package io.setkeeper.operations.upgrade;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.pod.PlaceholderPod;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The check that the nodes can pull the next images, before the first change of a command. Each
 * StatefulSet gets a pod that pulls them and exits. So only one node of each is tested.
 *
 * <p>The pod is deleted when the check has a result, or when the command ends. One that a killed
 * command has left terminates by itself, and is deleted by the next command or with the
 * StatefulSet.
 */
final class ImageCheck implements AutoCloseable {
  private static final Duration LIFETIME = Duration.ofMinutes(15);
  private static final Duration SCHEDULING = Duration.ofSeconds(20);

  private static final Set<String> NOT_PULLED =
      Set.of(
          "ErrImagePull",
          "ImagePullBackOff",
          "ErrImageNeverPull",
          "InvalidImageName",
          "ImageInspectError",
          "RegistryUnavailable",
          "SignatureValidationFailed");

  /** The kubelet creates a container only after it has the image. */
  private static final Set<String> PULLED =
      Set.of("CreateContainerConfigError", "CreateContainerError", "RunContainerError");

  /** An image that a StatefulSet is going to get. */
  record Wanted(ObservedSet set, String image) {
    /** A rollout that replaces no ready pod takes no member down, and may be urgent. */
    private boolean replacesReadyPod() {
      return !image.equals(set.image())
          && set.podObjects().stream()
              .map(PodObject::new)
              .filter(PodObject::isReady)
              .flatMap(it -> it.template(ConfigMaps.NONE).containers().stream())
              .anyMatch(it -> it.name().equals(set.container()) && !it.image().equals(image));
    }
  }

  private final Kube kube;
  private final InstantSource clock;
  private final boolean isEnabled;

  /** The pods that exist, with the time of their creation. */
  private final Map<Ref, Instant> pods = new LinkedHashMap<>();

  private final List<StepReason> notes = new ArrayList<>();
  private boolean hasStarted;
  private boolean isClosed;

  /**
   * @param isEnabled false in a sandbox, which pulls nothing, or at the user's request
   */
  ImageCheck(Kube kube, InstantSource clock, boolean isEnabled) {
    this.kube = kube;
    this.clock = clock;
    this.isEnabled = isEnabled;
  }

  /** What a plan says about the check. */
  List<StepReason> announcement(List<Wanted> wanted) {
    return isEnabled && wanted.stream().anyMatch(Wanted::replacesReadyPod)
        ? List.of(UpgradeReason.WILL_CHECK_IMAGES.with())
        : List.of();
  }

  /** Deletes the pods that a killed command has left. */
  void deleteLeftovers(List<ObservedSet> parts) {
    if (!isEnabled) {
      return;
    }
    for (ObservedSet part : parts) {
      kube.findIfAllowed(podOf(part))
          .filter(ImageCheck::isOurs)
          .ifPresent(_ -> delete(podOf(part)));
    }
  }

  /**
   * Starts or continues the check.
   *
   * @return the result of the operation's step; empty if that step may make its change
   */
  synchronized Optional<StepResult> step(List<Wanted> wanted) {
    if (!isEnabled) {
      return Optional.empty();
    }
    if (!hasStarted && !isClosed) {
      start(wanted.stream().filter(Wanted::replacesReadyPod).toList());
      hasStarted = true;
    }
    for (Ref pod : List.copyOf(pods.keySet())) {
      Optional<StepReason> failure = observe(pod);
      if (failure.isPresent()) {
        close();
        return Optional.of(StepResult.Blocked.refused(failure.get()));
      }
    }
    // After a signal, the pods are gone without a result.
    if (!pods.isEmpty() || isClosed) {
      return Optional.of(new StepResult.Waiting(UpgradeReason.CHECKING_IMAGES.with()));
    }
    List<StepReason> said = notes.stream().distinct().toList();
    notes.clear();
    return said.isEmpty() ? Optional.empty() : Optional.of(new StepResult.Begun(said));
  }

  private void start(List<Wanted> wanted) {
    wanted.stream()
        .collect(
            Collectors.groupingBy(it -> podOf(it.set()), LinkedHashMap::new, Collectors.toList()))
        .forEach((pod, own) -> {
          // After a transient error, this runs again.
          if (!pods.containsKey(pod)) {
            create(pod, own.getFirst().set(), own.stream().map(Wanted::image).distinct().toList());
          }
        });
  }

  private void create(Ref pod, ObservedSet set, List<String> images) {
    if (kube.find(pod).filter(it -> !isOurs(it)).isPresent()) {
      giveUp("another pod has the name " + pod.name());
    } else if (!delete(pod)) {
      giveUp("you may not delete the pod " + pod.name());
    } else {
      // Kubernetes replaces this member first.
      String member = set.name() + "-" + (set.pods() - 1);
      pods.put(pod, clock.instant());
      try {
        kube.create(
            pod,
            new PlaceholderPod(set.statefulSet(), WellKnownKeys.HOSTNAME, LIFETIME)
                .imageCheck(pod.name(), images, member));
      } catch (ApiException e) {
        if (e.isTransient()) {
          throw e;
        }
        pods.remove(pod);
        giveUp(e.getMessage());
      }
    }
  }

  /** Returns why an image can't be pulled. Any other result removes the pod. */
  private Optional<StepReason> observe(Ref ref) {
    Optional<PodObject> pod = kube.find(ref).map(PodObject::new);
    List<ObjectNode> statuses = pod.map(PodObject::containerStatuses).orElse(List.of());
    for (ObjectNode status : statuses) {
      JsonNode waiting = status.at("/state/waiting");
      if (NOT_PULLED.contains(Json.text(waiting, "reason"))) {
        String cause = Fields.optional(waiting, "message").orElse(Json.text(waiting, "reason"));
        return Optional.of(UpgradeReason.IMAGE_NOT_PULLED.with(Json.text(status, "image"), cause));
      }
    }
    boolean isPulled = !statuses.isEmpty() && statuses.stream().allMatch(ImageCheck::hasImage);
    Optional<String> obstacle =
        pod.isEmpty()
            ? Optional.of("was deleted")
            : obstacle(pod.get(), ref).filter(_ -> !isPulled);
    obstacle.ifPresent(it -> giveUp("the pod %s %s".formatted(ref.name(), it)));
    if (isPulled || obstacle.isPresent()) {
      delete(ref);
      pods.remove(ref);
    }
    return Optional.empty();
  }

  private static boolean hasImage(JsonNode status) {
    return !Json.text(status, "imageID").isEmpty()
        || PULLED.contains(Json.text(status, "state", "waiting", "reason"));
  }

  private Optional<String> obstacle(PodObject pod, Ref ref) {
    if (pod.hasEnded()) {
      return Optional.of(
          "has failed"
              + Fields.optional(pod.tree(), "status", "reason").map(" with "::concat).orElse(""));
    }
    boolean isLate =
        clock.instant().isAfter(Objects.requireNonNull(pods.get(ref)).plus(SCHEDULING));
    return Optional.of("has found no node").filter(_ -> isLate && pod.node().isEmpty());
  }

  private void giveUp(String cause) {
    notes.add(UpgradeReason.IMAGES_NOT_CHECKED.with(cause));
  }

  /** Returns whether the user may delete the pod. The server also tells that for a missing one. */
  private boolean delete(Ref pod) {
    try {
      kube.deleteNow(pod);
    } catch (ApiException e) {
      if (!e.isNotFound() && !e.isForbidden()) {
        throw e;
      }
      return e.isNotFound();
    }
    return true;
  }

  private static Ref podOf(ObservedSet set) {
    return Ref.to(Kind.POD, Json.namespace(set.statefulSet()), set.name() + "-image-check");
  }

  private static boolean isOurs(JsonNode pod) {
    return Meta.labels(pod).containsKey(Labels.PLACEHOLDER_OF);
  }

  /** Deletes the pods. Any thread may call it. */
  @Override
  public synchronized void close() {
    isClosed = true;
    try {
      pods.keySet().forEach(this::delete);
    } catch (ApiException _) {
      // The command reports its own failure, and the next one deletes them.
    }
    pods.clear();
  }
}

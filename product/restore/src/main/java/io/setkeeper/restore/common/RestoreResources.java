package io.setkeeper.restore.common;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.state.ResumeReason;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The CPU and memory of the pods that restore beside running members. They get mongod's, because
 * they do its work. If the Kubernetes cluster has no room for that, they fall back to those of the
 * backup container.
 *
 * <p>The fallback is in an annotation of the pod template, so any command can apply it. The
 * StatefulSets have the update strategy {@code OnDelete}, so that restarts no pod by itself.
 */
public final class RestoreResources {
  /** The time in which an autoscaler may add a node. */
  public static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Kube kube;
  private final InstantSource clock;
  private Optional<Instant> deadline = Optional.empty();

  public RestoreResources(Kube kube, InstantSource clock) {
    this.kube = kube;
    this.clock = clock;
  }

  /** Raises the requests and the existing limits of an auxiliary pod to mongod's. Pure. */
  public static void raise(PodEditor pod, Container mongod) {
    ObjectNode minimum = Json.object();
    sized(pod).forEach(container -> raise(container, mongod, minimum));
    if (!minimum.isEmpty()) {
      pod.annotations().put(Annotations.MINIMUM_RESOURCES, minimum.toString());
    }
  }

  /**
   * Does the same for an init container of a member. It needs no fallback, because it ends before
   * mongod starts, so the pod reserves no more than without it.
   */
  public static void raise(ObjectNode initContainer, Container mongod) {
    raise(initContainer, mongod, Json.object());
  }

  private static void raise(ObjectNode container, Container mongod, ObjectNode previous) {
    for (String resource : List.of("cpu", "memory")) {
      for (String kind : List.of("requests", "limits")) {
        String own = amount(container, kind, resource);
        String wanted = amount(mongod.tree(), kind, resource);
        boolean exists = Json.has(container, "resources", kind, resource);
        if ((exists || kind.equals("requests")) && value(wanted).compareTo(value(own)) > 0) {
          Json.with(previous, kind).put(resource, exists ? own : null);
          Json.with(container, "resources", kind).put(resource, wanted);
        }
      }
    }
  }

  /** The container that restores, and the one that idles afterwards. Both have the same size. */
  private static List<ObjectNode> sized(PodEditor pod) {
    return Stream.concat(
            pod.containers().items().stream(),
            pod.initContainers().items().stream().filter(BackupContainer::makesBackups))
        .toList();
  }

  /** A request defaults to the limit, and a limit is at least the request. */
  private static String amount(JsonNode container, String kind, String resource) {
    return Stream.of(kind, "limits", "requests")
        .flatMap(it -> Fields.optional(container, "resources", it, resource).stream())
        .findFirst()
        .orElse("0");
  }

  private static BigDecimal value(String amount) {
    return Quantity.exact(amount).orElse(BigDecimal.ZERO);
  }

  /**
   * Makes the pods smaller if one has had no room for a while. The waiting pods are replaced first.
   * If that does not help, so are the running ones, which may have taken the room or the quota.
   *
   * @param pods all that the StatefulSets should have
   * @return what has changed, if anything
   */
  public Optional<StepReason> shrinkIfStuck(List<Ref> statefulSets, List<RestoringPod> pods) {
    Instant now = clock.instant();
    deadline =
        Optional.of(deadline.orElse(now.plus(PATIENCE)))
            .filter(_ -> pods.stream().anyMatch(RestoringPod::lacksRoom));
    if (deadline.filter(it -> !now.isBefore(it)).isEmpty()) {
      return Optional.empty();
    }
    deadline = Optional.empty();
    boolean hasShrunk = false;
    try {
      for (Ref ref : statefulSets) {
        Optional<ObjectNode> patch = kube.find(ref).flatMap(RestoreResources::fallback);
        patch.ifPresent(it -> kube.patch(ref, it));
        hasShrunk |= patch.isPresent();
      }
      List<RestoringPod> large =
          pods.stream()
              .filter(it -> !Meta.annotation(it.pod(), Annotations.MINIMUM_RESOURCES).isEmpty())
              .toList();
      List<RestoringPod> waiting = large.stream().filter(RestoringPod::lacksRoom).toList();
      for (RestoringPod pod : hasShrunk || !waiting.isEmpty() ? waiting : large) {
        kube.deleteIfSame(
            Ref.to(Kind.POD, Json.namespace(pod.pod()), Json.name(pod.pod())).path(), pod.pod());
      }
      return hasShrunk || !large.isEmpty()
          ? Optional.of(ResumeReason.NO_ROOM.with())
          : Optional.empty();
    } catch (ApiException e) {
      if (e.isTransient()) {
        throw e;
      }
      // An admission rule, such as GKE Autopilot's, forbids small pods. So they keep waiting.
      return Optional.empty();
    }
  }

  private static Optional<ObjectNode> fallback(ObjectNode statefulSet) {
    String minimum =
        new StatefulSetObject(statefulSet).podAnnotation(Annotations.MINIMUM_RESOURCES);
    if (minimum.isEmpty()) {
      return Optional.empty();
    }
    PodEditor pod = PodEditor.of(statefulSet);
    ObjectNode patch = Json.object();
    PodEditor change = PodEditor.of(patch);
    change.annotations().putNull(Annotations.MINIMUM_RESOURCES);
    for (ObjectNode container : sized(pod)) {
      String name = Json.text(container, "name");
      (pod.containers().names().contains(name) ? change.containers() : change.initContainers())
          .add(PodEditor.named(name).set("resources", Json.parse(minimum)));
    }
    return Optional.of(patch);
  }
}

package io.setkeeper.manifests.model;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.StatusConditions;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A read-only view of a pod, as the API server has it. */
public record PodObject(JsonNode tree) {
  /** The label with the revision of the template from which a pod was created. */
  public static final String REVISION = "controller-revision-hash";

  /** The API server's default for terminationGracePeriodSeconds. */
  public static final Duration DEFAULT_GRACE = Duration.ofSeconds(30);

  public String name() {
    return Json.name(tree);
  }

  /** The value of a label; empty if the pod does not have it. */
  public String label(String key) {
    return Json.text(tree, "metadata", "labels", key);
  }

  /** The revision of the template from which the pod was created. */
  public String revision() {
    return label(REVISION);
  }

  /**
   * The name of the StatefulSet that the pod belongs to. If a StatefulSet is deleted without its
   * pods, they have no controller until the next StatefulSet of that name adopts them. Until then,
   * the name comes from the label {@link WellKnownKeys#POD_NAME}.
   */
  public Optional<String> statefulSet() {
    Optional<ObjectNode> controller = Meta.controller(tree);
    if (controller.isPresent()) {
      return controller
          .filter(owner -> Meta.kind(owner).equals("StatefulSet"))
          .map(owner -> Json.text(owner, "name"));
    }
    return Optional.of(label(WellKnownKeys.POD_NAME))
        .filter(name()::equals)
        .map(name -> name.replaceFirst("-[0-9]+$", ""));
  }

  /** The node that the pod is bound to. */
  public Optional<String> node() {
    return Fields.optional(tree, "spec", "nodeName");
  }

  /** The grace period in the pod's spec. */
  public Duration specifiedGrace() {
    return Duration.ofSeconds(
        Json.number(tree, DEFAULT_GRACE.toSeconds(), "spec", "terminationGracePeriodSeconds"));
  }

  /** What the pod runs. */
  public PodTemplate template(ConfigMaps configMaps) {
    return new PodTemplate(tree.path("spec"), configMaps);
  }

  /** The names of the PVCs that the pod's volumes use. */
  public List<String> pvcs() {
    return Fields.objects(tree, "spec", "volumes").stream()
        .flatMap(volume -> Fields.optional(volume, "persistentVolumeClaim", "claimName").stream())
        .toList();
  }

  /** The phase, such as {@code Pending}; empty if it is not set yet. */
  public String phase() {
    return Json.text(tree, "status", "phase");
  }

  public Optional<String> ip() {
    return Fields.optional(tree, "status", "podIP");
  }

  /** The condition of this type, if its status is True. */
  public Optional<ObjectNode> condition(String type) {
    return StatusConditions.find(tree, type, "True");
  }

  /** Whether the pod is Ready. A terminating pod may still be. */
  public boolean isReady() {
    return condition("Ready").isPresent();
  }

  /** The test that Kubernetes' controllers use. */
  public boolean isRunningAndReady() {
    return phase().equals("Running") && isReady();
  }

  /** When the pod last became Ready; empty if it is not Ready, or if the time is missing. */
  public Optional<Instant> readySince() {
    return condition("Ready")
        .flatMap(ready -> Fields.optional(ready, "lastTransitionTime"))
        .map(Instant::parse);
  }

  /** Whether the pod is being deleted. */
  public boolean isTerminating() {
    return Json.terminating(tree);
  }

  /** The grace period of the pod's deletion, or {@code otherwise} if none is set. */
  public Duration grace(Duration otherwise) {
    JsonNode seconds = Json.at(tree, "metadata", "deletionGracePeriodSeconds");
    return seconds.isNumber() ? Duration.ofSeconds(seconds.asLong()) : otherwise;
  }

  /** Whether the pod's phase is Failed or Succeeded. */
  public boolean hasEnded() {
    return phase().equals("Failed") || phase().equals("Succeeded");
  }

  /** The statuses of the containers that run together. */
  public List<ObjectNode> containerStatuses() {
    return Fields.objects(tree, "status", "containerStatuses");
  }

  /** The statuses of the init containers, which include native sidecars. */
  public List<ObjectNode> initContainerStatuses() {
    return Fields.objects(tree, "status", "initContainerStatuses");
  }

  /** The statuses of all containers, those of the init containers first. */
  public List<ObjectNode> allStatuses() {
    return Stream.concat(initContainerStatuses().stream(), containerStatuses().stream()).toList();
  }

  /** The status of a container or an init container; empty until the node reports it. */
  public Optional<ObjectNode> status(String container) {
    return allStatuses().stream().filter(it -> Json.text(it, "name").equals(container)).findFirst();
  }
}

package io.setkeeper.authoring.checklist;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.state.Plural;
import io.setkeeper.engine.NodeKernels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.NodeSelector;
import io.setkeeper.manifests.json.Quantity;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Some nodes of a Kubernetes cluster. Pure. */
public record Nodes(List<JsonNode> all) {
  /** The number of zones with which a replica set survives the loss of any one. */
  static final int ZONES = 3;

  /** Leaves room for the system's and the other pods' images. */
  private static final long DISK_RESERVE = 10L << 30;

  /** Those on which a pod may run. Taints that report a node's present condition do not count. */
  public Nodes accepting(JsonNode pod) {
    NodeSelector affinity = NodeSelector.ofPod(pod);
    return where(node ->
        !Json.text(node, "status", "nodeInfo", "operatingSystem").equals("windows")
            && Fields.matches(Fields.strings(pod, "nodeSelector"), Meta.labels(node))
            && affinity.matches(node)
            && Fields.objects(node, "spec", "taints").stream()
                .allMatch(taint -> tolerates(pod, taint)));
  }

  private static boolean tolerates(JsonNode pod, JsonNode taint) {
    String key = Json.text(taint, "key");
    String effect = Json.text(taint, "effect");
    return effect.equals("PreferNoSchedule")
        || key.startsWith("node.kubernetes.io/")
        || Fields.objects(pod, "tolerations").stream()
            .filter(it -> List.of("", key).contains(Json.text(it, "key")))
            .filter(it -> List.of("", effect).contains(Json.text(it, "effect")))
            .anyMatch(it ->
                Json.text(it, "operator").equals("Exists")
                    || Json.text(it, "value").equals(Json.text(taint, "value")));
  }

  /** Those that can attach the volumes of a StorageClass. */
  Nodes reaching(JsonNode storageClass) {
    return where(NodeSelector.ofStorageClass(storageClass)::matches);
  }

  private Nodes where(Predicate<JsonNode> condition) {
    return new Nodes(all.stream().filter(condition).toList());
  }

  public int zones() {
    return (int) all.stream().map(Nodes::zone).filter(it -> !it.isEmpty()).distinct().count();
  }

  /** How many pods get a node of their own, if no zone may have two more than another. */
  long roomAcrossZones() {
    Collection<Long> sizes =
        all.stream()
            .filter(it -> !zone(it).isEmpty())
            .collect(
                Collectors.groupingBy(
                    Nodes::zone,
                    Collectors.filtering(
                        it -> !Fields.flag(it, "spec", "unschedulable"), Collectors.counting())))
            .values();
    long least = sizes.stream().min(Comparator.naturalOrder()).orElse(0L);
    return sizes.stream().mapToLong(it -> Math.min(it, least + 1)).sum();
  }

  static String zone(JsonNode node) {
    return Json.text(node, "metadata", "labels", WellKnownKeys.ZONE);
  }

  NodeKernels kernels() {
    return new NodeKernels(
        all.stream().map(it -> Json.text(it, "status", "nodeInfo", "kernelVersion")).toList());
  }

  /** Why a copy of a data volume may not fit on the disk of one of them; empty if it fits. */
  Optional<String> lackOfDisk(long data) {
    // Autopilot's nodes have this prefix, and its pods a default limit of 1Gi.
    if (all.stream().anyMatch(it -> Json.name(it).startsWith("gk3-"))) {
      return Optional.of("GKE Autopilot limits a pod's use of its node's disk");
    }
    return all.stream()
        .map(it -> Requests.allocatable(it).disk())
        .min(Comparator.naturalOrder())
        .filter(disk -> disk < data + data / 2 + DISK_RESERVE)
        .map(disk ->
            "a node has only %s of disk, for a copy of up to %s"
                .formatted(Quantity.of(disk), Quantity.of(data)));
  }

  @Override
  public String toString() {
    return Plural.of(all.size(), "node") + " in " + Plural.of(Math.max(1, zones()), "zone");
  }
}

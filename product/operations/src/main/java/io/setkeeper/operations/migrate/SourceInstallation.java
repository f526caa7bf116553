package io.setkeeper.operations.migrate;

import io.setkeeper.authoring.join.JoinAddress;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.kubernetes.AnnotationReader;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.drift.JoinObjects;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.Kube;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The workload of a migration's source, and the safe way to remove it. Setkeeper changes nothing
 * there.
 *
 * @param companions the StatefulSets of its arbiter and its hidden members
 * @param pvcs the names of their PVCs and the workload's
 * @param policies the names of the NetworkPolicies that admit the new members
 */
record SourceInstallation(
    JoinAddress.Workload address,
    JsonNode workload,
    List<String> companions,
    List<String> pvcs,
    List<String> policies) {
  /** The steps for a source outside Kubernetes, or for one that can't be read. */
  static final List<StepReason> UNKNOWN =
      List.of(MigrateReason.STOP_MACHINES.with(), MigrateReason.DELETE_DATA.with());

  /** Empty unless the StatefulSet names a workload as its source. */
  static Optional<JoinAddress.Workload> address(ObservedSet set) {
    return set.annotation(Annotations.JOIN_SOURCE)
        .flatMap(it -> JoinAddress.Workload.parse(it, Json.namespace(set.statefulSet())));
  }

  /** Empty also if the workload is gone, or if the user may not read it. */
  static Optional<SourceInstallation> read(Kube kube, ObservedSet set) {
    return Kube.ifAllowed(() ->
            address(set)
                .flatMap(address ->
                    kube.findAt(address.path())
                        .map(workload -> read(kube, set, address, workload))))
        .flatMap(it -> it);
  }

  private static SourceInstallation read(
      Kube kube, ObservedSet set, JoinAddress.Workload address, JsonNode workload) {
    Function<Kind, Stream<JsonNode>> all =
        kind -> kube.listIfAllowed(kind, address.namespace()).orElse(List.of()).stream();
    List<JsonNode> companions =
        all.apply(Kind.STATEFUL_SET)
            .filter(it ->
                JoinObjects.companionsOf(address.name()).contains(Json.name(it))
                    && isSameInstallation(it, workload))
            .toList();
    return new SourceInstallation(
        address,
        workload,
        companions.stream().map(Json::name).toList(),
        all.apply(Kind.PERSISTENT_VOLUME_CLAIM)
            .map(Json::name)
            .filter(
                it -> owns(workload, it) || companions.stream().anyMatch(other -> owns(other, it)))
            .toList(),
        all.apply(Kind.NETWORK_POLICY)
            .filter(it -> JoinObjects.isPolicyOfSource(it, set.statefulSet()))
            .map(Json::name)
            .toList());
  }

  /** A similar name is not enough to tell the user to delete a StatefulSet and its PVCs. */
  private static boolean isSameInstallation(JsonNode other, JsonNode workload) {
    return !isSetkeeper(other)
        && installation(other).isPresent()
        && installation(other).equals(installation(workload));
  }

  /** Argo CD installs a chart without a release, but with its labels. */
  private static Optional<String> installation(JsonNode workload) {
    return ChartValues.release(workload)
        .or(() -> Fields.optional(workload, "metadata", "labels", WellKnownKeys.APP_INSTANCE));
  }

  /** A PVC that all pods of a StatefulSet mount is not a member's data. It may hold the backups. */
  private static boolean owns(JsonNode workload, String pvc) {
    StatefulSetObject set = new StatefulSetObject(workload);
    return set.claimTemplates().isEmpty()
        ? !isSetkeeper(workload) && new PodObject(set.templateTree()).pvcs().equals(List.of(pvc))
        : set.claimTemplates().stream()
            .anyMatch(
                it -> StatefulSetObject.ordinal(pvc, Json.name(it) + "-" + set.name()).isPresent());
  }

  private static boolean isSetkeeper(JsonNode workload) {
    return PodTemplate.of(workload).allContainers().stream().anyMatch(Container::isSetkeeper);
  }

  /**
   * The obstacle of a source whose own sidecars have been resumed, for example by a GitOps tool.
   */
  Optional<StepReason> activeSidecars() {
    return isSetkeeper(workload)
            && !AnnotationReader.read(Fields.strings(workload, "metadata", "annotations")).paused()
        ? Optional.of(MigrateReason.SOURCE_NOT_PAUSED.with(address.name(), address.namespace()))
        : Optional.empty();
  }

  /** The steps, in the order in which the user must take them. */
  List<StepReason> removal(String kubectlOptions) {
    String namespace = address.namespace();
    String workloads =
        address.kind()
            + "/"
            + address.name()
            + companions.stream().map(" statefulset/"::concat).collect(Collectors.joining());
    Optional<String> release = ChartValues.release(workload);
    Optional<ObjectNode> owner = Meta.controller(workload);
    List<StepReason> steps = new ArrayList<>();
    if (release.isPresent() || owner.isPresent()) {
      steps.add(MigrateReason.COPY_SECRETS.with(namespace));
    }
    if (isSetkeeper(workload)) {
      steps.add(MigrateReason.STAYS_PAUSED.with());
    }
    if (!pvcsAtRisk().isEmpty()) {
      steps.add(MigrateReason.PVC_IS_DELETED.with(refs("pvc", pvcsAtRisk())));
    }
    if (owner.isPresent()) {
      steps.add(
          MigrateReason.DELETE_OWNER.with(
              Meta.kind(owner.get()), Json.text(owner.get(), "name"), namespace));
    } else {
      steps.add(MigrateReason.SCALE_DOWN.with(workloads, namespace));
      steps.add(
          release
              .map(it ->
                  MigrateReason.UNINSTALL.with(
                      it, namespace, kubectlOptions.replace(" --context ", " --kube-context ")))
              .orElseGet(() -> MigrateReason.DELETE_WORKLOAD.with(workloads, namespace)));
    }
    if (!policies.isEmpty()) {
      steps.add(MigrateReason.DELETE_POLICIES.with(refs("networkpolicy", policies), namespace));
    }
    if (!pvcs.isEmpty()) {
      steps.add(MigrateReason.DELETE_PVCS.with(refs("pvc", pvcs), namespace));
    }
    if (isSetkeeper(workload)) {
      steps.add(MigrateReason.DELETE_STATE.with(DeclaredSet.recordName(address.name()), namespace));
    }
    return steps;
  }

  /**
   * A standalone's PVCs are among its manifests, and a retention policy can delete a StatefulSet's.
   */
  private List<String> pvcsAtRisk() {
    StatefulSetObject set = new StatefulSetObject(workload);
    if (set.claimTemplates().isEmpty()) {
      return new PodObject(set.templateTree()).pvcs();
    }
    boolean areDeleted =
        Meta.controller(workload).isPresent()
            || Fields.strings(workload, "spec", "persistentVolumeClaimRetentionPolicy")
                .containsValue("Delete");
    return areDeleted ? pvcs : List.of();
  }

  private static String refs(String kind, List<String> names) {
    return names.stream().map(it -> kind + "/" + it).collect(Collectors.joining(" "));
  }
}

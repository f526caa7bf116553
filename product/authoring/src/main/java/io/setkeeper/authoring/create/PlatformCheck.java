package io.setkeeper.authoring.create;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.SpreadRules;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.remote.cluster.Kube;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The check that manifests suit the nodes, storage, container runtime and load balancers of a
 * Kubernetes cluster. What can't be listed is not checked.
 */
public record PlatformCheck(Kube kube) {
  private static final String AWS = "service.beta.kubernetes.io/aws-load-balancer-";

  /** The warnings about all replica sets and routers in the files. */
  public List<Diagnostic> findings(Bundle files) {
    List<JsonNode> nodes = list(Kind.NODE).orElse(List.of());
    boolean hasCrio =
        nodes.stream()
            .anyMatch(it ->
                Json.text(it, "status", "nodeInfo", "containerRuntimeVersion")
                    .startsWith("cri-o:"));
    boolean isAws =
        nodes.stream().anyMatch(it -> Json.text(it, "spec", "providerID").startsWith("aws:"));
    WorkVolumeCheck workVolumes =
        new WorkVolumeCheck(() -> list(Kind.STORAGE_CLASS).orElse(List.of()), nodes);
    Stream<Diagnostic> ofPods =
        files
            .setsAndRouters()
            .flatMap(set ->
                Stream.of(
                    missingDefaultClass(set.item().tree())
                        .map(it ->
                            CheckCode.STORAGE_CLASS.warning(
                                set.item(),
                                it,
                                "Mark one as the default. Or, for a new set, name one: setkeeper modernize --in-place DIRECTORY --storage-class NAME")),
                    spreading(set, nodes),
                    shortNames(set).filter(_ -> hasCrio),
                    hairpin(set, files).filter(_ -> isAws)))
            .flatMap(Optional::stream);
    return Stream.concat(ofPods, files.sets().flatMap(it -> workVolumes.findings(it).stream()))
        .toList();
  }

  /** Why the new PVCs of a StatefulSet would stay pending. Static volumes need no class. */
  public Optional<String> missingDefaultClass(JsonNode statefulSet) {
    if (PvcStorageClasses.templates(statefulSet).stream()
        .allMatch(it -> PvcStorageClasses.of(it).isPresent())) {
      return Optional.empty();
    }
    return list(Kind.STORAGE_CLASS)
        .filter(all -> all.stream().noneMatch(PvcStorageClasses::isDefault))
        .filter(_ ->
            list(Kind.PERSISTENT_VOLUME).orElse(List.of()).stream()
                .noneMatch(it -> isStaticFor(statefulSet, it)))
        .map(all ->
            all.isEmpty() ? "none" : String.join(", ", all.stream().map(Json::name).toList()))
        .map(
            "the cluster has no default StorageClass, so new PVCs without a class stay pending (available: %s)"
                ::formatted);
  }

  private static boolean isStaticFor(JsonNode statefulSet, JsonNode volume) {
    String pvc = Json.text(volume, "spec", "claimRef", "name");
    return PvcStorageClasses.of(volume).orElse("").isEmpty()
        && (pvc.isEmpty() || pvc.contains("-" + Json.name(statefulSet) + "-"));
  }

  private static Optional<Diagnostic> spreading(DeclaredSet set, List<JsonNode> nodes) {
    return new SpreadRules(set.item().tree())
        .shortage(nodes)
        .map(it ->
            CheckCode.SPREADING.warning(
                set.item(),
                it,
                "Unless an autoscaler adds such nodes, add or label some. Or let the pods share them: setkeeper modernize --in-place DIRECTORY --spread preferred"));
  }

  private static Optional<Diagnostic> shortNames(DeclaredSet set) {
    return set.template().allContainers().stream()
        .map(Container::image)
        .filter(it -> !it.matches("(localhost|[^/]*[.:][^/]*)/.*"))
        .distinct()
        .reduce((all, one) -> all + ", " + one)
        .map(it ->
            CheckCode.SHORT_IMAGE_NAME.warning(
                set.item(),
                "the nodes run CRI-O, which may reject images without a registry: " + it,
                "Write full names, such as docker.io/library/mongo for mongo. With Kustomize, set newName under images"));
  }

  /** An NLB with instance targets drops a connection that returns to its own node. */
  private static Optional<Diagnostic> hairpin(DeclaredSet set, Bundle files) {
    ExternalServices services = new ExternalServices(new StatefulSetObject(set.item().tree()));
    return files
        .items("Service")
        .filter(_ -> services.memberNames().pattern().isPresent())
        .filter(it -> files.together(it, set.item()) && services.ordinalOf(it.tree()).isPresent())
        .filter(it -> Json.text(it.tree(), "spec", "type").equals("LoadBalancer"))
        .filter(it -> !hidesClientAddress(it.tree()))
        .findFirst()
        .map(_ ->
            CheckCode.EXTERNAL_SERVICE.warning(
                set.item(),
                "behind AWS's default Network Load Balancer, members can't reliably reach their own names",
                "Annotate each member's Service with %snlb-target-type: ip. See %s#aws-load-balancers"
                    .formatted(AWS, RoutableNames.DOCS)));
  }

  private static boolean hidesClientAddress(JsonNode service) {
    return Meta.annotation(service, AWS + "nlb-target-type").equals("ip")
        || Meta.annotation(service, AWS + "target-group-attributes")
            .contains("preserve_client_ip.enabled=false");
  }

  private Optional<List<JsonNode>> list(Kind kind) {
    try {
      return Optional.of(kube.list(kind, ""));
    } catch (ApiException unreadable) {
      return Optional.empty();
    }
  }
}

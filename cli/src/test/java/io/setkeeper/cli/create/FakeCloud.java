package io.setkeeper.cli.create;

import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.cli.InProcess;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.kubernetes.ApiResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A fake API server with what a cloud's new cluster has, and a terminal for its context prod. */
final class FakeCloud implements AutoCloseable {
  static final String SIDECAR = "example.org/a/keeper:1";
  private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1";
  private static final String MONITORING = "/apis/monitoring.coreos.com/v1";
  private static final String CLASSES = "/apis/storage.k8s.io/v1/storageclasses/";

  final FakeApi api = FakeApi.withStore();
  private final Path directory;
  private final List<ObjectNode> nodes = new ArrayList<>();

  FakeCloud(Path directory) {
    this.directory = directory;
    api.with("GET /version", "{\"major\": \"1\", \"minor\": \"34\"}")
        .with("GET /apis/security.openshift.io/v1", ApiResponse.NOT_FOUND)
        .with("GET " + MONITORING, ApiResponse.NOT_FOUND)
        .with("GET " + ADMISSION, "{\"resources\": [{\"name\": \"validatingadmissionpolicies\"}]}");
  }

  /** Has no default StorageClass, and one that can't expand. */
  FakeCloud eks() {
    nodes(
        "ip-10-0-%d-1.eu-west-1.compute.internal",
        "1930m", "7068Mi", "71Gi", "eu-west-1a", "eu-west-1b", "eu-west-1c");
    storageClass("gp2", "kubernetes.io/aws-ebs", "gp2").remove("allowVolumeExpansion");
    return drivers("ebs.csi.aws.com", "efs.csi.aws.com");
  }

  FakeCloud gke() {
    nodes(
        "gke-prod-default-pool-%d",
        "3920m", "12965Mi", "43Gi", "europe-west1-b", "europe-west1-c", "europe-west1-d");
    storageClass("standard", "kubernetes.io/gce-pd", "pd-standard")
        .put("volumeBindingMode", "Immediate");
    storageClass("premium-rwo", "pd.csi.storage.gke.io", "pd-ssd");
    makeDefault(storageClass("standard-rwo", "pd.csi.storage.gke.io", "pd-balanced"));
    return drivers("pd.csi.storage.gke.io");
  }

  FakeCloud aks() {
    nodes(
        "aks-nodepool1-vmss00000%d",
        "3860m", "14Gi", "111Gi", "westeurope-1", "westeurope-2", "westeurope-3");
    storageClass("azurefile-csi", "file.csi.azure.com", "Standard_LRS")
        .put("volumeBindingMode", "Immediate");
    storageClass("managed-csi", "disk.csi.azure.com", "StandardSSD_ZRS");
    storageClass("managed-csi-premium", "disk.csi.azure.com", "Premium_ZRS");
    makeDefault(storageClass("default", "disk.csi.azure.com", "StandardSSD_ZRS"));
    return drivers("disk.csi.azure.com", "file.csi.azure.com");
  }

  /** Replaces the nodes with one for each of these zones. */
  FakeCloud nodes(String name, String cpu, String memory, String disk, String... zones) {
    nodes.forEach(it -> api.objects().remove("/api/v1/nodes/" + Json.name(it)));
    nodes.clear();
    for (String zone : zones) {
      ObjectNode node = Meta.create("v1", "Node", "", name.formatted(nodes.size()));
      Json.with(node, "metadata", "labels").put(WellKnownKeys.ZONE, zone);
      Json.with(node, "status", "nodeInfo").put("kernelVersion", "6.12.40");
      Json.with(node, "status", "allocatable")
          .put("cpu", cpu)
          .put("memory", memory)
          .put("ephemeral-storage", disk);
      nodes.add(api.objects().put("/api/v1/nodes/" + Json.name(node), node));
    }
    return this;
  }

  ObjectNode node(int index) {
    return nodes.get(index);
  }

  ObjectNode storageClass(String name, String provisioner, String type) {
    ObjectNode object =
        Meta.create("storage.k8s.io/v1", "StorageClass", "", name)
            .put("provisioner", provisioner)
            .put("volumeBindingMode", "WaitForFirstConsumer")
            .put("allowVolumeExpansion", true);
    object.putObject("parameters").put(provisioner.contains("azure") ? "skuName" : "type", type);
    return api.objects().put(CLASSES + name, object);
  }

  /** Makes a class the only default. */
  void makeDefault(ObjectNode storageClass) {
    api.objects()
        .list(CLASSES.replaceFirst("/$", ""))
        .forEach(it -> Json.with(it, "metadata").remove("annotations"));
    Json.with(storageClass, "metadata", "annotations")
        .put("storageclass.kubernetes.io/is-default-class", "true");
  }

  FakeCloud drivers(String... names) {
    api.with(
        "GET /apis/storage.k8s.io/v1/csidrivers",
        "{\"items\": %s}"
            .formatted(
                Stream.of(names).map("{\"metadata\": {\"name\": \"%s\"}}"::formatted).toList()));
    return this;
  }

  /** Installs kube-prometheus-stack as the release {@code stack}. */
  FakeCloud prometheus(String namespace) {
    api.with("GET " + MONITORING, "{\"resources\": [{\"name\": \"podmonitors\"}]}")
        .with(
            "GET " + MONITORING + "/prometheuses",
            """
            {"items": [{"metadata": {"name": "stack", "namespace": "%s"}, "spec": {
              "podMonitorSelector": {"matchLabels": {"release": "stack"}}, "podMonitorNamespaceSelector": {},
              "ruleSelector": {"matchLabels": {"release": "stack"}}, "ruleNamespaceSelector": {}}}]}
            """
                .formatted(namespace));
    return this;
  }

  /** Stores a pod on a node. Its one container requests that much memory. */
  ObjectNode pod(String namespace, String name, int node, String memory) {
    ObjectNode pod = Meta.create("v1", "Pod", namespace, name);
    ObjectNode spec = pod.putObject("spec").put("nodeName", Json.name(node(node)));
    Json.with(spec.putArray("containers").addObject(), "resources", "requests")
        .put("memory", memory);
    return api.objects().put("/api/v1/namespaces/%s/pods/%s".formatted(namespace, name), pod);
  }

  /** A path in the terminal's working directory. */
  Path path(String name) {
    return directory.resolve(name);
  }

  /** Stores the objects of a file or directory, as kubectl would. */
  void apply(String name) {
    SourceReader.read(List.of(path(name).toString())).forEach(it -> store(it.source().text()));
  }

  void store(String manifests) {
    for (JsonNode it : ParsedFile.of("manifests", manifests).trees()) {
      String version = Json.text(it, "apiVersion");
      String plural =
          (Meta.kind(it).toLowerCase(Locale.ROOT) + "s")
              .replaceFirst("ys$", "ies")
              .replace("sss", "sses");
      String namespace = Json.namespace(it).isEmpty() ? "" : "/namespaces/" + Json.namespace(it);
      api.has(
          "/%s/%s%s/%s/%s"
              .formatted(
                  version.equals("v1") ? "api" : "apis", version, namespace, plural, Json.name(it)),
          it.toString());
    }
  }

  /** Runs a command line of {@code setkeeper}, whose words have no quotes. */
  Run type(String line) throws IOException {
    List<String> words = new ArrayList<>(List.of(line.strip().split(" +", -1)));
    words.removeFirst();
    if (words.getFirst().equals("create")) {
      words.add("--output-dir=" + path(words.get(1)));
    } else if (words.getFirst().equals("check")) {
      words.set(1, path(words.get(1)).toString());
    } else if (words.getFirst().equals("modernize")) {
      // Only a built distribution has a default image.
      words.add("--sidecar-image=" + SIDECAR);
    }
    if (words.contains("--context") && !words.contains("--kubeconfig")) {
      words.add("--kubeconfig=" + api.kubeconfig(directory));
    }
    return InProcess.run(words);
  }

  /** The entries of the checklist in the JSON output of {@code check}, by their items. */
  Map<String, JsonNode> checklist(String files) throws IOException {
    return Json.MAPPER
        .readTree(
            type("setkeeper check %s -n shop --context prod -o json --all-items".formatted(files))
                .succeeded()
                .out())
        .valueStream()
        .filter(it -> it.has("item"))
        .collect(Collectors.toMap(it -> Json.text(it, "item"), it -> it));
  }

  /** The required items that are in a state. */
  List<String> items(String files, String state) throws IOException {
    return checklist(files).values().stream()
        .filter(it -> Json.text(it, "state").equals(state) && Fields.flag(it, "required"))
        .map(it -> Json.text(it, "item"))
        .sorted()
        .toList();
  }

  @Override
  public void close() {
    api.close();
  }
}

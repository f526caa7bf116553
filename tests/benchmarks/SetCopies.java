import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Copies of a running set's API objects, each in its own namespace. Their pods have the original's
 * status and annotations, but no scheduler takes them, so they run no process.
 */
final class SetCopies implements AutoCloseable {
  private static final String PODS = "/api/v1/namespaces/%s/pods";
  private static final String STATEFUL_SETS = "/apis/apps/v1/namespaces/%s/statefulsets";

  private final KubernetesClient kubernetes;
  private final String original;
  private final List<String> namespaces;
  private Instant nextRenewal = Instant.MIN;

  SetCopies(KubernetesClient kubernetes, String original, int count) {
    this.kubernetes = kubernetes;
    this.original = original;
    this.namespaces =
        IntStream.range(0, count)
            .mapToObj(it -> "%s-%d-of-%d".formatted(original, it, count))
            .toList();
  }

  /** The StatefulSets come last, and adopt the pods. */
  void create() throws Exception {
    for (String namespace : namespaces) {
      kubernetes.raw(
          "/api/v1/namespaces", "POST", "{\"metadata\": {\"name\": \"%s\"}}".formatted(namespace));
    }
    for (String kind :
        List.of("serviceaccounts", "secrets", "configmaps", "persistentvolumeclaims", "pods")) {
      copy("/api/v1/namespaces/%s/" + kind);
    }
    copy(STATEFUL_SETS);
    Harness harness = new Harness(500);
    for (String namespace : namespaces) {
      harness.await(
          "the pods in " + namespace,
          () -> list(STATEFUL_SETS, namespace).getFirst().at("/status/replicas").asInt(0) > 0);
    }
  }

  private void copy(String collection) {
    for (JsonNode object : list(collection, original)) {
      for (String namespace : namespaces) {
        ObjectNode copy = moved(object, namespace);
        copy.withObject("/metadata").retain("name", "labels", "annotations");
        if (collection.equals(PODS)) {
          copy.withObject("/spec").put("schedulerName", "none").remove("nodeName");
        } else if (copy.path("spec").has("volumeName")) {
          copy.withObject("/metadata").remove("annotations");
          copy.withObject("/spec").remove("volumeName");
        }
        kubernetes.raw(collection.formatted(namespace), "POST", copy.toString());
      }
    }
  }

  /** Copies the pods' status and reports, at most once a minute, as their sidecars would. */
  void renewReports() {
    if (Instant.now().isBefore(nextRenewal)) {
      return;
    }
    nextRenewal = Instant.now().plusSeconds(60);
    for (JsonNode pod : list(PODS, original)) {
      for (String namespace : namespaces) {
        ObjectNode copy = moved(pod, namespace);
        copy.withObject("/metadata").retain("name", "labels", "annotations");
        copy.withObject("/status").remove(List.of("podIP", "podIPs"));
        kubernetes.raw(
            PODS.formatted(namespace) + "/" + name(pod) + "/status", "PUT", copy.toString());
      }
    }
  }

  /** The set's own objects, without the pods of its CronJob. */
  private List<JsonNode> list(String collection, String namespace) {
    String names = ReferenceSet.NAME + (collection.equals(PODS) ? "-\\d+" : ".*");
    return JsonMapper.shared()
        .readTree(kubernetes.raw(collection.formatted(namespace)))
        .path("items")
        .valueStream()
        .filter(it -> name(it).matches(".*" + names))
        .toList();
  }

  /** A report names the StatefulSet's generation, which is 1 in a copy. */
  private ObjectNode moved(JsonNode object, String namespace) {
    String text =
        object.toString().replace(original, namespace).replaceAll("(specHash\\W+)\\d+-", "$11-");
    return (ObjectNode) JsonMapper.shared().readTree(text);
  }

  private static String name(JsonNode object) {
    return object.at("/metadata/name").asString();
  }

  @Override
  public void close() {
    namespaces.forEach(it -> kubernetes.namespaces().withName(it).delete());
  }
}

package io.setkeeper.chart;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.testkit.FakeApi;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A {@link FakeApi} with the release {@code mongo} in the namespace {@code shop}. It answers only
 * what {@code helm upgrade --dry-run=server} asks.
 */
final class Cluster implements AutoCloseable {
  private static final String RELEASE =
      """
      {"name": "mongo", "namespace": "shop", "version": 1, "info": {"status": "deployed"},
       "chart": {"metadata": {"name": "setkeeper-mongo", "version": "0.1.0"}}}
      """;

  private final Map<String, ObjectNode> answers = new HashMap<>();
  private final FakeApi api = new FakeApi();

  /** Starts the server on a free port of the loopback interface, with the release's objects. */
  Cluster(Map<String, ObjectNode> objects) throws IOException {
    answers.put("/version", Documents.empty().put("gitVersion", "v1.31.0"));
    answer("/api", "APIVersions").putArray("versions").add("v1");
    answer("/apis", "APIGroupList").putArray("groups");
    objects.values().forEach(this::add);
    // An upgrade may add the first object of these kinds.
    answer(discover("apps/v1", "StatefulSet"), "StatefulSetList")
        .put("apiVersion", "apps/v1")
        .withArray("items");
    var _ = discover("batch/v1", "CronJob");
    var _ = discover("batch/v1", "Job");
    var _ = discover("v1", "PersistentVolumeClaim");
    var _ = discover("v1", "ConfigMap");
    var _ = discover("v1", "Secret");
    var _ = discover("coordination.k8s.io/v1", "Lease");
    var _ = discover("monitoring.coreos.com/v1", "PrometheusRule");
    var _ = discover("rbac.authorization.k8s.io/v1", "ClusterRole");
    var _ = discover("rbac.authorization.k8s.io/v1", "ClusterRoleBinding");
    answer("/api/v1/namespaces/shop/secrets", "SecretList").putArray("items").add(record());
    answers.forEach((path, answer) -> api.with("GET " + path, answer.toString()));
  }

  private ObjectNode answer(String path, String kind) {
    return answers.computeIfAbsent(path, _ -> Documents.empty().put("kind", kind));
  }

  /** Adds an object of the release, and its kind to the discovery. */
  private void add(ObjectNode object) {
    ObjectNode metadata = object.withObject("metadata");
    metadata.withObject("labels").put("app.kubernetes.io/managed-by", "Helm");
    metadata
        .withObject("annotations")
        .put("meta.helm.sh/release-name", "mongo")
        .put("meta.helm.sh/release-namespace", "shop");
    String version = object.path("apiVersion").asString();
    String kind = object.path("kind").asString();
    String path = discover(version, kind);
    answer(path, kind + "List").put("apiVersion", version).withArray("items").add(object);
    answers.put(path + "/" + object.at("/metadata/name").asString(), object);
  }

  /** Adds a kind to the discovery, and returns the path of its objects. */
  private String discover(String version, String kind) {
    String root = version.equals("v1") ? "/api/v1" : "/apis/" + version;
    if (!version.equals("v1") && !answers.containsKey(root)) {
      ObjectNode group = answer("/apis", "").withArray("groups").addObject();
      group.put("name", version.substring(0, version.indexOf('/')));
      group
          .putArray("versions")
          .addObject()
          .put("groupVersion", version)
          .put("version", version.substring(version.indexOf('/') + 1));
    }
    String plural = kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie") + "s";
    ObjectNode resource =
        answer(root, "APIResourceList")
            .put("groupVersion", version)
            .withArray("resources")
            .addObject()
            .put("name", plural)
            .put("kind", kind)
            .put("namespaced", true);
    resource.putArray("verbs").add("get");
    return root + "/namespaces/shop/" + plural;
  }

  /** Returns the Secret in which Helm keeps the release. */
  private static ObjectNode record() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(RELEASE.getBytes(UTF_8));
    }
    byte[] text = Base64.getEncoder().encode(packed.toByteArray());
    ObjectNode secret = Documents.empty();
    secret.putObject("metadata").put("name", "sh.helm.release.v1.mongo.v1");
    secret.putObject("data").put("release", text);
    return secret;
  }

  String kubeconfig() {
    return """
    apiVersion: v1
    kind: Config
    current-context: here
    contexts: [{name: here, context: {cluster: here}}]
    clusters: [{name: here, cluster: {server: "http://127.0.0.1:%d"}}]
    """
        .formatted(api.port());
  }

  @Override
  public void close() {
    api.close();
  }
}

package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.setkeeper.manifests.model.ModernizeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The manifests in deploy/manifests. They are the result of modernizing the recipe, in separate
 * files and with comments that give the reasons.
 */
class DeployManifestsTest {
  private static final Path DIRECTORY = Path.of("../../deploy/manifests");

  /**
   * An introspector that writes only the fields that a model knows, without those that it merely
   * carries along.
   */
  private static final class KnownOnly extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public Boolean hasAnyGetter(MapperConfig<?> config, Annotated annotated) {
      return false;
    }
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.filter(f -> !f.endsWith("kustomization.yaml")).sorted().toList();
    }
  }

  private static Result deployed() throws IOException {
    return Modernizer.modernize(
        files().stream().map(f -> new Source(f.getFileName().toString(), text(f))).toList(),
        Runs.PLAIN);
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  @Test
  void modernizeOnlyTakesTheTokenFromMongod() throws IOException {
    assertThat(deployed().changes())
        .map(Object::toString)
        .satisfiesExactly(it -> assertThat(it).contains("token"));
  }

  @Test
  void theyAgreeWithTheModernizedRecipe() throws IOException {
    ModernizeOptions options =
        new ModernizeOptions(
            "localhost/setkeeper/keeper:" + version(),
            true,
            Optional.empty(),
            Optional.of("any"),
            "default");
    Map<String, JsonNode> made = byName(Modernizer.modernize(Runs.recipe(), options));
    // The recipe's Service selects by only one of the pods' two labels.
    made.computeIfPresent(
        "Service mongo",
        (name, service) -> {
          ((ObjectNode) service.at("/spec/selector")).put("environment", "test");
          return service;
        });
    made.computeIfPresent("StatefulSet mongo", (name, set) -> restricted(set));
    assertThat(byName(deployed())).isEqualTo(made);
  }

  /**
   * Adds what the Pod Security Standard "restricted" demands. {@code modernize} keeps mongod's
   * user, because the files in existing volumes may belong to root.
   */
  private static JsonNode restricted(JsonNode set) {
    ObjectNode pod = (ObjectNode) set.at("/spec/template/spec");
    pod.putObject("securityContext")
        .put("fsGroup", 999)
        .put("fsGroupChangePolicy", "OnRootMismatch");
    ObjectNode mongod = ((ObjectNode) pod.at("/containers/0")).putObject("securityContext");
    mongod.put("runAsUser", 999).put("runAsNonRoot", true).put("allowPrivilegeEscalation", false);
    mongod.putObject("capabilities").putArray("drop").add("ALL");
    for (JsonNode context : pod.path("containers").findValues("securityContext")) {
      ((ObjectNode) context).putObject("seccompProfile").put("type", "RuntimeDefault");
    }
    return set;
  }

  /** The project's version, from the root pom.xml. */
  private static String version() throws IOException {
    return Files.readString(Path.of("../../pom.xml"))
        .replaceFirst("(?s).*?<artifactId>setkeeper</artifactId>\\s*<version>([^<]+)<.*", "$1");
  }

  /**
   * Each object without the parts that may differ: the names of ports and of the sidecar's
   * container, the StorageClass, and the order of a Role's rules.
   */
  private static Map<String, JsonNode> byName(Result result) {
    Map<String, JsonNode> objects = new TreeMap<>();
    for (JsonNode object : Manifest.objects(result)) {
      object.findParents("port").forEach(DeployManifestsTest::plainPort);
      object.findParents("containerPort").forEach(DeployManifestsTest::plainPort);
      object
          .findParents("storageClassName")
          .forEach(o -> ((ObjectNode) o).remove("storageClassName"));
      JsonNode containers = object.at("/spec/template/spec/containers");
      containers.forEach(c ->
          ((ObjectNode) c)
              .put("name", c.path("name").asString().replace("mongo-sidecar", "setkeeper")));
      sort(object.at("/spec/template/spec/containers/1/env"));
      sort(object.path("rules"));
      objects.put(
          object.path("kind").asString() + " " + object.at("/metadata/name").asString(), object);
    }
    return objects;
  }

  private static void plainPort(JsonNode port) {
    ((ObjectNode) port).remove(List.of("name", "targetPort"));
  }

  private static void sort(JsonNode list) {
    if (list instanceof ArrayNode array) {
      List<JsonNode> items =
          array.valueStream().sorted(Comparator.comparing(JsonNode::toString)).toList();
      array.removeAll().addAll(items);
    }
  }

  @Test
  void everyFieldExistsInKubernetes() throws IOException {
    JsonMapper known = JsonMapper.builder().annotationIntrospector(new KnownOnly()).build();
    KubernetesSerialization models = new KubernetesSerialization();
    for (JsonNode object : Manifest.objects(deployed())) {
      Object typed = models.unmarshal(object.toString());
      JsonNode again = known.readTree(known.writeValueAsString(typed));
      // The model adds fields to PVCs that their place already implies.
      again
          .at("/spec/volumeClaimTemplates")
          .forEach(pvc -> ((ObjectNode) pvc).remove(List.of("apiVersion", "kind")));
      assertThat(again).as(typed.getClass().getSimpleName()).isEqualTo(object);
    }
  }
}

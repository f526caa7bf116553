package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The comparison of the chart's whole pod templates with those of {@code setkeeper create}, which
 * {@code SetFilesTest} keeps in its expected files.
 */
class CreatedPodsTest {
  private static final Path CREATED = Path.of("../../product/authoring/src/test/expected/create");
  private static final String COMMON =
      """
      auth.secret=db-auth tls.secret=db-tls tls.clientsWithoutCertificates=true
      backup.secret=db-backup mongod.image=mongo:8.0
      """
          + resources("mongod", "2", "8Gi", "8Gi")
          + resources("keeper", "50m", "160Mi", "256Mi")
          + resources("backup", "50m", "1Gi", "2560Mi");

  private static final String JOB = " backup.restoreTestJob.enabled=true storage.size=8Gi";

  @Test
  void aReplicaSetWithBackupsHasTheSamePods() throws IOException {
    compare("reference", "1.28.0", "replicaSet=db keeper.image=setkeeper/keeper:1" + JOB);
  }

  @Test
  void aSetWithANativeSidecarAndSnapshotsHasTheSamePods() throws IOException {
    compare(
        "external",
        "1.34.0",
        """
        replicaSet=db keeper.image=registry.example/sidecar:1 imagePullSecrets[0]=extra
        backup.image=extra backup.keep=30d backup.caSecret=extra backup.snapshotClass=extra
        maintenance.autoSpread=true zones.spread=required
        """);
  }

  @Test
  void aShardedClusterHasTheSamePods() throws IOException {
    compare(
        "sharded",
        "1.28.0",
        "maintenance.autoRebuild=true sharding.shards=1 keeper.image=setkeeper/keeper:1"
            + " mongod.env.GLIBC_TUNABLES=a mongod.env.TZ=UTC tls.secret= tls.clusterIssuer=vault"
            + " podSecurityContext.fsGroup= mongod.securityContext.runAsUser="
            + JOB
            + resources("sharding.configServers", "1", "4Gi", "4Gi")
            + resources("sharding.routers", "1", "4Gi", "4Gi"));
  }

  private static String resources(String section, String cpu, String request, String limit) {
    return " %1$s.requests.cpu=%2$s %1$s.requests.memory=%3$s %1$s.limits.memory=%4$s "
        .formatted(section + ".resources", cpu, request, limit);
  }

  private static void compare(String file, String kubernetes, String values) throws IOException {
    String created = Files.readString(CREATED.resolve(file + ".yaml"));
    Map<String, ObjectNode> chart =
        Chart.render("db", kubernetes, (COMMON + values).strip().split("\\s+", -1));

    assertThat(templates(chart))
        .isNotEmpty()
        .containsExactlyEntriesOf(templates(Documents.objects(created)));
  }

  private static Map<String, JsonNode> templates(Map<String, ObjectNode> objects) {
    Map<String, JsonNode> templates = new TreeMap<>(objects);
    templates.keySet().removeIf(name -> !name.startsWith("StatefulSet "));
    templates.replaceAll((_, set) -> withoutKnownDifferences(set.at("/spec/template")));
    ObjectNode test = objects.get("CronJob db-restore-test");
    if (test != null) {
      ObjectNode spec = test.deepCopy().withObject("/spec");
      ObjectNode job = spec.withObject("/jobTemplate/spec");
      job.set("template", withoutKnownDifferences(job.path("template")));
      templates.put("CronJob db-restore-test", spec);
    }
    return templates;
  }

  /** Removing one of these differences would restart the members of existing sets. */
  private static JsonNode withoutKnownDifferences(JsonNode original) {
    // The chart has other names and labels, and is rendered for another namespace.
    JsonNode template =
        Documents.parse(
            original
                .toString()
                .replace("mongo-persistent-storage", "data")
                .replace("mongo-sidecar", "setkeeper")
                .replace(".default.svc", ".shop.svc")
                .replace("\"role\":", "\"app.kubernetes.io/instance\":")
                .replace("\"environment\":\"test\"", "\"app.kubernetes.io/name\":\"mongodb\"")
                .replaceAll(
                    "role=([\\w-]+),environment=test",
                    "app.kubernetes.io/name=mongodb,app.kubernetes.io/instance=$1")
                .replaceAll("\"cpu\":(\\d+)", "\"cpu\":\"$1\""));
    JsonNode pod = template.path("spec");
    // The chart gives an init container the resources of the container that it prepares.
    pod.path("initContainers")
        .valueStream()
        .filter(it -> !it.has("restartPolicy"))
        .forEach(it -> it.asObject().remove("resources"));
    for (JsonNode it : pod.findParents("image")) {
      // create writes the default domain, and keeps the repository's password in a second Secret.
      ObjectNode container = it.asObject();
      container
          .withArray("env")
          .removeIf(env -> env.path("value").asString("").equals("cluster.local"));
      container
          .withArray("envFrom")
          .removeIf(from -> from.toString().contains("db-backup-password"));
    }
    // The order of options, and of the routers' volumes, differs.
    sort(pod.withArray("volumes"));
    ArrayNode command = pod.withArray("/containers/0/command");
    String line = command.valueStream().map(JsonNode::asString).collect(Collectors.joining(" "));
    Stream.of(line.split(" (?=--)", -1)).sorted().forEach(command.removeAll()::add);
    return template;
  }

  private static void sort(ArrayNode list) {
    List<JsonNode> sorted =
        list.valueStream().sorted(Comparator.comparing(it -> it.path("name").asString())).toList();
    list.removeAll().addAll(sorted);
  }
}
